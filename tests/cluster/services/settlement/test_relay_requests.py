"""The relayer's queue, counts, port and options, without a chain."""

import json
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

import pytest

from quorumbook.cluster.runtime.chain.relaying import TERMS_PATH, Authorization, SendRequest, Token
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.health import serve
from quorumbook.cluster.services.settlement.claimer import relay_queue
from quorumbook.cluster.services.settlement.claimer.budget import DAY_SECONDS, Budget
from quorumbook.cluster.services.settlement.claimer.claimer import ClaimerStatus
from quorumbook.cluster.services.settlement.claimer.metrics import ClaimerMetrics
from quorumbook.cluster.services.settlement.claimer.relay_limits import Limits, RelayCounts
from quorumbook.cluster.services.settlement.claimer.relay_requests import relay_pages
from quorumbook.cluster.services.settlement.claimer.relayer import Relayer
from tests.support.free_ports import free_ports
from tests.support.terminal import Terminal


def test_domain_is_that_of_circle_s_usdc_on_ethereum() -> None:
    usdc = Token("USD Coin", "2", 1, bytes.fromhex("a0b86991c6218b36c1d19d4a2e9eb0ce3606eb48"))
    known = "06c37168a7db5138defc7866392bb87a741f9b3d104deb5094588ce041cae335"
    assert usdc.separator().hex() == known


def test_one_network_cannot_fill_the_queue_and_all_cannot_grow_it_further() -> None:
    queue = relay_queue.RelayQueue(float)

    def add(number: int, network: str) -> None:
        one = Authorization(True, number.to_bytes(20), bytes(20), 1, 1, bytes(32))
        queue.add(number.to_bytes(32), SendRequest(one, b"", network))

    for number in range(1_000):
        add(number, "one")
    assert len(queue.due()) == relay_queue.OPEN_PER_NETWORK
    for number in range(1_000):
        add(number, str(number))
    assert len(queue.due()) == relay_queue.OPEN_MAX


def test_counts_begin_again_at_midnight_and_not_when_the_clock_is_set_back(tmp_path: Path) -> None:
    counts, now = RelayCounts(tmp_path / "counts", Limits(1, 2, 9)), 9 * DAY_SECONDS
    for digest in (b"1", b"1"):
        counts.add(digest, b"alice", "home", now + 600, now)
    assert counts.obstacle(b"alice", "home", now) is None
    counts.add(b"2", b"alice", "home", now + 600, now)
    assert counts.obstacle(b"alice", "work", now - DAY_SECONDS) is not None
    assert counts.obstacle(b"alice", "home", now + DAY_SECONDS) is None

    counts.add(b"3", b"alice", "home", now + DAY_SECONDS + 600, now + DAY_SECONDS)
    assert [counts.was_sent(one) for one in (b"1", b"3")] == [False, True]


def test_counts_survive_a_crash_and_are_not_written_whole_for_each_payment(tmp_path: Path) -> None:
    file, limits, now = tmp_path / "counts", Limits(1, 1, 41), 9 * DAY_SECONDS
    counts, versions = RelayCounts(file, limits), set()
    for number in range(40):
        counts.add(bytes([number]), bytes([number]), "home", now + 600, now)
        versions.add(file.read_bytes())
    assert len(versions) <= 6
    with (tmp_path / "counts.journal").open("ab") as journal:
        journal.write(b'["half a li')

    counts = RelayCounts(file, limits)
    assert all(counts.was_sent(bytes([number])) for number in range(40))
    assert counts.obstacle(bytes([39]), "work", now) is not None
    assert counts.obstacle(b"new", "home", now) is None
    counts.add(b"last", b"last", "home", now + 600, now)
    assert RelayCounts(file, limits).obstacle(b"new", "home", now) is not None


def test_journal_of_older_counts_is_not_counted_again(tmp_path: Path) -> None:
    file, journal, limits = tmp_path / "counts", tmp_path / "counts.journal", Limits(1, 1, 9)
    counts = RelayCounts(file, limits)
    for name in (b"alice", b"bob"):
        counts.add(name, name, "home", 600, 0)
    yesterday = journal.read_bytes()
    counts.add(b"carol", b"carol", "home", DAY_SECONDS + 600, DAY_SECONDS)
    journal.write_bytes(yesterday)  # As after a crash between the two files.
    assert RelayCounts(file, limits).obstacle(b"bob", "home", DAY_SECONDS) is None


def test_damaged_counts_stop_the_start(tmp_path: Path) -> None:
    (tmp_path / "counts").write_text("{")
    with pytest.raises(DeploymentError, match="is damaged"):
        RelayCounts(tmp_path / "counts", Limits(1, 1, 1))


@pytest.mark.integration
def test_port_refuses_wrong_requests_and_says_when_the_chain_is_unread(tmp_path: Path) -> None:
    budget, (port,) = Budget(tmp_path / "budget", 1), free_ports(1)
    relayer = Relayer(b"\x07" * 32, budget, RelayCounts(tmp_path / "counts", Limits(1, 1, 1)))
    metrics = ClaimerMetrics(ClaimerStatus(), budget, relayer)
    good = json.dumps({"wallet": "A" * 27 + "=", "network": ""}).encode()

    def status(content: bytes, kind: str = "application/json") -> int:
        request = Request(f"http://127.0.0.1:{port}{TERMS_PATH}", content, {"Content-Type": kind})
        with pytest.raises(HTTPError) as raised:
            build_opener(ProxyHandler({})).open(request)
        with raised.value:
            return raised.value.code

    stop = serve(metrics, "127.0.0.1", port, metrics.trouble, relay_pages(relayer))
    try:
        assert [status(good), status(good, "text/plain"), status(b"[]")] == [503, 400, 400]
    finally:
        stop()


def test_options_that_would_have_no_effect_are_refused(tmp_path: Path) -> None:
    run, words = Terminal(tmp_path), ("settlement", "claimer")
    assert "needs --relay" in run(*words, "--relay-least", "2", code=2)
    assert "needs --metrics" in run(*words, "--relay", code=2)
