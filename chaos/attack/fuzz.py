"""Fuzzes each decoder in a process of its own, so that hangs and crashes are detected."""

import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from itertools import count
from multiprocessing import get_context
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Final

from quorumbook.chaos.attack.confinement import confine
from quorumbook.chaos.attack.findings import read_inputs, save_finding, saved_findings
from quorumbook.chaos.attack.target import Target
from quorumbook.chaos.attack.targets import all_targets, inputs_of

HANG_SECONDS: Final = 30.0
"""A batch takes tens of milliseconds.

After this time without output, an input has blocked its decoder.
"""
_START_SECONDS: Final = 60.0
Find = Callable[[str], Target]


@dataclass(slots=True)
class FuzzResult:
    """The result for one decoder."""

    name: str
    executions: int = 0
    findings: list[tuple[str, Path]] = field(default_factory=list)
    """How a promise was broken, and the inputs that did it."""


def target_named(name: str) -> Target:
    """Return one of all targets."""
    return all_targets()[name]


def fuzz(
    names: Sequence[str],
    seed: str,
    seconds: float,
    jobs: int,
    folder: Path,
    find: Find = target_named,
) -> Iterator[FuzzResult]:
    """Feed the decoders in `names` for `seconds` in total, several at a time.

    Findings of an earlier run in `folder` are tried first.
    """
    each = seconds * min(jobs, len(names)) / len(names)
    with ThreadPoolExecutor(jobs) as pool:
        yield from pool.map(lambda name: _watched(find, name, seed, each, folder), names)


def _watched(find: Find, name: str, seed: str, seconds: float, folder: Path) -> FuzzResult:
    """Feed one decoder, and find the input that ends or hangs its process."""
    fed = FuzzResult(name)
    batch, how = 0, ""
    for message in _messages_from(_feed, (find, name, seed, seconds, folder)):
        if isinstance(message, str):
            how = message
        elif isinstance(message, Path):
            fed.findings.append((how, message))
            how = ""
        else:
            batch, fed.executions = message
    if how:  # Its process did not end normally: try the inputs of the last batch one by one.
        place = 0
        for message in _messages_from(_feed_singly, (find, name, seed, batch)):
            place = message[0] if isinstance(message, tuple) else place
        data = inputs_of(find(name), seed, batch)[place]
        fed.findings.append((how, save_finding(folder, name, batch, [data])))
    return fed


WorkerMessage = str | Path | tuple[int, int]


def _messages_from(work: Callable[..., None], given: tuple[object, ...]) -> Iterator[WorkerMessage]:
    """Run `work` in a process and yield its output.

    At the end, how it blocked or crashed, if it did.
    """
    context = get_context("spawn")
    here, there = context.Pipe(duplex=False)
    process = context.Process(target=work, args=(*given, there), daemon=True)
    process.start()
    there.close()
    patience = _START_SECONDS
    try:
        while here.poll(patience):
            message = here.recv()
            if message is None:
                return
            yield message
            patience = HANG_SECONDS
        yield "hung"
    except EOFError:
        process.join()
        yield f"ended its process with code {process.exitcode}"
    finally:
        process.kill()
        process.join()
        here.close()


def _feed(find: Find, name: str, seed: str, seconds: float, folder: Path, pipe: Connection) -> None:
    confine()
    target = find(name)
    for saved in [file for known, file in saved_findings(folder) if known == name]:
        if broken := failing_input(target, read_inputs(saved), together=True):
            pipe.send(f"{broken[1]}, as in an earlier run")
            pipe.send(saved)
    done, ends = 0, time.monotonic() + seconds
    for batch in count():
        pipe.send((batch, done))
        inputs = inputs_of(target, seed, batch)
        try:
            target.judge(inputs)
        except Exception as error:  # noqa: BLE001 - what comes out of it is the finding
            data, how = failing_input(target, inputs) or (inputs, f"only as a batch: {error!r}")
            pipe.send(how)
            pipe.send(save_finding(folder, name, batch, data))
            break
        done += len(inputs)
        if time.monotonic() > ends:
            pipe.send((batch, done))
            break
    pipe.send(None)


def _feed_singly(find: Find, name: str, seed: str, batch: int, pipe: Connection) -> None:
    confine()
    target = find(name)
    for place, data in enumerate(inputs_of(target, seed, batch)):
        pipe.send((place, 0))
        failing_input(target, [data])
    pipe.send(None)


def failing_input(
    target: Target, inputs: Sequence[bytes], *, together: bool = False
) -> tuple[Sequence[bytes], str] | None:
    """Return the first input that breaks a promise, and how; None if there is none.

    It is a single input, unless all belong `together`.
    """
    for tried in [inputs] if together else [[data] for data in inputs]:
        try:
            target.judge(tried)
        except Exception as error:  # noqa: BLE001 - what comes out of it is the finding
            return tried, f"{type(error).__name__}: {error}"
    return None
