"""What a move from `up` refuses, saves and retires. tests/docs/test_move.py runs a whole one."""

import os
import re
import signal
from contextlib import closing
from pathlib import Path

import pytest

from quorumbook.client.history.database import open_database
from quorumbook.cluster.operations.launch import operator_folder
from quorumbook.cluster.operations.launch.key_lists import OLD_KEYS
from quorumbook.cluster.operations.launch.leading import Request, plan_of
from quorumbook.cluster.operations.launch.letters import Progress
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import (
    Agreement,
    MachineKeys,
    Proposal,
    Restore,
    encode,
)
from quorumbook.cluster.operations.launch.moving import old_folder
from quorumbook.cluster.operations.launch.moving.last_backup import save_exchange
from quorumbook.cluster.operations.launch.moving.steps import Move
from quorumbook.cluster.operations.launch.people import Operator, Person
from quorumbook.cluster.operations.launch.restored_data import confirmed_point, open_backups
from quorumbook.cluster.operations.launch.safes import write_files
from quorumbook.cluster.operations.launch.voting import Voting
from quorumbook.cluster.operations.machines import roles
from quorumbook.cluster.runtime.local.deployment import node_folders, open_deployment
from quorumbook.cluster.runtime.local.processes import await_stopped, stop_all
from quorumbook.cluster.runtime.local.settings_files import write_settings
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.cluster.services.backups.backup_key import BackupKey
from quorumbook.cluster.services.backups.restore_point import RestorePoint
from quorumbook.cluster.services.markets.programs import RECORD, record_of
from tests.released.installed import unpack_cluster
from tests.released.release import upgraded_release
from tests.released.web.databases import empty_postgresql
from tests.support.terminal import Terminal
from tests.support.web.play_exchange import play_exchange

pytestmark = pytest.mark.integration

URL = "https://play.example"
ADDED = f'url = "{URL}"\nbackups = "/var/backups/quorumbook"\nrelease = "{"ab" * 32}"\n'


class CheckedError(Exception):
    """The move has passed all checks, and asks for the passphrase."""


class Founder:
    """Has a folder that the last release's `up` has made, and a copy of its public file."""

    def __init__(self, folder: Path) -> None:
        self.old, self.data, self.file = (folder / name for name in ("old", "new", "exchange.toml"))
        unpack_cluster(upgraded_release().archive("play-data"), self.old)
        self.set_by_hand(urls=[URL])
        saved = (self.old / "exchange.toml").read_text()
        self.file.write_text(
            ADDED + re.sub(r"markets = .*", 'markets = "old/accepted-markets/markets.toml"', saved)
        )
        self.machine = Machine(folder / "server")
        for name in ("etc/caddy", "etc/postgresql", "etc/prometheus", "var/lib/quorumbook"):
            (self.machine.root / name).mkdir(parents=True)
        self.shown: list[str] = []
        self.variables: dict[str, str] = {}
        self.person = Person(self.variables, self.shown.append, self._end_checks, folder)

    def _end_checks(self) -> str:
        raise CheckedError

    def set_by_hand(self, **values: object) -> None:
        write_settings(self.old / "web-1/web.toml", {}, values)

    def edit(self, old: str, new: str) -> None:
        text = self.file.read_text()
        assert old in text
        self.file.write_text(text.replace(old, new))

    def move(self) -> None:
        operator = Operator(self.data, self.person, str, confirm=self.shown.append)
        Move(self.old, operator, self.machine).prepare(self.file)

    def expect_refusal(self, reason: str) -> None:
        with pytest.raises(DeploymentError, match=reason):
            self.move()
        assert not (self.data / "moving").exists()
        assert len(node_folders(self.old)) == 3


@pytest.fixture
def founder(tmp_path: Path) -> Founder:
    return Founder(tmp_path)


def saved_index(old: Path, folder: Path) -> int:
    """Save an exchange, and return the log index to which a restore would go."""
    (scratch := folder / "scratch").mkdir()
    person = Person({}, lambda _: None, str, folder)
    store = open_backups(str(folder / "store"), BackupKey.new(encrypts=True).line, {})
    save_exchange(open_deployment(old), store, scratch, person)
    return confirmed_point(store, None, scratch, person).log_index


def restoring(text: str, *, is_move: bool, maker: bytes = b"") -> Agreement:
    """Return the agreement on a move, or on a restore, of the exchange with a public file."""
    point = RestorePoint("", "", 1, 1, 0, 1, "", "", "", is_halted=not is_move)
    store, key = "/var/backups/quorumbook/1", "ab" * 32
    proposal = Proposal(
        "20270101-00", "founder", text, {}, b"", b"", store, key, restore=Restore(store, b"", point)
    )
    return Agreement(proposal, {"127.0.0.1": MachineKeys(key, {"maker-wallet": maker.hex()})})


def test_copy_of_the_folders_file_passes_without_a_question(founder: Founder) -> None:
    with pytest.raises(CheckedError):
        founder.move()

    assert founder.shown == []


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        (URL, "https://bets.example", "line 1, url: members' passkeys work only at play.example"),
        ('"acorns"', '"points"', "currency: .* acorns permanently"),
        ("[hosts]", "[limits]\nchallenge_seconds = 60\n[hosts]", "challenge_seconds: write 0"),
        ('payer = "127.0.0.1"', "", "hosts.payer: the exchange pays rewards"),
        ('payer = "127.0.0.1"', 'payer = "10.0.0.12"', "hosts: a move goes to one server"),
        ("old/accepted-markets/markets.toml", "other.toml", "markets: name the file as `up` has"),
        ('markets = "old/accepted-markets/markets.toml"', "", "markets: name the file as `up` has"),
        ("/var/backups/quorumbook", "/mnt/backups", "backups: write s3://"),
    ],
)
def test_file_that_would_change_the_exchange_is_refused(
    founder: Founder, old: str, new: str, reason: str
) -> None:
    founder.edit(old, new)

    founder.expect_refusal(reason)


def test_exchange_without_a_domain_is_refused(founder: Founder) -> None:
    founder.set_by_hand(urls=[])

    founder.expect_refusal("passkeys work only at localhost")


@pytest.mark.parametrize(("archive", "kind"), [("real-data", "real"), ("web-data", "trial")])
def test_exchange_with_test_money_is_refused(founder: Founder, archive: str, kind: str) -> None:
    founder.old = founder.old.with_name("other")
    unpack_cluster(upgraded_release().archive(archive), founder.old)

    founder.expect_refusal(f'has the kind "{kind}", and only play money can move')


@pytest.mark.parametrize("name", ["web/server.key", "web-1/broker.key"])
def test_folder_without_a_web_key_is_refused(founder: Founder, name: str) -> None:
    (founder.old / name).unlink()

    founder.expect_refusal(f"{name} is missing, and members' API keys would end")


def test_maker_must_move_too(founder: Founder) -> None:
    (founder.old / "maker").mkdir()
    (founder.old / "maker/wallet.key").write_text("01" * 32)

    founder.expect_refusal("hosts.maker: the exchange has a market maker")


def test_folders_that_are_in_use_are_refused(founder: Founder) -> None:
    founder.data.mkdir()
    (founder.data / "notes.txt").touch()
    founder.expect_refusal("new is not empty")

    founder.data = founder.old
    founder.expect_refusal("the launch needs .* for itself")

    founder.data = founder.old.with_name("empty")
    (founder.machine.data / "web-1").mkdir()
    founder.expect_refusal("var/lib/quorumbook is not empty")


def test_launch_must_not_take_over_the_old_database(founder: Founder) -> None:
    with empty_postgresql() as address:
        (founder.old / "history/address").write_text(address)

        founder.expect_refusal("the launch would overwrite the old database")


def test_founder_is_asked_about_what_the_launch_would_lack(founder: Founder) -> None:
    founder.set_by_hand(urls=[URL, "https://www.play.example"], site={"name": "Acme"})

    with pytest.raises(CheckedError):
        founder.move()

    settings, domains, question = founder.shown
    assert "web.toml: site.name." in settings
    assert "passkeys from www.play.example will stop working" in domains
    assert question == "Move without that?"


def test_founder_is_asked_about_an_unknown_table_before_the_stop(founder: Founder) -> None:
    database = open_database(founder.old / "history/history.db")
    with closing(database), database.transaction() as rows:
        rows.execute("CREATE TABLE web_notes AS SELECT 1 AS number")

    with pytest.raises(CheckedError):
        founder.move()

    loss, question = founder.shown
    assert loss.endswith("their rows stay behind: web_notes")
    assert question == "Move without that?"


def test_variable_of_a_source_is_needed_before_the_stop(founder: Founder) -> None:
    markets = founder.old / "accepted-markets/markets.toml"
    markets.write_text(markets.read_text().replace("{ids}", "{ids}&key={QUORUMBOOK_FEED_GOALS}"))
    (founder.old / RECORD).write_bytes(record_of(Path("football.toml"), markets))

    founder.expect_refusal("need these variables: QUORUMBOOK_FEED_GOALS.*old/autostart/variables")
    founder.variables["QUORUMBOOK_FEED_GOALS"] = "two$words"
    founder.expect_refusal("QUORUMBOOK_FEED_GOALS cannot contain")
    founder.variables["QUORUMBOOK_FEED_GOALS"] = "token"
    with pytest.raises(CheckedError):
        founder.move()


def test_address_of_a_webhook_is_needed_before_the_stop(founder: Founder) -> None:
    founder.edit("[hosts]", '[webhooks.receivers.chat]\nurl = "WEBHOOK_CHAT"\n[hosts]')

    founder.expect_refusal("set WEBHOOK_CHAT .*old/webhooks/webhooks.toml")
    founder.variables["WEBHOOK_CHAT"] = "http://chat.example/secret"
    founder.expect_refusal("set WEBHOOK_CHAT on this machine")
    founder.variables["WEBHOOK_CHAT"] = "https://chat.example/secret"
    with pytest.raises(CheckedError):
        founder.move()


def test_alerts_need_their_package_and_variable_before_the_stop(founder: Founder) -> None:
    founder.edit("[hosts]", '[alerts]\npager = "ALERT_PAGER"\n[hosts]')

    founder.expect_refusal("apt install prometheus-alertmanager")
    write_files(founder.machine.root, {"etc/default/prometheus-alertmanager": b""})
    founder.expect_refusal("ALERT_PAGER")


@pytest.mark.parametrize(
    ("is_move", "advice"), [(True, "Undo your edits.*`quorumbook apply`$"), (False, "add --anew")]
)
def test_file_that_was_edited_midway_gets_advice_that_works(
    founder: Founder, is_move: bool, advice: str
) -> None:
    founder.edit('markets = "old/accepted-markets/markets.toml"', "")
    write_files(founder.data, {"operator.key": (founder.old / "operator.key").read_bytes()})
    begun = restoring(operator_folder.completed_text(founder.file, founder.data), is_move=is_move)
    write_files(founder.data, {operator_folder.PROGRESS: encode(Progress(begun, {}, {}))})
    founder.edit("[hosts]", '[site]\nname = "Acme"\n[hosts]')

    with pytest.raises(DeploymentError, match=advice):
        plan_of(founder.file, Operator(founder.data, founder.person, str), Request())


def test_move_keeps_the_maker_that_the_operator_has_named(founder: Founder, tmp_path: Path) -> None:
    stolen, named = b"\1" * 20, b"\2" * 20
    write_files(founder.data, {"operator.key": (founder.old / "operator.key").read_bytes()})
    text = operator_folder.completed_text(founder.file, founder.data)
    with play_exchange(tmp_path) as exchange:
        data = exchange.terminal.data
        write_files(data, {roles.FILE: b"", OLD_KEYS: b""})
        trade(data, lambda client: client.admin.set_maker(named))

        def vote(*, is_move: bool) -> str:
            agreement = restoring(text, is_move=is_move, maker=stolen)
            return Voting(Operator(data, founder.person, str), agreement, is_first=True).step()

        assert vote(is_move=True) == ""
        assert read(data, lambda client: client.queries.maker()).address == named
        assert not read(data, lambda client: client.queries.rate_factors())

        vote(is_move=False)  # A restore names its maker, whose wallet may be new.
        assert read(data, lambda client: client.queries.maker()).address == stolen


def test_setting_that_the_file_has_too_needs_no_question(founder: Founder) -> None:
    founder.set_by_hand(site={"name": "Acme"})
    founder.edit("[hosts]", '[site]\nname = "Acme"\n[hosts]')

    with pytest.raises(CheckedError):
        founder.move()

    assert founder.shown == []


def test_commands_that_were_acknowledged_just_before_a_crash_are_saved(tmp_path: Path) -> None:
    with play_exchange(tmp_path) as exchange:
        deployment = exchange.terminal.deployment
        exchange.user()
        status = read(deployment.root, lambda client: client.queries.status(linearizable=True))
        for process in [deployment.running(number) for number in deployment.voters]:
            assert process is not None
            os.kill(process, signal.SIGKILL)
        await_stopped(deployment, deployment.voters)
        stop_all(deployment)

    assert saved_index(deployment.root, tmp_path) >= status.log_index


def test_one_damaged_node_is_left_out(founder: Founder, tmp_path: Path) -> None:
    for segment in founder.old.glob("node-1/journal/segment-*"):
        segment.unlink()

    assert saved_index(founder.old, tmp_path) > 0


def test_minority_of_the_nodes_is_not_saved(founder: Founder, tmp_path: Path) -> None:
    for number in (1, 3):
        (founder.old / f"node-{number}/recovering").touch()

    with pytest.raises(DeploymentError, match="only 1 of 3 nodes have usable data"):
        saved_index(founder.old, tmp_path)


def test_history_that_the_log_cannot_complete_is_not_saved(tmp_path: Path) -> None:
    with play_exchange(tmp_path) as exchange:
        exchange.user()
        exchange.terminal("snapshot", "create")
    database = open_database(exchange.terminal.data / "history/history.db")
    with closing(database), database.transaction() as rows:
        rows.execute("UPDATE history_streams SET complete_index = 1")

    with pytest.raises(DeploymentError, match="the history ends at log index 1,"):
        saved_index(exchange.terminal.data, tmp_path)


def test_retired_exchange_does_not_start_and_does_not_move_twice(founder: Founder) -> None:
    revocations = founder.machine.data / "web/permissions.db"

    old_folder.hand_over(founder.old, founder.machine)

    assert revocations.read_bytes() == (founder.old / "web/permissions.db").read_bytes()
    assert "holds no cluster" in " ".join(Terminal(founder.old)("up", "--detach", code=1).split())
    with pytest.raises(DeploymentError, match="has moved already"):
        founder.move()
    revocations.write_text("what the new exchange has written")
    old_folder.hand_over(founder.old, founder.machine)
    assert revocations.read_text() == "what the new exchange has written"


def test_nodes_that_a_killed_command_has_retired_come_back(founder: Founder) -> None:
    (founder.old / "moved").mkdir()
    (founder.old / "node-1").rename(founder.old / "moved/node-1")

    with pytest.raises(CheckedError):
        founder.move()

    assert len(node_folders(founder.old)) == 3
