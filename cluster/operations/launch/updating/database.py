"""The steps of a change on a running server that has the database."""

from dataclasses import dataclass

from blake3 import blake3
from msgspec import structs

from quorumbook.cluster.operations.launch.databases import replication
from quorumbook.cluster.operations.launch.kept_secrets import read_kept, write_kept
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Secrets
from quorumbook.cluster.operations.launch.upkeep.reporter import DATABASE
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.database_roles import OPERATOR, STANDBY
from quorumbook.cluster.operations.public_file.exchange_file import Hosts


@dataclass(frozen=True, slots=True)
class DatabaseChange:
    """Each step may be repeated, and does nothing on other servers."""

    machine: Machine
    host: str
    old: Hosts
    new: Hosts

    @property
    def _has_other_partner(self) -> bool:
        stays = self.host in self.old.databases and self.host in self.new.databases
        return stays and {*self.old.databases} != {*self.new.databases}

    def check(self) -> None:
        """Raise FixedTextError unless the server that stays is the primary."""
        server = self.machine.postgresql() if self._has_other_partner else None
        is_paired = server and self.old.standby and replication.is_gated(server)
        if server and is_paired and (server.is_standby or not server.permit.exists()):
            raise FixedTextError(
                "the change takes the other database server away, and this one is not the primary. "
                "First run `quorumbook database promote` here"
            )

    def replace_dump_key(self, old_key: bytes, secrets: Secrets) -> None:
        """Derive a new key. The leader lacks the old one, and a leaver the new password."""
        key = blake3(secrets.passwords[OPERATOR].encode(), key=old_key).digest()
        write_kept(self.machine, structs.replace(read_kept(self.machine), dump_key=key))
        if self.new.standby and (server := self.machine.postgresql()):
            replication.store_dump_key(server, key)

    def admit_standby(self, secrets: Secrets) -> None:
        """Let a new standby copy this server, and shut a former one out."""
        if not self._has_other_partner or not self.new.standby:
            return
        self.check()
        kept = read_kept(self.machine)
        passwords = kept.passwords | {STANDBY: secrets.passwords[STANDBY]}
        write_kept(self.machine, structs.replace(kept, passwords=passwords))
        replication.prepare(pair := replication.pair_of(self.machine, self.new))
        replication.admit_standby(pair, kept.dump_key)

    def end_replication(self) -> None:
        """Go on without a standby."""
        if self._has_other_partner and not self.new.standby:
            self.check()
            if server := self.machine.postgresql():
                replication.go_on_alone(server)

    def end_watch(self) -> None:
        """Delete the last report of `database watch`, whose age would raise an alert."""
        if self.old.standby and not (self.new.standby and self.host in self.new.databases):
            (self.machine.reported / DATABASE).unlink(missing_ok=True)
