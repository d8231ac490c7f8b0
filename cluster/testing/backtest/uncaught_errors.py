"""The exceptions in a bot's other tasks. The bot goes on after them, as under asyncio."""

import asyncio
import traceback
from typing import Any, TextIO


class UncaughtErrors:
    """Logs and counts them, also those of tasks that the bot keeps and never awaits."""

    def __init__(self, loop: asyncio.AbstractEventLoop, output: TextIO) -> None:
        self.count = 0
        self.first = ""
        self._output = output
        self._failed: list[asyncio.Task[Any]] = []
        loop.set_exception_handler(
            lambda _, found: self._log(found["message"], found.get("exception"))
        )
        loop.set_task_factory(self._new_task)

    def _new_task(self, loop: Any, work: Any, **options: Any) -> asyncio.Task[Any]:  # noqa: ANN401 - asyncio's
        task = asyncio.Task(work, loop=loop, **options)
        task.add_done_callback(self._note_end)
        return task

    def _note_end(self, task: asyncio.Task[Any]) -> None:
        if _is_unseen(task):
            self._failed = [*filter(_is_unseen, self._failed), task]

    def finish(self) -> None:
        """Report the tasks whose exceptions nobody has asked for."""
        for task in filter(_is_unseen, self._failed):
            self._log("Task exception was never retrieved", task.exception())

    def _log(self, message: str, error: BaseException | None) -> None:
        self.count += 1
        self.first = self.first or (f"{type(error).__name__}: {error}" if error else message)
        self._output.write(f"{message}\n")
        if error is not None:
            traceback.print_exception(error, file=self._output)


def _is_unseen(task: asyncio.Task[Any]) -> bool:
    return task._log_traceback  # noqa: SLF001 - asking in public would count as handling it
