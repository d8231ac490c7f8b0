"""The exercises. They use the code and the commands of a real launch."""

import dataclasses
import os
import shutil
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from msgspec import structs

from quorumbook.cluster.demo.rehearsal.local_chain import LocalChain
from quorumbook.cluster.demo.rehearsal.local_file import (
    local_file,
    local_hosts,
    without_placeholders,
)
from quorumbook.cluster.demo.rehearsal.local_machine import LocalMachine
from quorumbook.cluster.demo.rehearsal.people import PASSPHRASE, Participant
from quorumbook.cluster.demo.rehearsal.processes import without_real_variables
from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.operations.launch import invitations
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.checking import check_new_file
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.leading import GAS_KEY, launch
from quorumbook.cluster.operations.launch.letters import saved_progress
from quorumbook.cluster.operations.launch.messages import Agreement, public_of
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.safes import write_files
from quorumbook.cluster.operations.launch.upkeep.delivery import SettingsBucket
from quorumbook.cluster.operations.launch.upkeep.syncing import sync
from quorumbook.cluster.operations.launch.waiting import Waits, until_done
from quorumbook.cluster.operations.public_file.exchange_file import (
    FILE,
    ExchangeFile,
    exchange_text,
    parse_exchange,
)
from quorumbook.cluster.operations.public_file.named_files import paths_in
from quorumbook.cluster.operations.releases.services import why_unready
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.secret_files import create
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue import clients
from quorumbook.config import Endpoint, locked_files
from quorumbook.config.outgoing.blocking import fetch_internal
from quorumbook.config.text_files import read_text

_TRADER: Final = 2
"""The first account after that of the fees."""
_WITHDRAWAL: Final = 10
_MICRO: Final = 10**6
_PAUSE_SECONDS: Final = 1.0
_STUCK_SECONDS: Final = 900


@contextmanager
def rehearsal_of(
    path: Path, folder: Path, tell: Callable[[str], None], *, by_hand: bool = False
) -> Iterator[Rehearsal]:
    """Prepare a rehearsal in a new folder, and end all its processes afterwards."""
    text, folder = without_placeholders(read_text(path)), folder.resolve()
    with without_real_variables():
        for warning in check_new_file(path, text):
            tell(f"warning: {warning}")
    real = parse_exchange(text, str(path))
    if not real.has_vault:
        raise DeploymentError(f"a rehearsal is for real money. Try {path} with `quorumbook up`")
    if any(folder.glob("*")):
        raise DeploymentError(f"{folder} is not empty: name another --folder, or delete it")
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    with without_real_variables(), ExitStack() as ending:
        os.environ[locked_files.VARIABLE] = PASSPHRASE
        if real.markets:
            tell("The markets do not run here, because their sources are real.")
        rehearsal = Rehearsal(real, folder, tell, ending, by_hand=by_hand)
        named = {name: (path.parent / name).read_bytes() for name in paths_in(real).values()}
        write_files(rehearsal.first.home, named)
        yield rehearsal


class Rehearsal:
    """It plays all administrators. Unless `by_hand`, it also plays operators and the guardian."""

    def __init__(
        self,
        real: ExchangeFile,
        folder: Path,
        tell: Callable[[str], None],
        ending: ExitStack,
        *,
        by_hand: bool,
    ) -> None:
        """Start the chain, and write the people's keys and the public file."""
        self._tell, self._ending, self._by_hand = tell, ending, by_hand
        self._servers, self._machines = folder / "servers", list[LocalMachine]()
        self._names = {local: host for host, local in local_hosts(real).items()}
        self._database = self._servers / "history.db"
        self.vault, self.deposited, self._withdrawn = "", 0, 0
        self._reserved, self._site_name = 0, ""
        self.chain: Final = LocalChain(folder)
        ending.callback(self.chain.process.kill)
        self._await("the development chain", self.chain.is_up)
        self.chain.deploy_token()
        variables = {"QUORUMBOOK_RPC": self.chain.url, "QUORUMBOOK_HISTORY": str(self._database)}
        self.operators: Final = {
            name: Participant(folder / "operators" / name, variables) for name in real.operators
        }
        self.first: Final = next(iter(self.operators.values()))
        self._guardian = Participant(folder / "guardian", variables)
        create(self.first.data / GAS_KEY, self.chain.keys["gas"].hex().encode())
        create(self.first.home / "trader.key", self.chain.keys["trader"].hex().encode())
        create(self._guardian.home / "guardian.key", self.chain.keys["guardian"].hex().encode())
        keys = {name: public_of(one.make_key()) for name, one in self.operators.items()}
        self.file: Final = local_file(real, folder / "bucket", keys, self.chain.addresses)
        create(self.first.home / FILE, exchange_text(self.file).encode())
        self._administrators = {
            host: Participant(folder / "administrators" / self._names[host], variables)
            for host in self.file.hosts.all
        }

    def launch(self) -> None:
        """Launch the exchange, and settle a deposit."""
        self._tell("1. The launch")
        self._follow(self._start(list(self.operators)))
        self._deposit()

    def order(self) -> None:
        """Open a market, and leave an order in its book."""
        self._tell("2. An order")
        self.first.run("event create Rehearsal --independent")
        self.first.run("market create 1 Rehearsal --open")
        self._reserved = 4 * _MICRO
        self._ask(self.first, "order place trader --market 1 --buy yes --price 0.4 --shares 10")
        self._await("the order", self._has_right_cash)

    def apply(self) -> None:
        """Let two operators rename the site, and all machines fetch that."""
        self._tell("3. A change of the file: the site gets another name")
        self._site_name = "Renamed in the rehearsal"
        changed = structs.replace(self.file, site=self.file.site | {"name": self._site_name})
        create(self.first.home / "changed.toml", exchange_text(changed).encode())
        bucket = SettingsBucket(self.file.backups, open_deployment(self.first.data).cluster_id, {})
        self._ask(self.first, "apply changed.toml")
        self._await("the first signature", lambda: bucket.proposed() is not None)
        self._ask(list(self.operators.values())[1], "apply --no-wait")
        self._await("the second signature", lambda: bool(bucket.offers()))
        for machine in self._machines:
            self._await(f"{self._names[machine.host]} to fetch it", partial(self._sync, machine))
        self._await_page()

    def replace(self) -> None:
        """Lose the first web machine, and replace it without the first operator."""
        host = self.file.hosts.web[0]
        self._tell(f"4. A lost machine: {self._names[host]}. The first operator is away.")
        machine = next(one for one in self._machines if one.host == host)
        self._machines.remove(machine)
        machine.lose_power()
        shutil.rmtree(machine.root)
        self._follow(self._start(list(self.operators)[1:3], host))
        self._await_page()

    def pause(self) -> None:
        """Let the guardian stop payments, and allow them again."""
        self._tell("5. The guardian's pause")
        command = f"settlement guardian {{}} --vault {self.vault} --wallet guardian.key"
        began, delay = time.monotonic(), self.file.vault.withdrawal_delay
        self._ask(self._guardian, command.format("pause"))
        self._await("the pause", lambda: self.chain.is_paused(self.vault))
        self._tell(f"Paused after {time.monotonic() - began:.0f} s. A thief waits {delay} s.")
        self._ask(self._guardian, command.format("resume"))
        self._await("the end of the pause", lambda: not self.chain.is_paused(self.vault))

    def restore(self) -> None:
        """Lose all but the bucket and the safes, restore, and settle another deposit."""
        self._tell("6. The restore. All servers and the operators' folders are deleted now.")
        while self._machines:
            self._machines.pop().lose_power()
        for folder in (self._servers, *(one.data for one in self.operators.values())):
            shutil.rmtree(folder)
        two = list(self.operators)[:2]
        self._follow(self._start(two))
        for name in two:
            self._ask(self.operators[name], "pause none")
        self._await(
            "two votes that end the halt",
            lambda: not clients.read(self.first.data, lambda client: client.queries.pauses()),
        )
        self._deposit()

    def keep_running(self) -> None:
        """Run the exchange until the process is interrupted."""
        self._by_hand = True
        self._await("Ctrl-C", lambda: False)

    def _start(self, operators: list[str], replaced: str = "") -> Waits[None]:
        """Take one step of each person's command after the other. The first of them leads."""
        leader, *others = (self.operators[name] for name in operators)
        path = Path(leader.data.name, FILE) if replaced else Path(FILE)
        verb = "launch" if leader.data.exists() else "restore"
        words = f"apply --replace {replaced}" if replaced else f"{verb} {path}"
        lead = partial(launch, leader.home / path, replace=replaced)
        commands, is_invited = self._operate(leader, words, lead), False
        while True:
            awaited = [next(one, "") for one in commands]
            progress = saved_progress(leader.data)
            if progress and progress.is_done and not any(awaited):
                self.vault = progress.agreement.vault
                return
            if not is_invited and (leader.data / invitations.FILE).exists():
                is_invited, invited = True, invitations.invitations_in(leader.data)
                hosts = (host for host in self._administrators if host in invited)
                commands += [self._join(host, invited[host]) for host in hosts]
                for who in others:
                    invitation = invited[who.home.name]
                    commands += self._operate(who, "approve", partial(approve, invitation))
                    if self._by_hand:
                        self._tell(f"When it asks, paste this invitation: {invitation}")
            yield next(filter(None, awaited), "`launch`")

    def _operate(
        self, who: Participant, words: str, command: Callable[[Operator], Waits[Agreement]]
    ) -> list[Waits[Agreement]]:
        safe = None if who.data.exists() else who.safe
        self._show(who, words + (f" --safe {safe.name}" if safe else ""))
        if self._by_hand:
            return []
        tell = self._teller(who.home.name) if words != "approve" else lambda _: None
        person = dataclasses.replace(who.person(tell), safe=safe)
        steps = command(Operator(who.data, person, lambda fingerprint: fingerprint))
        return [self._ending.enter_context(closing(steps))]

    def _join(self, host: str, invitation: str) -> Waits[Agreement]:
        socket = Path(self._ending.enter_context(TemporaryDirectory()), "s")
        machine = LocalMachine(self._servers / host, self._database, socket)
        self._machines.append(machine)
        self._ending.callback(machine.lose_power)
        person = self._administrators[host].person(self._teller(f"for {self._names[host]}"))
        return self._ending.enter_context(closing(join(invitation, machine, person)))

    def _deposit(self) -> None:
        """Show that money arrives, that the signers sign, and that nothing was lost."""
        amount = max(100, self.file.vault.least_amount) * _MICRO
        self.chain.deposit(self.vault, amount)
        self.deposited += amount
        self._await("a deposit", self._has_right_cash)
        # A deposit alone makes no batch.
        self.first.run("keys register trader --wallet trader.key --rights withdraw")
        self.first.run(f"account withdraw trader {_WITHDRAWAL}")
        self._withdrawn += _WITHDRAWAL * _MICRO
        self._await(
            "a withdrawal to settle", lambda: self.chain.settled_money(self.vault) == self.deposited
        )
        self._tell(
            f"The vault has all {self.deposited // _MICRO} USDC of the trader, who has asked for "
            f"{self._withdrawn // _MICRO} back."
        )
        self._await_page()

    def _sync(self, machine: LocalMachine) -> bool:
        """Do what a server's timer does; return whether the machine has a change."""
        tell = self._teller(f"for {self._names[machine.host]}")
        return bool(sync(machine, self._administrators[machine.host].person(tell)).version)

    def _await_page(self) -> None:
        web = Endpoint(self.file.hosts.web[0], WEB.port_of(self.file.base_port))
        self._await(f"the trading page, http://{web}", lambda: not why_unready(web))
        if self._site_name.encode() not in fetch_internal(web.host, web.port, "/", 60).content:
            raise DeploymentError("the trading page lacks the name that the operators have applied")
        self._tell(f"The trading page is at http://{web}")

    def _has_right_cash(self) -> bool:
        account = clients.read(self.first.data, lambda client: client.queries.account(_TRADER))
        return (
            account is not None
            and account.cash_free == self.deposited - self._withdrawn - self._reserved
        )

    def _ask(self, who: Participant, words: str) -> None:
        self._show(who, words)
        if not self._by_hand:
            who.run(words)

    def _show(self, who: Participant, words: str) -> None:
        self._tell(
            f"Type in another terminal: {who.line(words)}"
            if self._by_hand
            else f"{who.home.name} runs: quorumbook {words}"
        )

    def _teller(self, name: str) -> Callable[[str], None]:
        def tell(line: str) -> None:
            self._tell(f"  [{name}] {line}")

        return tell

    def _await(self, what: str, is_done: Callable[[], bool]) -> None:
        self._follow(until_done(what, lambda: "" if is_done() else what))

    def _follow(self, steps: Waits[None]) -> None:
        shown, deadline = "", time.monotonic() + _STUCK_SECONDS
        for awaited in steps:
            if awaited != shown:
                self._tell(f"  waiting for {awaited}")
            shown = awaited
            if time.monotonic() > deadline and not self._by_hand:
                raise DeploymentError(
                    f"still waiting for {awaited}: see the logs in {self._servers}"
                )
            running = (one for machine in self._machines for one in machine.processes.values())
            for process in (self.chain.process, *running):
                process.keep_running()
            time.sleep(_PAUSE_SECONDS)
