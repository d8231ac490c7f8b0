"""`quorumbook settlement guardian`: pause payments, return withdrawals, veto new keys."""

from collections.abc import Callable, Sequence
from functools import wraps
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.cli.commands.options.values import NUMBER
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.rotate import pending_keys
from quorumbook.cluster.cli.commands.settlement.vault_options import (
    Access,
    access_options,
    block_option,
    place_options,
)
from quorumbook.cluster.runtime.chain.sending.gas_price import GWEI, URGENT_TIPS, USUAL_TIPS
from quorumbook.cluster.runtime.output.console import price, print_lines, usdc
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import chain_time

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.sender import Signed
    from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
    from quorumbook.cluster.services.settlement.procedures.guardian import GuardianStatus

_PAUSE_HOURS_MAX: Final = 72
"""PAUSE_MAX of contracts/src/Guardian.sol."""
_SECONDS_PER_HOUR: Final = 3_600
_SIGNED_TRANSACTION: Final = b"\x04"
"""The kind of message in Arbitrum's delayed inbox that holds a signed transaction."""
_ABOUT_TIPS: Final = (
    f"offer a priority fee of {URGENT_TIPS.first // GWEI} gwei in the wallet that sends this, and "
    "ten times as much whenever it has waited for 15 seconds"
)
_ABOUT_POSTING: Final = (
    "nothing was sent. Give `raw` to any provider, or `inbox_message` to sendL2Message of "
    "Arbitrum's delayed inbox on Ethereum. Another transaction of this wallet makes it void"
)


@click.group("guardian", short_help="pause payments, return withdrawals, veto new keys")
def guardian() -> None:
    """Pause payments, return withdrawals and veto new keys, as the vault's guardian.

    With --print, a command sends nothing and needs no key: it prints the transactions for a
    multisig wallet. With --sign, it prints them signed. The guardian of a development chain needs
    no key. See "When settlers alarm `foreign_batch`" in docs/on-call/stolen-keys.md.

    Example: quorumbook settlement guardian show
    """


def sends_calls(
    show: Callable[[VaultReader], Result], *, is_urgent: bool = True
) -> Callable[[Callable[..., list[Call]]], Callable[..., None]]:
    """Turn a function that prepares the guardian's transactions into a command.

    The command sends the transactions and then shows the vault, or it only prints or signs them.
    Only urgent ones replace a waiting transaction, and are sent again if they are replaced.
    """

    def decorated(prepare: Callable[..., list[Call]]) -> Callable[..., None]:
        @wraps(prepare)
        def run(*, access: Access, is_printed: bool, is_signed: bool, **rest: object) -> Result:
            if is_printed and is_signed:
                raise click.UsageError("give either --print or --sign")
            if is_printed:
                with access.open_reader() as vault:
                    calls = prepare(vault=vault, **rest)
                if calls:
                    print_lines(_ABOUT_TIPS, err=True)
                return printed_calls(calls)
            with access.opened(as_guardian=True) as own:
                calls = prepare(vault=own, **rest)
                if is_signed:
                    return _printed_signed(own.sign(calls))
                payer = own if is_urgent else own.with_tips_up_to(USUAL_TIPS.most)
                for call in calls:
                    payer.send(call)
                return show(own)

        option = click.option(
            "--print",
            "is_printed",
            is_flag=True,
            help="Print the transactions instead of sending them.",
        )
        sign_option = click.option(
            "--sign",
            "is_signed",
            is_flag=True,
            help="Print the signed transactions instead of sending them, for Arbitrum's delayed "
            "inbox.",
        )
        return option(sign_option(access_options(prints_result(run))))

    return decorated


def _standing(vault: VaultReader) -> Result:
    from quorumbook.cluster.services.settlement.procedures.guardian import read_status

    return _shown(read_status(vault))


acting: Final = sends_calls(_standing)


@guardian.command("pause")
@click.option(
    "--hours",
    type=click.IntRange(1, _PAUSE_HOURS_MAX),
    default=_PAUSE_HOURS_MAX,
    show_default=True,
    help="Length of the pause. The next one may begin seven days after this pause was due to end.",
)
@acting
def pause(*, vault: VaultReader, hours: int) -> list[Call]:
    """Pause deposits and payments. Batches and exits continue.

    Example: quorumbook settlement guardian pause --wallet guardian.key
    """
    return [vault.build_transaction("pause", hours * _SECONDS_PER_HOUR)]


@guardian.command("resume")
@sends_calls(_standing, is_urgent=False)  # Sent again, it would end the pause that has replaced it.
def resume(*, vault: VaultReader) -> list[Call]:
    """End a pause early. The next one may not begin any sooner.

    Example: quorumbook settlement guardian resume --wallet guardian.key
    """
    return [vault.build_transaction("unpause")]


@guardian.command("return", short_help="return queued withdrawals")
@click.argument("withdrawals", type=NUMBER, nargs=-1)
@click.option(
    "--after",
    type=click.IntRange(0),
    help="Return all withdrawals that were queued by batches after this one.",
)
@block_option
@acting
def give_back(
    *, vault: VaultReader, withdrawals: tuple[int, ...], after: int | None, block: int
) -> list[Call]:
    """Return WITHDRAWALS to their owners' cash in the vault, during a pause.

    Give their numbers, or use --after with the last correct batch. --after needs a chain node that
    knows the state of old blocks; --block shortens the search. Withdrawals that are no longer
    queued are skipped. After a theft from version 3 of the vault, run `guardian propose` first.

    Example: quorumbook settlement guardian return --after 1207 --wallet guardian.key
    """
    if bool(withdrawals) == (after is not None):
        raise click.UsageError(
            "give the numbers of withdrawals, or the last correct batch with --after"
        )
    from quorumbook.cluster.runtime.chain.withdrawal_queue import queued
    from quorumbook.cluster.services.settlement.procedures.guardian import returns, returns_after

    if after is not None:
        return returns_after(vault, after, block)
    return returns(vault, [one for one in queued(vault) if one.number in withdrawals])


@guardian.command("veto", short_help="veto pending keys")
@acting
def veto(*, vault: VaultReader) -> list[Call]:
    """Veto the keys that are waiting to be installed. The current keys stay.

    Example: quorumbook settlement guardian veto --wallet guardian.key
    """
    return [vault.build_transaction("vetoRotation")]


@guardian.command("veto-prices", short_help="veto prices after a freeze")
@acting
def veto_prices(*, vault: VaultReader) -> list[Call]:
    """Veto all prices that were proposed after a freeze. Possible once for each set of keys.

    Version 1 of the vault makes prices final at once, so there is nothing to veto.

    Example: quorumbook settlement guardian veto-prices --wallet guardian.key
    """
    _require(is_possible=vault.contract.delays_prices)
    return [vault.build_transaction("vetoPrices")]


@guardian.command("propose", short_help="propose keys nobody can replace")
@click.argument("proposal", type=click.Path(dir_okay=False, path_type=Path))
@click.option(
    "--signature",
    "signatures",
    multiple=True,
    required=True,
    help="A signature that `rotate sign` printed. Repeat it for each one.",
)
@acting
def propose(*, vault: VaultReader, proposal: Path, signatures: tuple[str, ...]) -> list[Call]:
    """Send a PROPOSAL of new keys that nobody else can replace, not even with stolen keys.

    Operators write it with `settlement rotate prepare --by-guardian`, and sign it. Version 3 of the
    vault then takes no batch until the new keys are installed.

    Example: quorumbook settlement guardian propose keys.json --signature 0x...
    --wallet guardian.key
    """
    from quorumbook.cluster.services.settlement.procedures.multisig_message import (
        MessageFileError,
        read_message,
    )
    from quorumbook.cluster.services.settlement.procedures.rotation import Proposal, proposal_call

    _require(is_possible=vault.contract.names_proposers)
    with failures_explained(MessageFileError):
        return [proposal_call(vault, read_message(proposal, Proposal), signatures)]


@guardian.command("approve", short_help="consent to pending keys")
@click.argument("proposal", type=click.Path(dir_okay=False, path_type=Path))
@acting
def approve(*, vault: VaultReader, proposal: Path) -> list[Call]:
    """Consent to a PROPOSAL of new keys that `rotate propose` has sent to the vault.

    First compare its addresses with those that the operators have told you. Versions 1 and 2 of the
    vault need no consent.

    Example: quorumbook settlement guardian approve keys.json --wallet guardian.key
    """
    from quorumbook.cluster.services.settlement.procedures.multisig_message import (
        MessageFileError,
        read_message,
    )
    from quorumbook.cluster.services.settlement.procedures.rotation import Proposal, approval_call

    if not vault.contract.needs_consent:
        print_lines(f"version {vault.version} of the vault needs no consent to new keys", err=True)
        return []
    with failures_explained(MessageFileError):
        return [approval_call(vault, read_message(proposal, Proposal))]


def _require(*, is_possible: bool) -> None:
    if not is_possible:
        raise DeploymentError("version 1 of the vault cannot do this")


@guardian.command("show", short_help="show pauses, withdrawals and pending keys")
@place_options
@prints_result
def show(*, access: Access) -> Result:
    """Show the guardian, pauses, returnable withdrawals, and keys and prices that can be vetoed.

    Example: quorumbook settlement guardian show --vault 0x...
    """
    with access.open_reader() as vault:
        return _standing(vault)


def printed_calls(calls: Sequence[Call]) -> Result:
    """Return transactions for a multisig or a hardware wallet to send."""
    from eth_utils.address import to_checksum_address

    told = [
        {
            "to": to_checksum_address(call.to),
            "value": 0,
            "data": "0x" + call.data.hex(),
            "chain_id": call.chain_id,
        }
        for call in calls
    ]
    return _listed(told)


def _printed_signed(signed: Sequence[Signed]) -> Result:
    print_lines(_ABOUT_POSTING, err=True)
    return _listed(
        [
            {
                "nonce": one.nonce,
                "hash": one.transaction,
                "raw": "0x" + one.raw.hex(),
                "inbox_message": "0x" + (_SIGNED_TRANSACTION + one.raw).hex(),
            }
            for one in signed
        ]
    )


def _listed(told: list[dict[str, object]]) -> Result:
    text: list[str] = []
    for one in told:
        width = max(map(len, one))
        text += ([""] if text else []) + [
            f"{name:<{width}}  {value}" for name, value in one.items()
        ]
    return Result(told, *text)


def _shown(watch: GuardianStatus) -> Result:
    text: list[str | Table] = [f"guardian {watch.guardian}"]
    if watch.frozen:
        text.append("the vault is frozen permanently")
        text.append(_proposed_prices(watch) if watch.prices else "no prices wait to become final")
        return Result(watch.as_dict(), *text, *pending_keys(watch.rotation))
    pauses = f"the next pause may begin at {chain_time(watch.pause_from)}"
    if watch.paused_until:
        text += [f"deposits and payments are paused until {chain_time(watch.paused_until)}", pauses]
    elif watch.pause_from > watch.rotation.now:
        text.append(f"not paused; {pauses}")
    else:
        text.append("not paused; a pause may begin now")
    rows = [
        (one.number, one.account, usdc(one.amount), chain_time(watch.return_before(one)))
        for one in watch.queued
    ]
    columns = ("withdrawal", "account", "USDC", "return it before")
    text.append(Table(columns, rows, "queued withdrawals; after that time, anybody may claim them"))
    if watch.cancelled and watch.recovering:
        text.append(f"cancelled withdrawals: {watch.cancelled}. `undo` takes them back")
    elif watch.cancelled:
        text.append(
            f"cancelled withdrawals: {watch.cancelled}. `quorumbook settlement undo return` puts "
            "them back into their owners' cash"
        )
    return Result(watch.as_dict(), *text, *pending_keys(watch.rotation))


def _proposed_prices(watch: GuardianStatus) -> Table:
    rows = [(one.market, price(one.price), chain_time(one.ready_at)) for one in watch.prices]
    title = "proposed prices; if one is wrong, run `quorumbook settlement guardian veto-prices`"
    return Table(("market", "price of YES", "veto it before"), rows, title)
