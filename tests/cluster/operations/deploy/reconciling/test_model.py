"""`apply` keeps the manual's promises, whatever has happened to the exchange before."""

import json
import shutil
from random import Random

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.node.domain.limits import Limit
from tests.cluster.operations.deploy.reconciling.walks import run, running_model

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1_200)]


def test_exchange_ends_like_a_new_one_after_random_steps(tmp_path):
    counts = run(tmp_path, range(8))

    assert counts["set_limit"]
    assert counts["kill_apply"]


@pytest.mark.endurance
@pytest.mark.timeout(3_600)
@pytest.mark.parametrize("first", range(100, 400, 20))
def test_many_walks(tmp_path, first):
    assert run(tmp_path, range(first, first + 20)).total() >= 20


@pytest.fixture(scope="module")
def exchange(tmp_path_factory):
    with running_model(tmp_path_factory.mktemp("reconciling")) as exchange:
        yield exchange


def ask(exchange, answers):
    words = ["apply", str(exchange.file.write(exchange.folder)), "--data", str(exchange.data)]
    return CliRunner().invoke(app, words, input=answers)


def finding(exchange):
    result = exchange.terminal.invoke(["doctor", "--json", "--data", str(exchange.data)])
    checks = json.loads(result.stdout)["checks"]
    return next(check for check in checks if check["check"] == "public file")


def test_person_is_asked_about_each_limit_that_was_tightened_by_hand(exchange):
    assert finding(exchange)["status"] == "ok"
    exchange.terminal("config", "limit", "rate_refill", "500")
    assert "rate_refill is 500 in the log, and 0 in the file" in finding(exchange)["found"]

    assert ask(exchange, "y\nn\n").exit_code == 3
    assert exchange.limits()["rate_refill"] == 500
    assert ask(exchange, "y\ny\n").exit_code == 0
    assert exchange.limits()["rate_refill"] == 0
    assert finding(exchange)["status"] == "ok"


def test_limit_that_changes_while_the_person_reads_the_plan_stays(exchange, monkeypatch):
    exchange.terminal("config", "limit", "challenge_seconds", "0")

    def tighten(_):
        trade(exchange.data, lambda client: client.admin.configure(Limit.CHALLENGE_SECONDS, 7_200))

    with monkeypatch.context() as patch:
        patch.setattr("quorumbook.cluster.cli.commands.apply.require_yes", tighten)
        assert "somebody has just changed challenge_seconds" in ask(exchange, "").output
    assert exchange.limits()["challenge_seconds"] == 7_200
    exchange.by_hand["challenge_seconds"] = 7_200
    exchange.apply(Random(1))


def test_up_with_a_file_loosens_no_limit_that_was_set_by_hand(exchange):
    exchange.terminal("config", "limit", "lots_per_order", "5000000")
    exchange.file.limits["lots_per_order"] = 2_000_000_000

    exchange.terminal("up", str(exchange.file.write(exchange.folder)), "--detach")

    assert exchange.limits()["lots_per_order"] == 5_000_000
    exchange.by_hand["lots_per_order"] = 5_000_000
    exchange.apply(Random(1))


def test_file_with_which_the_site_cannot_start_changes_nothing(exchange):
    path, programs = exchange.file.write(exchange.folder), exchange.programs()
    saved = (exchange.data / "exchange.toml").read_text()
    access = '[access]\ncountry_header = "CF-IPCountry"\nblocked_countries = ["US"]'
    path.write_text(f"{path.read_text()}\n{access}")

    for option in ("--plan", "--yes"):
        assert "needs `proxies`" in exchange.terminal("apply", str(path), option, code=1)
    assert (exchange.data / "exchange.toml").read_text() == saved
    assert exchange.programs() == programs


def test_block_list_that_was_edited_by_hand_stays(exchange):
    path = exchange.file.write(exchange.folder)
    path.write_text(f'{path.read_text()}\n[access]\nblock_list = "list.txt"')
    (exchange.folder / "list.txt").write_text("192.0.2.1\n")
    exchange.terminal("apply", str(path), "--yes", "--undo", ",".join(exchange.by_hand))
    exchange.by_hand.clear()
    (copy,) = exchange.data.glob("files/access.block_list*")
    copy.write_text("192.0.2.1\n192.0.2.2\n")

    assert "access.block_list was edited by hand" in finding(exchange)["found"]
    exchange.terminal("up", str(path), "--detach")
    without_list = shutil.copy(exchange.data / "exchange.toml", exchange.folder / "copy.toml")
    exchange.terminal("apply", str(without_list), "--yes")
    (renamed := exchange.folder / "renamed.toml").write_text(
        path.read_text().partition("[access]")[0]
    )
    assert "nothing was changed" in exchange.terminal("apply", str(renamed), "--yes", code=1)
    assert "Is it access.block_list?" in exchange.terminal(
        "apply", str(path), "--undo", "access.blocklist", code=2
    )
    exchange.terminal("apply", str(path), "--yes", code=3)
    assert "192.0.2.2" in copy.read_text()
    exchange.terminal("apply", str(path), "--yes", "--undo", "access.block_list")
    assert "192.0.2.2" not in copy.read_text()
    exchange.apply(Random(1))


@pytest.mark.parametrize("step", ["fail_at_port", "stop_everything", "restore"])
def test_rare_step_is_repaired(exchange, step):
    random = Random(1)
    getattr(exchange, step)(random)
    exchange.counts[step] += 1

    exchange.check_plan()
    exchange.apply(random)


def test_other_maker_and_halted_market_stay(exchange):
    exchange.file.rows = max(exchange.most_rows, 3)
    exchange.apply(Random(1))
    own = read(exchange.data, lambda client: client.queries.maker()).address
    trade(exchange.data, lambda client: client.admin.set_maker(bytes(range(20))))
    exchange.terminal("pause", "halted", "--market", "1")

    left = exchange.terminal("apply", str(exchange.file.write(exchange.folder)), "--yes")["left"]

    assert read(exchange.data, lambda client: client.queries.maker()).address == bytes(range(20))
    assert "another wallet is named as the maker" in " ".join(left)
    assert "kill switches of events or markets: 1" in " ".join(left)
    trade(exchange.data, lambda client: client.admin.set_maker(own))
    exchange.terminal("pause", "none", "--market", "1")


def test_revoked_key_of_the_importer_stops_no_other_change(exchange):
    exchange.file.rows = max(exchange.most_rows, 1)
    exchange.apply(Random(1))
    exchange.terminal("keys", "revoke", "creator")
    exchange.file.name = "After the theft"

    result = exchange.terminal("apply", str(exchange.file.write(exchange.folder)), "--yes")

    assert any("keys/creator.key is revoked" in line for line in result["left"])
    assert exchange.served_names()["web-1"] == "After the theft"
