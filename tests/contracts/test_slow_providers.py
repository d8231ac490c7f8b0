"""A silent or slow provider delays few reads, and still decides against a liar.

Time is simulated: it passes only in pauses and requests.
"""

import json
import math
import time
from collections.abc import Iterator
from contextlib import suppress
from random import Random
from typing import Any

import pytest

from quorumbook.config.outgoing.messages import Answer
from quorumbook.contracts.json_rpc import JsonRpc, NodeError
from quorumbook.contracts.providers.health import BY_URL
from quorumbook.contracts.reduced_limit import ReducedLimit
from tests.contracts.test_provider_list import (
    AT_HEAD,
    CALL,
    DOWN,
    FAULTS,
    HEAD,
    LATEST,
    SEND,
    Node,
    Nodes,
)
from tests.support.settlement.rpc_provider import refused

TIMEOUT = 10
SILENT = math.inf


class Clock:
    """Stands for `time.monotonic`."""

    now = 0.0


@pytest.fixture(autouse=True)
def _simulated_time(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    Clock.now = 0.0
    monkeypatch.setattr(time, "monotonic", lambda: Clock.now)
    yield
    BY_URL.clear()


class SlowNodes(Nodes):
    """The node at `place` needs `seconds` for each answer."""

    def __init__(self, others: list[Node], slow: Node, place: int, seconds: float) -> None:
        super().__init__(*others[:place], slow, *others[place:])
        self.slow, self.seconds = slow, seconds
        self.waits: list[float] = []

    def ask(self, call: tuple[str, Any], *, needs_two: bool = True) -> Any:
        asking = self.providers.ask([call], needs_two=needs_two)
        try:
            url, post = next(asking)
            while True:
                Clock.now += post.wait_s
                if self.by_url[url] is self.slow and self.seconds:
                    allowed = post.request(url, TIMEOUT, is_idempotent=True).seconds
                    self.waits.append(min(allowed, self.seconds))
                    Clock.now += self.waits[-1]
                    if self.seconds > allowed:
                        url, post = asking.throw(NodeError("does not answer"))
                        continue
                found = self.by_url[url].respond(post.content)
                content = str(found.content).encode()
                url, post = asking.send(Answer(status=found.status, headers={}, content=content))
        except StopIteration as end:
            return end.value[0].get("result", end.value[0].get("error"))


@pytest.mark.parametrize("needs_two", [True, False])
@pytest.mark.parametrize("seconds", [5, SILENT])
@pytest.mark.parametrize("place", range(3))
def test_slow_provider_beside_lagging_ones_is_tried_briefly_once_a_minute(
    place: int, seconds: float, *, needs_two: bool
) -> None:
    each, random = [Node(eth_sendRawTransaction="0xaa") for _ in range(3)], Random(place)
    nodes = SlowNodes(each[:2], each[2], place, seconds)

    def choose_server(_: object) -> None:
        for one in each:
            one.head = HEAD + int(4 * Clock.now) - random.choice((0, 0, 1, 2))

    for one in each:
        one.before = choose_server
    while Clock.now < 600:
        block = nodes.ask(LATEST, needs_two=needs_two)["number"]
        assert int(nodes.ask((CALL[0], [{}, block]), needs_two=needs_two), 16) == int(block, 16)
        assert int(nodes.ask(CALL, needs_two=needs_two), 16) >= int(block, 16) - 2
        if nodes.waits:  # A transaction gets the full time, so a read must notice the silence.
            assert nodes.ask(SEND) == "0xaa"
        Clock.now += 1
    assert nodes.waits == [2] * 11
    assert [bool(one.failure) for one in nodes.providers.health] == [at == place for at in range(3)]
    assert not any(nodes.alarms)

    nodes.seconds = 0
    Clock.now += 60
    for _ in range(3):
        nodes.ask(LATEST)
    assert not any(one.failure for one in nodes.providers.health)


@pytest.mark.parametrize("needs_two", [True, False])
@pytest.mark.parametrize("place", range(3))
@pytest.mark.parametrize("fault", [*FAULTS, "pretending to lag"])
def test_slow_provider_decides_against_a_bad_one(
    fault: str, place: int, *, needs_two: bool
) -> None:
    bad = Node(**FAULTS.get(fault, {"eth_call": refused(-1, "header not found")}))
    nodes = SlowNodes([bad, Node()], Node(), place, 5)
    for _ in range(6):
        assert int(nodes.ask(LATEST, needs_two=needs_two)["number"], 16) == HEAD
        for call in (CALL, AT_HEAD):
            assert int(nodes.ask(call, needs_two=needs_two), 16) == HEAD
    is_liar = fault in {"lying", "reverting"}
    assert nodes.alarms == [is_liar and one is bad for one in nodes.by_url.values()]


@pytest.mark.parametrize("needs_two", [True, False])
@pytest.mark.parametrize("place", range(3))
@pytest.mark.parametrize("other", ["lags", "is down"])
def test_liar_is_not_believed_because_an_honest_provider_is_slow(
    other: str, place: int, *, needs_two: bool
) -> None:
    third = Node(HEAD - 1) if other == "lags" else Node(fails=DOWN)
    nodes = SlowNodes([Node(eth_call="0xff"), third], Node(), place, 5)
    for _ in range(6):
        with pytest.raises(NodeError):
            nodes.ask(AT_HEAD, needs_two=needs_two)


@pytest.mark.parametrize("needs_two", [True, False])
@pytest.mark.parametrize("place", range(3))
def test_liar_is_not_believed_beside_a_silent_provider(place: int, *, needs_two: bool) -> None:
    nodes = SlowNodes([Node(eth_call="0xff"), Node()], Node(), place, SILENT)
    for call in (CALL, AT_HEAD) * 6:
        with pytest.raises(NodeError, match="differ about"):
            nodes.ask(call, needs_two=needs_two)


def test_liar_cannot_hide_a_block_that_a_slow_provider_has() -> None:
    nodes = SlowNodes([Node(eth_getBlockByNumber=None), Node()], Node(), 0, 5)
    for _ in range(3):
        assert nodes.ask((LATEST[0], [hex(HEAD), False]))["number"] == hex(HEAD)


def test_spare_of_a_silent_provider_is_asked_after_a_brief_wait() -> None:
    nodes = SlowNodes([Node()], Node(), 0, SILENT)
    assert [int(nodes.ask(CALL), 16) for _ in range(3)] == [HEAD] * 3
    assert nodes.waits == [2]


def test_reduced_limit_returns_soon_after_one_refusal_and_later_after_many() -> None:
    limit, waits = ReducedLimit(100), []
    for _ in range(6):
        began = Clock.now
        limit.value = 50
        limit.value = 25
        while limit.value == 25:
            Clock.now += 1
        waits.append(Clock.now - began)
    assert (limit.value, waits) == (100, [30, 60, 120, 240, 300, 300])


def test_bare_errors_about_the_rate_cause_a_pause_and_no_smaller_batches() -> None:
    node, bare = JsonRpc("http://localhost:1"), {"code": -32005, "message": "Too Many Requests"}
    next(asking := node.ask([CALL] * 3))
    assert asking.send(
        Answer(status=200, headers={}, content=json.dumps([bare] * 3).encode())
    ).wait_s
    assert len(json.loads(next(node.ask([CALL] * 100)).content)) == 100


def _noticed(others: list[Node], seconds: float) -> SlowNodes:
    """Return a list that has just found its first provider slow."""
    nodes = SlowNodes(others, Node(), 0, seconds)
    nodes.ask(LATEST)
    nodes.waits.clear()
    return nodes


def test_liar_with_a_fresh_head_is_not_believed_while_the_chain_stands_still() -> None:
    liar, honest = Node(), Node()
    nodes = _noticed([liar, honest], 3)
    honest.now = nodes.slow.now = liar.now - 120
    liar.head += 2
    assert int(nodes.ask(LATEST, needs_two=False)["number"], 16) == HEAD


def test_liar_cannot_block_reads_by_confirming_heads_that_it_then_lacks() -> None:
    nodes = _noticed([Node(eth_call=refused(-1, "header not found")), Node(HEAD - 100)], 3)
    answers = [nodes.ask((CALL[0], [{}, nodes.ask(LATEST)["number"]])) for _ in range(2)]
    assert answers[-1] == f"0x{HEAD - 100:08x}"


def test_liar_does_not_win_after_an_honest_answer_was_postponed() -> None:
    liar, honest = Node(eth_call=refused(-1, "header not found")), Node()
    nodes, began = _noticed([honest, liar], SILENT), Clock.now

    def fail_in_repeats(_: object) -> Any:
        if Clock.now == began:
            return None
        liar.fixed["eth_call"] = "0xff"
        return DOWN

    honest.before = fail_in_repeats
    with pytest.raises(NodeError):
        nodes.ask(AT_HEAD, needs_two=False)


def test_provider_that_has_just_missed_the_full_time_is_not_awaited_again() -> None:
    nodes = _noticed([Node(), behind := Node()], SILENT)
    behind.head -= 100
    for _ in range(5):
        assert int(nodes.ask(LATEST)["number"], 16) == HEAD - 100
    assert nodes.waits == [TIMEOUT]


@pytest.mark.parametrize("call", [AT_HEAD, LATEST])
def test_one_quick_failure_is_repeated_before_a_silent_provider_is_asked(call: Any) -> None:
    nodes, failures = _noticed([Node(), flaky := Node()], SILENT), iter([DOWN])
    flaky.before = lambda _: next(failures, None)
    assert nodes.ask(call)
    assert not nodes.waits


def test_silent_provider_is_left_out_although_a_fourth_is_down() -> None:
    nodes = _noticed([Node(), behind := Node(), Node(fails=DOWN)], SILENT)
    behind.head -= 1
    assert int(nodes.ask(LATEST, needs_two=False)["number"], 16) == HEAD - 1
    assert not nodes.waits


def test_transaction_that_one_provider_has_taken_waits_only_briefly_for_a_silent_one() -> None:
    nodes = _noticed([Node(eth_sendRawTransaction="0xaa")], SILENT)
    assert (nodes.ask(SEND), nodes.waits) == ("0xaa", [2])


def test_only_one_of_concurrent_requests_tries_a_silent_provider() -> None:
    nodes = _noticed([Node(), Node()], SILENT)
    Clock.now += 60
    asked = [nodes.by_url[next(nodes.providers.ask([AT_HEAD]))[0]] for _ in range(8)]
    assert asked.count(nodes.slow) == 1


def test_liar_does_not_win_because_the_provider_that_contradicted_it_then_fails() -> None:
    nodes, replies = _noticed([honest := Node(), Node(eth_call="0xff")], SILENT), iter([None])
    honest.before = lambda _: next(replies, DOWN)
    with pytest.raises(NodeError):
        nodes.ask(CALL, needs_two=False)


@pytest.mark.parametrize("lie", ["0xff", refused(-1, "header not found")])
def test_provider_that_has_timed_out_once_still_decides_against_a_liar(lie: Any) -> None:
    nodes = _noticed([Node(), Node(eth_call=lie)], SILENT)
    with suppress(NodeError):
        nodes.ask(AT_HEAD)
    nodes.seconds = 0
    assert nodes.ask(AT_HEAD) == f"0x{HEAD:08x}"
