"""How fast a recorder catches up, and the processor time of an event in it and in PostgreSQL.

Three nodes first execute `COMMANDS=500000` generated commands. In each of `ROUNDS=3` rounds, a real
recorder then writes all their events into an empty database that syncs to disk. `AGAINST=COMMIT`
interleaves that build's recorder, and `POOLER=1` puts PgBouncer in between.
"""

import os
import subprocess
import sys
import time
from contextlib import ExitStack, closing
from functools import partial
from pathlib import Path
from typing import Final

import uvloop

from quorumbook.client.history import History
from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import VARIABLE
from quorumbook.cluster.demo.load.benchmark import LOADS
from quorumbook.cluster.demo.load.flow_generator import generate_flow
from quorumbook.cluster.demo.load.replaying import replay_flow
from quorumbook.cluster.operations.deploy.history import KEY
from quorumbook.cluster.runtime.local.deployment import Deployment, ensure_key
from quorumbook.cluster.runtime.local.processes import await_leader
from quorumbook.cluster.runtime.venue.roles import grant_role
from quorumbook.node.domain.terms import Role
from tests.benchmarks.builds import Build, chosen_builds
from tests.benchmarks.figures import Figures, Results, by_turns, report, setting
from tests.benchmarks.process_usage import seconds_of, seconds_with_children
from tests.support.history.postgresql_server import PostgresqlServer

_NAME: Final = "history"


def main() -> None:
    """Measure and print."""
    builds = chosen_builds()
    with ExitStack() as ending:
        server = PostgresqlServer()
        server.options.remove("-F")
        ending.callback(server.remove)
        server.start()
        deployment = ending.enter_context(builds[0].cluster())  # Both builds know its events.
        key = ensure_key(deployment.key_file(KEY))
        grant_role(deployment.root, Role.READER, bytes(key.verify_key))
        flow = generate_flow(setting("COMMANDS", 500_000))
        uvloop.run(replay_flow(deployment, flow, LOADS[1].pace))

        def measure(build: Build) -> Results:
            figures = catch_up(build, deployment, server, _NAME)
            # Otherwise its vacuum would count in the next round.
            server.sql("postgres", f"DROP DATABASE {_NAME} WITH (FORCE)")
            return {"catching up": figures}

        report(by_turns({one.name: partial(measure, one) for one in builds}, setting("ROUNDS", 3)))


def catch_up(build: Build, deployment: Deployment, server: PostgresqlServer, name: str) -> Figures:
    """Record everything into a new database. The recorder's own start does not count."""
    direct, needed = server.create_database(name), await_leader(deployment).applied_index
    server.sql(name, "CHECKPOINT")
    with ExitStack() as ending:
        address = ending.enter_context(server.pooled(name)) if setting("POOLER", 0) else direct
        recorder = _started(build, deployment.root, address, ending)
        database = ending.enter_context(closing(open_database(direct)))
        history, began = History(database), time.perf_counter()
        own, others = -seconds_of(recorder.pid), -seconds_with_children(server.process)
        while history.recorded_index() < needed:
            assert recorder.poll() is None, "the recorder has ended"
            time.sleep(0.05)
        seconds = time.perf_counter() - began
        own += seconds_of(recorder.pid)
        others += seconds_with_children(server.process)
        with database.transaction(read_only=True) as transaction:
            ((events,),) = transaction.rows("SELECT SUM(events) FROM history_streams")
    return {
        "events a second": events / seconds,
        "an event in the recorder, µs": own / events * 1e6,
        "an event in PostgreSQL, µs": others / events * 1e6,
        "an event in both, µs": (own + others) / events * 1e6,
    }


def _started(build: Build, data: Path, address: str, ending: ExitStack) -> subprocess.Popen[str]:
    recorder = subprocess.Popen(
        [build.python.with_name("quorumbook"), "history", "record", "--data", data],
        env={**os.environ, VARIABLE: address},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    ending.enter_context(recorder)
    ending.callback(recorder.kill)
    for line in recorder.stdout or ():
        if "history_recording" in line:
            return recorder
        print(line, end="", file=sys.stderr)
    sys.exit("the recorder has not begun")
