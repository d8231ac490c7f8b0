"""Runs a bot's Python file, unchanged, on a test exchange."""

import asyncio
import atexit
import os
import runpy
import sys
import time
from collections.abc import Callable, Coroutine, Mapping, Sequence
from contextlib import ExitStack, redirect_stderr, redirect_stdout
from pathlib import Path
from threading import get_ident
from typing import Any, NoReturn, TextIO
from unittest.mock import patch

from quorumbook.cluster.testing.world import refuse_connections

Runner = Callable[[Coroutine[Any, Any, Any]], Any]
_LAST_GUARDS: list[ExitStack] = []


def run_program(
    file: Path, words: Sequence[str], variables: Mapping[str, str], run: Runner, output: TextIO
) -> None:
    """Run a file as `python FILE WORDS` would, with `run` in the place of `asyncio.run`."""

    def run_there(main: Coroutine[Any, Any, Any], **_: object) -> Any:  # noqa: ANN401 - the bot's
        return run(main)

    def sleep(seconds: float) -> None:
        if get_ident() == thread and asyncio._get_running_loop() is None:  # noqa: SLF001 - the public one raises
            run(asyncio.sleep(seconds))
        else:
            usual_sleep(seconds)

    thread, usual_sleep = get_ident(), time.sleep
    with ExitStack() as ending:
        # The last handler runs first, so the bot's own cannot cancel or hedge on a real exchange.
        ending.callback(atexit.register, lambda: _LAST_GUARDS.append(refuse_connections()))
        ending.enter_context(patch.object(time, "sleep", sleep))
        ending.enter_context(patch.dict(os.environ, variables))
        ending.enter_context(patch.object(sys, "argv", [str(file), *words]))
        ending.enter_context(patch.object(sys, "path", [str(file.resolve().parent), *sys.path]))
        ending.enter_context(redirect_stdout(output))
        ending.enter_context(redirect_stderr(output))
        for name in ("asyncio.run", "uvloop.run"):
            ending.enter_context(patch(name, run_there))
        # A real loop would wait for a clock that stands still, and could reach a real exchange.
        for module in ("asyncio", "asyncio.events", "uvloop"):
            ending.enter_context(patch(f"{module}.new_event_loop", _refuse_loop))
        runpy.run_path(str(file), run_name="__main__")


def _refuse_loop() -> NoReturn:
    raise RuntimeError("in a backtest, start the bot with asyncio.run: it gets a virtual loop")
