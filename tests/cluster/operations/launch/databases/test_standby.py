"""A standby follows and is promoted, and the old primary takes no more writes."""

import shutil
import socket
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest
from prometheus_client import CollectorRegistry

from quorumbook.client.history.database import DatabaseUnavailableError, WaitLimits, open_database
from quorumbook.cluster.operations.launch.databases import replication
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.upkeep.dump_archive import DumpArchive
from quorumbook.cluster.operations.launch.upkeep.dumps import dump_of, load_folder
from quorumbook.cluster.operations.launch.upkeep.history_load import Load, load_history, plan_load
from quorumbook.cluster.operations.launch.upkeep.promoting import SILENT_SECONDS, promote
from quorumbook.cluster.operations.launch.upkeep.reporter import DUMPED, DatabaseStatus, Reporter
from quorumbook.cluster.operations.launch.upkeep.watching import (
    UNCONFIRMED_SECONDS_MAX,
    Watch,
    with_primary,
)
from quorumbook.cluster.operations.machines.units import REPORTER
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.health import serve
from quorumbook.node.domain.terms import Intent
from tests.cluster.operations.launch.databases.loopback import DUMP_KEY, HOSTS, LoopbackServer, Site
from tests.cluster.services.history.test_dump_load import LINE, content
from tests.cluster.services.history.test_roles import query
from tests.support.history.exchange import Exchange
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    with ExitStack() as ending:
        yield Site(tmp_path, ending)


def write(site: Site, note: str, limits: WaitLimits = WaitLimits()) -> None:  # noqa: B008
    with closing(open_database(site.address, limits=limits)) as one, one.transaction() as writing:
        writing.execute("INSERT INTO notes VALUES (?)", (note,))


def notes(server: LoopbackServer) -> list[str]:
    return server.sql("SELECT note FROM notes ORDER BY 1").split()


def fail_over(site: Site, lost: int = 0) -> None:
    site.servers[lost].stop()
    number = site.servers[lost].timeline().number
    steps = promote(site.pairs[1 - lost], site.file, lambda _: None, lambda: site.now)
    assert "to stay silent" in next(steps)
    site.now += SILENT_SECONDS
    wait_until(lambda: "to note the promotion" in next(steps))
    site.start_nodes(number + 1)
    assert list(steps) == []


def metric(site: Site, host: str, name: str) -> float | None:
    registry = CollectorRegistry()
    registry.register(Reporter(site.folder / host))
    return registry.get_sample_value(f"quorumbook_machine_{name}")


def test_servers_swap_roles_three_times_and_keep_every_note(site: Site) -> None:
    for turn in range(3):
        old, new = turn % 2, 1 - turn % 2
        write(site, str(turn))
        wait_until(lambda: str(turn) in notes(site.servers[new]))  # noqa: B023
        fail_over(site, old)
        assert [site.watches[one].step().role for one in (old, new)] == ["replaced", "primary"]
        replication.follow(site.pairs[old])
        assert site.watches[old].step().role == "standby"
    assert notes(site.servers[0]) == notes(site.servers[1]) == ["0", "1", "2"]
    assert {replication.dump_key_of(one) for one in site.servers} == {DUMP_KEY}


def test_standby_demands_proof_and_logs_no_password(
    site: Site,
) -> None:
    pair, standby = site.pairs[1], site.servers[1]
    own = standby.data / "postgresql.auto.conf"
    assert "channel_binding=require" in own.read_text()

    replication.use_password(pair)

    login = "SELECT conninfo FROM pg_stat_wal_receiver WHERE status = 'streaming'"
    wait_until(lambda: "channel_binding=require" in standby.sql(login))
    write(site, "after")
    wait_until(lambda: notes(standby) == ["after"])
    assert pair.password not in (standby.root / "log").read_text()


def test_promotion_is_refused_unless_the_primary_stays_silent_and_a_person_agrees(
    site: Site,
) -> None:
    primary, standby = site.servers

    def refuse(facts: str) -> None:
        raise DeploymentError(facts)

    with pytest.raises(DeploymentError, match="still takes writes"):
        next(promote(site.pairs[1], site.file, refuse))
    primary.sql(f"ALTER ROLE {replication.ROLE} NOLOGIN")
    with pytest.raises(DeploymentError, match="still runs, and may take writes"):
        next(promote(site.pairs[1], site.file, refuse))
    primary.stop()
    with pytest.raises(DeploymentError, match="has not received is lost"):
        next(promote(site.pairs[1], site.file, refuse))
    steps = promote(site.pairs[1], site.file, lambda _: None, lambda: site.now)
    next(steps)
    primary.start()
    with pytest.raises(DeploymentError, match="still runs"):
        next(steps)
    primary.stop()
    site.nodes.close()
    with pytest.raises(DeploymentError, match="may be the one that is cut off"):
        next(promote(site.pairs[1], site.file, refuse))
    assert standby.is_standby


RAISED = {
    "max_connections": 120,
    "max_worker_processes": 16,
    "max_wal_senders": 12,
    "max_prepared_transactions": 5,
    "max_locks_per_transaction": 200,
}


def raise_on_primary(
    site: Site, settings: dict[str, int], note: str, then: Callable[[], None] = lambda: None
) -> None:
    """Return when the standby has received a write that follows the new settings."""
    primary, standby = site.servers
    for name, value in settings.items():
        primary.sql(f"ALTER SYSTEM SET {name} = {value}")
    primary.control("restart")
    write(site, note)
    then()
    written = primary.sql("SELECT pg_current_wal_flush_lsn()")
    wait_until(lambda: standby.sql(f"SELECT pg_last_wal_receive_lsn() >= '{written}'") == "t")


def test_standby_takes_over_each_setting_that_the_primary_has_raised(site: Site) -> None:
    standby, own = site.servers[1], site.servers[1].settings / "conf.d/quorumbook.conf"
    standby.write(own, "max_connections = 100 # as installed\n")
    assert replication.match_primary(site.pairs[1]) == []
    raise_on_primary(site, RAISED, "after")
    wait_until(lambda: standby.sql("SELECT pg_is_wal_replay_paused()") == "t")

    assert replication.match_primary(site.pairs[1]) == [*RAISED]

    wait_until(lambda: notes(standby) == ["after"])
    assert own.read_text() == "max_connections = 120\n"
    assert (
        replication.match_primary(site.pairs[1]) == replication.match_primary(site.pairs[0]) == []
    )


def test_promotion_replays_a_raised_setting_that_the_standby_has_not_reached(site: Site) -> None:
    standby = site.servers[1]
    standby.sql("ALTER SYSTEM SET recovery_min_apply_delay = '1h'")
    standby.stop("fast")
    write(site, "before")
    raise_on_primary(site, {"max_worker_processes": 16}, "after", then=standby.start)
    assert notes(standby) == []
    fail_over(site)
    assert (standby.is_standby, notes(standby)) == (False, ["after", "before"])


def test_setting_that_cannot_be_raised_is_named_and_the_standby_keeps_running(site: Site) -> None:
    standby, main = site.servers[1], site.servers[1].settings / "postgresql.conf"
    standby.write(standby.settings / "tuned", "max_wal_senders = 10\n")
    standby.write(main, f"{main.read_text()}include = 'tuned'\n")
    raise_on_primary(site, {"max_wal_senders": 12}, "after")
    wait_until(lambda: standby.sql("SELECT pg_is_wal_replay_paused()") == "t")
    site.servers[0].stop()
    with pytest.raises(DeploymentError, match="needs max_wal_senders = 12"):
        next(promote(site.pairs[1], site.file, lambda _: None))
    assert notes(standby) == []

    standby.sql("SELECT pg_wal_replay_resume()")  # PostgreSQL shuts down.
    wait_until(lambda: not (standby.data / "postmaster.pid").exists())
    with pytest.raises(DeploymentError, match=r"in its log is: .* max_wal_senders = 10 is a lower"):
        next(promote(site.pairs[1], site.file, lambda _: None))

    standby.write(standby.settings / "tuned", "")
    standby.start()
    fail_over(site)
    assert notes(standby) == ["after"]


def test_programs_never_choose_the_old_primary_although_both_take_writes(site: Site) -> None:
    old, new = site.servers
    wait_until(lambda: new.sql("SELECT to_regclass('notes')"))
    fail_over(site)
    old.start()

    def choose() -> bool:
        with closing(open_database(site.address)) as one, one.transaction() as reading:
            return reading.row("SELECT host(inet_server_addr())") == (HOSTS[1],)

    wait_until(choose)  # A busy machine may delay the first answer.
    write(site, "new")
    with pytest.raises(DeploymentError, match="is the OLD primary"):
        replication.follow(site.pairs[1])
    new.stop("fast")
    with pytest.raises(DatabaseUnavailableError, match="only an old primary answers"):
        write(site, "lost")
    new.start()
    assert (notes(old), notes(new)) == ([], ["new"])


def test_silent_first_server_does_not_use_up_a_connections_timeout(site: Site) -> None:
    fail_over(site)
    with socket.create_server((HOSTS[0], site.servers[0].port)):
        write(site, "new", WaitLimits(connect=86_400))
    assert notes(site.servers[1]) == ["new"]


def test_old_primary_is_stopped_and_stays_so_whoever_answers(site: Site) -> None:
    (old, new), watch = site.servers, site.watches[0]
    assert watch.step().role == "primary"
    fail_over(site)
    old.has_gate = True
    new.stop("fast")
    old.start()
    assert watch.step().role == "waiting"  # Only the nodes know.
    assert not site.pairs[0].runs(old.sockets)
    new.start()
    wait_until(lambda: watch.step().role == "replaced")
    new.stop()
    site.start_nodes(timeline=0)  # All were replaced, and have forgotten.
    assert watch.step().role == "replaced"
    assert not old.permit.exists()


def test_primary_outlives_its_standby_but_stops_while_it_is_cut_off(site: Site) -> None:
    (primary, standby), watch = site.servers, site.watches[0]
    primary.has_gate = True
    standby.stop()
    assert watch.step().role == "primary"  # As after a reboot, it had no permit.
    site.nodes.close()
    site.now += UNCONFIRMED_SECONDS_MAX - 1
    assert watch.step().role == "primary"
    site.now += 1
    assert watch.step().role == "waiting"
    assert not site.pairs[0].runs(primary.sockets)
    standby.start()
    wait_until(lambda: watch.step().role == "primary")
    assert primary.permit.exists()


def test_dead_standby_shows_as_lag_and_keeps_no_more_log_than_allowed(site: Site) -> None:
    (primary, standby), watch = site.servers, site.watches[0]
    assert primary.sql("SHOW max_slot_wal_keep_size") != "-1"
    primary.sql("ALTER SYSTEM SET max_slot_wal_keep_size = '4MB'; SELECT pg_reload_conf()")
    for host in HOSTS:
        (site.folder / host / DUMPED).touch()
    wait_until(lambda: watch.step().lag_seconds == 0 and site.watches[1].step().answers)
    assert [metric(site, host, "database_primary") for host in HOSTS] == [1, 0]
    assert [metric(site, host, "dump_age_seconds") is None for host in HOSTS] == [False, True]

    standby.stop()
    primary.sql("INSERT INTO notes VALUES ('x'); SELECT pg_switch_wal(); CHECKPOINT;" * 40)
    watch.step()
    site.now += 100
    assert int(primary.sql("SELECT sum(size) FROM pg_ls_waldir()")) < 16 << 20
    standby.start()
    assert watch.step().lag_seconds == metric(site, HOSTS[0], "standby_lag_seconds") == 100
    watch = Watch(site.pairs[0], site.file, site.folder / HOSTS[0], lambda: site.now)
    assert watch.step().lag_seconds == 100  # After a restart.

    replication.follow(site.pairs[1])
    wait_until(lambda: watch.step().lag_seconds == 0)
    assert len(notes(standby)) == 40


def test_join_deletes_no_database_of_a_used_server(site: Site) -> None:
    site.servers[0].sql("CREATE DATABASE precious")
    with pytest.raises(DeploymentError, match="has databases"):
        replication.require_unused(site.servers[0])


def test_promotion_is_refused_if_only_the_primarys_reporter_answers(site: Site) -> None:
    wait_until(lambda: site.watches[0].step().answers)
    site.servers[0].stop()  # For the standby, a firewall looks the same.
    reporter, port = Reporter(site.folder / HOSTS[0]), REPORTER.port_of(site.file.base_port)
    site.nodes.callback(serve(reporter, HOSTS[0], port, reporter.trouble, reporter.pages))
    with pytest.raises(DeploymentError, match="still takes writes"):
        next(promote(site.pairs[1], site.file, lambda _: None))


def test_nodes_never_again_confirm_a_database_that_a_new_one_has_replaced() -> None:
    known: dict[str, int] = {}
    for system, timeline in (("old", 3), ("old", 2), ("new", 1), ("old", 3)):
        known = with_primary(known, DatabaseStatus(0, "primary", True, system, timeline, 0))
        assert known["old"] >= 3
    assert known["old"] > 3
    assert known["new"] == 1


class DatabaseMachine(Machine):
    """The machine of one of the two servers, as far as a load needs it."""

    def __init__(self, site: Site, number: int) -> None:
        super().__init__(site.folder / f"machine-{number}")
        self.progress.mkdir(parents=True)
        server = site.servers[number]
        self.login = f"postgresql://owner@/{{}}?host={server.sockets}&port={server.port}"

    def database(self) -> str:
        return self.login.format("restored")


def test_promoted_standby_finishes_the_load_that_its_primary_has_begun(site: Site) -> None:
    def interrupt(*_: object) -> None:
        raise KeyboardInterrupt

    first, second = DatabaseMachine(site, 0), DatabaseMachine(site, 1)
    site.servers[0].sql(
        "CREATE USER owner; CREATE DATABASE lost OWNER owner; CREATE DATABASE restored OWNER owner"
    )
    exchange, lost = Exchange(site.folder), first.login.format("lost")
    exchange.trade(Intent.BUY_YES, 10, 0.6)
    exchange.history(lost).close()
    expected, person = content(lost), Person({}, print, str, site.folder)
    source = Load(str(site.folder / "store"), LINE, {}, DUMP_KEY)
    source.dumps().write(dump_of(lost))

    assert plan_load(first, source, person)
    replication.follow(site.pairs[1])  # As in a restore, the standby copies a marked database.
    with pytest.MonkeyPatch.context() as patch, pytest.raises(KeyboardInterrupt):  # noqa: PT012
        patch.setattr(DumpArchive, "_analyze", interrupt)
        load_history(first, person)
    wait_until(lambda: query(second.database(), "SELECT has_tables FROM history_loading")[0][0])
    fail_over(site)
    load_folder(second).mkdir()
    shutil.copy(load_folder(first) / "plan.json", load_folder(second))

    assert load_history(second, person)
    assert content(second.database()) == expected
    replication.follow(site.pairs[0])
    assert not load_history(first, person)  # Its unit tries again, and must end.
    assert query(first.database(), "SELECT * FROM history_trades") == expected["history_trades"]
