"""Equal public requests share one computation, and none gets an older answer than it allows."""

import asyncio
import gzip

import pytest

from quorumbook.cluster.services.web.transport.http import shared_answers
from quorumbook.cluster.services.web.transport.http.problems import Problem, not_found
from quorumbook.cluster.services.web.transport.http.shared_answers import Content, SharedAnswers
from tests.support.web.event_loop import in_event_loop


class Source:
    """Answers with the value that it had when a computation began, once `may_end` is set."""

    def __init__(self) -> None:
        self.now = 0.0
        self.value = b"first"
        self.may_end = asyncio.Event()
        self.may_end.set()
        self.answers = SharedAnswers(lambda: self.now)

    async def compute(self) -> bytes:
        value = self.value
        await self.may_end.wait()
        if not value:
            raise not_found("value")
        return value

    async def get(self, max_age: int, key: bytes = b"key") -> bytes:
        return (await self.answers.get(key, max_age, self.compute)).content.plain

    async def begin(self, max_age: int) -> asyncio.Task[bytes]:
        """Return a request that waits for `may_end`."""
        self.may_end.clear()
        task = asyncio.create_task(self.get(max_age))
        for _ in range(3):
            await asyncio.sleep(0)
        return task


@pytest.fixture(autouse=True)
def patient(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shared_answers, "JOIN_SECONDS", 600.0)


@in_event_loop
async def test_answer_is_kept_for_as_long_as_each_request_allows() -> None:
    source = Source()
    assert await asyncio.gather(*(source.get(5) for _ in range(20))) == [b"first"] * 20
    source.now, source.value = 4.0, b"second"

    assert (await source.get(5), source.answers.computed) == (b"first", 1)
    assert [await source.get(0), await source.get(5, b"other"), await source.get(3)] == [
        b"second"
    ] * 3


@in_event_loop
async def test_requests_without_an_age_share_only_a_computation_that_began_after_them() -> None:
    source = Source()
    first = await source.begin(0)
    source.value = b"second"
    later = [await source.begin(0) for _ in range(5)]
    source.may_end.set()

    assert await asyncio.gather(first, *later) == [b"first", *[b"second"] * 5]
    assert source.answers.computed == 2


@in_event_loop
async def test_failure_is_neither_kept_nor_given_to_a_later_request() -> None:
    source = Source()
    source.value = b""
    failing = await source.begin(5)
    source.value = b"second"
    later = await source.begin(5)
    source.may_end.set()

    with pytest.raises(Problem):
        await failing
    assert await later == b"second"


@in_event_loop
async def test_computation_outlasts_the_request_that_began_it() -> None:
    source = Source()
    first, second = await source.begin(5), await source.begin(5)
    first.cancel()
    source.may_end.set()

    assert (await second, source.answers.computed) == (b"first", 1)


@in_event_loop
async def test_computation_that_hangs_stops_no_later_request(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(shared_answers, "JOIN_SECONDS", 0.001)
    source = Source()
    hanging, its_end = await source.begin(5), source.may_end
    source.now, source.value, source.may_end = 1.0, b"second", asyncio.Event()
    source.may_end.set()

    assert await source.get(5) == b"second"
    its_end.set()
    assert [await hanging, await source.get(5)] == [b"first", b"second"]


@in_event_loop
async def test_least_recently_used_answers_make_room(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shared_answers, "BYTES_KEPT", 10_000)
    source = Source()
    for number in range(100):
        await source.get(5, b"%d" % number)
        await source.get(5)
    source.value = b"second"

    assert [await source.get(5, key) for key in (b"key", b"99", b"0")] == [
        b"first",
        b"first",
        b"second",
    ]


@pytest.mark.parametrize(
    ("accepted", "is_compressed"),
    [
        *((one, True) for one in (b"gzip", b"br, GZIP, zstd", b"gzip;q=0.5", b"gzip; q=1.0, br")),
        *((one, False) for one in (b"", b"identity", b"gzip;q=0", b"gzip;q=0.0, br", b"x-gzip2")),
    ],
)
def test_body_is_compressed_only_for_clients_that_accept_it(
    accepted: bytes, *, is_compressed: bool
) -> None:
    content, extra = Content(b"a" * 1_000), list[tuple[bytes, bytes]]()
    _, body = content.for_request({b"accept-encoding": accepted}, extra)

    assert ((b"content-encoding", b"gzip") in extra) == is_compressed
    assert (gzip.decompress(body) if is_compressed else body) == content.plain
