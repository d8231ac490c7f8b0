"""The text of a login is checked in linear time, and only up to its greatest length."""

import asyncio
import time

import pytest

from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.server_key import ServerKey
from quorumbook.cluster.services.web.users.login.wallet_login import (
    MESSAGE_CHARACTERS_MAX,
    check_answer,
    make_challenge,
)
from tests.support.web.browser import Wallet

KEY = ServerKey(bytes(32))
WALLET = Wallet(bytes(31) + b"\1")
ADDRESS = bytes.fromhex(WALLET.address[2:])


@pytest.mark.parametrize("times", [20, 3_000])
def test_a_text_that_repeats_the_lines_of_a_challenge_is_rejected(times: int) -> None:
    """A pattern that backtracks would need hours for the longer text, and the test would hang."""
    text = "a wants you x" + f"\n0x{'1' * 40}\n" * times + "\nURI: http://localhost\n" * times
    with pytest.raises(Problem) as raised:
        asyncio.run(check_answer(KEY, text, "00", 1, None))
    assert (raised.value.code, raised.value.field) == ("field_invalid", "message")


def test_the_longest_real_challenge_is_accepted() -> None:
    origin = f"https://{'.'.join(['a' * 62] * 4)}:65535"
    terms = (KEY, ADDRESS, origin, 1 << 63, "0" * 16, int(time.time()))
    text = make_challenge(*terms, site="Börse").message  # The domain replaces this name.
    assert len(text) < MESSAGE_CHARACTERS_MAX
    signed = asyncio.run(check_answer(KEY, text, WALLET.sign(text), 1 << 63, None, site="Börse"))
    assert signed.address == ADDRESS
