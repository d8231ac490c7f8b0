"""`quorumbook check` names whatever is unsafe or would fail later, each with its line."""

import re
import shutil
import subprocess
from pathlib import Path

import msgspec
import pytest
from click.testing import CliRunner, Result

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.demo.rehearsal.local_file import without_placeholders
from quorumbook.cluster.operations.public_file.alert_settings import alertmanager_settings
from quorumbook.cluster.operations.public_file.exchange_file import (
    exchange_text,
    merged_text,
    parse_exchange,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.cluster.operations.machines.example_file import EXAMPLE, REFUSALS, RELEASE
from tests.support.paths import ROOT

SETTINGS = """
[access]
country_header = "CF-IPCountry"
blocked_countries = ["us", "GB"]
[site]
name = "Zürich \\"Forecasts\\""
links = { "House rules" = "https://trade.example/rules" }
[rates]
reads = 5
[alerts]
pager = "pagerduty:ALERT_PAGER"
"""


def check(folder: Path, text: str) -> Result:
    """Run the command for a text."""
    (folder / "exchange.toml").write_text(text)
    return CliRunner().invoke(app, ["check", str(folder / "exchange.toml")])


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("192.0.2.4", "192.0.2.12", "line 12, hosts.web: this program faces the internet"),
        ("[vault]", 'proxy = "192.0.2.11"\n[vault]', "line 13, hosts.proxy: .*signer"),
        ("[vault]", 'claimer = "192.0.2.11"\n[vault]', "line 13, hosts.claimer: .*signer"),
        ("192.0.2.11", "127.0.0.11", "line 9, hosts.nodes: no other machine can reach"),
        ("url", 'profile = "dev"\nurl', "line 1, profile: real money needs"),
        ("url", "base_port = 9000\nurl", "line 1, base_port: .*9090"),
        ("url", 'markets = "gone.csv"\nurl', "line 1, markets: .*gone.csv"),
        ("", "threshold = 3", "line 16, vault.threshold: one lost signer"),
        ("", "least_amount = 1000000", "line 16, vault.least_amount: .*1,000,000 USDC"),
        ("", "[limits]\nchallenge_seconds = 0", "line 17, limits.challenge_seconds"),
        ("", "[limits]\nresolver_quorum = 1", "line 17, limits.resolver_quorum"),
        ("", '[access]\nblocked_countries = "UK"', "line 17, .*no ISO 3166 code"),
        ("", '[access]\nblocked_countries = "US"', "line 16, access: .*country_header"),
        ("", '[access]\nblock_list = "gone.csv"', "line 17, .*no file gone.csv"),
        ("", '[access]\nblock_list = "wrong.txt"', "line 17, .*wrong.txt, line 1: '0x12'"),
        ("", '[access]\nblock_list = "../list"', "line 17, .*in this file's folder"),
        ("", '[site]\nlogo = "wrong.txt"', "line 17, site.logo: .*wrong.txt"),
        ("", '[site]\ncolour = "red"', "line 17, .*is it color"),
        ("", "[parlays]", "line 16, parlays.cash: it is missing"),
        ("", "[parlays]\ncash = 9\nmargin = 4", "line 18, parlays.margin: write a percentage"),
        ("", "[parlays]\ncash = 9", "line 16, parlays: the house would run on the web server"),
        ("", "[parlays]\ncash = 9", "line 16, parlays: parlays need"),
        ("", "[parlays]\ncash = 9\nopen_parlays = 10001", "line 18, .*positions_per_account"),
        ("", "[rates]\nreads = 0", "line 17, rates.reads"),
        ("", '[alerts]\npager = "https://hidden"', "line 17, alerts.pager: the file is public"),
        ("", '[alerts]\npager = "QUORUMBOOK_RPC"', "line 17, alerts.pager"),
        ("", '[alerts]\nchat = "ALERT_CHAT"', "line 16, alerts.pager: it is missing"),
    ],
)
def test_mistake_is_named_with_its_line(tmp_path: Path, old: str, new: str, message: str) -> None:
    (tmp_path / "wrong.txt").write_text("0x12")
    result = check(tmp_path, EXAMPLE.replace(old, new) if old else EXAMPLE + new)
    assert result.exit_code == 1
    assert re.search(message, result.output), result.output
    assert "hidden" not in result.output
    assert all(line.count("exchange.toml") <= 1 for line in result.output.splitlines())


def test_resolvers_may_not_run_beside_signers(tmp_path: Path) -> None:
    text = EXAMPLE.replace("[vault]", 'resolvers = ["192.0.2.4", "192.0.2.11"]\n[vault]')
    assert "line 14, hosts.resolvers: it reads" in check(tmp_path, f'markets = "m"\n{text}').output


def test_guides_file_has_no_warning_and_shows_permanent_amounts(tmp_path: Path) -> None:
    page = (ROOT / "docs/start/real-money-launch.md").read_text()
    result = check(tmp_path, without_placeholders(re.findall(r"(?s)```toml\n(.*?)```", page)[0]))
    assert result.exit_code == 0, result.output
    assert "warning:" not in result.output
    assert "at least 10,000 USDC" in result.output


def test_launch_needs_a_decision_on_alerts_and_on_the_time_to_resume(tmp_path: Path) -> None:
    result = check(tmp_path, EXAMPLE)
    assert result.exit_code == 1
    assert "alerts: without it" in result.output
    assert "limits.resume_seconds: without it" in result.output
    assert "vault.withdrawal_delay: it is permanent" in result.output

    assert check(tmp_path, EXAMPLE + REFUSALS).exit_code == 0
    file = parse_exchange(EXAMPLE + REFUSALS, "x")
    assert (file.receivers, parse_exchange(exchange_text(file), "x")) == ({}, file)
    assert "stands alone" in check(tmp_path, f'{EXAMPLE}{REFUSALS}chat = "ALERT_CHAT"').output


@pytest.mark.parametrize(("closes", "code"), [("", 1), ("-", 1), ("Never", 0), ("in 1d", 0)])
def test_market_must_say_when_it_closes(tmp_path: Path, closes: str, code: int) -> None:
    (tmp_path / "m.csv").write_text(f"event,market,closes\nSky,Rain,{closes}\nSky,Snow,in 30d\n")
    result = check(tmp_path, f'markets = "m.csv"\n{EXAMPLE}{REFUSALS}')
    assert result.exit_code == code, result.output
    assert ("'Rain': a market with real money" in " ".join(result.output.split())) == bool(code)


def test_settings_are_written_as_they_were_read() -> None:
    file = parse_exchange(EXAMPLE + SETTINGS, "x")
    assert file.access["blocked_countries"] == ["GB", "US"]
    assert parse_exchange(exchange_text(file), "x") == file
    assert not re.search("late_limit|access|alerts", exchange_text(parse_exchange(EXAMPLE, "x")))


def test_machine_takes_only_the_changeable_settings_of_a_signed_file() -> None:
    own = EXAMPLE.replace(f'{RELEASE}"', f'{RELEASE}"  # commit abc')
    other = EXAMPLE.replace(RELEASE, "6" * 64).replace("2.13", "2.14").replace("third", "fourth")
    merged = merged_text(own, f"{other}threshold = 3{SETTINGS}")
    assert parse_exchange(merged, "x") == parse_exchange(EXAMPLE + SETTINGS, "x")
    assert "# commit abc" in merged


def test_text_that_imitates_the_release_line_cannot_damage_a_machines_file() -> None:
    other = f"site.description = '''\nrelease = \"{RELEASE}\"'''\n{EXAMPLE}"
    assert parse_exchange(merged_text(EXAMPLE, other), "x") == parse_exchange(other, "x")


@pytest.mark.integration
@pytest.mark.parametrize("service", ["", "slack:", "discord:"])
def test_alertmanager_accepts_each_service(tmp_path: Path, service: str) -> None:
    if shutil.which("amtool") is None:
        pytest.skip("this needs amtool, from Debian's package prometheus-alertmanager")
    alerts = {"pager": "pagerduty:ALERT_A", "chat": f"{service}ALERT_B", "heartbeat": "ALERT_B"}
    text = alertmanager_settings(alerts, {"ALERT_A": "0a1b", "ALERT_B": "http://127.0.0.1:1/a?b"})
    (tmp_path / "a.yml").write_text(text)
    subprocess.run(["amtool", "check-config", tmp_path / "a.yml"], check=True)
    assert not msgspec.yaml.decode(text)["receivers"][2]["webhook_configs"][0]["send_resolved"]
    with pytest.raises(DeploymentError, match=r"^set ALERT_B on this machine to the https"):
        alertmanager_settings(alerts, {"ALERT_A": "0a1b", "ALERT_B": "no address"})
