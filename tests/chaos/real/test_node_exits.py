"""Expected and unexpected exits of nodes, and which faults count as injected."""

import asyncio
import signal
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator
from functools import wraps
from pathlib import Path
from random import Random
from types import SimpleNamespace
from typing import NamedTuple, cast

import pytest

from quorumbook.chaos.real.capabilities import STRACE, Capabilities
from quorumbook.chaos.real.catalogue import CATALOGUE, Breaking, Kind, kind
from quorumbook.chaos.real.cluster_nodes import ClusterNodes, NoEffectError, UnsuitableError
from quorumbook.chaos.real.context import Context, PromiseBrokenError
from quorumbook.chaos.real.exit_watch import ExitWatch
from quorumbook.chaos.real.faults import clients, disks
from quorumbook.chaos.real.injection import inject, inject_one_by_one
from quorumbook.chaos.real.network.site import Site
from quorumbook.chaos.real.node_process import FAIL_STOPPED, KILLED, NodeFailedError, NodeProcess
from quorumbook.chaos.real.resources import Resources
from quorumbook.chaos.real.schedule import Schedule
from quorumbook.chaos.real.timeline import Timeline
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.status import NodeStatus

pytestmark = pytest.mark.slow


def played[**P](test: Callable[P, Coroutine[None, None, None]]) -> Callable[P, None]:
    """Run a test in an event loop of its own."""

    @wraps(test)
    def run(*args: P.args, **kwargs: P.kwargs) -> None:
        asyncio.run(test(*args, **kwargs))

    return run


STATUS = SimpleNamespace(
    node=3, role="leader", ready=True, term=1, commit_index=0, applied_index=0, recovering=False
)


class Script(NamedTuple):
    """What one start of the node does, as Python, and whether it answers then."""

    code: str
    answers: bool = False


SERVE = Script(
    "import signal, sys, time; signal.signal(15, lambda *_: sys.exit(0)); "
    "print('it serves', flush=True); time.sleep(60)",
    answers=True,
)


def refuse(words: str, code: int) -> Script:
    """Return a start that prints `words` and exits with `code`."""
    return Script(f"import sys; print({words!r}, file=sys.stderr); sys.exit({code})")


class ScriptedSite:
    """A site on which starts of the node go by their scripts, one after the other."""

    def __init__(self) -> None:
        """Begin without any."""
        self.scripts: list[Script] = []
        self._started: Script | None = None

    def command(self, host: int, words: list[str]) -> list[str]:
        """Return what the next start runs."""
        del host
        self._started = self.scripts.pop(0)
        return [words[0], "-c", self._started.code]

    async def ask(self, host: int, question: Callable[[], object]) -> NodeStatus | None:
        """Answer for the node."""
        del host, question
        assert self._started is not None
        return cast("NodeStatus", STATUS) if self._started.answers else None


class Rig(NamedTuple):
    """Three nodes, of which the third has processes."""

    site: ScriptedSite
    node: NodeProcess
    cluster: ClusterNodes
    context: Context
    timeline: Timeline

    async def served(self, *scripts: Script, first: Script = SERVE) -> None:
        """Start the node well; its later starts go by `scripts`."""
        self.site.scripts = [first, *scripts]
        await self.node.start()
        while self.node.last_output() != "it serves":
            await asyncio.sleep(0.01)

    def ended(self) -> list[str]:
        """Return what the watch has written down."""
        ExitWatch(self.cluster, self.timeline).look()
        return [violation.what for violation in self.timeline.violations]


@pytest.fixture
def rig(tmp_path: Path) -> Iterator[Rig]:
    """Create the three nodes, and end their processes afterwards."""
    for folder in ("log", "journal"):
        (tmp_path / folder).mkdir()
    (tmp_path / "journal" / "segment-1").write_bytes(bytes(20_000))
    deployment = SimpleNamespace(
        folder=lambda _: tmp_path, member=lambda number: number, config=lambda number: number
    )
    site, resources = ScriptedSite(), Resources()
    nodes = [
        NodeProcess(cast("Deployment", deployment), number, cast("Site", site), resources)
        for number in (1, 2, 3)
    ]
    cluster = ClusterNodes(nodes)
    context = cast(
        "Context",
        SimpleNamespace(cluster=cluster, at_work=set(), resources=resources),
    )
    yield Rig(site, nodes[2], cluster, context, Timeline("again", 1))
    assert resources.remove_all() == []


@played
async def test_unexpected_node_exit_is_a_violation_at_once(rig: Rig) -> None:
    await rig.served()
    watching = asyncio.create_task(ExitWatch(rig.cluster, rig.timeline).watch())
    await rig.node.kill()
    while not rig.timeline.violations:
        await asyncio.sleep(0.01)
    watching.cancel()

    assert rig.ended() == [f"node 3 ended with code {KILLED}, with no fault on it: it serves"]
    assert rig.cluster.failed


@played
async def test_injected_fault_permits_only_the_node_exits_that_it_declares(rig: Rig) -> None:
    await rig.served(refuse("InvariantError: oh", FAIL_STOPPED))
    with rig.cluster.unavailable(3, ends=(KILLED,)):
        await rig.node.kill()
        assert rig.ended() == []
        rig.node.spawn()
        await rig.node.ended(30.0)

    assert rig.ended() == [
        "node 3 ended with code 70, which the fault on it does not cause: InvariantError: oh"
    ]


@played
async def test_node_exit_before_an_injected_fault_is_still_a_violation(rig: Rig) -> None:
    await rig.served()
    await rig.node.kill()
    with pytest.raises(UnsuitableError), rig.cluster.unavailable(3, ends=(KILLED,)):
        pass

    assert len(rig.ended()) == 1


@pytest.mark.parametrize("name", ["restart", "crash-loop", "starved", "pause-all", "journal-lost"])
@played
async def test_fault_is_not_injected_into_a_stopped_node(rig: Rig, name: str) -> None:
    await inject(rig.context, Schedule("1", [CATALOGUE[name]]), rig.timeline, 0.1)

    assert rig.timeline.unsuitable[name] > 0
    assert not rig.timeline.faults


async def damaged(rig: Rig, refusal: Script) -> None:
    """Lose the journal of the node, which was stopped, and start it."""
    await rig.served(refusal, refuse("it was to be rebuilt", 5))
    async with CATALOGUE["journal-lost"].apply(rig.context, Random(1)):
        log_file = rig.node.folder / "log" / "stderr.log"
        log_file.write_text(log_file.read_text() + "JournalLostError: of an earlier damage\n")


@pytest.mark.parametrize(
    ("refusal", "message"),
    [
        (refuse("JournalLostError: the journal is lost", 1), "ended with code 1: JournalLost"),
        (refuse("KeyError: 7", FAIL_STOPPED), "ended with code 70: KeyError: 7"),
        (Script("import sys; sys.exit(70)"), "ended with code 70: no output"),
        (SERVE, "runs although all files of the journal were lost"),
    ],
    ids=["another code", "other words", "old words", "no refusal"],
)
@played
async def test_refusal_to_start_needs_exit_code_70_and_a_new_error_message(
    rig: Rig, refusal: Script, message: str
) -> None:
    with pytest.raises(NodeFailedError, match=message):
        await damaged(rig, refusal)


@played
async def test_node_that_refuses_damaged_data_is_rebuilt(rig: Rig) -> None:
    refusal = refuse("JournalLostError: the journal is lost", FAIL_STOPPED)
    with pytest.raises(NodeFailedError, match="it was to be rebuilt"):
        await damaged(rig, refusal)


def only(breaking: Breaking) -> Kind:
    """Return a kind that is in no catalogue."""
    kind("trial", "nodes", (0.0, 0.0))(breaking)
    return CATALOGUE.pop("trial")


async def injected(rig: Rig, breaking: Breaking) -> None:
    """Apply one kind for a while."""
    await inject(rig.context, Schedule("1", [only(breaking)]), rig.timeline, 0.5)


@played
async def test_fault_without_effect_is_counted_separately(rig: Rig) -> None:
    async def without_effect(context: Context, random: Random) -> AsyncIterator[str]:
        """Have no effect."""
        del context, random
        yield "something"
        raise NoEffectError("nothing came")

    await injected(rig, without_effect)

    assert rig.timeline.unfelt["trial"] > 0
    assert not rig.timeline.faults
    assert {moment.text for moment in rig.timeline.moments} == {"no effect: nothing came"}


@played
async def test_fault_without_effect_is_not_measured(rig: Rig) -> None:
    async def without_effect(context: Context, random: Random) -> AsyncIterator[str]:
        """Have no effect."""
        del context, random
        yield "something"
        raise NoEffectError("nothing came")

    schedule, timeline = Schedule("1", [only(without_effect)]), rig.timeline
    phases = await inject_one_by_one(
        rig.context, schedule, timeline, 60.0, lambda: () if timeline.unfelt else ("trial",)
    )

    assert timeline.unfelt["trial"] == 1
    assert phases == []


@played
async def test_fault_with_effect_is_counted(rig: Rig) -> None:
    async def note_effect(context: Context, random: Random) -> AsyncIterator[str]:
        """Have an effect."""
        del context, random
        yield "something"

    await injected(rig, note_effect)

    assert rig.timeline.faults["trial"] > 0
    assert not rig.timeline.unfelt


@played
async def test_file_size_limit_that_is_never_reached_has_no_effect(rig: Rig) -> None:
    await rig.served()
    with pytest.raises(NoEffectError, match="no file reached"):
        async with CATALOGUE["file-limit"].apply(rig.context, Random(1)):
            pass

    assert rig.node.pid
    assert rig.ended() == []


@played
async def test_file_size_limit_that_stops_the_node_counts_as_injected(rig: Rig) -> None:
    await rig.served(SERVE, first=Script(SERVE.code.replace("exit(0)", "exit(70)"), answers=True))
    async with CATALOGUE["file-limit"].apply(rig.context, Random(1)):
        await rig.node.stop()

    assert rig.node.pid
    assert rig.ended() == []


@played
async def test_kill_at_fsync_has_no_effect_on_a_node_that_never_syncs(
    rig: Rig, monkeypatch: pytest.MonkeyPatch
) -> None:
    lacking = Capabilities().missing_reason((STRACE,))
    if lacking:
        pytest.skip(f"no system call can be tampered with: {lacking}")
    monkeypatch.setattr(disks, "_INJECTION_SECONDS", 0.1)
    await rig.served()
    with pytest.raises(NoEffectError, match="which did not come"):
        async with CATALOGUE["kill-at-fsync"].apply(rig.context, Random(1)):
            pass
    assert rig.node.pid


@played
async def test_peak_memory_is_measured_separately_for_each_client_flood(
    rig: Rig, monkeypatch: pytest.MonkeyPatch
) -> None:
    greedy = SERVE.code.replace(
        "print(", "signal.signal(10, lambda *_: print(len(b'x' * (64 << 20)), flush=True)); print("
    )
    await rig.served(first=Script(greedy, answers=True))
    log_file = rig.node.folder / "log" / "stderr.log"

    async def crowd(*_: object) -> int:
        lines = log_file.read_text().count("\n")
        rig.node.signal(signal.SIGUSR1)
        while log_file.read_text().count("\n") == lines:
            await asyncio.sleep(0.01)
        return 0

    trading = SimpleNamespace(
        start_bad_client=crowd, end_bad_client=lambda _: None, flood=lambda *, on: on
    )
    context = cast("Context", SimpleNamespace(cluster=rig.cluster, trading=trading))
    monkeypatch.setattr(clients, "_allowed_bytes", lambda _: 32 << 20)
    for _ in range(2):
        with pytest.raises(PromiseBrokenError, match="took 6"):
            async with CATALOGUE["crowd"].apply(context, Random(1)):
                pass
