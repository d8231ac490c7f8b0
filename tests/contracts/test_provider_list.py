"""A list of providers answers as one node, whatever one of them does."""

import json
import time
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import cycle
from random import Random
from typing import Any

import pytest

from quorumbook.config import ConfigError
from quorumbook.config.chain_providers import AGREE_VARIABLE, must_agree, provider_urls
from quorumbook.config.outgoing.messages import Answer
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.contracts.providers.health import ALARM_SECONDS, BY_URL
from quorumbook.contracts.providers.provider_list import ProviderList
from tests.support.settlement.rpc_provider import CannedResponse, Provider, refused

HEAD = 10_000
CALL = ("eth_call", [{"to": "0x01"}, "latest"])
AT_HEAD = ("eth_call", [{"to": "0x01"}, hex(HEAD)])
LATEST = ("eth_getBlockByNumber", ["latest", False])
SEND = ("eth_sendRawTransaction", ["0x02"])
DOWN = CannedResponse("", 502)


class Node(Provider):
    """Has a chain up to `head`, in which a call returns the number of its block."""

    def __init__(self, head: int = HEAD, fails: CannedResponse | None = None, **fixed: Any) -> None:
        super().__init__(self._result, lambda _: fails)
        self.head, self.fixed, self.now = head, {"eth_chainId": "0x1", **fixed}, 0

    def _result(self, method: str, parameters: Any) -> Any:
        if method in self.fixed:
            return self.fixed[method]
        named = parameters[-1 if method == "eth_call" else 0]
        number = self.head if named == "latest" else int(named, 16)
        if method == "eth_call":
            return f"0x{number:08x}" if number <= self.head else refused(-1, "header not found")
        block = {"number": hex(number), "hash": hex(number), "own": id(self)}
        block["timestamp"] = hex(self.now + (number - HEAD) // 4)
        return block if number <= self.head else None


class Nodes:
    """Carries the requests of a list, without sockets or pauses."""

    def __init__(self, *nodes: Node, **options: Any) -> None:
        self.by_url = {f"http://localhost:{at}/secret-key": one for at, one in enumerate(nodes, 1)}
        self.providers = ProviderList(" ".join(self.by_url), 1, **options)
        self.paused, now = 0.0, int(time.time())
        for one in nodes:
            one.now = now

    def ask(self, call: tuple[str, Any], *, needs_two: bool = True) -> Any:
        asking = self.providers.ask([call], needs_two=needs_two)
        try:
            url, post = next(asking)
            while True:
                self.paused += post.wait_s
                found = self.by_url[url].respond(post.content)
                url, post = asking.send(
                    Answer(
                        status=found.status,
                        headers=found.headers,
                        content=str(found.content).encode(),
                    )
                )
        except StopIteration as end:
            return end.value[0].get("result", end.value[0].get("error"))

    @property
    def alarms(self) -> list[bool]:
        return [one.differs for one in self.providers.health]


@pytest.fixture(autouse=True)
def _no_earlier_alarms() -> Iterator[None]:
    yield
    BY_URL.clear()


HUGE = {"number": "0x1", "timestamp": "0x" + "f" * 300}
NONSENSE: tuple[Any, ...] = (None, 5, "0xzz", [None], {"number": []}, HUGE, refused(-1, "no"))
FAULTS: dict[str, dict[str, Any]] = {
    "lying": {"eth_call": "0xff"},
    "reverting": {"eth_call": refused(3, "execution reverted")},
    "ahead": {"head": 10**9},
    "stale": {"head": 5},
    "a little stale": {"head": HEAD - 100},
    "down": {"fails": DOWN},
    "limited": {"fails": CannedResponse(json.dumps(refused(429, "slow down")), 429)},
    "on another chain": {"eth_chainId": "0x2", "eth_call": "0xff"},
    **{
        f"answering {str(one)[:20]}": {"eth_call": one, "eth_getBlockByNumber": one}
        for one in NONSENSE
    },
}


@pytest.mark.parametrize("place", range(3))
@pytest.mark.parametrize("fault", FAULTS)
def test_one_bad_provider_of_three_changes_and_delays_no_answer(fault: str, place: int) -> None:
    nodes = Nodes(*(Node(**FAULTS[fault] if at == place else {}) for at in range(3)))
    for _ in range(4):
        assert int(nodes.ask(LATEST)["number"], 16) == int(nodes.ask(CALL), 16) == HEAD
    assert nodes.alarms == [at == place and fault in {"lying", "reverting"} for at in range(3)]
    assert not nodes.paused


def test_providers_a_block_apart_agree_without_an_alarm() -> None:
    nodes = Nodes(Node(HEAD + 1), Node(), Node(HEAD - 1))
    assert [int(nodes.ask(CALL), 16), int(nodes.ask(LATEST)["number"], 16)] == [HEAD] * 2
    assert not any(nodes.alarms)


def test_fields_that_are_not_compared_are_not_passed_on() -> None:
    assert "own" not in Nodes(Node(), Node(), Node()).ask(LATEST)


@pytest.mark.parametrize("call", [CALL, LATEST])
def test_outage_never_lowers_two_to_one(call: tuple[str, Any]) -> None:
    nodes = Nodes(Node(), Node(fails=DOWN), Node(fails=DOWN))
    assert nodes.ask(call, needs_two=False)
    with pytest.raises(NodeError, match=r"only localhost:1 answers.*HTTP 502") as caught:
        nodes.ask(call)
    assert "secret" not in str(caught.value)


@pytest.mark.parametrize("needs_two", [True, False])
def test_two_that_differ_give_an_alarm_and_no_answer(*, needs_two: bool) -> None:
    nodes = Nodes(Node(eth_call="0xff"), Node(), agree=True)
    with pytest.raises(NodeError, match="differ about eth_call"):
        nodes.ask(CALL, needs_two=needs_two)
    assert nodes.alarms == [True, True]


def _answering(results: Iterable[Any], method: str = "eth_call") -> Node:
    """Return a node that gives these results first. Later calls return 0x01."""
    node, left = Node(eth_call="0x01"), iter(results)
    usual = node.answer
    node.answer = lambda name, given: (
        next(left, usual(name, given)) if name == method else usual(name, given)
    )
    return node


@pytest.mark.parametrize("place", range(2))
def test_wrong_answer_that_is_corrected_at_once_is_not_believed_and_no_alarm(place: int) -> None:
    nodes = Nodes(*(_answering(["0xff"] * (at == place)) for at in range(3)))
    assert nodes.ask(AT_HEAD) == "0x01"
    assert not any(nodes.alarms)
    assert "differently" in nodes.providers.health[place].failure


@pytest.mark.parametrize("again", ["0x01", "0x02"])
def test_answer_that_changes_at_all_providers_is_no_alarm(again: str) -> None:
    """While anvil writes a block, it gives that block's state for the one before."""
    nodes = Nodes(_answering(["0x01", again]), _answering(["0x02"]), _answering(["0x02"]))
    assert nodes.ask(AT_HEAD) == "0x01", "the retracted answer was used"
    assert not any(nodes.alarms)


def test_block_that_one_of_two_no_longer_has_is_not_used() -> None:
    replaced = {"number": hex(HEAD), "hash": "0xff", "timestamp": hex(int(time.time()))}
    liar, honest = (_answering(one, LATEST[0]) for one in (cycle([replaced]), [replaced, None]))
    nodes = Nodes(liar, Node(), honest)
    assert nodes.ask((LATEST[0], [hex(HEAD), False]))["hash"] == hex(HEAD)
    assert nodes.alarms[0]


def test_liar_that_corrects_itself_does_not_leave_the_alarm_to_the_other() -> None:
    nodes = Nodes(_answering(["0xff"]), _answering(["0x01", refused(-1, "no")]), Node(fails=DOWN))
    assert nodes.ask(AT_HEAD) == "0x01"
    assert nodes.alarms == [True, True, False]


def test_corrected_answer_does_not_prolong_an_alarm(monkeypatch: pytest.MonkeyPatch) -> None:
    nodes = Nodes(_answering(["0xff"] * 3), _answering([]), _answering([]))
    for seconds, is_alarm in ((0, True), (ALARM_SECONDS - 1, True), (ALARM_SECONDS + 1, False)):
        monkeypatch.setattr(time, "monotonic", lambda now=seconds: now)
        assert nodes.ask(AT_HEAD) == "0x01"
        assert nodes.alarms == [is_alarm, False, False]


@pytest.mark.parametrize("others", [1, 2])
def test_newest_block_that_was_just_replaced_is_no_alarm(others: int) -> None:
    replaced = {"number": hex(HEAD), "hash": "0xff", "timestamp": hex(int(time.time()))}
    nodes = Nodes(_answering([replaced], LATEST[0]), *(Node() for _ in range(others)), agree=True)
    assert nodes.ask(LATEST)["hash"] == hex(HEAD)
    assert not any(nodes.alarms)


@pytest.mark.parametrize("again", ["0xff", "0xfe", None, refused(-1, "no")])
def test_wrong_answer_that_is_not_corrected_is_an_alarm(again: Any) -> None:
    nodes = Nodes(_answering(["0xff", again]), _answering([]), _answering([]))
    assert nodes.ask(AT_HEAD) == "0x01"
    assert nodes.alarms == [True, False, False]


@pytest.mark.parametrize(("seconds", "is_alarm"), [(61, True), (ALARM_SECONDS / 3, False)])
def test_frequent_corrections_are_an_alarm(
    monkeypatch: pytest.MonkeyPatch, seconds: float, *, is_alarm: bool
) -> None:
    nodes = Nodes(_answering(cycle(["0xff", "0x01"])), _answering([]), _answering([]))
    for turn in range(5):
        monkeypatch.setattr(time, "monotonic", lambda now=turn * seconds: now)
        assert not any(nodes.alarms)
        assert nodes.ask(AT_HEAD) == "0x01"
    assert nodes.alarms == [is_alarm, False, False]


def test_provider_cannot_choose_an_old_state_while_another_is_down() -> None:
    with pytest.raises(NodeError):
        Nodes(Node(5), Node(), Node(fails=DOWN)).ask(CALL)


def test_two_providers_are_not_compared_without_opting_in(monkeypatch: pytest.MonkeyPatch) -> None:
    assert Nodes(Node(fails=DOWN), Node()).ask(CALL)
    monkeypatch.setenv(AGREE_VARIABLE, "1")
    assert [must_agree(count) for count in (1, 2)] == [False, True]
    monkeypatch.setenv(AGREE_VARIABLE, "two")
    with pytest.raises(ConfigError, match=AGREE_VARIABLE):
        must_agree(2)


def test_calls_are_spread_over_the_providers() -> None:
    nodes = Nodes(Node(), Node(), Node())
    for _ in range(30):
        nodes.ask(LATEST)
    assert [one.calls for one in nodes.providers.health] == [21] * 3


@pytest.mark.parametrize("lie", [1, 10**12])
def test_no_single_provider_sets_an_estimate(lie: int) -> None:
    nodes = Nodes(*(Node(eth_estimateGas=hex(one)) for one in (lie, 50_000, 51_000)))
    assert int(nodes.ask(("eth_estimateGas", [{}])), 16) in {50_000, 51_000}
    assert not any(nodes.alarms)


@pytest.mark.parametrize("answer", ["0xaa", refused(-1, "nonce too low"), refused(-1, "no")])
def test_transaction_reaches_a_second_provider_whatever_the_first_says(answer: Any) -> None:
    second = Node(eth_sendRawTransaction="0xaa")
    assert Nodes(Node(eth_sendRawTransaction=answer), second).ask(SEND) == "0xaa"
    assert [SEND[0]] in second.requests


def test_single_provider_is_asked_again_after_passing_errors() -> None:
    node = Node()
    errors = iter([DOWN, CannedResponse(json.dumps(refused(-32000, "header not found")))])
    node.before = lambda _: next(errors, None)
    nodes = Nodes(node, tries=3)
    assert int(nodes.ask(CALL), 16) == HEAD
    assert nodes.paused


def test_list_takes_spaces_and_commas_and_counts_a_repeated_url_once() -> None:
    text = " http://a/x,y, http://b,https://c\nhttp://B/ "
    assert provider_urls(text) == ("http://a/x,y", "http://b", "https://c")


def test_answers_are_compared_again_at_once_after_an_outage_of_all() -> None:
    nodes = Nodes(Node(fails=DOWN, eth_call="0xff"), Node(fails=DOWN), Node(fails=DOWN))
    with pytest.raises(NodeError):
        nodes.ask(CALL, needs_two=False)
    for one in nodes.by_url.values():
        one.before = lambda _: None
    assert int(nodes.ask(CALL, needs_two=False), 16) == HEAD


@pytest.mark.parametrize("lie", ["0xff", refused(-1, "no")])
def test_work_goes_on_with_a_liar_while_an_honest_provider_lags(lie: Any) -> None:
    nodes = Nodes(Node(eth_call=lie), Node(), Node(HEAD - 20))
    with suppress(NodeError):
        nodes.ask(CALL)
    block = nodes.ask(LATEST)["number"]
    assert int(nodes.ask((CALL[0], [{}, block])), 16) == HEAD - 20


def test_one_acceptance_does_not_hide_two_refusals() -> None:
    cheap = refused(-1, "underpriced")
    nodes = Nodes(*(Node(eth_sendRawTransaction=one) for one in ("0xaa", cheap, cheap)))
    assert nodes.ask(SEND) == cheap["error"]


def test_two_keys_of_one_host_are_one_provider() -> None:
    urls = "http://localhost:1/a http://localhost:1/b http://localhost:2"
    assert not ProviderList(urls).compares
    assert len(ProviderList(urls, agree=True).health) == 2


def test_provider_a_block_behind_hides_nothing_that_the_others_have() -> None:
    assert int(Nodes(Node(), Node(HEAD - 1), Node()).ask(CALL), 16) == HEAD


def _events(*blocks: int) -> list[dict[str, Any]]:
    return [{"blockNumber": hex(one), "logIndex": "0x0", "topics": []} for one in blocks]


@pytest.mark.parametrize(
    ("head", "shown", "true", "is_alarm"),
    [
        (HEAD, [], [5], True),
        (HEAD, [5], [5, HEAD - 200], True),
        (HEAD, [5, 6], [5], True),
        (HEAD - 201, [5], [5, HEAD - 200], False),
        (HEAD, [5], [5, HEAD - 10], False),  # Another node behind its URL may lag.
        (HEAD + 1, [5, HEAD + 1], [5], False),
    ],
)
def test_hidden_or_invented_event_is_an_alarm_and_lag_is_not(
    head: int, shown: list[int], true: list[int], *, is_alarm: bool
) -> None:
    honest = (Node(eth_getLogs=_events(*true)) for _ in range(2))
    nodes = Nodes(Node(head, eth_getLogs=_events(*shown)), *honest)
    assert [int(one["blockNumber"], 16) for one in nodes.ask(("eth_getLogs", [{}]))] == true
    assert nodes.alarms == [is_alarm, False, False]


def test_hidden_event_is_an_alarm_with_two_providers() -> None:
    nodes = Nodes(Node(eth_getLogs=[]), Node(eth_getLogs=_events(5)), agree=True)
    with pytest.raises(NodeError, match="differ about eth_getLogs"):
        nodes.ask(("eth_getLogs", [{}]))
    assert nodes.alarms == [True, True]


@pytest.mark.parametrize(("changed_at", "is_alarm"), [(0, True), (HEAD - 10, False)])
def test_lie_about_only_the_newest_block_is_an_alarm_and_a_recent_value_is_not(
    changed_at: int, *, is_alarm: bool
) -> None:
    def answer(method: str, parameters: Any) -> Any:
        if method != "eth_call":
            return usual(method, parameters)
        block = parameters[-1]
        return "0xff" if block == "latest" or int(block, 16) < changed_at else "0x01"

    first = Node()
    usual, first.answer = first.answer, answer
    nodes = Nodes(first, Node(eth_call="0x01"), Node(eth_call="0x01"))
    assert nodes.ask(CALL) == "0x01"
    assert nodes.alarms == [is_alarm, False, False]


def test_stopped_spare_does_not_hold_back_a_chain_with_slow_blocks() -> None:
    first, spare = Node(), Node(HEAD - 10)
    nodes = Nodes(first, spare, agree=True)
    first.now += 3_600  # It stays current, however long the test takes.
    spare.now -= 120
    assert int(nodes.ask(LATEST, needs_two=False)["number"], 16) == HEAD


@pytest.mark.parametrize(
    ("tips", "paid"),
    [
        ([90], 0),
        ([90, 90], 0),
        ([90, None, None], 0),
        ([90, 5, None], 5),
        ([99, 95, 0], 95),
        ([90, 0, 0], 0),
    ],
)
def test_tip_needs_two_compared_providers(tips: list[int | None], paid: int) -> None:
    nodes = Nodes(
        *(
            Node(fails=DOWN) if one is None else Node(eth_maxPriorityFeePerGas=hex(one))
            for one in tips
        )
    )
    assert nodes.ask(("eth_maxPriorityFeePerGas", []), needs_two=False) == hex(paid)


def test_nodes_a_few_blocks_apart_behind_each_address_are_no_failure(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    each, random, seconds = [Node(), Node(), Node()], Random(1), 0
    nodes, answered = Nodes(*each), 0
    monkeypatch.setattr(time, "monotonic", lambda: seconds)

    def choose_node(_: object) -> None:
        for one in each:
            one.head = HEAD + 4 * (seconds + int(nodes.paused)) - random.choice((0, 1, 2, 4, 8))

    for one in each:
        one.before = choose_node
    while (seconds := seconds + 2) <= 600:
        with suppress(NodeError):
            block = nodes.ask(LATEST)["number"]
            answered += isinstance(nodes.ask(("eth_call", [{"to": "0x01"}, block])), str)
        assert not any(one.failure or one.differs for one in nodes.providers.health)
    assert answered == 300


def test_provider_that_never_gets_a_block_counts_as_failing(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    nodes = Nodes(Node(eth_call=refused(-1, "header not found")), Node(), Node())
    for seconds, failure in ((0, ""), (30, ""), (61, "answers: header not found")):
        monkeypatch.setattr(time, "monotonic", lambda now=seconds: now)
        nodes.ask(AT_HEAD)
        assert nodes.providers.health[0].failure == failure
