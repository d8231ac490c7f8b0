"""Gives one machine its settings, keys and data, once the operators have approved them."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from quorumbook.cluster.operations.launch.machine import HOST, Machine
from quorumbook.cluster.operations.launch.machine_keys import key_text, require_no_other_signer
from quorumbook.cluster.operations.launch.messages import SIGNER, Agreement, Secrets, encode
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import AGREEMENT, PUBLIC_FILE, write_files
from quorumbook.cluster.operations.launch.settings import (
    Local,
    bucket_variables,
    scratch_in,
    write_folders,
)
from quorumbook.cluster.operations.launch.upkeep import configuring
from quorumbook.cluster.operations.launch.upkeep.dumps import load_folder
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.own_keys import (
    DATABASE_LOGIN,
    make_own_keys,
    read_own_keys,
)
from quorumbook.cluster.operations.releases.quorum import store_quorum
from quorumbook.cluster.runtime.local import spare_certificates
from quorumbook.cluster.runtime.local.deployment import CLUSTER_KEY
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.services.backups.backup_key import parse_key
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.tls.files import CLIENTS, FOLDER, PEERS

if TYPE_CHECKING:
    from quorumbook.cluster.services.backups.store import Store


def replicas_of(agreement: Agreement) -> bytes:
    """Return the content of replicas.txt."""
    numbers = (node.number for node in agreement.proposal.nodes)
    keys = [bytes.fromhex(agreement.keys[f"settler-{number}"]) for number in numbers]
    return replica_keys.encode_replica_keys(keys, agreement.proposal.restore_number)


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
        require_no_other_signer(machine, keys)
        with scratch_in(machine.progress) as scratch:
            folder = write_folders(scratch, self.agreement, self.secrets, local).folder(self.host)
            for key in list(folder.glob(f"data/node-*/{CLUSTER_KEY}")):
                self._complete_node(key.parent)
            if is_standby:  # Programs must never find an empty database that accepts their logins.
                replace(folder / "postgresql/setup.sql", b"")
            machine.install(folder)
            write_files(scratch / "keys", {f"{name}.key": key_text(keys[name]) for name in keys})
            make_own_keys(machine.data, read_own_keys(machine.data), scratch / "keys")
        machine.own(machine.data, "quorumbook")
        if SIGNER in keys:
            file = machine.signer_key
            write_files(file.parent, {file.name: key_text(keys[SIGNER])})
            machine.own(file.parent, "quorumbook-signer")
        public = {PUBLIC_FILE: proposal.text.encode(), AGREEMENT: encode(self.agreement)}
        write_files(machine.settings, {**public, HOST: self.host.encode()})
        (machine.settings / PUBLIC_FILE).chmod(0o644)
        store_quorum(machine.settings, proposal.quorum)
        if spares := self.secrets.spare_certificates:
            replace(spare_certificates.spares_file(machine.data), encode(spares))
        configuring.set_up(machine, proposal.file)
        configuring.write_web_settings(machine, proposal.file, proposal.settings.files, None)
        configuring.write_house_settings(machine, proposal.file)
        configuring.write_alert_settings(machine, proposal.file)
        configuring.record_applied(machine, proposal.applied)

    def _complete_node(self, node: Path) -> None:
        proposal, secrets = self.agreement.proposal, self.secrets
        replace(node / CLUSTER_KEY, secrets.cluster_key)
        replace(node / FOLDER / PEERS, secrets.peer_certificate)
        replace(node / FOLDER / CLIENTS, secrets.client_certificate)
        if secrets.spare_certificates:  # Those in a safe may have expired.
            spare_certificates.renew(node, secrets.spare_certificates)
        if proposal.replaced == self.host or self._was_replaced_earlier():
            # The lost node may have voted. This one votes only when it has caught up.
            (node / "fresh").rename(node / "recovering")
        if proposal.only_hosts:
            replace(node / replica_keys.FILE, replicas_of(self.agreement))
        elif proposal.restore:
            from quorumbook.cluster.operations.launch.restored_data import restore_node

            folder, quorum = self.machine.progress, proposal.quorum
            restore_node(self._backups(), proposal.restore, node, folder, self.person, quorum)

    def _was_replaced_earlier(self) -> bool:
        """Return whether this node's replacement began in a change that was interrupted."""
        proposal = self.agreement.proposal
        if not proposal.change or not proposal.change.resumes:
            return False
        newest = max(proposal.nodes, key=lambda one: one.number)
        return not proposal.change.old_node or newest.host != self.host

    def fill_database(self, *, has_history: bool, dump_key: bytes = b"") -> None:
        """Let the web processes in, and restore the tables of an exchange that has run."""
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
        machine.admit_web(self.agreement.keys[DATABASE_LOGIN])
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

    def _backups(self) -> "Store":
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
