"""Fuzzing finds what breaks promises, counts what it did, and can do it again."""

import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest
from click.testing import CliRunner

from quorumbook.chaos.attack import coverage_guided, door_targets, fuzz
from quorumbook.chaos.attack.both_forms import compare, load_forms
from quorumbook.chaos.attack.findings import read_inputs
from quorumbook.chaos.attack.fuzz import failing_input
from quorumbook.chaos.attack.mutation import BATCH_INPUTS, Mutator
from quorumbook.chaos.attack.target import BrokenPromiseError, Target
from quorumbook.chaos.attack.targets import all_targets, inputs_of
from quorumbook.chaos.commands.attack import command
from quorumbook.chaos.report.run_report import from_json
from quorumbook.node._pure import build_form
from quorumbook.node.protocol.stream import NodeStream

TARGETS = all_targets()
CORPUS = (b"first message", b"second", bytes(range(64)))


def silent(inputs: Sequence[bytes]) -> None:
    """Promise nothing, keep everything."""


@pytest.mark.parametrize("name", TARGETS)
def test_every_decoder_keeps_its_promises(name: str) -> None:
    """With its own valid messages, and with what a few batches make of them."""
    target = TARGETS[name]
    target.judge(target.corpus)
    for batch in range(2):
        target.judge(inputs_of(target, "a test", batch))


@pytest.mark.integration
def test_a_batch_is_the_same_wherever_it_is_made() -> None:
    """The seed and the number of a batch say all of its inputs, in any process."""
    code = (
        "from quorumbook.chaos.attack.mutation import Mutator; from blake3 import blake3;"
        f"made = Mutator({CORPUS!r}, 'seed').batch(3);"
        "print(blake3(b'|'.join(made)).hexdigest(), len(made))"
    )
    said = {
        subprocess.run(
            [sys.executable, "-c", code],
            env={**os.environ, "PYTHONHASHSEED": seed},
            capture_output=True,
            check=True,
        ).stdout
        for seed in ("1", "2")
    }

    assert len(said) == 1
    assert Mutator(CORPUS, "seed").batch(3) != Mutator(CORPUS, "other").batch(3)


def test_mutations_differ_from_the_corpus_and_from_each_other() -> None:
    """A batch is not the same few messages again and again."""
    mutator = Mutator(CORPUS, "variety")
    made = {data for batch in range(8) for data in mutator.batch(batch)}

    assert len(made) > BATCH_INPUTS
    assert max(map(len, made)) > max(map(len, CORPUS))


def test_an_input_that_raises_is_found_among_thousands() -> None:
    """The finding is one input, not the batch that it was in."""

    def judge(inputs: Sequence[bytes]) -> None:
        for data in inputs:
            if data[:1] == b"\xff":
                raise IndexError("out of range")

    target = Target("weak", "a decoder with a mistake", (), CORPUS, judge)
    found = failing_input(target, [b"a", b"b", b"\xffc", b"d"])

    assert found == ([b"\xffc"], "IndexError: out of range")
    assert failing_input(target, [b"a", b"b"]) is None


class Forgetful:
    """A stream that loses what was left of its last chunk."""

    def __init__(self) -> None:
        """Start with nothing received."""
        self.replies = self.events = b""
        self.messages: list[bytes] = []
        self.failed = False

    def feed(self, chunk: bytes) -> None:
        """Sort `chunk` as if nothing had come before."""
        stream = NodeStream()
        stream.feed(chunk)
        self.replies, self.events = stream.replies, stream.events
        self.messages, self.failed = stream.messages, stream.failed


def test_a_stream_that_minds_where_chunks_end_is_found(monkeypatch: pytest.MonkeyPatch) -> None:
    """Broken promises that raise nothing are seen too."""
    monkeypatch.setattr(door_targets, "NodeStream", Forgetful)

    with pytest.raises(BrokenPromiseError, match="sorted otherwise"):
        TARGETS["stream"].judge(inputs_of(TARGETS["stream"], "a test", 0))


def hangs(data: bytes) -> None:
    """Come to no end."""
    while data:
        pass


def dies(data: bytes) -> None:
    """End the process."""
    os._exit(len(data[:9]) * 0 + 9)


def takes_all_memory(data: bytes) -> None:
    """Ask for far more than a message may."""
    bytearray((1 << 34) + len(data))


def raises(data: bytes) -> None:
    """Raise what no decoder documents."""
    raise KeyError(len(data))


PLANTED = {one.__name__: one for one in (hangs, dies, takes_all_memory, raises)}


def planted(name: str) -> Target:
    """Return a decoder with a mistake, for a process that is to find it."""

    def judge(inputs: Sequence[bytes]) -> None:
        for data in inputs:
            if data[:2] == b"\xff\xff":
                PLANTED[name](data)

    return Target(name, "planted", (), [b"abcdef"], judge)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "how"),
    [
        ("hangs", "hung"),
        ("dies", "ended its process with code 9"),
        ("takes_all_memory", "MemoryError"),
        ("raises", "KeyError"),
    ],
)
def test_planted_mistakes_are_found_from_outside(
    name: str, how: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A decoder that hangs, kills its process, takes all memory or raises is named by its input."""
    monkeypatch.setattr(fuzz, "HANG_SECONDS", 5.0)

    (fed,) = fuzz.fuzz([name], "1", 60.0, 1, tmp_path, planted)

    ((told, file),) = fed.findings
    assert how in told
    assert read_inputs(file)[0][:2] == b"\xff\xff"
    if name == "raises":  # The next run feeds it again, and has it first.
        (again,) = fuzz.fuzz([name], "2", 1.0, 1, tmp_path, planted)
        assert "as in an earlier run" in again.findings[0][0]


def test_compiled_and_pure_give_the_same_verdicts() -> None:
    """On every decoder that has both forms."""
    if build_form() == "pure":
        assert load_forms() is None
        pytest.skip("the core is not compiled here, there is only one form")
    compared = compare(list(TARGETS.values()), "a test", 1)

    assert compared is not None
    count, violations = compared
    with_verdict = sum(target.verdict is not None for target in TARGETS.values())
    assert (count, violations) == (with_verdict * BATCH_INPUTS, [])


@pytest.mark.integration
def test_the_command_tells_what_it_reached(tmp_path: Path) -> None:
    """One decoder for a second: how many inputs it took, and an exit code of 0."""
    json_file = tmp_path / "report.json"
    arguments = ["fuzz", "--seconds", "1", "--target", "genesis", "--state", str(tmp_path)]
    arguments += ["--json", str(json_file)]
    result = CliRunner().invoke(command, arguments, standalone_mode=False)

    assert (result.exception, result.return_value) == (None, 0), result.output
    assert from_json(json_file.read_bytes()).checks["genesis"] > 0


def test_a_saved_input_is_fed_again(tmp_path: Path) -> None:
    """The reproduction of a finding raises what was found, or says that promises are kept."""
    file = tmp_path / "input.bin"
    file.write_bytes(TARGETS["frame"].corpus[0])
    arguments = ["fuzz", "--target", "frame", "--replay", str(file)]
    result = CliRunner().invoke(command, arguments, standalone_mode=False)

    assert result.return_value == 0
    assert "kept its promises" in result.output


def test_coverage_is_followed_where_atheris_is_installed(tmp_path: Path) -> None:
    """A short run counts its executions and finds nothing."""
    if not coverage_guided.is_installed():
        pytest.skip("atheris is not installed: `pip install atheris`")
    followed = list(coverage_guided.follow(["genesis", "venue-commands"], tmp_path, 120, 600))

    assert [one.name for one in followed] == ["genesis", "venue-commands"]
    assert min(one.executions for one in followed) >= 600
    assert [one.violations for one in followed] == [[], []]
    log = (tmp_path / "atheris" / "venue-commands" / "1-log").read_bytes()
    assert b"Instrumenting quorumbook.node.engine.matching.matching" in log


def test_inputs_that_break_a_promise_together_are_kept_together(tmp_path: Path) -> None:
    """A finding of several inputs is fed again as it was; the last one alone breaks nothing."""

    class Grudge:
        """Breaks its promise when it has heard all of a word."""

        heard = b""

        def say(self, data: bytes) -> None:
            self.heard += data
            if self.heard.endswith(b"abc"):
                raise BrokenPromiseError("heard it all")

        def conclude(self) -> None:
            raise AssertionError("no conversation is so long here")

    talk = coverage_guided.Talk(Grudge, None, tmp_path / "0-")
    for data in (b"-", b"a", b"b"):
        talk.judge(data)
    with pytest.raises(BrokenPromiseError, match="heard it all"):
        talk.judge(b"c")

    (file,) = tmp_path.iterdir()
    assert read_inputs(file) == [b"-", b"a", b"b", b"c"]
    file.write_bytes(b"no inputs")
    with pytest.raises(ValueError, match="holds no inputs"):
        read_inputs(file)


def test_a_target_is_named_or_refused(tmp_path: Path) -> None:
    """A misspelt decoder is a wrong usage, not an attack on nothing."""
    arguments = ["fuzz", "--target", "fram", "--state", str(tmp_path)]
    result = CliRunner().invoke(command, arguments)

    assert result.exit_code == 2
    assert "frame" in result.output
