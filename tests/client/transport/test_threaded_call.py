"""Calls from one thread to an event loop in another."""

import asyncio
from concurrent.futures import CancelledError

import pytest

from quorumbook.client.transport.threaded_call import ThreadedCall


def test_call_to_a_closed_loop_is_cancelled() -> None:
    loop = asyncio.new_event_loop()
    loop.close()

    with pytest.raises(CancelledError):
        ThreadedCall(loop, asyncio.sleep(0)).result()
