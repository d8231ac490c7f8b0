"""What `join` does for the database, in each of its setups."""

from collections.abc import Callable, Mapping
from typing import Final

from msgspec import structs

from quorumbook.cluster.operations.launch.databases import existing, replication
from quorumbook.cluster.operations.launch.kept_secrets import read_kept, write_kept
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.waiting import FixedTextError, Waits
from quorumbook.config.durable_files import write_whole


class DatabaseJoining:
    """The steps on a machine that has or looks after the database. Each may be repeated."""

    def __init__(self, host: str, machine: Machine, proposal: Proposal, *, is_lost: bool) -> None:
        """With `is_lost`, a replaced server begins a new database, and follows no other."""
        self._machine, self._proposal, self._hosts = machine, proposal, proposal.file.hosts
        is_one_of_two = bool(self._hosts.standby) and host in self._hosts.databases
        if is_lost and not (is_one_of_two and host == proposal.replaced):
            raise FixedTextError("--new-database is only for replacing one of two database servers")
        follows = not is_lost if proposal.only_hosts else host == self._hosts.standby
        self.is_standby: Final = is_one_of_two and follows
        self._is_lost = is_lost

    def check(self) -> None:
        """Raise FixedTextError if the machine's own server cannot become the standby."""
        if self.is_standby and (server := self._machine.postgresql()):
            replication.require_unused(server)

    def fill(self, passwords: Mapping[str, str], restore: Callable[[], None]) -> None:
        """Set the database up, unless it will be a copy. `restore` loads the backups."""
        if self._hosts.database_url:
            self._fill_existing(passwords, restore)
        elif not self._hosts.standby:
            restore()
        else:
            pair = replication.pair_of(self._machine, self._hosts)
            replication.prepare(pair)
            if not self.is_standby:
                restore()
                replication.admit_standby(pair, read_kept(self._machine).dump_key)

    def _fill_existing(self, passwords: Mapping[str, str], restore: Callable[[], None]) -> None:
        address = self._machine.database()
        unfinished = self._machine.progress / "database-unfinished"
        may_survive = bool(self._proposal.only_hosts) and not unfinished.exists()
        if not (may_survive and existing.has_survived(address)):
            existing.set_up(address, passwords, is_new=self._proposal.is_new)
            write_whole(unfinished, b"")  # Or half a restore would pass for a surviving database.
            restore()
            unfinished.unlink()
        existing.bring_up_to_date(address)

    def require_lost(self) -> None:
        """Refuse a new database while the other server still has the old one."""
        if self._is_lost and (server := self._machine.postgresql()):
            (other,) = set(self._hosts.databases) - {self._proposal.replaced}
            if replication.Pair(server, self._proposal.replaced, other, "").runs(other):
                raise FixedTextError(
                    "the other database server answers, so leave --new-database out. If it is the "
                    "standby, run `quorumbook database promote` there"
                )

    def copy(self, tell: Callable[[str], None]) -> Waits[None]:
        """On the standby, wait for the primary, and copy it."""
        if not self.is_standby:
            return
        machine = self._machine
        pair = replication.pair_of(machine, self._hosts)
        while (other := pair.state_of(pair.other)) is None or other.is_standby:
            if other:
                yield "`quorumbook database promote` on the other database server"
            elif self._proposal.replaced == pair.host:
                yield "the other database server. If it is lost too, repeat with --new-database"
            else:
                yield "the first database server to install itself, and to answer at port 5432"
        tell("This machine copies the primary's database now.")
        replication.follow(pair)
        key = replication.dump_key_of(pair.server)
        write_kept(machine, structs.replace(read_kept(machine), dump_key=key))
