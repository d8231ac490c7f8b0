"""Walks the table: all programs run on one cluster, lose what they need, recover and stop."""

import asyncio
import json
import signal
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy import programs
from quorumbook.cluster.operations.deploy.programs import PROGRAMS, ProgramKind
from quorumbook.cluster.runtime.local.addresses import is_free
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, holds_cluster
from quorumbook.cluster.runtime.local.process_table import signal_lock_holder
from quorumbook.cluster.runtime.local.processes import start_nodes, stop_all, stop_nodes
from quorumbook.cluster.runtime.local.programs import running_program
from quorumbook.cluster.runtime.local.side_processes import (
    SideProcess,
    found,
    lock_file,
    require,
    start,
    start_again,
    stop_side_processes,
)
from quorumbook.cluster.runtime.service.probe import NO_ANSWER, OK, ask_health
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.cluster.services.settlement.signers.key_signers import make_key
from quorumbook.cluster.services.settlement.signers.remote_signer import RemoteSigner
from quorumbook.cluster.services.settlement.signers.signers import SignerError
from quorumbook.config import Endpoint
from tests.support.free_ports import free_ports
from tests.support.history.nats_server import nats_server
from tests.support.series_file import SERIES
from tests.support.staff import appoint_staff
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
NEEDS: Final = {
    "majority": ("node",),
    "nodes": (
        "settler",
        "recorder",
        "web",
        "backup",
        "scheduler",
        "resolver",
        "maker",
        "exporter",
        "webhooks",
        "desk",
    ),
    "chain": ("settler", "claimer", "payer", "vault-audit"),
    "nats": ("publisher",),
    "web": ("agent",),
    "record": ("signer",),
    "nothing": ("chain",),
}
WITH_VAULT: Final = tuple(one for one in PROGRAMS if one is not programs.GRANTER)
"""Play money rules out a vault. tests/cluster/services/play checks the same for the granter."""
PATIENCE_SECONDS: Final = 120.0


async def signer_health(socket: Path) -> str:
    """Ask a signer as its settler does."""
    try:
        await (await RemoteSigner.connect(socket)).check()
    except SignerError as error:
        return NO_ANSWER if "no answer" in str(error) else str(error)
    return OK


class Site:
    """A cluster with the first process of every program."""

    def __init__(self, folder: Path) -> None:
        self.terminal = Terminal(folder / "data")
        self.root = self.terminal.data
        self.addresses: dict[str, Endpoint] = {}

    def start_others(self, nats: str) -> None:
        """Start the programs that `up` does not run, with the commands of the table."""
        deployment, vault = self.terminal.deployment, bound_vault(self.root)
        assert vault is not None
        web = f"http://{LOCAL_HOST}:{programs.WEB.port_of(deployment.base_port)}"
        options = {
            programs.PUBLISHER: (nats,),
            programs.EXPORTER: (),
            programs.AUDIT: ("--data", str(self.root)),
            programs.AGENT: ("--url", web),
        }
        for (kind, more), port in zip(options.items(), free_ports(len(options)), strict=True):
            self.addresses[kind.name] = Endpoint(LOCAL_HOST, port)
            words = kind.words(data=self.root, metrics=self.addresses[kind.name])
            start(SideProcess(self.root / kind.name, (*words, *more)))
        (member,) = appoint_staff(self.terminal, self.root.parent, "service")
        self.addresses["desk"] = Endpoint(LOCAL_HOST, free_ports(1)[0])
        words = programs.DESK.words(data=member.data, metrics=self.addresses["desk"])
        start(SideProcess(self.root / "desk", (*words, "--port", "0")))
        folder = self.root / "signer"
        folder.mkdir()
        make_key(folder / "signer.key")
        socket = ("--socket", str(folder / "s"))
        start(SideProcess(folder, (*programs.SIGNER.words(data=folder), *socket)))
        for kind in WITH_VAULT:
            if kind.port is not None:
                port = kind.port_of(deployment.base_port)
                self.addresses.setdefault(kind.name, Endpoint(LOCAL_HOST, port))

    def folder(self, kind: ProgramKind) -> Path:
        """Return where a program beside the nodes has its lock and its log."""
        return self.root / (kind.folder.format(n=1) or kind.name)

    def health(self, kind: ProgramKind) -> str:
        """Ask a program at the address in the table. Fail if it has ended."""
        if kind is not programs.NODE:
            require(SideProcess(self.folder(kind), ()))
        if kind is programs.SIGNER:
            return asyncio.run(signer_health(self.folder(kind) / "s"))
        if not kind.health:
            return NO_ANSWER if is_free(self.addresses[kind.name]) else OK
        return ask_health(self.addresses[kind.name], kind.health)

    def await_ready(self) -> None:
        """Wait until every program is ready."""
        for kind in WITH_VAULT:
            self._await(kind, is_ready=True)

    def await_unready(self, gone: str) -> None:
        """Wait until each program that needs something says that it is not ready."""
        for kind in WITH_VAULT:
            if kind.name in NEEDS[gone]:
                self._await(kind, is_ready=False)

    def _await(self, kind: ProgramKind, *, is_ready: bool) -> None:
        def is_so() -> bool:
            health = self.health(kind)
            return health != NO_ANSWER and (health == OK) == is_ready

        try:
            wait_until(is_so, PATIENCE_SECONDS)
        except AssertionError:
            pytest.fail(f"{kind.name}: {self.health(kind)}")

    def rotate_log(self, kind: ProgramKind) -> None:
        """Rename a program's log as logrotate does, and wait for the new file."""
        log = self.folder(kind) / "output.log"
        log.rename(log.with_name("output.log.1"))
        assert signal_lock_holder(lock_file(self.root, log.parent.name), signal.SIGHUP)
        wait_until(log.exists)

    def interrupt(self, name: str, gone: str) -> None:
        """Stop a program until those that need it have noticed."""
        before = running_program(lock_file(self.root, name))
        assert before is not None
        stop_side_processes(self.root, [name])
        self.await_unready(gone)
        start_again(self.root / name, before, before.program)


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    site, file = Site(tmp_path), tmp_path / "m.toml"
    file.write_text(SERIES)
    (tmp_path / "store").mkdir()
    wishes = ["--web", "--claimer", "--payer", "--markets", str(file)]
    wishes += ["--backups", str(tmp_path / "store")]
    (public := tmp_path / "exchange.toml").write_text(
        f'kind = "trial"\nprofile = "dev"\nbase_port = {free_base_port()}\n'
        f'[webhooks.receivers.dead]\nurl = "http://{LOCAL_HOST}:{free_ports(1)[0]}"\n'
    )
    try:
        site.terminal("up", str(public), *wishes, "--detach")
        yield site
    finally:
        if holds_cluster(site.root):
            stop_all(site.terminal.deployment)


def test_each_program_is_ready_fails_recovers_stops_and_logs_json(
    site: Site, tmp_path: Path
) -> None:
    assert {name for names in NEEDS.values() for name in names} == {one.name for one in WITH_VAULT}
    deployment = site.terminal.deployment
    with nats_server(tmp_path / "nats") as nats, ExitStack() as ending:
        site.start_others(nats.address)
        site.await_ready()
        shown = {one["name"] for one in site.terminal("status")["programs"]}
        assert shown >= {site.folder(one).name for one in WITH_VAULT if one.folder}
        for kind in WITH_VAULT:
            if kind.folder and kind is not programs.CHAIN:  # The chain prints only one line.
                site.rotate_log(kind)

        stop_nodes(deployment, [2, 3])
        nats.process.kill()
        site.await_unready("majority")
        stop_nodes(deployment, [1])
        site.await_unready("nodes")
        start_nodes(deployment, [1, 2, 3])
        site.await_unready("nats")
        ending.enter_context(nats_server(tmp_path / "nats", port=urlsplit(nats.address).port or 0))
        site.interrupt("web-1", "web")
        site.await_ready()
        site.interrupt("chain", "chain")
        moved = (site.root / "signer" / "signed.db").rename(tmp_path / "signed.db")
        site.await_unready("record")
        moved.rename(site.root / "signer" / "signed.db")
        site.await_ready()

        for name in found(site.root, ["*"]):
            assert signal_lock_holder(lock_file(site.root, name), signal.SIGTERM)
        wait_until(lambda: not any(found(site.root, ["*"]).values()))
    stop_nodes(deployment, deployment.numbers_here())
    for kind in WITH_VAULT:
        is_node = kind is programs.NODE
        log = site.root / "node-1/log/node.jsonl" if is_node else site.folder(kind) / "output.log"
        lines = [json.loads(line) for line in log.read_text().splitlines()]
        assert lines, kind.name
        assert not [one for one in lines if "exit_code" in one]
