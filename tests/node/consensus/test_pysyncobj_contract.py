"""The internals of pysyncobj that the consensus package relies on."""

import inspect
import re
from pathlib import Path
from random import Random

import pysyncobj.pickle
import pysyncobj.syncobj
import pysyncobj.version
import pytest
from pysyncobj import SyncObj

from quorumbook.chaos.simulation.disk import SimulatedDisk
from quorumbook.node.consensus.errors import UnsupportedCoreError
from quorumbook.node.consensus.journal.journal import Journal
from quorumbook.node.consensus.raft import raft_core
from quorumbook.node.consensus.raft.core_pin import check_core
from quorumbook.node.consensus.raft.raft_core import PRIVATE_FIELDS, PRIVATE_NAMES, RaftCore
from tests.support.consensus.owners import only_applying

SOURCE = inspect.getsource(pysyncobj.syncobj)


def test_other_version_or_modified_source_of_pysyncobj_is_refused() -> None:
    source = Path(pysyncobj.syncobj.__file__).read_bytes()
    check_core(pysyncobj.version.VERSION, source)

    with pytest.raises(UnsupportedCoreError, match=r"pysyncobj==0\.3\.17"):
        check_core("0.3.18", source)
    with pytest.raises(UnsupportedCoreError, match="unmodified"):
        check_core("0.3.17", source + b"\n")


@pytest.mark.parametrize("name", PRIVATE_NAMES)
def test_each_private_method_relied_on_exists(name: str) -> None:
    """An override of a method that pysyncobj never calls would silently do nothing."""
    assert callable(getattr(SyncObj, name))
    called = name.removeprefix("_SyncObj")
    assert f"self.{called}(" in SOURCE or name in {"_applyCommand", "_getLeader"}


@pytest.mark.parametrize("name", PRIVATE_FIELDS)
def test_each_private_field_relied_on_exists(name: str) -> None:
    """A field set here that pysyncobj does not read would silently do nothing."""
    assert f"self.{name.removeprefix('_SyncObj')} = " in SOURCE


def test_every_private_pysyncobj_name_in_use_is_listed() -> None:
    used = set(re.findall(r"_SyncObj__\w+", inspect.getsource(raft_core)))

    named = (*PRIVATE_NAMES, *PRIVATE_FIELDS)
    assert used == {name for name in named if name.startswith("_SyncObj__")}


@pytest.mark.parametrize("name", ["dump", "dumps", "load", "loads"])
def test_pickle_is_disabled_in_pysyncobj(name: str) -> None:
    with pytest.raises(AssertionError, match="pickle"):
        getattr(pysyncobj.pickle, name)(b"")


def test_raft_core_uses_our_journal_and_restores_the_patched_factory() -> None:
    before = pysyncobj.syncobj.createJournal
    journal = Journal(Path("/journal"), files=SimulatedDisk(Random(1)))

    core = RaftCore(1, [2, 3], journal, only_applying())

    assert pysyncobj.syncobj.createJournal is before
    assert core.journal.entries == [(b"\x01", 1, 0)]


def test_failed_apply_raises_and_is_not_retried() -> None:
    journal = Journal(Path("/journal"), files=SimulatedDisk(Random(1)))
    calls: list[int] = []

    def apply(index: int, _term: int, _group: bytes) -> None:
        calls.append(index)
        raise ZeroDivisionError

    core = RaftCore(1, [2, 3], journal, only_applying(apply))
    core.receive_append(2, 1, (1, 0), [(b"\x00x", 2, 1)], 2)

    with pytest.raises(ZeroDivisionError):
        core.apply_committed(lambda: False)
    assert calls == [2]
    assert core.applied_index == 1


def test_applying_entries_yields_to_the_event_loop() -> None:
    """A long replay runs in slices, so that heartbeats continue."""
    journal = Journal(Path("/journal"), files=SimulatedDisk(Random(1)))
    core = RaftCore(1, [2, 3], journal, only_applying())
    entries = [(b"\x00x", index, 1) for index in range(2, 12)]
    core.receive_append(2, 1, (1, 0), entries, 11)

    assert core.apply_committed(lambda: True) == 1
    assert core.apply_committed(lambda: False) == 9
