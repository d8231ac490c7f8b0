"""Commands that change settings accept names or numbers, and change only what is given."""

from collections.abc import Callable

import pytest

from tests.support.terminal import Terminal

pytestmark = pytest.mark.integration

LATE = "2100-01-01T00:00:00Z"
LATE_NS = 4_102_444_800 * 10**9
SECOND_NS = 10**9


def test_market_settings_change_only_the_given_options(
    make_cluster: Callable[[str], Terminal],
) -> None:
    """0 and `never` clear a single setting."""
    qb = make_cluster("cluster")
    event = str(qb("event", "create", "Does it rain?", "--independent")["event"])
    market = str(qb("market", "create", event, "Rain", "--open")["market"])
    alone = qb("market", "circuit-breaker", market, "--move", "0.1", code=2)
    qb("market", "circuit-breaker", market, "--move", "0.1", "--window", "60", "--pause", "30")
    qb("market", "circuit-breaker", market, "--band", "0.3")
    qb("market", "grid", market, "--tick", "0.01", "--edge", "0.04", "--edge-tick", "0.001")
    qb("market", "grid", market, "--min-shares", "5")
    qb("market", "times", market, "--closes", LATE)
    qb("market", "times", market, "--starts", "2099-01-01T00:00:00Z")
    shown = qb("market", "show", market)
    qb("market", "circuit-breaker", market, "--move", "0")
    qb("market", "grid", market, "--edge", "0")
    qb("market", "times", market, "--starts", "never")
    less = qb("market", "show", market)

    assert "give all three" in alone
    assert (shown["band"], shown["move"]) == (3_000, 1_000)
    assert (shown["window_ns"], shown["pause_ns"]) == (60 * SECOND_NS, 30 * SECOND_NS)
    assert (shown["tick"], shown["edge"], shown["edge_tick"]) == (100, 400, 10)
    assert shown["min_lots"] == less["min_lots"] == 500
    assert shown["closes_at_ns"] == less["closes_at_ns"] == LATE_NS
    assert shown["starts_at_ns"] > less["starts_at_ns"] == 0
    assert (less["band"], less["move"], less["window_ns"], less["pause_ns"]) == (3_000, 0, 0, 0)
    assert (less["tick"], less["edge"], less["edge_tick"]) == (100, 0, 0)


def test_commands_accept_account_and_key_names_in_place_of_numbers(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    alice = qb("account", "create", "alice", "--deposit", "100")["account"]
    event = str(qb("event", "create", "Does it rain?", "--independent")["event"])
    market = str(qb("market", "create", event, "Rain", "--open")["market"])
    qb("keys", "init", "oracle")
    oracle = qb("keys", "grant", "oracle", "resolver")
    quoted = qb("order", "quote", "alice", "--market", market, "--bid", "0.4", "10")
    qb("risk", "stop", "account", "alice")
    qb("risk", "stop", "key", "oracle")
    qb("risk", "stop", "key", "alice")
    qb("pause", "cancel-only", "--account", "alice")
    shown = qb("risk", "show")
    qb("risk", "lift", "account", "alice")
    qb("risk", "lift", "key", "alice")
    below = str(qb("account", "subaccount", "alice")["account"])
    qb("account", "transfer", "alice", below, "10")
    moved = qb("account", "transfer", below, "alice", "4")
    again = qb("account", "transfer", "alice", below, "1", "--number", "2", code=1)
    public = next(one["public_key"] for one in qb("keys", "roles") if one["name"] == "oracle")
    qb("keys", "revoke", public)

    assert oracle["role"] == "resolver"
    assert len(quoted["orders"]) == 1
    assert {(stop[0], stop[1]) for stop in shown["stops"]} >= {
        ("account", alice),
        ("key", oracle["key"]),
    }
    assert len(shown["stops"]) == 3
    assert shown["pauses"] == [["account", alice, "cancel_only"]]
    assert moved["to"] == qb("fees", "account", "alice")["fee_account"] == alice
    assert "TRANSFER_ALREADY_DONE" in again
    assert "the last transfer number" in again
    assert (moved["number"], qb("account", "show", below)["last_transfer"]) == (2, 2)
    assert qb("account", "show", "alice")["family"] == [alice, int(below)]
    assert "KEY_REVOKED" in qb("keys", "revoke", "oracle", code=1)
    assert "leave SUBJECT out" in qb("risk", "stop", "venue", "7", code=2)


def test_account_limits_and_agent_budgets_change_only_the_given_options(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    qb("account", "create", "alice", "--deposit", "100")
    qb("keys", "init", "robot")
    none = qb("risk", "limits", "account", "alice")
    qb("risk", "limits", "account", "alice", "--position", "500", "--open-orders", "20")
    qb("risk", "limits", "account", "alice", "--open-orders", "0", "--reduce-only")
    bounded = qb("risk", "limits", "account", "alice")
    agent = ("risk", "agent", "alice", "robot")
    qb(*agent, "--order-value", "1", "--spend", "5", "--event", "3", "--expires", LATE)
    qb(*agent, "--rate", "5")
    (known,) = qb("risk", "agents", "alice")
    qb("risk", "revoke", "alice", known["public_key"])
    (ended,) = qb("risk", "agents", "alice")
    below = str(qb("account", "subaccount", "alice")["account"])
    qb("keys", "init", "helper")
    qb("risk", "agent", below, "helper")
    qb("risk", "stop", "key", "helper", "--by", "alice", "--of", below)
    (helper,) = qb("risk", "agents", below)
    (stop,) = qb("risk", "show")["stops"]

    assert stop[:2] == ["key", helper["key"]]
    assert (none["position_lots"], none["open_orders"], none["reduce_only"]) == (0, 0, False)
    assert (bounded["position_lots"], bounded["open_orders"]) == (50_000, 0)
    assert bounded["reduce_only"]
    assert [one["subject"] for one in qb("risk", "show")["bounds"]] == [bounded["subject"]]
    assert (known["order_value"], known["spend"], known["rate"]) == (1_000_000, 5_000_000, 5)
    assert (known["events"], known["ends"], known["state"]) == ([3], LATE, "active")
    assert ended["state"] == "revoked"


def test_pending_withdrawals_are_listed_until_they_are_paid(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    alice = qb("account", "create", "alice", "--deposit", "100")["account"]
    asked = qb("account", "withdraw", "alice", "40")["withdrawal"]
    waiting = qb("account", "withdrawals")
    own = qb("account", "show", "alice")
    qb("account", "answer-withdrawal", str(waiting[0]["number"]), "--paid")

    assert waiting == [{"number": asked, "account": alice, "amount": 40_000_000}]
    assert own["withdrawals"] == waiting
    assert qb("account", "withdrawals", "alice") == []

    terms = {"minimum": 1_000_000, "fee": 0, "per_day": 24}
    assert qb("account", "withdrawal-terms") == terms
    assert "1 USDC or more" in str(qb("account", "withdraw", "alice", "0.5", code=1))
    qb("account", "withdrawal-terms", "--fee", "10.01", code=2)
    qb("account", "withdrawal-terms", "--fee", "0.25", "--per-day", "2")
    assert qb("account", "withdrawal-terms") == terms | {"fee": 250_000, "per_day": 2}
    assert qb("account", "withdraw", "alice", "10")["fee"] == 250_000
    assert [one["amount"] for one in qb("account", "withdrawals")] == [9_750_000]
    assert "daily limit" in str(qb("account", "withdraw", "alice", "10", code=1))


def test_halted_market_shows_its_reopening_or_auction_time(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    for name in ("alice", "bob"):
        qb("account", "create", name, "--deposit", "100")
    event = str(qb("event", "create", "Does it rain?", "--independent")["event"])
    market = str(qb("market", "create", event, "Rain", "--open")["market"])

    def buy(name: str, outcome: str, price: str) -> int:
        what = ("--market", market, "--buy", outcome, "--price", price, "--shares", "2")
        return int(qb("order", "place", name, *what)["resting_lots"])

    assert (buy("alice", "yes", "0.5"), buy("bob", "no", "0.5")) == (200, 0)
    qb("market", "circuit-breaker", market, "--move", "0.1", "--window", "3600", "--pause", "3600")
    assert (buy("alice", "yes", "0.2"), buy("bob", "no", "0.8")) == (200, 0)
    halted = qb("market", "show", market)
    qb("market", "halt", market)
    qb("market", "auction", market, "--at", LATE)
    waits = qb("market", "show", market)
    qb("market", "auction", market, "--off")

    assert (halted["state"], waits["state"]) == ("halted", "halted")
    assert halted["reopens_at_ns"] > 0 == halted["calls_at_ns"]
    assert (waits["reopens_at_ns"], waits["calls_at_ns"]) == (0, LATE_NS)
    assert qb("market", "show", market)["calls_at_ns"] == 0


def test_operators_name_a_house_and_raise_an_owners_rate(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    owner = qb("account", "create", "alice")["account"]
    assert qb("risk", "house") == {"house": None}
    assert "give ACCOUNT and --most-open" in qb("risk", "house", "alice", code=2)
    named = qb("risk", "house", "alice", "--most-open", "50")["house"]
    assert qb("risk", "house", "--most-open", "0")["house"] == named | {"most_open": 0}

    qb("risk", "limits", "account", str(named["account"]), "--rate-factor", "20")

    assert qb("risk", "limits", "account", "alice")["rate_factor"] == 20
    assert qb("risk", "show")["rate_factors"] == [[owner, 20]]
    qb("verify")
