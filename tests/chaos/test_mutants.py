"""Every planted bug applies to the current sources, and the simulator catches it."""

import os
import re
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.chaos.commands.mutants import command
from quorumbook.chaos.disks.workplace import remove_leftovers
from quorumbook.chaos.mutants.members import MEMBERS
from quorumbook.chaos.mutants.mutant import Mutant
from quorumbook.chaos.mutants.planting import SOURCES, StalePatchError, patched, planted
from quorumbook.chaos.mutants.registry import MUTANTS
from quorumbook.chaos.mutants.trial import Trials
from quorumbook.chaos.report.run_report import from_json
from quorumbook.chaos.simulation.invariants.registry import INVARIANTS
from quorumbook.chaos.simulation.invariants.signed_batches import SIGNED_BATCHES
from quorumbook.chaos.simulation.scripts.registry import SCRIPTS
from tests.support.waiting import wait_until

pytestmark = pytest.mark.slow


def test_every_component_has_planted_bugs() -> None:
    assert len(MUTANTS) >= 32
    assert {mutant.area for mutant in MUTANTS.values()} >= {"consensus", "engine", "gateway"}
    files = {mutant.file.rpartition("/")[2] for mutant in MUTANTS.values()}
    assert files >= {"journal.py", "peer_wire.py", "loader.py", "queries.py", "venue.py"}
    assert sum(mutant.guards_off for mutant in MUTANTS.values()) == 2


OF_THE_CLUSTER = {
    "batches wait for the backups",
    "failures of disks are noticed",
    "no node contradicts itself",
    "no settler halts without a reason",
    "nodes start",
    "peers are understood",
    "replay equals live",
    "the settlers halt an exchange whose trades cannot settle",
}
"""What simulated machines say by themselves. Crashes are not among it: any patch may crash."""


@pytest.mark.parametrize("mutant", MUTANTS.values(), ids=MUTANTS)
def test_every_mutant_names_existing_invariants(mutant: Mutant) -> None:
    of_scripts = [invariant for script in SCRIPTS.values() for invariant in script.invariants]
    invariants: list[Any] = [*INVARIANTS, *SIGNED_BATCHES, *of_scripts]
    known = OF_THE_CLUSTER | {invariant.name for invariant in invariants}

    assert mutant.breaks
    assert set(mutant.breaks) <= known


def test_unrelated_violation_does_not_count_as_catching_a_mutant() -> None:
    verdict = Trials(range(1), 120).run(MUTANTS["fifo-broken"]._replace(breaks=("time goes on",)))

    assert not verdict.caught
    assert verdict.seeds == 1
    assert "violates" in verdict.others[0]


_CHANCE = re.compile(r"\bid\(|=id\b|\bhash\(|\bset\(|time_ns|monotonic|perf_counter|urandom|getpid")


@pytest.mark.parametrize("mutant", MUTANTS.values(), ids=MUTANTS)
def test_mutant_patches_are_deterministic(mutant: Mutant) -> None:
    assert len(_CHANCE.findall(mutant.new)) <= len(_CHANCE.findall(mutant.old))


def test_planted_bug_is_caught_the_same_way_with_any_hash_seed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    verdicts = []
    for hash_seed in ("0", "4711"):
        monkeypatch.setenv("PYTHONHASHSEED", hash_seed)
        verdicts.append(Trials(range(5), 120).run(MUTANTS["limit-from-local-configuration"]))

    assert verdicts[0].caught
    assert verdicts[0] == verdicts[1]


def test_stale_mutant_patch_is_an_error() -> None:
    stale = Mutant("stale", "nothing", "node/machine.py", "this is not there", "", ())

    with pytest.raises(StalePatchError, match=r"stale.*0 times in node/machine\.py"):
        patched(stale, (SOURCES / stale.file).read_text())


def test_mutant_copy_has_only_sources_and_is_removed_afterwards() -> None:
    with planted(MUTANTS["fifo-broken"]) as root:
        assert (root / "quorumbook/node/engine/records/order_book.py").exists()
        assert not list(root.rglob("*.so"))
    assert not root.exists()


@pytest.mark.parametrize(
    "name",
    [
        "quorum-off-by-one",
        "no-fdatasync",
        "half-a-frame-lost",
        "stale-votes-count",
        "read-without-quorum",
        "attestations-forgotten-by-snapshots",
        "doomed-orders-fill",
    ],
)
def test_simulation_catches_planted_bugs_within_a_few_seeds(name: str) -> None:
    verdict = Trials(range(10), 120).run(MUTANTS[name])

    assert verdict.caught, verdict
    assert "--seeds" in verdict.reproduce


@pytest.mark.parametrize("mutant", MEMBERS, ids=[mutant.name for mutant in MEMBERS])
def test_simulation_catches_planted_bugs_of_member_changes(mutant: Mutant) -> None:
    verdict = Trials(range(20), 120).run(mutant)

    assert verdict.caught, verdict


def test_same_seeds_pass_without_a_planted_bug() -> None:
    verdict = Trials(range(1), 120).run(None)

    assert not verdict.caught
    assert verdict.seeds == 1


def test_timed_out_trial_reports_how_many_seeds_ran() -> None:
    verdict = Trials(range(1_000), 1).run(None)

    assert not verdict.caught
    assert 0 < verdict.seeds < 1_000
    assert verdict.what == "of 1000: 1 s were over"


def test_printed_command_reproduces_a_caught_bug(tmp_path: Path) -> None:
    folder, json_file, html_file = tmp_path / "a copy", tmp_path / "r.json", tmp_path / "r.html"
    words = ["--only", "read-without-quorum", "--seeds", "0:10", "--processes", "1"]
    words += ["--keep-copy", str(folder), "--json", str(json_file), "--html", str(html_file)]
    done = subprocess.run(
        [sys.executable, "-m", "quorumbook.chaos", "mutants", *words],
        cwd=SOURCES,
        capture_output=True,
        text=True,
        check=False,
    )
    found = re.search(r'read-without-quorum +seed (\d+) violates "(.+)"\n', done.stdout)
    again = re.search(r"^  (cd .*--timeline)$", done.stdout, re.MULTILINE)
    assert found, done
    assert again, done
    shown = subprocess.run(
        ["/bin/sh", "-c", again[1]], capture_output=True, text=True, check=False, env={}
    )

    assert shown.returncode == 1, shown
    assert found[2] in shown.stdout
    assert f"--seeds {found[1]} " in again[1]
    (moment,) = from_json(json_file.read_bytes()).timeline
    assert (moment.kind, moment.lane) == ("seen", MUTANTS["read-without-quorum"].area)
    assert 0 <= moment.at_ms < moment.until_ms
    assert found[1] in html_file.read_text()


def test_mutant_copy_requires_an_empty_folder_and_exactly_one_bug(tmp_path: Path) -> None:
    (tmp_path / "mine").touch()
    for more in (["--only", "fifo-broken"], []):
        asked = [*more, "--keep-copy", str(tmp_path)]
        assert CliRunner().invoke(command, asked).exit_code == 2
    assert [path.name for path in tmp_path.iterdir()] == ["mine"]


def test_next_mutant_run_removes_the_leftovers_of_a_killed_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    with subprocess.Popen(
        [
            sys.executable,
            "-m",
            "quorumbook.chaos",
            "mutants",
            "--only",
            "fifo-broken",
            "--seeds",
            "0:999",
        ],
        cwd=SOURCES,
        env={**os.environ, "TMPDIR": str(tmp_path)},
        stdout=subprocess.DEVNULL,
    ) as suite:
        wait_until(lambda: bool(at_work_below(tmp_path)))
        suite.kill()
    assert at_work_below(tmp_path)
    removed = remove_leftovers()

    assert len(removed) == 1
    assert not list(tmp_path.iterdir())
    assert at_work_below(tmp_path) == []


def at_work_below(folder: Path) -> list[str]:
    """Return the processes whose working folder is below `folder`."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if (process / "cwd").readlink().is_relative_to(folder):
                found.append(process.name)
    return found


def test_interrupted_mutant_run_removes_its_processes_and_copies(tmp_path: Path) -> None:
    suite = subprocess.Popen(
        [sys.executable, "-m", "quorumbook.chaos", "mutants", "--only", "fifo-broken,no-fdatasync"],
        cwd=SOURCES,
        env={**os.environ, "TMPDIR": str(tmp_path)},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
    )
    while not list(tmp_path.glob("*/sources/quorumbook/chaos/commands")):
        assert suite.poll() is None, suite.communicate()
        time.sleep(0.02)
    suite.terminate()
    output, _ = suite.communicate()

    assert suite.returncode == 143, output
    assert b"interrupted: no violation until then" in output
    assert not list(tmp_path.iterdir())
