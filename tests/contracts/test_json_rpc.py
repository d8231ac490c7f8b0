"""Both JSON-RPC clients turn any response into a result or a clear error."""

import asyncio
import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.contracts.json_rpc import BusyError, NodeError
from quorumbook.contracts.node_provider import NodeProvider
from tests.support.settlement.rpc_provider import KEY, CannedResponse, Provider, refused

pytestmark = pytest.mark.integration

Ask = Callable[[str, list[tuple[str, Any]]], list[Any]]


def ask_blocking(url: str, calls: list[tuple[str, Any]]) -> list[Any]:
    """Send calls with the commands' client."""
    return list(NodeProvider(url, timeout_s=1)._ask(calls))


def ask_async(url: str, calls: list[tuple[str, Any]]) -> list[Any]:
    """Send calls with the settlers' client."""

    async def main() -> list[Any]:
        provider = HttpProvider(url, timeout_s=1)
        try:
            return list(await provider.ask(calls))
        finally:
            await provider.disconnect()

    return asyncio.run(main())


@pytest.fixture(params=[ask_blocking, ask_async])
def ask(request: pytest.FixtureRequest) -> Ask:
    """Return each of the two clients."""
    found: Ask = request.param
    return found


CALL: tuple[str, Any] = ("eth_blockNumber", [])


def count(_method: str, parameters: Any) -> Any:
    """Return the call's parameters as its result."""
    return parameters


@pytest.mark.parametrize(
    ("response", "reason"),
    [
        (
            CannedResponse("<html><title>502 Bad Gateway</title></html>", 502),
            "HTTP 502: Bad Gateway",
        ),
        (
            CannedResponse("<!DOCTYPE html><title>Just a\nmoment</title>"),
            "a web page .*: Just a moment",
        ),
        (CannedResponse(f"Cannot POST /{KEY}"), r"no JSON-RPC: cannot post /\(key\)"),
        (CannedResponse(""), "answers nothing"),
        (CannedResponse("null"), "no JSON-RPC: null"),
        (CannedResponse("{}"), "no JSON-RPC"),
        (CannedResponse("[]"), "no JSON-RPC"),
        (CannedResponse('{"jsonrpc": "2.0", "id": 1, "res'), "ends its answer in the middle"),
        (
            CannedResponse('{"id": 1}', headers={"Content-Length": "99"}),
            "ends its answer in the middle",
        ),
        (CannedResponse("", 403), "HTTP 403: it does not accept the key"),
        (
            CannedResponse('{"error": "no such key"}', 401),
            "HTTP 401: it does not accept .*: no such key",
        ),
        (CannedResponse("", 525), "HTTP 525"),
    ],
)
def test_invalid_response_gives_a_clear_error_without_the_api_key(
    ask: Ask, response: CannedResponse, reason: str
) -> None:
    with (
        Provider(count, lambda _: response).running() as node,
        pytest.raises(NodeError, match=reason) as caught,
    ):
        ask(node.url, [CALL])
    assert KEY not in str(caught.value)


def test_nonstandard_rpc_errors_are_normalized(ask: Ask) -> None:
    """web3 refuses an error that is a string, or whose code is a string."""
    response = [
        CannedResponse('{"error": "header\\u001b[2J not found"}'),
        CannedResponse(
            '{"jsonrpc": "2.0", "id": null, "error": {"code": "E7", "message": "no"}}', 400
        ),
        CannedResponse(
            '{"id": 1, "result": null, "error": {"code": -32000, "message": "no", "data": "0x"}}'
        ),
    ]
    with Provider(count, lambda _: response.pop(0)).running() as node:
        errors = [ask(node.url, [CALL])[0]["error"] for _ in range(3)]

    assert errors == [
        {"code": -32603, "message": "header [2J not found"},
        {"code": -32603, "message": "no"},
        {"code": -32000, "message": "no", "data": "0x"},
    ]


@pytest.mark.parametrize(
    "refusal",
    [
        CannedResponse(
            '{"error": {"code": 31, "message": "Batch of more than 3 requests is not allowed"}}'
        ),
        CannedResponse("too many", 500),
        CannedResponse('[{"error": {"code": -32600, "message": "batch too large"}}]'),
    ],
)
def test_refused_batch_request_is_split_into_smaller_ones(
    ask: Ask, refusal: CannedResponse
) -> None:
    node = Provider(count, lambda calls: refusal if len(calls) > 3 else None)
    calls = [("eth_call", [number]) for number in range(20)]
    with node.running():
        answers = ask(node.url, calls)

    assert [answer["result"] for answer in answers] == [[number] for number in range(20)]


@pytest.mark.parametrize(("most", "sizes"), [(3, [7, 1, 3, 3]), (0, [7, 1])])
def test_request_is_halved_if_each_call_is_refused_and_one_alone_is_not(
    ask: Ask, most: int, sizes: list[int]
) -> None:
    def answer(_method: str, parameters: Any) -> Any:
        return refused(31, "no") if len(provider.requests[-1]) > most else parameters[0]

    provider = Provider(answer)
    with provider.running():
        answers = ask(provider.url, [("echo", [number]) for number in range(7)])

    assert [one.get("result") for one in answers] == (list(range(7)) if most else [None] * 7)
    assert [len(one) for one in provider.requests] == sizes


def test_batch_responses_are_matched_to_calls_by_id(ask: Ask) -> None:
    """JSON-RPC allows any order, and some nodes return IDs as strings."""

    def shuffled(calls: list[dict[str, Any]]) -> CannedResponse:
        answers = [
            f'{{"jsonrpc": "2.0", "id": "{call["id"]}", "result": {call["params"][0]}}}'
            for call in reversed(calls)
        ]
        return CannedResponse(f"[{','.join(answers)}]")

    with Provider(count, shuffled).running() as node:
        answers = ask(node.url, [("eth_call", [number]) for number in range(3)])

    assert [answer["result"] for answer in answers] == [0, 1, 2]


@pytest.mark.parametrize("form", ["seconds", "date", "error"])
def test_short_rate_limit_is_waited_out_before_the_retry(ask: Ask, form: str) -> None:
    """`Retry-After` is in seconds, or is a date on a clock that may differ from ours."""
    now = datetime.now(UTC).replace(microsecond=0) - timedelta(days=900)
    headers = {
        "seconds": {"Retry-After": "1"},
        "date": {
            "Retry-After": format_datetime(now + timedelta(seconds=1), usegmt=True),
            "Date": format_datetime(now, usegmt=True),
        },
        "error": {},
    }[form]
    text = '{"error": {"code": -32005, "message": "project ID request rate exceeded"}}'
    free_at = [0.0]

    def limited(_: object) -> CannedResponse | None:
        """Refuse the first request, and all that come before its pause is over."""
        free_at[0] = free_at[0] or time.monotonic() + 1
        if time.monotonic() >= free_at[0]:
            return None
        return CannedResponse(text, 200 if form == "error" else 429, headers)

    with Provider(count, limited).running() as node:
        assert ask(node.url, [CALL])[0]["result"] == []

    assert len(node.requests) == 2


def test_long_rate_limit_raises_an_error_and_blocks_further_requests() -> None:
    """The caller can then use another node."""
    wait = CannedResponse("", 429, {"Retry-After": "3600"})
    unpaid = CannedResponse("", 402)

    async def main(node: Provider) -> None:
        provider = HttpProvider(node.url, timeout_s=1)
        try:
            for _ in range(3):
                with pytest.raises(BusyError, match=r"HTTP 429: more .* again in 3600 s"):
                    await provider.ask([CALL])
        finally:
            await provider.disconnect()

    with Provider(count, lambda _: wait).running() as node:
        asyncio.run(main(node))
        assert len(node.requests) == 1
    with (
        Provider(count, lambda _: unpaid).running() as node,
        pytest.raises(BusyError, match="HTTP 402: the quota of its plan is used up"),
    ):
        ask_blocking(node.url, [CALL])


def test_block_range_error_is_not_treated_as_a_rate_limit(ask: Ask) -> None:
    """Providers use the same code for both."""
    texts = [
        "query returned more than 10000 results",
        "eth_getLogs requests with up to a 10 block range; upgrade for a higher rate",
        "block range exceeds the range allowed for your plan (10000 > 5)",
    ]
    with Provider(lambda _, parameters: refused(-32005, texts[parameters[0]])).running() as node:
        answers = ask(node.url, [("eth_getLogs", [number]) for number in range(3)])

    assert [answer["error"]["message"] for answer in answers] == texts


def test_oversized_rpc_response_raises_an_error(ask: Ask, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorumbook.contracts.json_rpc.ANSWER_BYTES_MAX", 1_000)

    with Provider(count).running() as node:
        assert ask(node.url, [("eth_call", ["0" * 900])])[0]["result"] == ["0" * 900]
        with pytest.raises(NodeError, match="more than 1000 bytes"):
            ask(node.url, [("eth_call", ["0" * 1_000])])


def test_slow_or_unreachable_rpc_node_raises_an_error(ask: Ask) -> None:
    def slow(_: Any) -> CannedResponse:
        time.sleep(2)
        return CannedResponse("")

    with Provider(count, slow).running() as node, pytest.raises(NodeError, match=r"not .* in time"):
        ask(node.url, [CALL])
    with pytest.raises(NodeError, match="cannot be reached"):
        ask(node.url, [CALL])
