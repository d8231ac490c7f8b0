"""Work with a chain node, written once for blocking and for asynchronous callers.

A piece of work is a generator. It yields what it needs, and gets the node's answers back.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Generator, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from eth_abi.exceptions import DecodingError

if TYPE_CHECKING:
    from web3 import Web3

Call = tuple[str, Any]
Answer = dict[str, Any]
_NONSENSE: Final = (AttributeError, DecodingError, LookupError, TypeError, ValueError)


class Concurrent(NamedTuple):
    """Calls that each need a request of their own, because a node executes a batch in order.

    A request that fails gives an answer with an error.
    """

    calls: Sequence[Call]


class Pause(NamedTuple):
    """A wait before the next step."""

    seconds: float


Step = list[Call] | Concurrent | Pause
type Steps[Result] = Generator[Step, list[Answer], Result]


def run[Result](steps: Steps[Result], web3: Web3) -> Result:
    """Do the work with a blocking connection. Raises NodeError."""
    provider: Any = web3.provider

    def ask_alone(call: Call) -> Answer:
        try:
            answer: Answer = provider.make_request(*call)
        except _node_error() as error:
            return {"error": {"message": str(error)}}
        return answer

    def do(step: Step) -> list[Answer]:
        if isinstance(step, Pause):
            time.sleep(step.seconds)
            return []
        if isinstance(step, Concurrent):
            with ThreadPoolExecutor(len(step.calls), "chain") as threads:
                return list(threads.map(ask_alone, step.calls))
        return provider.make_batch_request(step) if step else []

    outcome: list[Answer] | Exception | None = None
    while not isinstance(step := _advance(steps, outcome), StopIteration):
        try:
            outcome = do(step)
        except _node_error() as error:
            outcome = error
    result: Result = step.value
    return result


async def run_async[Result](
    steps: Steps[Result], ask: Callable[[list[Call]], Awaitable[list[Answer]]]
) -> Result:
    """Do the work with a function that sends calls to a node. Raises NodeError."""

    async def ask_alone(call: Call) -> Answer:
        try:
            return (await ask([call]))[0]
        except _node_error() as error:
            return {"error": {"message": str(error)}}

    async def do(step: Step) -> list[Answer]:
        if isinstance(step, Pause):
            await asyncio.sleep(step.seconds)
            return []
        if isinstance(step, Concurrent):
            return await asyncio.gather(*map(ask_alone, step.calls))
        return await ask(step) if step else []

    outcome: list[Answer] | Exception | None = None
    while not isinstance(step := _advance(steps, outcome), StopIteration):
        try:
            outcome = await do(step)
        except _node_error() as error:
            outcome = error
    result: Result = step.value
    return result


def result_of(answer: Answer) -> Any:  # noqa: ANN401 - whatever a node answers
    """Return the result in an answer. Raises NodeError if it has an error."""
    if "error" in answer:
        raise _node_error()(f"answers: {answer['error']['message']}")
    return answer["result"]


def number_of(answer: Answer) -> int:
    """Return the number in an answer. Raises NodeError if it has an error."""
    return int(result_of(answer), 16)


def _advance(steps: Steps[Any], outcome: list[Answer] | Exception | None) -> Step | StopIteration:
    """Give the work the outcome of its last step; return its next step, or its end."""
    try:
        if outcome is None:
            return next(steps)
        return steps.throw(outcome) if isinstance(outcome, Exception) else steps.send(outcome)
    except StopIteration as end:
        return end
    except _NONSENSE as error:
        raise _node_error()(f"answers what makes no sense ({type(error).__name__})") from error


def _node_error() -> type[Exception]:
    from quorumbook.contracts.json_rpc import NodeError  # It imports web3, which is slow.

    return NodeError
