"""Commands for resolving markets, and for showing kill switches and pauses."""

import time
from collections.abc import Callable

import pytest

from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = pytest.mark.integration


def test_resolver_quorum_proposes_a_result_and_decides_a_dispute(
    make_cluster: Callable[[str], Terminal],
) -> None:
    """The decision becomes final at the end of the original challenge window."""
    qb = make_cluster("cluster")
    event = qb("event", "create", "Does it rain?", "--independent")["event"]
    market = str(qb("market", "create", str(event), "Rain", "--open")["market"])
    qb("config", "limit", "resolver_quorum", "2")
    qb("config", "limit", "challenge_seconds", "3600")
    limits = qb("config", "limits")
    for name in ("ada", "ben", "cyn"):
        qb("keys", "init", name)
        qb("keys", "grant", name, "resolver")
    qb("market", "close", market)
    attest = ("resolution", "attest", market)
    qb(*attest, "1", "--by", "ada")
    attesting = qb("resolution", "show", market)
    again = qb(*attest, "1", "--by", "ada", code=1)
    early = qb("resolution", "dispute", market, code=1)
    qb(*attest, "1", "--by", "ben")
    proposed = qb("resolution", "show", market)
    qb("resolution", "dispute", market, "--by", "cyn")
    late = qb(*attest, "0", "--by", "cyn", code=1)
    qb("keys", "revoke", "ben")
    revoked = qb(*attest, "0", "--by", "ben", "--round", "1", code=1)
    qb(*attest, "0", "--by", "cyn", "--round", "1")
    qb(*attest, "0", "--by", "ada", "--round", "1")
    decided = qb("resolution", "show", market)
    qb("resolution", "dispute", market)
    held = qb(*attest, "0", "--by", "ada", "--round", "2", code=1)

    assert (decided["stage"], decided["price"], decided["round"]) == ("proposed", 0, 1)
    assert decided["final_at_ns"] > proposed["final_at_ns"]
    assert qb("market", "show", market)["state"] == "closed"
    assert (limits["resolver_quorum"], limits["challenge_seconds"]) == (2, 3_600)
    assert (attesting["stage"], len(attesting["attestations"])) == ("attesting", 1)
    assert (proposed["stage"], proposed["price"], proposed["round"]) == ("proposed", 10_000, 0)
    assert [price for _, price, _ in proposed["attestations"]] == [10_000, 10_000]
    assert "ALREADY_ATTESTED" in again
    assert "RESOLUTION_NOT_PROPOSED" in early
    assert "ROUND_INVALID" in late
    assert "RESOLUTION_DISPUTED" in held
    assert (decided["held_by"], qb("resolution", "show", market)["held_by"]) == (0, 1)
    assert "RESOLVER_UNKNOWN" in revoked
    assert "no key" in qb(*attest, "0", "--by", "dan", code=1)


def test_active_kill_switches_pauses_and_closing_times_are_shown(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    account = qb("account", "create", "alice")["account"]
    event = qb("event", "create", "Does it rain?", "--independent")["event"]
    market = str(qb("market", "create", str(event), "Rain", "--open")["market"])
    nothing = qb("risk", "show")
    without = qb("market", "show", market)
    qb("market", "times", market, "--closes", "2100-01-01T00:00:00Z")
    timed = qb("market", "show", market)
    qb("risk", "stop", "account", str(account), "--reason", "risk", "--reference", "7")
    qb("risk", "stop", "market", market)
    qb("risk", "lift", "market", market)
    qb("pause", "cancel-only", "--market", market)
    qb("pause", "halted", "--account", str(account))
    qb("pause", "none", "--account", str(account))
    shown = qb("risk", "show")

    assert nothing == {"stops": [], "pauses": [], "bounds": []}
    assert (without["opens_at_ns"], without["closes_at_ns"]) == (0, 0)
    assert (timed["opens_at_ns"], timed["closes_at_ns"]) == (0, 4_102_444_800 * 10**9)
    assert [stop[:3] for stop in shown["stops"]] == [["account", account, "risk"]]
    assert shown["stops"][0][4] == 7
    assert shown["pauses"] == [["market", int(market), "cancel_only"]]


@pytest.mark.slow
def test_result_can_be_disputed_after_all_nodes_were_down_for_its_whole_window(
    make_cluster: Callable[[str], Terminal],
) -> None:
    qb = make_cluster("cluster")
    qb("event", "create", "Does it rain?", "--independent")
    qb("market", "create", "1", "Rain", "--open")
    qb("config", "limit", "challenge_seconds", "12")
    qb("market", "close", "1")
    qb("resolution", "propose", "1", "0")
    first_end_ns = qb("resolution", "show", "1")["final_at_ns"]
    qb("down")
    wait_until(lambda: time.time_ns() > first_end_ns)

    qb("up", "--detach")

    assert qb("resolution", "show", "1")["final_at_ns"] > first_end_ns
    qb("resolution", "dispute", "1")
    assert qb("market", "show", "1")["state"] == "closed"
