"""The first operator leaves with her node, and a new person joins, while the nodes run."""

import shutil
from contextlib import ExitStack
from pathlib import Path

import pytest
from web3.types import RPCEndpoint

from quorumbook.cluster.operations.launch import finishing, restored_data
from quorumbook.cluster.operations.launch.changes import unfinished
from quorumbook.cluster.operations.launch.changes.rotating import FILE as ROTATION
from quorumbook.cluster.operations.launch.kept_secrets import passwords_in_use
from quorumbook.cluster.operations.launch.leading import Request
from quorumbook.cluster.operations.launch.messages import Agreement, public_of
from quorumbook.cluster.operations.launch.operator_folder import (
    gas_key,
    own_files,
    write_operator_safe,
)
from quorumbook.cluster.operations.launch.safes import (
    AUTHORITIES,
    FINISHED,
    Safe,
    files_in,
    open_safe,
    write_files,
)
from quorumbook.cluster.operations.launch.vault import VaultWork
from quorumbook.cluster.operations.launch.voting import active_keys
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.contracts.deploy import local_account
from quorumbook.node.domain.terms import Role
from tests.cluster.operations.launch import changes, changing
from tests.cluster.operations.launch.changing import NEW_NODE, agreement_of
from tests.cluster.operations.launch.founders import NODES, WEBS, Founders
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
AGAIN = Request(changes=True)


def has_backup(founders: Founders, store: str, folder: Path) -> bool:
    """Return whether the keys in an operator's folder verify a store."""
    key, replicas = backup_key.read_key(folder / "backup.key"), folder / "replicas.txt"
    backups = restored_data.open_backups(store, key.line, {})
    try:
        restored_data.confirmed_point(
            backups, replicas.read_bytes(), folder, founders.person("test")
        )
    except StoreError, FileNotFoundError:
        return False
    return True


def secrets_of(ana: Safe, node: dict[str, bytes]) -> list[bytes]:
    """Return the shared secrets that the first operator and her node have."""
    passwords = ana.read("authority/passwords.json").split(b'"')[3::4]
    key = backup_key.parse_key(ana.read("backup.key").decode(), "her safe")
    lines = [key.line.encode(), key.for_reading().line.encode()]
    return [*passwords, *lines, ana.read(AUTHORITIES), node["node-1/cluster.key"]]


def rotate(founders: Founders, agreement: Agreement) -> None:
    """Take the leader's last steps. Each repetition names what it waits for."""
    ben, chain = founders.operator("ben"), founders.chain
    vault = VaultWork(agreement.proposal.file, ben.person)
    assert "ETH at" in finishing.finish(ben)["signers"]
    founders.leader = "cleo"  # She could take over, if Ben lost his computer now.
    assert "SIGNERS MAY CHANGE" in changing.plan(founders, changing.edited(founders))
    founders.leader = "ben"
    payer = local_account(gas_key(ben.data)).address
    chain.web3.provider.make_request(RPCEndpoint("anvil_setBalance"), [payer, hex(2 * 10**16)])
    assert "guardian approve" in finishing.finish(ben)["signers"]
    assert vault.without_gas([agreement.keys["settler-4-wallet"]]) == []
    place = ["--rpc", chain.url, "--vault", agreement.vault]
    Terminal(ben.data)("settlement", "guardian", "approve", str(ben.data / ROTATION), *place)
    assert finishing.finish(ben)["signers"].startswith("From ")
    assert vault.unknown_signers(agreement) == [NEW_NODE]
    chain.web3.provider.make_request(RPCEndpoint("evm_increaseTime"), [86_401])
    chain.web3.provider.make_request(RPCEndpoint("evm_mine"), [])
    assert "signers" not in finishing.finish(ben)
    assert vault.unknown_signers(agreement) == []


def let_ana_leave(founders: Founders, ending: ExitStack) -> list[str]:
    """Carry the change out, and kill each command five times. Return the servers."""
    ben, file = founders.folder / "ben", changing.without_ana(founders)
    first, hosts = agreement_of(founders, "ben"), changing.propose(founders, file)
    assert hosts == sorted([NEW_NODE, *NODES[1:], *WEBS])
    everybody = [*hosts, "cleo", "dan"]
    founders.run_until("dan to run", [*hosts, "cleo"])
    assert agreement_of(founders, "ben") == first
    for awaited in ("to install", "to go on", "to catch up"):
        changing.propose(founders, file, AGAIN)
        founders.run_until(awaited, everybody)
    her_key = public_of(founders.keys["ana"])  # It does not wait for the new node.
    wait_until(lambda: founders.step("cleo", "ben") and her_key not in active_keys(ben))
    founders.start_nodes([NEW_NODE])
    for awaited in ("to start", "a confirmed backup"):
        changing.propose(founders, file, AGAIN)
        founders.run_until(awaited, everybody)
    changing.run_backups(founders, (NEW_NODE, NODES[1]), ending)
    changing.finish(founders, everybody)
    return hosts


def check_keys(founders: Founders, first: Agreement, agreement: Agreement) -> None:
    dan = founders.folder / "dan"
    assert agreement == agreement_of(founders, "dan") == agreement_of(founders, "cleo")
    assert [one.number for one in open_deployment(dan).members] == [2, 3, 4]
    assert all(one and one.leader for one in poll_status(open_deployment(dan)).values())
    active = active_keys(dan)
    operators = {key for key, role in active.items() if role is Role.OPERATOR}
    assert operators == {public_of(founders.keys[name]) for name in ("ben", "cleo", "dan")}
    assert not active.keys() & first.machines[NODES[0]].keys.values()
    assert agreement.signers[NEW_NODE] != first.signers[NODES[0]]
    assert agreement.keys["web"] == first.keys["web"]  # Traders' approvals and API keys stay.
    with pytest.raises(DeploymentError, match=r"certificate|revoked|REVOKED"):
        active_keys(founders.folder / "ana")


def check_servers(founders: Founders, hosts: list[str], old_secrets: list[bytes]) -> None:
    for host in hosts:
        machine = founders.machines[host]
        in_use = files_in(machine.root, "etc/quorumbook/*.env", "var/lib/quorumbook/**/*")
        for name, content in in_use.items():
            assert not any(secret in content for secret in old_secrets), (host, name)
        assert not {*map(str.encode, passwords_in_use(machine).values())} & {*old_secrets}
    assert "quorumbook-backup@2" in founders.machines[NODES[1]].restarted
    assert "quorumbook-node@2" not in founders.machines[NODES[1]].restarted
    assert founders.machines[WEBS[0]].started[-1] == "quorumbook-dump"
    settings = changes.web_settings(founders, WEBS[1])
    assert NEW_NODE in " ".join(settings.nodes)
    assert settings.access.blocked_countries == ("US",)
    assert changes.sync(founders, *hosts) == []


def confirm_tasks(founders: Founders) -> None:
    ben = founders.operator("ben")
    assert {*finishing.finish(ben)} == {"dump", "access", "bucket", "guardian"}
    with pytest.raises(RefusedError, match="checks that itself"):
        unfinished.mark_done(ben.data, ["bucket", "dump"])
    unfinished.mark_done(ben.data, ["bucket", "access", "guardian"])
    assert [*finishing.finish(ben)] == ["dump"]


def replace_new_node(founders: Founders) -> None:
    """Dan leads, who has no shared secret. So the lost node's safe must have them."""
    founders.nodes[NEW_NODE].kill()
    founders.nodes[NEW_NODE].wait()
    founders.machines[NEW_NODE].root.rename(founders.folder / "lost")
    founders.leader = "dan"
    for file in (founders.folder / "bucket").glob("settings/*/changes/*/*"):
        file.unlink()  # The leaver may still do that. It must not reopen the change.
    hosts = changing.propose(founders, changing.edited(founders), Request(replace=NEW_NODE))
    assert hosts == [NEW_NODE]
    changing.join_with(founders, NEW_NODE, NEW_NODE)
    founders.run_until("to start", (NEW_NODE, "cleo"))
    founders.start_nodes([NEW_NODE])
    changing.finish(founders, (NEW_NODE, "cleo"))


def catch_up_from_a_copy(founders: Founders) -> None:
    """Ben has lost all but his key, and takes Cleo's files as the manual says."""
    ben, safe = founders.folder / "ben", max(founders.folder.glob("cleo-*.safe"))
    key = (ben / "operator.key").read_bytes()
    shutil.rmtree(ben)
    files = open_safe(safe, founders.person("cleo")).files
    kept = {name: one for name, one in files.items() if not name.startswith("keys/")}
    write_files(ben, kept | {"operator.key": key})
    write_operator_safe(ben, founders.person("ben"))
    file = changing.edited(founders, {"claimer": WEBS[1]})
    changing.finish(founders, [*changing.propose(founders, file), "ben"])
    assert agreement_of(founders, "ben") == agreement_of(founders, "dan")


def test_first_operator_leaves_without_helping_and_keeps_no_secret(founders: Founders) -> None:
    with ExitStack() as ending:
        changes.launched(founders, ending)
        ana, cleo = own_files(founders.folder / "ana"), founders.folder / "cleo"
        old_secrets = secrets_of(ana, files_in(founders.machines[NODES[0]].data, "**/*.key"))
        first = ana.agreement
        with ExitStack() as old_backups:
            changing.run_backups(founders, NODES[1:2], old_backups)
            wait_until(lambda: has_backup(founders, first.proposal.store, cleo), 120, every=1)
        changes.agree(founders, changes.changed(founders, changes.BLOCKING))  # No sync follows.

        hosts = let_ana_leave(founders, ending)
        agreement = agreement_of(founders, "ben")
        check_keys(founders, first, agreement)
        check_servers(founders, hosts, old_secrets)
        both = (cleo / "next-authorities.pem").read_bytes()
        assert both == first.proposal.authorities + (cleo / AUTHORITIES).read_bytes()
        assert has_backup(founders, agreement.proposal.store, founders.folder / "dan")
        (earlier,) = cleo.glob("backups-*")
        assert has_backup(founders, first.proposal.store, earlier)
        rotate(founders, agreement)
        confirm_tasks(founders)
        (cleo / FINISHED).unlink()  # As if she had stopped `approve` during its last wait.
        (cleo / AUTHORITIES).write_bytes(both)
        replace_new_node(founders)
        assert agreement_of(founders, "dan").signers == agreement.signers
        assert (cleo / AUTHORITIES).read_bytes() == agreement.proposal.authorities
        catch_up_from_a_copy(founders)
