"""`quorumbook machine sync`: brings one server up to date. A timer runs it every minute."""

import time
from collections.abc import Callable
from contextlib import closing
from functools import cached_property, partial
from typing import Final

import msgspec

from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.cluster.operations.deploy.programs import NODE, WEB
from quorumbook.cluster.operations.launch import kept_secrets, messages
from quorumbook.cluster.operations.launch.databases import existing, replication
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import AGREEMENT, PUBLIC_FILE
from quorumbook.cluster.operations.launch.signed_settings import (
    Settings,
    SignedSettings,
    version_of,
)
from quorumbook.cluster.operations.launch.system import proxy, roles
from quorumbook.cluster.operations.launch.system import settings as system
from quorumbook.cluster.operations.launch.system.units import (
    HAS_SERVED,
    POSTGRESQL,
    program_states,
    server_states,
)
from quorumbook.cluster.operations.launch.upkeep import configuring, delivery, publications
from quorumbook.cluster.operations.launch.upkeep.loading_mark import read_loading
from quorumbook.cluster.operations.launch.upkeep.reporter import STATUS, Status, read_status
from quorumbook.cluster.operations.launch.upkeep.watching import with_primary
from quorumbook.cluster.operations.machines.database_roles import with_password
from quorumbook.cluster.operations.machines.server_settings import connections_for
from quorumbook.cluster.operations.machines.units import REPORTER, WATCH, unit_name
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    merged_text,
    read_exchange,
    with_settings,
)
from quorumbook.cluster.operations.public_file.named_files import mistakes_in_files
from quorumbook.cluster.operations.releases import quorum
from quorumbook.cluster.operations.releases.services import has_systemd, numbers_of
from quorumbook.cluster.operations.releases.turns import Turns
from quorumbook.cluster.operations.releases.upgrading import is_unfinished
from quorumbook.cluster.releases.installing import Releases
from quorumbook.cluster.runtime.local import spare_certificates
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.config import ConfigError
from quorumbook.config.durable_files import write_whole
from quorumbook.config.loading import read
from quorumbook.config.text_files import read_text
from quorumbook.node.domain.entries import NEWEST_RULES

_TURN_SECONDS_MAX: Final = 120
"""A web process that is down elsewhere must not keep a country unblocked here."""
_DAY_NS: Final = 86_400 * 10**9


def sync(machine: Machine, person: Person, *, renews: bool = False) -> Status:
    """Take each step, also if another one fails. The person is warned of each failure."""
    with locked(machine.progress):
        return _Sync(machine, person).run(renews=renews)


def take_settings(machine: Machine, person: Person, signed: SignedSettings) -> None:
    """Use settings that a quorum has signed, unless the machine has newer ones."""
    if version_of(signed) > version_of(configuring.applied_on(machine)):
        _Sync(machine, person).take(signed)


def restart_in_turn(machine: Machine, file: ExchangeFile, units: list[str]) -> None:
    """Restart those units that run, at a time when no other web server does."""
    turns = Turns(open_deployment(machine.data), file, units)
    end = time.monotonic() + _TURN_SECONDS_MAX
    while time.monotonic() < end and (turns.open_turn(time.time()) is None or turns.troubles()):
        time.sleep(0.5)
    machine.restart(units, if_running=True)


class _Sync:
    def __init__(self, machine: Machine, person: Person) -> None:
        self._machine, self._person = machine, person
        self._path = machine.settings / PUBLIC_FILE
        self._file = read_exchange(self._path)
        self._status = read_status(machine.reported)

    def run(self, *, renews: bool) -> Status:
        steps: dict[str, Callable[[], None]] = {
            "certificates": lambda: self._renew_certificates(now=renews),
            "quorum": self._store_quorum,
            "settings": self._fetch_settings,
            "hosts": self._fetch_hosts,
            "access": self._compare_access,
            "parlays": lambda: configuring.write_house_settings(self._machine, self._file),
            "alerts": self._route_alerts,
            "timelines": self._note_timelines,
            "roles": self._update_roles,
            "tables": self._migrate_existing_database,
            "history": self._expire_orders,
            "reporter": self._upgrade_reporter,
        }
        # A restart of a server could make an upgrade fail, and that may still go back.
        if not Releases(self._machine.root).is_locked():
            steps |= {name: partial(self._install, part) for name, part in system.PARTS.items()}
            steps |= {"restarts": self._restart_servers, "tuning": self._tune_postgresql}
        if has_systemd(self._machine.root):
            steps |= {"site": self._load_site_certificate, "servers": self._note_servers}
        steps["programs"] = self._note_programs
        failed = []
        for name, step in steps.items():
            try:
                step()
            except (DeploymentError, ConfigError, DatabaseError, OSError, ValueError) as error:
                failed.append(name)
                self._person.warn(f"{name}: {reason_of(error)}")
        version = version_of(configuring.applied_on(self._machine))
        self._note(version=version, synced_at=time.time(), failed=failed)
        write_whole(self._machine.reported / STATUS, msgspec.json.encode(self._status), 0o644)
        return self._status

    def _note(self, **changes: object) -> None:
        self._status = msgspec.structs.replace(self._status, **changes)

    def _renew_certificates(self, *, now: bool) -> None:
        machine = self._machine
        spares, numbers = (
            spare_certificates.read_spares(machine.data),
            numbers_of(NODE, machine.units),
        )
        if now and not numbers:
            raise DeploymentError("only a node's machine has certificates to renew")
        for number in numbers:
            with machine.as_programs_user():
                if spare_certificates.renew(machine.data / f"node-{number}", spares, now=now):
                    self._person.tell(f"Node {number} has new certificates.")

    def _store_quorum(self) -> None:
        machine = self._machine
        if key := quorum.servers_key(machine.data):
            before = quorum.stored_quorum(machine.settings)
            if quorum.refresh_quorum(machine.settings, machine.data, key) != before:
                self._person.tell("The operators or their quorum have changed.")

    @cached_property
    def _proposal(self) -> messages.Proposal:
        """The cluster's id comes from root's file, as programs can write to the data folder."""
        path = self._machine.settings / AGREEMENT
        return messages.decode(path.read_bytes(), messages.Agreement, path).proposal

    def _fetch_hosts(self) -> None:
        if publications.take_newest(self._machine, self._proposal):
            self._file = read_exchange(self._path)
            self._person.tell("This machine has learnt of a change of other servers.")
        self._note(published=publications.serial_on(self._machine))

    def _fetch_settings(self) -> None:
        machine, proposal = self._machine, self._proposal
        offers, failures = delivery.machines_offers(self._file, machine.host), []
        variables = machine.variables("backup.env")
        if store := variables.get("QUORUMBOOK_BACKUPS"):
            backups = store.rstrip("/").rpartition("/")[0]
            try:
                offers += delivery.SettingsBucket(backups, proposal.cluster_id, variables).offers()
            except (DeploymentError, OSError) as error:
                failures.append(reason_of(error))
        elif not offers:
            port = REPORTER.port_of(self._file.base_port)
            failures.append(f"no node's machine answers at port {port}")
        applied, stored = configuring.applied_on(machine), quorum.stored_quorum(machine.settings)
        newest, refusals = delivery.newest_of(
            offers, self._file, proposal.cluster_id, stored, version_of(applied)
        )
        if newest:
            self.take(newest)
        if failures or refusals:
            raise DeploymentError("; ".join(failures + refusals))

    def take(self, signed: SignedSettings) -> None:
        """Use new settings. They are recorded last, so an interrupted run is repeated."""
        machine, settings = self._machine, signed.settings
        before = (configuring.applied_on(machine) or self._proposal).settings
        units = [unit_name(WEB, number) for number in numbers_of(WEB, machine.units)]
        if units and (mistakes := list(mistakes_in_files(settings.file, settings.files))):
            raise DeploymentError("; ".join(map(": ".join, mistakes)))
        is_repeated = self._web_part(before)[0] != configuring.web_settings_of(machine, self._file)
        configuring.write_web_settings(machine, settings.file, settings.files, self._file)
        write_whole(self._path, merged_text(read_text(self._path), settings.text).encode(), 0o644)
        self._file = read_exchange(self._path)
        if units and (is_repeated or self._web_part(before) != self._web_part(settings)):
            restart_in_turn(machine, self._file, units)
        if not quorum.servers_key(machine.data):
            revoked = quorum.stored_quorum(machine.settings).revoked | settings.quorum.revoked
            quorum.store_quorum(machine.settings, quorum.Quorum(settings.quorum.size, revoked))
        configuring.record_applied(machine, signed)
        self._person.tell("This machine has taken new settings.")

    def _web_part(self, settings: Settings) -> tuple[object, object]:
        """Return what a web process reads only when it starts. It follows the block list itself."""
        files = {name: one for name, one in settings.files.items() if name != "access.block_list"}
        file = with_settings(self._file, settings.file)
        return configuring.web_settings_of(self._machine, file), files

    def _compare_access(self) -> None:
        """Report a hand-made rule on who may trade now, while this machine still has it."""
        machine = self._machine
        wanted = configuring.web_settings_of(machine, self._file).get("access", {})
        for number in numbers_of(WEB, machine.units):
            path = machine.data / f"web-{number}/web.toml"
            with machine.as_programs_user():
                if read(path).get("access", {}) != wanted:
                    raise DeploymentError(
                        f"[access] in {path} differs from the public file, so a new machine would "
                        "not have it. Let the operators apply it, or undo it here"
                    )

    def _route_alerts(self) -> None:
        machine, file = self._machine, self._file
        if machine.host != file.hosts.prometheus or not file.receivers:
            return
        before = kept_secrets.read_kept(machine)
        if (
            kept := kept_secrets.with_alert_secrets(before, file.receivers, self._person)
        ) != before:
            kept_secrets.write_kept(machine, kept)
            self._person.tell(
                "The secrets of the alerts have changed: run `quorumbook safe write`."
            )
        configuring.write_alert_settings(machine, file)

    def _note_timelines(self) -> None:
        """Remember each promotion, for an old primary that returns and cannot ask the new one."""
        if not self._file.hosts.standby or self._machine.host not in self._file.hosts.nodes:
            return
        known = dict(self._status.timelines)
        for one in delivery.database_statuses(self._file).values():
            if one.role == "primary":
                known = with_primary(known, one)
        self._note(timelines=known)

    def _install(self, part: system.Part) -> None:
        for path in system.install(self._machine, self._file, part):
            self._person.tell(f"{path} was written.")

    def _restart_servers(self) -> None:
        system.restart_readers(self._machine)
        system.keep_copies(self._machine)

    def _update_roles(self) -> None:
        if (server := roles.primary_here(self._machine, self._file)) and roles.update(server):
            self._person.tell("The database's roles have this release's rights.")

    def _load_site_certificate(self) -> None:
        if proxy.load_new_certificate(self._machine, self._file):
            self._person.tell("The proxy serves its new certificate.")

    def _note_servers(self) -> None:
        machine, file = self._machine, self._file
        states = server_states(machine, file)
        servers = {one.name.partition("@")[0]: not one.is_down for one in states}
        if file.hosts.standby:  # One of two may be stopped on purpose, and they have other alerts.
            servers.pop(POSTGRESQL, None)
        served = proxy.served_certificate(machine, file) if system.CADDY in servers else None
        if served:
            (machine.progress / HAS_SERVED).touch()
        self._note(servers=servers, site_certificate_end=served and proxy.end_of(machine, served))

    def _note_programs(self) -> None:
        """Tell the operators' `upgrade` whether the trading rules may be switched."""
        machine = self._machine
        states = program_states(machine) if has_systemd(machine.root) else []
        unready = [state.name for state in states if state.trouble]
        unready += ["upgrade"] * is_unfinished(Releases(machine.root))
        self._note(newest_rules=NEWEST_RULES, unready=unready)

    def _tune_postgresql(self) -> None:
        """Give a server of an older release the settings that install.sh writes today."""
        machine, hosts = self._machine, self._file.hosts
        if not system.has_postgresql(machine, self._file) or not (server := machine.postgresql()):
            return
        unfinished = machine.progress / "tuning-unfinished"
        if hosts.standby and not (server.settings / replication.SETTINGS).exists():
            unfinished.touch()  # pg_upgradecluster has left it out.
            replication.prepare(replication.pair_of(machine, hosts))
        for file, text in server.missing_tuning(connections_for(len(hosts.web))).items():
            unfinished.touch()
            server.write(file, text)
        if unfinished.exists():
            server.control("try-restart")
            unfinished.unlink()
            self._person.tell("PostgreSQL has new settings for this machine, and was restarted.")
        if hosts.standby and server.is_standby:
            pair = replication.pair_of(machine, hosts)
            # A standby that is stopped stays so: somebody may be working on it.
            if pair.runs(server.sockets) and (raised := replication.match_primary(pair)):
                self._person.tell(
                    f"The standby was restarted with the primary's {', '.join(raised)}."
                )

    def _migrate_existing_database(self) -> None:
        machine, hosts = self._machine, self._file.hosts
        if not hosts.database_url or machine.host != hosts.database:
            return
        before = kept_secrets.read_kept(machine)
        kept = kept_secrets.with_owner_password(before, self._person)
        existing.bring_up_to_date(with_password(hosts.database_url, kept.owner_password))
        if kept != before:  # Only now, so that a wrong password is not stored.
            kept_secrets.write_kept(machine, kept)
            self._person.tell("The database's password has changed: run `quorumbook safe write`.")

    def _expire_orders(self) -> None:
        days = self._file.keep_unfilled_orders_days
        if not self._machine.has_primary(self._file.hosts):
            if self._file.hosts.standby:  # The other server may set another value meanwhile.
                self._note(keep_unfilled_orders_days=-1)
        elif days != self._status.keep_unfilled_orders_days:
            from quorumbook.cluster.services.history.expiry import set_expiry

            with closing(open_database(self._machine.database(), create=False)) as database:
                if read_loading(database):  # The load sets it at its end.
                    return
                set_expiry(database, days * _DAY_NS)
            self._note(keep_unfilled_orders_days=days)

    def _upgrade_reporter(self) -> None:
        """Restart the reporter after an upgrade, which restarts only the exchange's programs."""
        release = Releases(self._machine.root).link.resolve().name
        if self._status.release not in {"", release}:
            units = configuring.upkeep_units(self._machine, self._file)
            lasting = [one for one in map(unit_name, (REPORTER, WATCH)) if one in units]
            self._machine.restart(lasting, if_running=True)
        self._note(release=release)
