"""Web, resolver and database machines are replaced while the nodes run, also without a safe."""

import dataclasses
import shutil
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from msgspec import structs
from msgspec.structs import replace

from quorumbook.client.history.database import open_database
from quorumbook.cluster.operations.launch.installing import Installation
from quorumbook.cluster.operations.launch.joining import Options, join
from quorumbook.cluster.operations.launch.leading import launch
from quorumbook.cluster.operations.launch.machine_keys import WEB_KEYS, write_machine_safe
from quorumbook.cluster.operations.launch.messages import Agreement, Secrets
from quorumbook.cluster.operations.launch.operator_folder import own_files
from quorumbook.cluster.operations.launch.review import check_proposal
from quorumbook.cluster.operations.launch.safes import files_in
from quorumbook.cluster.operations.launch.settings import needs_of
from quorumbook.cluster.operations.launch.voting import active_keys
from quorumbook.cluster.operations.launch.waiting import RefusedError, Waits
from quorumbook.cluster.services.backups.backup_key import BackupKey
from quorumbook.cluster.services.history.rebuild import rebuild
from quorumbook.node.domain.terms import Role
from tests.cluster.operations.launch.founders import NODES, WEBS, FolderMachine, Founders
from tests.support.series_file import SERIES
from tests.support.settlement.development_chain import Development

pytestmark = [pytest.mark.integration, pytest.mark.slow]
RESOLVER = "127.0.0.6"


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory, chain: Development) -> Iterator[Founders]:
    """Return the founders of a protected exchange. Each web machine also has a resolver."""
    with ExitStack() as ending:
        founders = Founders(tmp_path_factory.mktemp("replacing"), chain, ending)
        founders.machines[RESOLVER] = FolderMachine(founders.folder / RESOLVER)
        (founders.folder / "series.toml").write_text(SERIES)
        hosts = f'database = "{NODES[2]}"\nresolvers = {[*WEBS, RESOLVER]}'
        founders.file.write_text(f'markets = "series.toml"\n{founders.file.read_text()}{hosts}')
        others = (*founders.machines, "ben", "cleo")
        founders.run_until("to find a leader", others)
        founders.start_nodes()
        founders.run_until("to start", others)
        yield founders


def lose(founders: Founders, host: str) -> None:
    """Delete a machine, and let Ana invite a new one."""
    founders.kill(*founders.commands)
    shutil.rmtree(founders.machines[host].root)
    founders.caller = host
    founders.commands["ana"] = launch(
        founders.file, founders.operator("ana"), replace=host, anew=True
    )
    founders.step("ana")


def joining(founders: Founders, host: str, safe_of: str, *, new_keys: bool) -> Waits[Agreement]:
    """Return a machine's command, with the file of some machine or with none."""
    safe = max(founders.folder.glob(f"{safe_of}-*.safe")) if safe_of else None
    person = dataclasses.replace(founders.person(host), safe=safe)
    options = Options(allows_new_keys=new_keys)
    return join(founders.invitation(host), founders.machines[host], person, options)


def renewed_keys(founders: Founders, host: str) -> list[Role]:
    """Finish a replacement, and return the roles whose keys have changed."""
    before = active_keys(founders.folder / "ben")
    founders.run_until("to start", (host, "ben"))
    assert founders.step(host, "ana", "ben") == ""
    after = active_keys(founders.folder / "ben")
    assert sorted(after.values()) == sorted(before.values())
    return [after[key] for key in after.keys() - before.keys()]


@pytest.mark.parametrize(("host", "other"), [WEBS, WEBS[::-1]])
def test_web_machine_takes_the_shared_keys_from_the_other_ones_safe(
    running: Founders, host: str, other: str
) -> None:
    keys = files_in(running.machines[host].data, "web-*/*.key")
    lose(running, host)
    needs = needs_of(running.letter(host).agreement.proposal)[WEBS[1]]
    assert {one.name for one in needs.keys if one.made_on} == WEB_KEYS
    for safe_of, new_keys, reason in (
        ("", True, "the file of any web machine"),
        (NODES[0], True, "the file of any web machine"),
        (other, False, r"lacks these keys: resolver-\d\. "),
    ):
        with pytest.raises(RefusedError, match=reason):
            next(joining(running, host, safe_of, new_keys=new_keys))
    running.commands[host] = joining(running, host, other, new_keys=True)
    assert renewed_keys(running, host) == [Role.RESOLVER]
    assert files_in(running.machines[host].data, "web-*/*.key") == keys != {}


def test_resolver_keeps_the_key_from_its_own_safe(running: Founders) -> None:
    lose(running, RESOLVER)
    with pytest.raises(RefusedError, match=f"is the file of {WEBS[0]}"):
        next(joining(running, RESOLVER, WEBS[0], new_keys=True))
    running.commands[RESOLVER] = joining(running, RESOLVER, RESOLVER, new_keys=False)
    running.step(RESOLVER)
    running.kill(RESOLVER)
    for safe_of, reason in (("", "begun with --safe"), (WEBS[0], "with another file")):
        with pytest.raises(RefusedError, match=reason):
            next(joining(running, RESOLVER, safe_of, new_keys=True))
    running.commands[RESOLVER] = joining(running, RESOLVER, RESOLVER, new_keys=False)
    assert renewed_keys(running, RESOLVER) == []


def test_resolver_without_a_safe_gets_a_new_key_and_shows_only_fixed_texts(
    running: Founders, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    lose(running, RESOLVER)
    machine = running.machines[RESOLVER]
    install = machine.install
    monkeypatch.setattr(
        machine, "install", lambda at: sys.stderr.write("free text") and install(at)
    )
    running.commands[RESOLVER] = joining(running, RESOLVER, "", new_keys=True)
    running.step(RESOLVER)
    running.kill(RESOLVER)
    with pytest.raises(RefusedError, match=r"begun without --safe.*--anew"):
        next(joining(running, RESOLVER, RESOLVER, new_keys=False))
    running.commands[RESOLVER] = joining(running, RESOLVER, "", new_keys=True)
    assert renewed_keys(running, RESOLVER) == [Role.RESOLVER]
    assert "free text" not in capsys.readouterr().err
    assert "free text" in (machine.progress / "output.txt").read_text()


def test_safe_is_not_named_after_a_hosts_name(running: Founders, tmp_path: Path) -> None:
    machine = FolderMachine(tmp_path / "machine")
    shutil.copytree(running.machines[RESOLVER].root, machine.root)
    for file in (machine.settings / "host", machine.settings / "agreement.json"):
        file.write_text(file.read_text().replace(RESOLVER, "read-this-out.example"))
    write_machine_safe(machine, dataclasses.replace(running.person("named"), safes=tmp_path))
    assert "into your safe" in running.screens["named"]
    assert "read-this-out" not in running.screens["named"]


def test_new_database_of_a_restored_exchange_needs_a_later_dump(
    running: Founders, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    host, address, true = NODES[2], str(tmp_path / "history.db"), running.letter("ben").agreement
    machine = running.machines[host]
    monkeypatch.setattr(machine, "database", lambda: address)

    def asks_for_dump(restored_ns: int, *, has_history: bool = True) -> bool:
        proposal = replace(true.proposal, replaced=host, restore_number=restored_ns)
        agreement, secrets = (
            replace(true, proposal=proposal),
            Secrets(old_backup_key=BackupKey.new().line),
        )
        installation = Installation(host, machine, running.person(host), agreement, secrets)
        # There are no backups here, so the wrong key ends the step after this check.
        with pytest.raises(RefusedError, match=r"pg_dumpall|another backup key") as error:
            installation.fill_database(has_history=has_history)
        return "pg_dumpall" in str(error.value)

    assert asks_for_dump(1)
    assert not asks_for_dump(0)
    assert not asks_for_dump(1, has_history=False)
    with closing(open_database(address)) as database:
        list(rebuild(database, [machine.data / "node-3"]))
    assert not asks_for_dump(1)
    assert asks_for_dump(2**62)


def test_replacement_cannot_bring_another_markets_file(running: Founders) -> None:
    own = own_files(running.folder / "ana")
    edited = {"markets.toml": SERIES.replace("[[series]]", "[[series]]  # edited").encode()}
    proposal = structs.replace(own.agreement.proposal, replaced=RESOLVER, markets=edited)

    with pytest.raises(RefusedError, match="another markets file"):
        check_proposal(structs.replace(own.agreement, proposal=proposal), own)
