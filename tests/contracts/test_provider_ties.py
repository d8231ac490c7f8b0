"""When a liar and an honest provider differ, the list waits for a third one that lags."""

from collections.abc import Iterator
from itertools import cycle, permutations
from typing import Any

import pytest

from quorumbook.contracts.json_rpc import NodeError
from quorumbook.contracts.providers.health import BY_URL
from tests.contracts.test_provider_list import CALL, DOWN, HEAD, LATEST, Node, Nodes
from tests.support.settlement.rpc_provider import refused

BLOCKS_A_SECOND = 4
ORDERS = list(permutations(range(3)))


@pytest.fixture(autouse=True)
def _no_earlier_alarms() -> Iterator[None]:
    yield
    BY_URL.clear()


class Liar(Node):
    """Shows other blocks than the honest providers, all of which claim to be new."""

    def _result(self, method: str, parameters: Any) -> Any:
        found = super()._result(method, parameters)
        if method == LATEST[0] and found:
            return {**found, "hash": "0xff", "timestamp": hex(self.now)}
        return found


def _growing_chain(order: tuple[int, ...], liar: Node, lags: tuple[int, ...]) -> Nodes:
    """Return a liar, a provider whose servers lag and answer round-robin, and a current one."""
    each = (liar, Node(), Node())
    nodes = Nodes(*(each[at] for at in order))

    def follow_chain(node: Node, offsets: Iterator[int]) -> None:
        def before_request(_: object) -> None:
            node.head = HEAD + int(BLOCKS_A_SECOND * nodes.paused) + next(offsets)

        node.before = before_request

    follow_chain(liar, cycle([liar.head - HEAD]))
    follow_chain(each[1], cycle(-one for one in lags))
    follow_chain(each[2], cycle([0]))
    return nodes


@pytest.mark.parametrize("lags", list(permutations((0, 4, 1))))
@pytest.mark.parametrize("ahead", [-6, -2, 0, 20])
@pytest.mark.parametrize("lie", ["0xff", refused(-1, "no")])
def test_true_answers_arrive_beside_a_liar_and_lagging_servers(
    lie: Any, ahead: int, lags: tuple[int, ...]
) -> None:
    for order in ORDERS:
        nodes = _growing_chain(order, Liar(HEAD + ahead, eth_call=lie), lags)
        block = nodes.ask(LATEST)
        assert block["hash"] == block["number"]
        number = int(block["number"], 16)
        assert number >= HEAD + min(ahead, -max(lags))
        assert nodes.ask((CALL[0], [{}, block["number"]])) == f"0x{number:08x}"


def test_waiting_ends_if_the_third_provider_never_gets_the_block() -> None:
    nodes = Nodes(Node(eth_call="0xff"), Node(), Node(HEAD - 1))
    with pytest.raises(NodeError, match="differ about eth_call"):
        nodes.ask((CALL[0], [{}, hex(HEAD)]))
    assert nodes.paused == pytest.approx(2.5)
    assert nodes.alarms == [True, True, False]


@pytest.mark.parametrize("order", ORDERS)
def test_lie_about_the_newest_state_falls_back_to_the_block_of_a_provider_far_behind(
    order: tuple[int, ...],
) -> None:
    nodes = _growing_chain(order, Node(eth_call="0xff"), (12,))
    assert HEAD - 12 <= int(nodes.ask(CALL), 16) <= HEAD


@pytest.mark.parametrize(
    "call", [("eth_getLogs", [{"toBlock": hex(HEAD)}]), ("eth_call", [{}, "0x5"])]
)
def test_claim_to_lag_is_not_preferred_for_events_or_an_old_block(call: tuple[str, Any]) -> None:
    """The caller needs the honest error, for example to ask for fewer blocks."""
    honest, lacking = refused(-1, "beyond your plan"), refused(-1, "header not found")
    results: tuple[Any, ...] = (honest, lacking, [] if call[0] == "eth_getLogs" else "0x01")
    nodes = Nodes(*(Node(**{call[0]: one}) for one in results))
    nodes.ask(LATEST)
    assert nodes.ask(call) == honest["error"]


def test_attempts_of_one_request_count_as_one_correction() -> None:
    """During a reorganisation, the servers behind one URL may be on different forks."""
    split, states = Node(), cycle(["0xff", "0x01"])
    usual = split.answer
    split.answer = lambda name, given: next(states) if name == CALL[0] else usual(name, given)
    nodes = Nodes(split, Node(eth_call="0x01"), Node(HEAD - 1))
    with pytest.raises(NodeError):
        nodes.ask((CALL[0], [{}, hex(HEAD)]))
    assert not any(nodes.alarms)


def test_newest_block_of_an_idle_chain_counts_beside_a_liar_that_is_far_ahead() -> None:
    each = (Node(10**9), Node(), Node(HEAD - 300))
    nodes = Nodes(*each)
    for one in each:
        one.now -= 600
    assert int(nodes.ask(LATEST)["number"], 16) == HEAD


@pytest.mark.parametrize("order", ORDERS)
def test_repeated_request_prefers_the_newest_block_to_that_of_its_first_attempt(
    order: tuple[int, ...],
) -> None:
    each, outages = (Liar(HEAD - 200), Node(), Node()), iter([DOWN])
    each[1].before = lambda _: next(outages, None)
    assert int(Nodes(*(each[at] for at in order)).ask(LATEST)["number"], 16) == HEAD


@pytest.mark.parametrize("order", ORDERS)
@pytest.mark.parametrize("is_down", [True, False])
def test_liar_cannot_choose_an_old_block_while_another_provider_fails_once(
    order: tuple[int, ...], *, is_down: bool
) -> None:
    """The two honest providers agree on the old block, which must not count as the newest."""
    each = (Liar(5), Node(), Node())
    nodes, failing = Nodes(*(each[at] for at in order)), each[1]
    nodes.providers._heads.lowest_until = float("inf")
    outages, errors = iter([DOWN] * is_down), iter([refused(-1, "no")] * (not is_down))
    usual = failing.answer
    failing.before = lambda _: next(outages, None)
    failing.answer = lambda name, given: (
        next(errors, usual(name, given)) if name == LATEST[0] else usual(name, given)
    )
    assert int(nodes.ask(LATEST)["number"], 16) == HEAD


@pytest.mark.parametrize("outage_from", [0.25, 0.75, 2.5])
def test_contradicted_provider_is_not_believed_alone_in_a_later_attempt(outage_from: float) -> None:
    honest = Node()
    nodes = Nodes(Node(eth_call="0xff"), honest, Node(HEAD - 1))
    honest.before = lambda _: DOWN if nodes.paused >= outage_from else None
    answer = nodes.ask((CALL[0], [{}, hex(HEAD)]), needs_two=False)
    assert answer == refused(-1, "header not found")["error"]
