"""Coverage-guided fuzzing with atheris, if it is installed.

`python -m quorumbook.chaos.attack.coverage_guided TARGET PLACE PREFIX SECONDS EXECUTIONS`.
Compiled modules show no coverage, so these processes run the pure form. Their executions are
counted separately.
"""

import re
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from typing import Any, Final

from blake3 import blake3

from quorumbook.chaos.attack.confinement import confine
from quorumbook.chaos.attack.findings import save_inputs
from quorumbook.chaos.attack.target import CONVERSATION_INPUTS, Conversation
from quorumbook.chaos.invocation import invocation
from quorumbook.chaos.report.run_report import Violation
from quorumbook.node import _pure

_INPUT_BYTES_MAX: Final = 4_096
_EXECUTIONS_MAX: Final = 2**31 - 1
"""libFuzzer reads this limit into 32 bits. A larger one can become 0, which mutates nothing."""
_GRACE_SECONDS: Final = 120.0
_DONE: Final = re.compile(rb"Done (\d+) runs? in (\d+) second")


def is_installed() -> bool:
    """Tell whether atheris can be imported here."""
    return find_spec("atheris") is not None


@dataclass(frozen=True, slots=True)
class CoverageResult:
    """The result of one process for one target."""

    name: str
    executions: int
    violations: list[Violation]


def follow(
    names: Sequence[str], folder: Path, seconds: int, executions: int = _EXECUTIONS_MAX
) -> Iterator[CoverageResult]:
    """Attack targets side by side, a process for each of `names`; the same ones share a corpus.

    Each process ends after `seconds`, or earlier after so many `executions`. Raises RuntimeError
    for one that ended without a result.
    """
    with ExitStack() as stack:
        running = [
            stack.enter_context(_started(name, folder, f"{part}-", seconds, executions))
            for part, name in enumerate(names)
        ]
        for one in running:
            yield one.wait(seconds + _GRACE_SECONDS)


@dataclass(frozen=True, slots=True)
class _Running:
    name: str
    process: subprocess.Popen[bytes]
    log: Path
    findings: Path
    prefix: str
    known: frozenset[Path]

    def wait(self, seconds: float) -> CoverageResult:
        self.process.wait(seconds)
        output = self.log.read_bytes()
        done = _DONE.search(output)
        new = sorted(set(self.findings.glob(f"{self.prefix}*")) - self.known)
        if done is None and not new:
            last = output.decode(errors="replace").strip().splitlines()[-1:]
            raise RuntimeError(
                f"atheris ended with code {self.process.returncode}: {' '.join(last)}"
            )
        # Where there was a conversation, its last input alone says little.
        whole = [file for file in new if file.suffix] or new
        violations = [
            Violation(
                f"parsers: {self.name}",
                f"atheris found an input of {file.stat().st_size} bytes",
                invocation("attack", "fuzz", "--target", self.name, "--replay", str(file)),
            )
            for file in whole
        ]
        return CoverageResult(self.name, int(done[1]) if done is not None else 0, violations)


@contextmanager
def _started(
    name: str, folder: Path, prefix: str, seconds: int, executions: int
) -> Iterator[_Running]:
    place = folder / "atheris" / name
    for part in ("corpus", "findings"):
        (place / part).mkdir(parents=True, exist_ok=True)
    findings, log = place / "findings", place / f"{prefix}log"
    words = [name, str(place), prefix, str(seconds), str(executions)]
    with log.open("wb") as file:
        process = subprocess.Popen(
            [sys.executable, "-m", "quorumbook.chaos.attack.coverage_guided", *words],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=file,
        )
    try:
        known = frozenset(findings.glob(f"{prefix}*"))
        yield _Running(name, process, log, findings, prefix, known)
    finally:
        process.kill()
        process.wait()


class ConversationFeeder:
    """Groups single inputs into conversations for a decoder that has a state."""

    def __init__(
        self,
        converse: Callable[[], Conversation],
        repair: Callable[[bytes], bytes] | None,
        stem: Path,
    ) -> None:
        """Begin; what breaks a promise is kept in a file whose name begins with `stem`."""
        self._converse = converse
        self._repair = repair
        self._stem = stem
        self._heard = converse()
        self._inputs: list[bytes] = []

    def judge(self, data: bytes) -> None:
        """Feed one input; raise what should not have come out, after writing all inputs so far."""
        # An input means the same each time: its length says whether it is repaired.
        if self._repair is not None and len(data) & 1:
            data = self._repair(data)
        self._inputs.append(data)
        try:
            self._heard.say(data)
            if len(self._inputs) == CONVERSATION_INPUTS:
                self._heard.conclude()
                self._heard, self._inputs = self._converse(), []
        except Exception:
            last = blake3(b"".join(self._inputs)).hexdigest(length=8)
            save_inputs(self._stem.with_name(self._stem.name + last), self._inputs)
            raise


def main(arguments: Sequence[str]) -> None:
    """Run as the module says; libFuzzer ends the process."""
    name, folder, prefix, seconds, executions = arguments
    confine()
    _pure.install()
    # Found at run time only, and never a dependency: whoever asks for this engine installs it.
    atheris: Any = import_module("atheris")
    with atheris.instrument_imports(
        include=["quorumbook.node", "quorumbook.client"], enable_loader_override=False
    ):
        targets = import_module("quorumbook.chaos.attack.targets")
    target = targets.all_targets()[name]
    place = Path(folder)
    for message in target.corpus:
        file = place / "corpus" / blake3(message).hexdigest(length=8)
        file.write_bytes(message)
    artifacts = place / "findings" / prefix

    def judge(data: bytes) -> None:
        target.judge([data])

    if target.converse is not None:
        judge = ConversationFeeder(target.converse, target.repair, artifacts).judge
    options = [
        sys.argv[0],
        f"-max_total_time={seconds}",
        f"-runs={executions}",
        f"-max_len={_INPUT_BYTES_MAX}",
        # `confine` limits memory. What libFuzzer looks at is the most that this process ever had,
        # and as the kernel counts, what started it had that, too.
        "-rss_limit_mb=0",
        f"-artifact_prefix={artifacts}",
        str(place / "corpus"),
    ]
    atheris.Setup(options, judge)
    atheris.Fuzz()


if __name__ == "__main__":
    main(sys.argv[1:])
