"""`database` names one server, two, or an existing database, and each machine gets its part."""

import pytest

from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.settings import needs_of
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    exchange_text,
    parse_exchange,
)
from quorumbook.cluster.operations.public_file.file_checks import errors_of, warnings_of
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.cluster.operations.machines.example_file import EXAMPLE, REFUSALS

WEB, FIRST, SECOND = "192.0.2.4", "192.0.2.7", "192.0.2.9"
PAIR = f'["{FIRST}", "{SECOND}"]'
URL = '"postgresql://owner@db.example:6432,[2001:db8::1]/exchange"'


def text_with(value: str) -> str:
    return EXAMPLE.replace("[vault]", f"database = {value}\n[vault]") + REFUSALS


def file_with(value: str) -> ExchangeFile:
    return parse_exchange(text_with(value), "the file")


@pytest.mark.parametrize("value", [f'"{FIRST}"', PAIR, URL])
def test_file_is_written_as_it_was_read(value: str) -> None:
    file = file_with(value)
    assert parse_exchange(exchange_text(file), "the copy") == file
    assert not list(errors_of(file))


def test_file_with_one_server_stays_readable_for_older_releases() -> None:
    text = exchange_text(file_with(f'["{FIRST}"]'))
    assert f'database = "{FIRST}"' in text
    assert "standby" not in text
    assert "database_url" not in text


@pytest.mark.parametrize(
    ("value", "message"),
    [
        ("[]", "name one server"),
        ('["a", "b", "c"]', "one standby"),
        ('["a", "A"]', "machine of its own"),
        ('"a"\nstandby = "b"', "write both servers"),
        (f"[{URL}, {URL}]", "in one address"),
        ('"postgresql://owner:hunter2@db/name"', "leave the password out"),
        ('"postgresql://owner:hunter2/x@db/name"', "leave the password out"),
        ('"postgresql://owner@db/name?password=hunter2"', "leave the password out"),
        ('"postgresql://db/name"', "OWNER@HOST/NAME"),
        ('"mysql://owner@db/name"', "OWNER@HOST/NAME"),
        ('"postgresql://quorumbook_web@db/name"', "another owner"),
        ('"postgresql://owner@db:99999/name"', "HOST:PORT"),
        ('"postgresql://owner@db,/name"', "HOST:PORT"),
        ('"postgresql://owner@db/name?passfile=/etc/x"', "only these options"),
        ('"postgresql://owner@db/name?sslrootcert=/etc/../root/x"', "below /etc"),
        ('"postgresql://owner@db/name?target_session_attrs=any"', "must be read-write"),
    ],
)
def test_wrong_value_is_refused_and_no_password_is_repeated(value: str, message: str) -> None:
    with pytest.raises(DeploymentError, match=rf"line 1[34], hosts\.\w+: .*{message}") as error:
        file_with(value)
    assert "hunter2" not in str(error.value)


def test_check_names_what_would_stop_with_the_primary() -> None:
    warning = dict(warnings_of(file_with(f'["{WEB}", "{SECOND}"]')))["hosts.database"]
    assert "the site, all web processes, the alerts" in warning
    assert "hosts.database" not in dict(warnings_of(file_with(f'{PAIR}\nprometheus = "{WEB}"')))


def planned(value: str) -> dict[str, Needs]:
    return needs_of(Proposal("", "", text_with(value), {}, b"", b"", "/backups", ""))


def test_standby_can_record_and_dump_like_the_primary() -> None:
    needs = planned(PAIR)
    assert {host for host in needs if "standby" in needs[host].passwords} == {FIRST, SECOND}
    keys = [key.name for host in (FIRST, SECOND) for key in needs[host].keys]
    assert keys == ["history", "history-2"]
    for name in ("backup.env", "recorder.env"):
        first, second = (str(needs[host].settings[name]) for host in (FIRST, SECOND))
        assert first.replace(FIRST, SECOND) == second.replace(FIRST, SECOND)
    both = f"@{FIRST}:5432,{SECOND}:5432/quorumbook?target_session_attrs=read-write"
    assert both in needs[WEB].settings["web-1/web.toml"]["database"].address({})


def test_existing_database_is_set_up_by_the_recorders_machine() -> None:
    needs = planned(f'{URL}\nrecorder = "{FIRST}"')
    assert [host for host in needs if needs[host].has_database] == [FIRST]
    assert not any(server.runs("postgresql") for server in needs.values())
    address = needs[FIRST].settings["recorder.env"]["QUORUMBOOK_HISTORY"].address({})
    assert address.startswith("postgresql://quorumbook_recorder:")
    assert "@db.example:6432,[2001:db8::1]/exchange?sslmode=require&target_session" in address
