"""Only `launch` puts an exchange on a public chain, and `doctor` holds older ones to its rules."""

import json
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.doctor_real_money import check_real_money
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.venue.clients import trade
from tests.cluster.operations.machines.example_file import EXAMPLE, REFUSALS
from tests.support.terminal import Terminal, running_cluster

pytestmark = pytest.mark.integration

VAULT, FEE_OWNER = b"\x11" * 20, b"\x22" * 20


@pytest.fixture(scope="module")
def older(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Terminal]:
    """Yield an unprotected exchange on Arbitrum One, as 0.8.0 could make it."""
    with running_cluster(tmp_path_factory.mktemp("older") / "cluster") as terminal:
        addresses = ("--vault", f"0x{VAULT.hex()}", "--fee-owner", f"0x{FEE_OWNER.hex()}")
        refusal = terminal("settlement", "bind", "--chain-id", "42161", *addresses, code=1)
        assert "`quorumbook launch`" in refusal
        trade(terminal.data, lambda client: client.vault.bind(42161, VAULT, FEE_OWNER))
        yield terminal


def test_older_exchange_keeps_starting_and_doctor_fails_with_each_step(older: Terminal) -> None:
    older("down")
    older("up", "--detach")

    checks = json.loads(older("doctor", code=1))["checks"]

    advice = {check["check"]: check["advice"] for check in checks if check["status"] == "error"}
    assert "quorumbook protect" in advice["protection"]
    assert "--signed-commands" in advice["signed commands"]
    assert "launch a new exchange" in advice["real money"]


def test_exchange_on_several_machines_is_checked_like_a_launch_with_its_limits_in_force(
    older: Terminal, monkeypatch: pytest.MonkeyPatch
) -> None:
    def errors() -> str:
        findings = check_real_money(older.deployment)
        return " ".join(finding.found for finding in findings if finding.status == "error")

    monkeypatch.setattr(Deployment, "is_spread", True)
    file = older.data / "exchange.toml"
    file.unlink()  # That of `up` describes one machine.
    assert "without a public file" in errors()

    together = 'resolvers = ["192.0.2.4", "192.0.2.4", "192.0.2.4"]\n[vault]'
    file.write_text(f'markets = "markets.csv"\n{EXAMPLE.replace("[vault]", together)}')
    older("config", "limit", "challenge_seconds", "60")
    for name in ("hosts.resolvers", "limits.challenge_seconds", "limits.resume_seconds", "alerts"):
        assert f"{name}: " in errors()

    file.write_text(EXAMPLE + REFUSALS)
    older("config", "limit", "challenge_seconds", "3600")
    older("config", "limit", "resolver_quorum", "2")
    assert errors() == ""


def test_market_by_hand_needs_a_closing_time_and_gets_a_minimum_size(older: Terminal) -> None:
    event = str(older("event", "create", "Weather", "--independent")["event"])
    assert "locks the positions for 395 days" in older("market", "create", event, "Rain", code=1)
    past = ("--closes", "2020-01-01T00:00:00Z")
    assert "has passed" in older("market", "create", event, "Rain", *past, code=1)

    for name, closes in (("Rain", "2099-01-01T00:00:00Z"), ("Snow", "never")):
        market = older("market", "create", event, name, "--closes", closes, "--open")["market"]
        rules = trade(older.data, partial(_rules_and_closing, market))
        assert rules == (500, closes != "never")


async def _rules_and_closing(market: int, client: Client) -> tuple[int, bool]:
    rules, times = await client.queries.rules(market), await client.queries.market_times(market)
    assert rules is not None
    return rules.min_lots, bool(times and times.closes_at_ns)


def test_public_address_needs_backups_or_their_explicit_refusal(tmp_path: Path) -> None:
    terminal = Terminal(tmp_path / "cluster")

    assert "--backups none" in terminal("up", "--url", "https://play.example", code=2)
    assert not terminal.data.exists()
