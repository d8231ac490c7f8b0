"""Gives one machine its settings, keys and data, once the operators have approved them."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from quorumbook.cluster.operations.deploy.programs import NODE
from quorumbook.cluster.operations.launch.machine import HOST, Machine
from quorumbook.cluster.operations.launch.machine_keys import require_no_other_signer
from quorumbook.cluster.operations.launch.messages import Agreement, Secrets, encode
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import AGREEMENT, PUBLIC_FILE, write_files
from quorumbook.cluster.operations.launch.server_files import Local, ServerFiles, settings_path
from quorumbook.cluster.operations.launch.settings import (
    bucket_variables,
    cluster_files,
    needs_of,
    node_files,
    replicas_of,
    require_approved,
    scratch_in,
)
from quorumbook.cluster.operations.launch.system.alert_rules import updated_rules
from quorumbook.cluster.operations.launch.upkeep import configuring
from quorumbook.cluster.operations.launch.upkeep.dumps import load_folder
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.database_roles import ROLES
from quorumbook.cluster.operations.machines.own_keys import DATABASE_LOGIN, public_part
from quorumbook.cluster.operations.machines.plan import Needs, proxy_files
from quorumbook.cluster.operations.machines.server_settings import (
    connections_for,
    database_setup,
    listening_at,
    prometheus_files,
)
from quorumbook.cluster.operations.releases.quorum import store_quorum
from quorumbook.cluster.operations.releases.services import numbers_of
from quorumbook.cluster.runtime.local import spare_certificates
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.services.backups.backup_key import parse_key
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.tls.files import AUTHORITIES, CLIENTS, FOLDER, PEERS

if TYPE_CHECKING:
    from quorumbook.cluster.services.backups.store import Store


@dataclass(frozen=True, slots=True)
class Installation:
    """It starts no program of the exchange, so an interrupted one is done again."""

    host: str
    machine: Machine
    person: Person
    agreement: Agreement
    secrets: Secrets

    def install(self, keys: Mapping[str, bytes], local: Local, *, is_standby: bool = False) -> None:
        """Write all files. Raises DeploymentError, OSError."""
        machine, proposal = self.machine, self.agreement.proposal
        needs = needs_of(proposal, self.agreement.vault)[self.host]
        require_no_other_signer(machine, keys)
        require_approved(proposal, self.secrets)
        for key in needs.keys:
            if (
                not keys[key.name]
                or public_part(key.kind, keys[key.name]) != self.agreement.keys[key.name]
            ):
                raise RefusedError(f"this is not the key that the exchange knows as {key.name}")
        with scratch_in(machine.progress) as folder:
            write_files(folder, self._first_files(needs, local, is_standby=is_standby))
            self._complete_nodes([folder / f"data/node-{n}" for n in numbers_of(NODE, needs.units)])
            machine.install(folder)
        for name in needs.settings:  # A machine that was used before may still have some.
            settings_path(machine, name).unlink(missing_ok=True)
        ServerFiles(machine, self.person, self.agreement, Needs(), needs).write(
            keys, self.secrets, local
        )
        public = {PUBLIC_FILE: proposal.text.encode(), AGREEMENT: encode(self.agreement)}
        write_files(machine.settings, {**public, HOST: self.host.encode()})
        (machine.settings / PUBLIC_FILE).chmod(0o644)
        store_quorum(machine.settings, proposal.quorum)
        if spares := self.secrets.spare_certificates:
            replace(spare_certificates.spares_file(machine.data), encode(spares))
        configuring.set_up(machine, proposal.file)
        configuring.write_web_settings(machine, proposal.file, proposal.settings.files)
        configuring.write_house_settings(machine, proposal.file)
        configuring.write_alert_settings(machine, proposal.file)
        configuring.record_applied(machine, proposal.applied)

    def _first_files(self, needs: Needs, local: Local, *, is_standby: bool) -> dict[str, bytes]:
        """Return what install.sh puts in place: the nodes, and the settings of Debian's servers."""
        proposal = self.agreement.proposal
        file, data = proposal.file, cluster_files(proposal)
        for number in numbers_of(NODE, needs.units) or [proposal.nodes[0].number]:
            data |= node_files(proposal, number)
        texts = {"units": "".join(f"{unit}\n" for unit in needs.units)}
        if needs.runs("postgresql"):
            passwords = {role: self.secrets.passwords.get(role, "") for role in ROLES}
            # Programs must never find an empty database that accepts their logins.
            texts["postgresql/setup.sql"] = "" if is_standby else database_setup("", passwords)
            connections = f"max_connections = {connections_for(len(file.hosts.web))}\n"
            texts["postgresql/quorumbook.conf"] = listening_at(self.host) + connections
        if needs.proxy:
            files = proxy_files(file, has_certificate=bool(local.certificate))
            texts |= {f"caddy/{name}": text for name, text in files.items()}
        if needs.jobs:
            files = prometheus_files(needs.jobs)
            texts |= {f"prometheus/{name}": text for name, text in files.items()}
            texts["prometheus/alerts.yml"] = updated_rules("", ())
        return {
            **{name: text.encode() for name, text in texts.items()},
            **{f"data/{name}": content for name, content in data.items()},
            **({"caddy/certificate.pem": local.certificate} if local.certificate else {}),
        }

    def _complete_nodes(self, nodes: list[Path]) -> None:
        proposal, secrets = self.agreement.proposal, self.secrets
        # The lost node may have voted. This one votes only when it has caught up.
        is_late = proposal.replaced == self.host or self._was_replaced_earlier()
        for node in nodes:
            files = {
                "recovering" if is_late else "fresh": b"",
                CLUSTER_KEY: secrets.cluster_key,
                f"{FOLDER}/{PEERS}": secrets.peer_certificate_of(node),
                f"{FOLDER}/{CLIENTS}": secrets.client_certificate,
                f"{FOLDER}/{AUTHORITIES}": proposal.authorities,
            }
            if proposal.only_hosts and proposal.file.has_vault:
                files[replica_keys.FILE] = replicas_of(self.agreement)
            write_files(node, files)
            for name in ("journal", "log"):
                make_folder(node / name)
            if secrets.spare_certificates:  # Those in a safe may have expired.
                spare_certificates.renew(node, secrets.spare_certificates)
        if proposal.restore and nodes:
            from quorumbook.cluster.operations.launch.restored_data import restore_nodes

            restore_nodes(self._backups(), proposal, nodes, self.machine.progress, self.person)

    def _was_replaced_earlier(self) -> bool:
        """Return whether this node's replacement began in a change that was interrupted."""
        proposal = self.agreement.proposal
        if not proposal.change or not proposal.change.resumes:
            return False
        newest = max(proposal.nodes, key=lambda one: one.number)
        return not proposal.change.old_node or newest.host != self.host

    def fill_database(self, *, has_history: bool, dump_key: bytes = b"") -> None:
        """Restore the tables of an exchange that has run, and let the web processes in."""
        machine, proposal = self.machine, self.agreement.proposal
        point, is_loading = proposal.restore.point if proposal.restore else None, False
        if has_history and dump_key and not proposal.is_new:
            from quorumbook.cluster.operations.launch.upkeep.history_load import Load, plan_load

            # First, or a web process would take the empty database for one without a history.
            is_loading = plan_load(
                machine, Load(*self._old_backups(), dump_key, point), self.person
            )
        elif load_folder(machine).exists():  # An interrupted `join` without --no-history.
            from quorumbook.cluster.operations.launch.upkeep.history_load import give_up

            self.person.warn(give_up(machine))
        if not proposal.is_new:
            from quorumbook.cluster.operations.launch.restored_data import (
                require_history_after,
                restore_database,
            )

            has_history &= not is_loading
            if proposal.only_hosts and proposal.restore_number and has_history:
                # Before any table is made, so that a dump can still be loaded.
                require_history_after(proposal.restore_number, machine.database())
            places = machine.database(), machine.progress
            restore_database(self._backups(), point, *places, self.person, has_history=has_history)
        # Last, or a web process that has survived would serve the empty tables, and write to them.
        machine.admit_web(self.agreement.keys[DATABASE_LOGIN])

    def _backups(self) -> Store:
        from quorumbook.cluster.operations.launch.restored_data import open_backups

        return open_backups(*self._old_backups())

    def _old_backups(self) -> tuple[str, str, dict[str, str]]:
        """Return the backups' address, the key that reads them, and the bucket's variables."""
        proposal = self.agreement.proposal
        # Replicas confirm only the log. The database's tables have only this key's signature.
        address, approved = proposal.store, proposal.backup_key
        if proposal.restore:
            address, approved = proposal.restore.store, proposal.restore.point.backup_key
        elif proposal.change and (old := proposal.change.old_backups):
            address, approved = old.store, old.key
        if parse_key(self.secrets.old_backup_key, "the letter").public.hex() != approved:
            raise RefusedError("the first operator has sent another backup key than was approved")
        variables = bucket_variables(address, self.secrets)
        if self.secrets.bucket_authorities:
            file = self.machine.progress / "bucket-authorities.pem"
            replace(file, self.secrets.bucket_authorities)
            variables["AWS_CA_BUNDLE"] = str(file)
        return address, self.secrets.old_backup_key, variables
