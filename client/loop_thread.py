"""The thread in which a blocking client runs its asynchronous one."""

import asyncio
import os
import sys
import threading
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import AsyncIterable, AsyncIterator, Coroutine, Iterator
from types import TracebackType
from typing import Any, Self
from weakref import WeakKeyDictionary

from quorumbook.client.errors import NotConnectedError, WrongContextError
from quorumbook.client.transport.loop_binding import StaysHere, forked
from quorumbook.client.transport.threaded_call import ThreadedCall


class LoopThread(StaysHere, ABC):
    """An event loop in a thread of its own. Other threads wait for what it does for them."""

    def __init__(self) -> None:
        """Start the thread."""
        self._process = os.getpid()
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        # A signal handler may ask or close while its own thread does the same.
        self._closing = threading.RLock()
        self._asking = threading.RLock()
        self._is_closing = False
        self._is_over = False
        self._came: WeakKeyDictionary[AsyncIterable[Any], deque[Any]] = WeakKeyDictionary()
        """What streams have yielded and nobody has got yet: a signal may end the wait for it."""
        self._thread.start()

    @abstractmethod
    async def _close_client(self) -> None:
        """Close the asynchronous client."""

    def run[Result](self, work: Coroutine[Any, Any, Result]) -> Result:
        """Run a coroutine of the asynchronous client and return its result.

        Raises NotConnectedError if the client is closed, and WrongContextError if it cannot run
        here. A KeyboardInterrupt or another exception of a signal handler cancels the coroutine; a
        command may have been sent by then.
        """
        why_not = self._why_not_here()
        if why_not:
            work.close()
            raise WrongContextError(why_not)
        with self._asking:  # Nobody would ever answer what comes behind the end.
            if self._is_over:
                work.close()
                raise NotConnectedError("the client was closed: make a new one")
            asked = ThreadedCall(self._loop, work)
        try:
            return asked.result()
        except BaseException:
            asked.cancel()  # Does nothing if it was the work that failed.
            raise

    def _why_not_here(self) -> str:
        if os.getpid() != self._process:
            return forked(self._process)
        if threading.current_thread() is self._thread:
            return (
                "this is the client's own thread, which would wait for itself: a callback, "
                "`on_gap` say, has to leave this call to another thread"
            )
        if sys.is_finalizing():
            return "the interpreter is ending: use and close the client before, or with `atexit`"
        return ""

    def iterate[Result](self, stream: AsyncIterable[Result]) -> Iterator[Result]:
        """Yield the items of a subscription or of another asynchronous iterator.

        After an interruption, you can iterate over the subscription again: it goes on where it
        stopped.
        """
        items = aiter(stream)
        came: deque[Result] = self._came.setdefault(stream, deque())
        while True:
            if not came and not self.run(_take(items, came)):
                return
            try:
                item = came.popleft()
            except IndexError:  # Another thread has it.
                continue
            yield item

    def close(self) -> None:
        """Log out and end the thread. Closing twice does no harm.

        In a forked child process this does nothing, because the connections belong to the parent.
        """
        if os.getpid() != self._process:
            return
        with self._closing:
            if self._is_over or self._is_closing:
                return
            self._is_closing = True
            try:
                self.run(self._close_client())
            finally:
                self._is_closing = False
            with self._asking:
                self._is_over = True
            ThreadedCall(self._loop, _end_others()).result()
            self._stop()

    def _stop(self) -> None:
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    def __enter__(self) -> Self:
        """Return the open client."""
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Close."""
        self.close()


async def _take[Result](stream: AsyncIterator[Result], came: deque[Result]) -> bool:
    """Append the next item to `came`; tell whether there was one."""
    try:
        came.append(await anext(stream))
    except StopAsyncIteration:
        return False
    return True


async def _end_others() -> None:
    """End what other threads still wait for: behind this nobody would tell them anything."""
    others = [task for task in asyncio.all_tasks() if task is not asyncio.current_task()]
    for task in others:
        task.cancel()
    await asyncio.gather(*others, return_exceptions=True)
    await asyncio.get_running_loop().shutdown_asyncgens()
