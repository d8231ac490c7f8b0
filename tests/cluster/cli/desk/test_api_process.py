"""`quorumbook desk --api` and the IDs of waiting commands, on an exchange with real money."""

import json
import re
import shlex
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path
from urllib.request import Request, urlopen

import pytest

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.output.failure import VOTE_COUNTED
from tests.cluster.cli.commands.test_help_examples import EXAMPLES
from tests.support.exchanges import Operators
from tests.support.staff import appoint_staff
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
PROGRAM = (sys.executable, "-m", "quorumbook.cluster")
VOTING = ("market", "event", "result", "resolution", "fees", "staff", "config", "risk", "pause")
"""The examples of the other commands start, stop or replace programs."""


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder, port = tmp_path_factory.mktemp("api"), free_base_port()
    operators = Operators(folder / "data")
    try:
        operators("up", "--kind", "real", "--web", "--base-port", str(port), "--detach")
        service, person = appoint_staff(operators, folder, "service", "person")
        operators("staff", "limits", "--collateral", "1000")
        yield operators, service, person, f"http://127.0.0.1:{port + 100}"
    finally:
        stop_all(open_deployment(operators.data))


def run(terminal, *words):
    command = [*PROGRAM, *words, "--data", str(terminal.data), "--json"]
    return subprocess.run(
        command, capture_output=True, text=True, check=False, cwd=terminal.data.parent, timeout=120
    )


def fetch(url, body=None, token=""):
    content = None if body is None else json.dumps(body).encode()
    request = Request(url, content, {"Authorization": f"Bearer {token}"})  # noqa: S310 - our own
    with urlopen(request) as answer:  # noqa: S310 - our own process
        return json.load(answer)


@contextmanager
def serving(member, *options):
    command = [*PROGRAM, "desk", "--api", "--port", "0", "--data", str(member.data), "--json"]
    with subprocess.Popen([*command, *options], stdout=subprocess.PIPE, text=True) as process:
        try:
            started = json.loads(process.stdout.readline())
            token = Path(started["token_file"]).read_text().strip()
            yield started["url"], token
        finally:
            process.terminate()
        assert token not in process.stdout.read()
    assert process.returncode == 0


def test_service_lists_and_signs_across_a_restart_and_the_site_shows_its_id(site):
    _, service, person, web = site
    listing = {"external_id": "game-1", "title": "Owls win?", "closes": "in 2d"}
    with serving(service) as (url, token):
        event = fetch(f"{url}/v1/events", listing, token)
        assert "another process" in run(service, "desk", "--api", "--port", "0").stderr
    assert (service.data / "desk-api.token").stat().st_mode & 0o777 == 0o600
    with serving(service) as (url, _):
        assert fetch(f"{url}/v1/events", listing, token)["event"] == event["event"]
        result = {"step": "winner", "winners": ["yes"], "evidence": "Seen."}
        person("confirm", fetch(f"{url}/v1/events/game-1/steps", result, token)["id"], "--yes")
        assert fetch(f"{url}/v1/events/game-1", token=token)["markets"][0]["stage"] == "proposed"

    def shown(kind, external_id):
        found = fetch(f"{web}/v1/{kind}?external_id={external_id}")["data"]
        return [(one["id"], one["external_id"]) for one in found]

    wait_until(lambda: shown("events", "game-1") == [(event["event"], "game-1")])
    assert shown("markets", "game-1") == [(event["markets"][0]["market"], "game-1")]
    (file := service.data.parent / "own.csv").write_text(
        "event,market,external_id,closes\nOwn,Own,shared,never\n"
    )
    (own,) = site[0]("market", "import", str(file))["markets"]
    service("market", "import", str(file))
    assert [number for number, _ in shown("markets", "shared")] == [own["market"]]
    assert shown("events", "game-2") == shown("markets", "game-2") == []


def test_key_of_an_operator_serves_no_api(site):
    done = run(site[0], "desk", "--api", "--port", "0")

    assert (done.returncode, "needs a key of staff" in done.stderr) == (1, True)
    assert not (site[0].data / "desk-api.token").exists()


@pytest.mark.soak
def test_each_example_that_waits_gives_the_id_of_its_vote(site):
    operators, waited = site[0], set()
    for example in (one for one in EXAMPLES if one.split()[1] in VOTING):
        words = shlex.split(example)[1:]
        done = run(operators, *words)
        if done.returncode == VOTE_COUNTED:
            failure = json.loads(done.stderr.splitlines()[-1])
            assert failure["ids"] == re.findall(r"(?:confirm|join) (\w{16})", failure["error"]), (
                example
            )
            assert failure["id"] in [vote["id"] for vote in operators("votes", "list")["votes"]]
            waited.add(words[0])

    assert waited >= {"event", "market", "staff", "config"}
