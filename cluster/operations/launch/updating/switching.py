"""Switches a running server from its old agreement to the new one: its files, and its units."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from msgspec import structs

from quorumbook.cluster.operations.deploy.programs import (
    BACKUP,
    BACKUP_TRIAL,
    MAKER,
    NODE,
    OF_MARKETS,
    PAYER,
    PROGRAMS,
    SETTLER,
    SIGNER,
    WEB,
    WEBHOOKS,
)
from quorumbook.cluster.operations.launch import kept_secrets
from quorumbook.cluster.operations.launch.databases.logins import renew_logins
from quorumbook.cluster.operations.launch.machine import HOST, Machine
from quorumbook.cluster.operations.launch.machine_keys import (
    PROGRAMS_WALLETS,
    require_no_other_signer,
)
from quorumbook.cluster.operations.launch.messages import Agreement, Secrets, encode
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import AGREEMENT, PUBLIC_FILE
from quorumbook.cluster.operations.launch.server_files import Local, ServerFiles
from quorumbook.cluster.operations.launch.system.settings import CADDY
from quorumbook.cluster.operations.launch.updating.database import DatabaseChange
from quorumbook.cluster.operations.launch.updating.servers import (
    Servers,
    await_web_processes,
    debians_units,
)
from quorumbook.cluster.operations.launch.upkeep import configuring
from quorumbook.cluster.operations.launch.upkeep.syncing import restart_in_turn
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.machines.units import DUMP, REPORTER, WATCH, unit_name
from quorumbook.cluster.operations.public_file.change_plans import Change
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    read_exchange,
    rewritten_text,
    with_settings,
)
from quorumbook.cluster.operations.releases import quorum
from quorumbook.cluster.operations.releases.services import numbers_of, program_of
from quorumbook.cluster.runtime.local import spare_certificates
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.services.webhooks import settings as webhook_settings
from quorumbook.config.durable_files import write_whole
from quorumbook.config.text_files import read_text


@dataclass(frozen=True)
class Switch:
    """Steps may be repeated. They raise DeploymentError, DatabaseError, ConfigError, OSError."""

    machine: Machine
    host: str
    person: Person
    before: Agreement | None
    """None on a node's server that was set up by hand."""
    agreement: Agreement
    old: Needs
    new: Needs

    @cached_property
    def _file(self) -> ExchangeFile:
        return self.agreement.proposal.file

    @cached_property
    def _old_file(self) -> ExchangeFile:
        return (self.before or self.agreement).proposal.file

    @property
    def _change(self) -> Change:
        assert self.agreement.proposal.change is not None
        return self.agreement.proposal.change

    @property
    def _database(self) -> DatabaseChange:
        return DatabaseChange(self.machine, self.host, self._old_file.hosts, self._file.hosts)

    def _all_units(self, needs: Needs, file: ExchangeFile) -> list[str]:
        upkeep = configuring.upkeep_units(self.machine, file) if needs.parts else []
        return [*debians_units(needs, self._file), *needs.units, *upkeep]

    def start_new_node(self) -> None:
        """Start a node that an interrupted change has installed."""
        is_new = self._change.resumes and self.host in self._change.new_servers
        if is_new and (numbers := numbers_of(NODE, self.new.units)):
            self.machine.start([unit_name(NODE, number) for number in numbers])

    def stop_wallets(self) -> None:
        """Stop the programs whose wallets leave, because two must never use one at a time."""
        names = (one.removesuffix("-wallet") for one in sorted(PROGRAMS_WALLETS))
        if ended := [name for name in names if self.old.runs(name) and not self.new.runs(name)]:
            self.machine.stop([f"quorumbook-{name}" for name in ended])

    def leave(self) -> None:
        """Stop everything on a server that leaves. Its data stays."""
        self.machine.stop(self._all_units(self.old, read_exchange(self._public_file)))
        self.person.tell("This machine has left the exchange. Its disks still have secrets.")

    @property
    def _public_file(self) -> Path:
        return self.machine.settings / PUBLIC_FILE

    def write(self, keys: Mapping[str, bytes], secrets: Secrets, local: Local) -> None:
        """Stop the programs that end, and write all files."""
        machine = self.machine
        if self.old.runs(CADDY) and self.new.runs(CADDY):
            await_web_processes(machine, self._old_file, self._file)
        self._database.end_replication()
        self._stop_ended()
        self._database.end_watch()
        kept = kept_secrets.read_kept(machine)
        kept_secrets.write_kept(machine, structs.replace(kept, passwords=secrets.passwords))
        require_no_other_signer(machine, keys)
        files = ServerFiles(machine, self.person, self.agreement, self.old, self.new)
        files.write(keys, secrets, local)
        is_new_here = self._write_public_files()
        file = read_exchange(self._public_file)
        if is_new_here:
            if secrets.spare_certificates:
                spares = encode(secrets.spare_certificates)
                replace(spare_certificates.spares_file(machine.data), spares)
            configuring.set_up(machine, file)
        if {*numbers_of(WEB, self.new.units)} - {*numbers_of(WEB, self.old.units)}:
            settings = (configuring.applied_on(machine) or self.agreement.proposal).settings
            configuring.write_web_settings(machine, file, settings.files)
        configuring.write_house_settings(machine, file)
        Servers(machine, self.person, self.old, self.new, local.certificate).write(file)

    def _stop_ended(self) -> None:
        machine = self.machine
        old = self._all_units(self.old, self._old_file) if self.before else []
        ended = [one for one in old if one not in self._all_units(self.new, self._file)]
        for number in self._former_settlers():
            ended += [unit_name(kind, number) for kind in (SETTLER, BACKUP)]
        if ended:
            machine.stop(ended)

    def _write_public_files(self) -> bool:
        """Write the agreement, and return whether this server had none, or another address."""
        machine, path, proposal = self.machine, self._public_file, self.agreement.proposal
        text = proposal.text
        if self.before:  # Its release and its applied settings change in other ways.
            own = read_exchange(path)
            wanted = structs.replace(with_settings(self._file, own), release=own.release)
            text = rewritten_text(wanted, read_text(path), text)
        write_whole(path, text.encode(), 0o644)
        stored = quorum.stored_quorum(machine.settings)
        quorum.store_quorum(machine.settings, stored.combined(proposal.quorum))
        write_whole(machine.settings / AGREEMENT, encode(self.agreement))
        write_whole(machine.settings / HOST, self.host.encode())
        return self.before is None or self.host not in self.before.machines

    def restart(self, secrets: Secrets) -> None:
        """Set the new passwords, start the new programs, and restart those that have changed."""
        machine, change, file = self.machine, self._change, read_exchange(self._public_file)
        if self.before is None:
            configuring.record_applied(machine, self.agreement.proposal.applied)
        with machine.as_programs_user():
            for name in (f"settler-{number}" for number in self._former_settlers()):
                (machine.data / name).rename(machine.data / f"former-{name}")
        if change.renews and self.new.has_database:
            renew_logins(machine, self.agreement, secrets.passwords)
        units = self._all_units(self.new, file)
        has_run = self.before is not None and not change.resumes
        old = self._all_units(self.old, self._old_file) if has_run else []
        new = [one for one in units if one not in old]
        # One that was set up by hand has its old key. A node must never restart out of turn.
        added = [one for one in self.new.units if one not in self.old.units]
        if added := [one for one in added if not numbers_of(NODE, [one])]:
            machine.restart(added, if_running=True)
        if new:
            machine.start(new)
        has_other_hosts = self._old_file.hosts != file.hosts  # The watch reads them only once.
        has_moved = self.before is not None and self.host not in self.before.machines
        stale = [unit_name(WATCH)] * (change.renews or change.resumes or has_other_hosts)
        stale += [unit_name(REPORTER)] * has_moved
        if stale := [one for one in stale if one in units]:
            machine.restart(stale, if_running=True)
        outdated = self._outdated_units()
        in_turn = [one for one in outdated if program_of(one)[0] is WEB]
        if at_once := [one for one in outdated if one not in in_turn]:
            machine.restart(at_once, if_running=True)
        if in_turn:
            restart_in_turn(machine, file, in_turn)

    def _outdated_units(self) -> list[str]:
        """Return the units that stay, and that must read their files again."""
        old, new, change, now = self.old, self.new, self._change, self.agreement.keys
        keys = self.before.keys if self.before else {}
        are_all = (
            change.resumes  # An interrupted change may have written files, and restarted nothing.
            or old.members != new.members
            or any(keys.get(key.name, now[key.name]) != now[key.name] for key in new.keys)
            # A unit hides only the keys that exist when it starts.
            or any(new.runs(kind.name) > old.runs(kind.name) for kind in (MAKER, PAYER, WEBHOOKS))
        )
        readers = {*OF_MARKETS} if old.markets != new.markets else set()
        if self.before is None or self.before.maker != self.agreement.maker:
            readers |= {WEB, PAYER}
        if old.settings.get(webhook_settings.SETTINGS) != new.settings.get(
            webhook_settings.SETTINGS
        ):
            readers.add(WEBHOOKS)
        if change.renews:
            readers |= {BACKUP, *(kind for kind in PROGRAMS if kind.has_database)}
        return [
            process.unit
            for process in new.processes
            if process.unit in old.units and process.kind not in {NODE, SIGNER, BACKUP_TRIAL}
            if are_all
            or process.kind in readers
            or old.settings.get(process.settings_file) != new.settings.get(process.settings_file)
        ]

    def _former_settlers(self) -> list[str]:
        """Return the number under which a node that was moved by hand has kept its settler."""
        found = (one.name.removeprefix("settler-") for one in self.machine.data.glob("settler-*"))
        return [one for one in found if one.isdecimal() and f"settler@{one}" not in self.new.parts]

    @staticmethod
    def begin_dump(machine: Machine, file: ExchangeFile) -> None:
        """Let the primary's server make a dump now, without waiting for its end."""
        configuring.make_dump_due(machine)
        if machine.has_primary(file.hosts):
            machine.begin(unit_name(DUMP))
