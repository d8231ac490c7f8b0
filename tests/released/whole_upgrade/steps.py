"""The steps and checks that the upgrades of both kinds of exchange share."""

import time
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Final

from quorumbook.client.history.database import open_database
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.services.history.rebuild import rebuild
from quorumbook.node.domain.entries import NEWEST_RULES
from tests.cluster.services.history.kills import TABLES, counts, digest
from tests.released.installed import SECONDS_MAX, BrokenError, Cluster, replayed
from tests.released.report import Report
from tests.released.rolling import lots_of, open_market
from tests.released.whole_upgrade.balances import query
from tests.released.whole_upgrade.traders import Traders

PROCESSES: Final = frozenset(
    {
        *(f"{kind}-{number}" for kind in ("node", "settler") for number in (1, 2, 3)),
        *("chain", "history", "web-1"),
    }
)
_RESTART_SECONDS: Final = 30
"""For each process. They restart one by one, which is slow on a busy machine."""
_USDC: Final = 1_000_000


def until(what: str, is_true: Callable[[], object]) -> None:
    """Wait for something. Raises BrokenError if it takes too long."""
    deadline = time.monotonic() + SECONDS_MAX
    while not is_true():
        if time.monotonic() > deadline:
            raise BrokenError(f"not within {SECONDS_MAX} s: {what}")
        time.sleep(1)


def vote(cluster: Cluster, *words: str) -> None:
    """Send a command as two operators of a protected exchange. One must not be enough."""
    try:
        cluster.quorumbook(*words)
    except BrokenError as error:
        if "quorumbook votes join" not in str(error):
            raise
        cluster.quorumbook("--as", "operator-2", *words)
    else:
        raise BrokenError(f"one operator was enough for `{' '.join(words)}`")


def name_proxy(cluster: Cluster) -> None:
    """List a proxy. A new web process then drains before it stops."""
    file = cluster.data / "web-1" / "web.toml"
    file.write_text(f'proxies = ["127.0.0.1/32"]\n{file.read_text()}')


def open_accounts(cluster: Cluster) -> None:
    """Create the accounts and the market of `Traders`, and dave, who does not trade."""
    cluster.quorumbook("account", "create", "carol", "--deposit", "100000")
    cluster.quorumbook("account", "create", "dave", "--deposit", "100")
    open_market(cluster)


def has_vault(cluster: Cluster) -> bool:
    """Return whether an exchange has a development chain."""
    return (cluster.data / "chain" / "vault.json").exists()


def vault(cluster: Cluster) -> VaultRecord:
    """Return what the exchange knows of its vault. A command would need two seconds to start."""
    state = query(cluster, lambda client: client.vault.state(linearizable=True))
    assert state is not None
    return state


def key_trades(traders: Traders) -> None:
    """Wait until the API key has traded again."""
    web, accepted = traders.web, traders.web.accepted
    until("the API key trades", lambda: web.accepted > accepted + 1 or web.refusals)
    if web.refusals:
        raise BrokenError(web.refusals[0])


def goes_on(cluster: Cluster, traders: Traders) -> None:
    """Wait until the API key has traded again, and a batch that is cut from now on is final."""
    sequence = vault(cluster).sequence
    key_trades(traders)
    until("a new batch is final", lambda: vault(cluster).final > sequence)


def move(cluster: Cluster, expected: frozenset[str], *words: str) -> Iterator[str]:
    """Run a command that must restart exactly these processes."""
    restarted = set(
        cluster.ask(*words, seconds=SECONDS_MAX + _RESTART_SECONDS * len(expected))["restarted"]
    )
    if restarted != expected:
        yield f"not restarted, or not expected: {sorted(restarted ^ expected)}"


def upgrade(cluster: Cluster, expected: frozenset[str]) -> Iterator[str]:
    """Upgrade these processes. The rules must stay as they are."""
    before = cluster.ask("config", "rules")["rules"]
    yield from move(cluster, expected, "upgrade", "--keep-rules")
    rules = cluster.ask("config", "rules")
    if rules != {"rules": before, "newest": dict.fromkeys("123", NEWEST_RULES)}:
        yield f"`config rules` says {rules}"


def switch_rules(cluster: Cluster, send: Callable[..., object]) -> None:
    """Switch to the newest rules. `send` runs the command as the operators."""
    send("config", "rules", str(NEWEST_RULES))
    until("the newest rules apply", lambda: cluster.ask("config", "rules")["rules"] == NEWEST_RULES)


def doctor(cluster: Cluster) -> list[dict[str, str]]:
    """Return the checks of `doctor`."""
    checks: list[dict[str, str]] = cluster.ask("doctor", codes=(0, 1))["checks"]
    return checks


def errors(checks: list[dict[str, str]]) -> list[str]:
    """Return those that have found an error."""
    return [str(one) for one in checks if one["status"] == "error"]


def money_moves(cluster: Cluster) -> None:
    """Deposit and withdraw with a wallet of the old version."""

    def cash() -> int:
        account = query(cluster, lambda client: client.queries.account(), "dave")
        assert account is not None
        return account.cash_free + account.cash_locked

    before = cash()
    cluster.quorumbook("account", "deposit", "dave", "30")
    until("the deposit arrives", lambda: cash() == before + 30 * _USDC)
    cluster.quorumbook("account", "withdraw", "dave", "50")
    until("the withdrawal leaves", lambda: cash() == before - 20 * _USDC)


def executed_once(cluster: Cluster, accepted: dict[str, int]) -> Iterator[str]:
    """Compare the lots that each account saw accepted with those that the exchange has."""
    for account, lots in accepted.items():
        if (found := lots_of(cluster, account)) != lots or not lots:
            yield f"{account} ordered {lots} lots, and has or bids for {found}"


def settled(cluster: Cluster) -> None:
    """Wait until all is settled."""

    def is_settled() -> bool:
        state = vault(cluster)
        return state.final == state.sequence and not state.lanes

    until("all batches are final", is_settled)


def reconciled(cluster: Cluster) -> None:
    """Wait until all is settled, and let each settler compare exchange and vault."""
    settled(cluster)
    for number in (1, 2, 3):
        settings = cluster.data / f"settler-{number}" / "settler.toml"
        cluster.installed.quorumbook("settlement", "reconcile", "--config", settings)


def check_after_trading(cluster: Cluster, traders: Traders, report: Report) -> None:
    """Check orders, vault and recorder of an exchange that still runs."""
    check = report.check
    check("no order fails", traders.errors)
    check("every order is executed once", lambda: executed_once(cluster, traders.accepted_lots()))
    if has_vault(cluster):
        check("exchange and vault agree account by account", lambda: reconciled(cluster))
    check("the recorder is up to date", lambda: _await_history(cluster))


def check_logs(cluster: Cluster, scratch: Path, report: Report) -> None:
    """Replay the logs of a stopped exchange. `scratch` is a folder."""
    data, expected = cluster.data, scratch / "expected.db"
    report.check(
        "the history equals a replay of the log", lambda: _history_differences(data, expected)
    )
    report.check("all nodes' logs replay to the same state", lambda: _replay(cluster))


def _await_history(cluster: Cluster) -> None:
    index = cluster.ask("upgrade", "--check")["index"]
    until(
        "the recorder catches up",
        lambda: cluster.ask("history", "status")["recorded_index"] >= index,
    )


def _history_differences(data: Path, scratch: Path) -> Iterator[str]:
    """Compare the history with one that is built from a node's whole log."""
    with (
        closing(open_database(data / "history" / "history.db", create=False)) as recorded,
        closing(open_database(scratch)) as expected,
    ):
        # A series adds entries until the nodes stop, so the recorder may lack the last ones.
        for database in (recorded, expected):
            for _ in rebuild(database, [data / "node-1"]):
                pass
        for table in TABLES:
            found, wanted = digest(recorded, table), digest(expected, table)
            if found != wanted or not found[0]:
                yield f"{table}: {found[0]} rows differ from the {wanted[0]} that the log gives"
        if counts(recorded) != counts(expected):
            yield f"events by feed: {counts(recorded)}, and in the log {counts(expected)}"


def _replay(cluster: Cluster) -> None:
    replayed(cluster.installed, *sorted(cluster.data.glob("node-[123]")))
