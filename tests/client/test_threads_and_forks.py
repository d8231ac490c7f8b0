"""Clients used outside the event loop, thread or process that opened them.

Each misuse raises a clear error at once. Nothing hangs, and the client keeps working where it was
opened.
"""

import subprocess
import sys
from collections.abc import Iterator

import pytest

from tests.client.test_sync_client import node_in_a_thread
from tests.support.node.single_node import TRADERS, SingleNode

pytestmark = pytest.mark.integration

BEGINNING = """
import asyncio, atexit, copy, multiprocessing, os, pickle, sys, threading, warnings
from concurrent.futures import ProcessPoolExecutor

from nacl.signing import SigningKey

from quorumbook.client import Client, SyncClient, WrongContextError
from quorumbook.node.domain.terms import Intent

ORDER = (1, Intent.BUY_YES, 4_000, 1)
warnings.simplefilter("ignore", DeprecationWarning)  # A fork beside threads.


def make():
    return Client([("127.0.0.1", int(sys.argv[1]))], SigningKey(bytes.fromhex(sys.argv[2])))


def tell(call):
    try:
        print("returned", call())
    except Exception as error:
        print(type(error).__name__, error)


def in_a_child(call):
    sys.stdout.flush()
    child = os.fork()
    if not child:
        tell(call)
        sys.stdout.flush()
        os._exit(0)
    os.waitpid(child, 0)


"""
REPLY = "returned Reply"
ENDED = "WrongContextError this client was opened in an event loop that has ended"
ELSEWHERE = (
    "WrongContextError this client belongs to another event loop, in the thread 'MainThread'"
)
FORK = "WrongContextError this client belongs to process"
STAYS = "cannot be copied or sent to another process: make a new client there"


@pytest.fixture(scope="module")
def node() -> Iterator[SingleNode]:
    """Run a node for all of these tests."""
    with node_in_a_thread() as running:
        yield running


def run_program(node: SingleNode, program: str) -> list[str]:
    """Run `program` in a subprocess with a timeout, and return its output lines."""
    done = subprocess.run(
        [sys.executable, "-c", BEGINNING + program, str(node.port), bytes(TRADERS[0]).hex()],
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )
    assert (done.returncode, done.stderr) == (0, "")
    return done.stdout.splitlines()


def expect(lines: list[str], *beginnings: str) -> None:
    """Check that each line contains its expected text."""
    assert len(lines) == len(beginnings), lines
    for line, beginning in zip(lines, beginnings, strict=True):
        assert beginning in line


def test_client_from_an_ended_event_loop_raises_wrong_context(node: SingleNode) -> None:
    lines = run_program(
        node,
        """
client = make()

async def first():
    global feed, events, book, updates, tickers
    await client.open()
    feed = await client.market_data.executions(after=0)
    events = aiter(feed)
    await anext(events)
    book = await client.market_data.book(1)
    updates = book.updates()
    tickers = await client.market_data.tickers()

async def place_many():
    return await client.orders.place_many([])

async def next_of(iterator):
    return await anext(iterator)

asyncio.run(first())
feed._events = updates_left = iter(())
tell(lambda: asyncio.run(client.orders.place(*ORDER)))
tell(lambda: asyncio.run(place_many()))
tell(lambda: asyncio.run(client.queries.account()))
tell(lambda: asyncio.run(client.market_data.market(1)))
tell(lambda: asyncio.run(next_of(events)))
tell(lambda: asyncio.run(next_of(updates)))
tell(lambda: asyncio.run(client.session.drained()))
tell(lambda: asyncio.run(client.open()))
tell(lambda: asyncio.run(client.close()))
tell(feed.close)
tell(tickers.close)
""",
    )
    expect(lines, *[ENDED] * 11)


def test_closed_client_can_be_reopened_in_another_event_loop(node: SingleNode) -> None:
    lines = run_program(
        node,
        """
client = make()

async def trade():
    async with client:
        await asyncio.gather(*(client.queries.account() for _ in range(100)))
        return await client.orders.place(*ORDER)

tell(lambda: asyncio.run(trade()))
tell(lambda: asyncio.run(client.queries.account()))
tell(lambda: asyncio.run(client.orders.place(*ORDER)))
tell(lambda: asyncio.run(trade()))
""",
    )
    closed = "NotConnectedError the client was closed: `await client.open()` comes first"
    expect(lines, REPLY, closed, "SessionOverError not sent", REPLY)


def test_client_used_from_another_thread_raises_wrong_context(node: SingleNode) -> None:
    """Closing a feed is the exception: it works from any thread."""
    lines = run_program(
        node,
        """
async def main():
    async with make() as client:
        feed = await client.market_data.executions()
        def other():
            tell(lambda: asyncio.run(client.orders.place(*ORDER)))
            tell(lambda: asyncio.run(client.queries.account()))
            tell(lambda: asyncio.run(client.close()))
            tell(lambda: SyncClient(lambda: client))
            feed.close()
        await asyncio.to_thread(other)
        print([event async for event in feed])
        print("returned", await client.orders.place(*ORDER))

asyncio.run(main())
""",
    )
    expect(lines, *[ELSEWHERE] * 4, "[]", REPLY)


def test_inherited_client_raises_in_a_forked_child_and_works_in_the_parent(
    node: SingleNode,
) -> None:
    lines = run_program(
        node,
        """
loop = asyncio.new_event_loop()
client = loop.run_until_complete(make().open())
in_a_child(lambda: loop.run_until_complete(client.orders.place(*ORDER)))
in_a_child(lambda: asyncio.run(client.queries.account()))
in_a_child(lambda: asyncio.run(client.close()))

async def anew():
    async with make() as other:
        return await other.orders.place(*ORDER)

in_a_child(lambda: asyncio.run(anew()))
print("returned", loop.run_until_complete(client.orders.place(*ORDER)))
print(client.session.reconnections)
loop.run_until_complete(client.close())
loop.close()
""",
    )
    expect(lines, FORK, FORK, "returned None", REPLY, REPLY, "0")


def test_inherited_sync_client_raises_in_a_forked_child(node: SingleNode) -> None:
    lines = run_program(
        node,
        """
with SyncClient(make) as venue:
    feed = venue.market_data.executions(after=0)
    in_a_child(lambda: venue.orders.place(*ORDER))
    in_a_child(lambda: next(venue.iterate(feed)))
    in_a_child(venue.close)
    work = lambda: tell(lambda: venue.queries.account())
    sys.stdout.flush()
    worker = multiprocessing.get_context("fork").Process(target=work)
    worker.start()
    worker.join()
    print("returned", venue.orders.place(*ORDER))
""",
    )
    expect(lines, FORK, FORK, "returned None", FORK, REPLY)


def test_clients_cannot_be_pickled_or_copied(node: SingleNode) -> None:
    lines = run_program(
        node,
        """
with SyncClient(make) as venue, ProcessPoolExecutor(1) as pool:
    tell(lambda: pool.submit(venue.orders.place, *ORDER).result())
    tell(lambda: pickle.dumps(venue))
    tell(lambda: copy.copy(venue.client))
    tell(lambda: pickle.dumps(venue.market_data.executions()))
""",
    )
    expect(lines, *[STAYS] * 4)


def test_sync_client_works_inside_a_running_loop_and_from_many_threads(node: SingleNode) -> None:
    lines = run_program(
        node,
        """
async def main():
    with SyncClient(make) as venue:
        print(venue.orders.place(*ORDER).code, len(venue.client.cluster_id))
        threads = [
            threading.Thread(target=lambda: codes.append(venue.orders.place(*ORDER).code))
            for _ in range(8)
        ]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        try:
            await venue.client.orders.place(*ORDER)
        except WrongContextError as error:
            print(error)
    tell(lambda: venue.orders.place(*ORDER))

codes = []
asyncio.run(main())
print(codes)
tell(lambda: SyncClient(make()))
""",
    )
    closed = "NotConnectedError the client was closed: make a new one"
    mistaken = "must be a function, such as Client.local"
    expect(
        lines, "0 16", "this client belongs to another event loop", closed, str([0] * 8), mistaken
    )


def test_sync_client_works_in_atexit_and_raises_during_finalization(node: SingleNode) -> None:
    lines = run_program(
        node,
        """
venue = SyncClient(make)

class Last:
    def __init__(self):
        self.place = lambda place=venue.orders.place, order=ORDER: place(*order)
    def __del__(self, write=os.write):
        try:
            self.place()
        except Exception as error:
            write(1, str(error).encode())

last = Last()
atexit.register(lambda: tell(lambda: venue.orders.place(*ORDER)))
""",
    )
    expect(lines, REPLY, "the interpreter is ending")


def test_sync_call_from_the_clients_own_thread_raises_instead_of_deadlocking(
    node: SingleNode,
) -> None:
    lines = run_program(
        node,
        """
with SyncClient(make) as venue:
    async def call_back():
        tell(lambda: venue.orders.place(*ORDER))
    venue.run(call_back())
""",
    )
    expect(lines, "WrongContextError this is the client's own thread")
