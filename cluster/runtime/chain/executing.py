"""Sends the transactions of a command, and waits until blocks have them."""

import re
import time
from collections.abc import Sequence
from functools import partial
from typing import Final
from weakref import WeakKeyDictionary

from eth_account.signers.local import LocalAccount
from web3 import Web3

from quorumbook.cluster.runtime.chain.sender import (
    IN_FLIGHT_MAX,
    Receipt,
    Sender,
    Transaction,
    UnknownOutcomeError,
)
from quorumbook.cluster.runtime.chain.sending.gas_price import URGENT_TIPS, USUAL_TIPS, Tips
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.contracts.deploy import DeploymentRefusedError
from quorumbook.contracts.json_rpc import NodeError

RECEIPT_SECONDS: Final = 120
URGENT_SECONDS: Final = 1_200
"""A guardian must not have to repeat a command while a thief's withdrawals become due."""
UNCONFIRMED_SECONDS: Final = 10
"""The wait for a transaction whose nonce is used, or that its account cannot pay for."""
_PAUSE_SECONDS: Final = 0.5
_LASTING: Final = re.compile("nonce (is )?too low|oldnonce|insufficient funds", re.IGNORECASE)
_used_nonces: Final = WeakKeyDictionary[Web3, dict[str, int]]()
"""By connection and account, because a command may call `execute` several times."""


def execute(
    web3: Web3,
    sender: LocalAccount,
    transactions: Sequence[Transaction],
    *,
    may_fail: bool = False,
    tips: Tips = USUAL_TIPS,
) -> list[Receipt]:
    """Send transactions in order, and return their receipts, with `may_fail` also of failed ones.

    With the guardian's tips, they replace pending ones, and are sent for longer. One that is
    replaced itself is sent again after the others, so none may depend on another.
    Raises DeploymentRefusedError, RefusedError, ChainError, NodeError.
    """
    # A person's key may have pending transactions of other programs.
    is_urgent = tips == URGENT_TIPS
    own = Sender(sender, replaces=is_urgent, tips=tips)
    chain_id, seconds = web3.eth.chain_id, URGENT_SECONDS if is_urgent else RECEIPT_SECONDS
    used = _used_nonces.setdefault(web3, {})
    own.used_nonces = used.get(own.address, 0)
    receipts: list[Receipt] = []
    send = partial(_send_some, web3, own, chain_id, may_repeat=is_urgent)
    try:
        while left := transactions[len(receipts) :]:
            some, end = left[:IN_FLIGHT_MAX], time.monotonic() + seconds
            for one, first in zip(some, send(some, seconds), strict=False):
                found = first
                while found is None:
                    found = send([one], end - time.monotonic())[0]
                receipts.append(found)
            used[own.address] = own.used_nonces
            for one, receipt in zip(transactions, receipts, strict=False):
                if not receipt.succeeded and not may_fail:
                    who = one.to or "the constructor"
                    raise DeploymentRefusedError(f"{who} refused transaction {receipt.transaction}")
    except UnknownOutcomeError as error:
        others = [one for one in own.pending.values() if one not in str(error)]
        raise DeploymentRefusedError(
            f"the node {error}. Look it up before you repeat the command"
            + (f". Also sent: {', '.join(others)}" if others else "")
        ) from error
    except NodeError as error:
        sent = [*(one.transaction for one in receipts), *own.pending.values()]
        if transactions[1:] and (others := [one for one in sent if one not in str(error)]):
            # The error keeps its class, on which callers depend.
            error.args = (f"{error}. Already sent: {', '.join(others)}",)
        raise
    except KeyboardInterrupt as error:
        if not own.pending:
            raise
        raise DeploymentRefusedError(
            f"interrupted after sending {', '.join(own.pending.values())}. Look it up before you "
            "repeat the command"
        ) from error
    return receipts


def _send_some(
    web3: Web3,
    sender: Sender,
    chain_id: int,
    transactions: Sequence[Transaction],
    seconds: float,
    *,
    may_repeat: bool,
) -> list[Receipt | None]:
    """Send the first transactions, and return their receipts. Raises UnknownOutcomeError.

    With `may_repeat`, None stands for one whose nonce another transaction has used.
    """
    try:
        sent = run(sender.send(chain_id, transactions), web3)
    except UnknownOutcomeError as error:
        if _LASTING.search(str(error)):
            seconds = min(seconds, UNCONFIRMED_SECONDS)
        try:  # A provider may have passed them on, and lost only its answer.
            return _await_all(web3, sender, sender.pending, seconds, may_repeat=may_repeat)
        except UnknownOutcomeError:
            raise error from None
    return _await_all(web3, sender, sent, seconds, may_repeat=may_repeat)


def _await_all(
    web3: Web3, sender: Sender, sent: dict[int, str], seconds: float, *, may_repeat: bool
) -> list[Receipt | None]:
    """Wait for transactions, also while no provider answers. Raises UnknownOutcomeError."""
    began = time.monotonic()
    end = began + seconds
    receipts: list[Receipt] | None = None
    while receipts is None:
        try:
            receipts = run(sender.receipts(list(sent), end - time.monotonic()), web3)
        except NodeError as error:
            if time.monotonic() >= end:
                raise UnknownOutcomeError(str(error), sender.pending[min(sent)]) from error
            time.sleep(_PAUSE_SECONDS)
    found = {one.nonce: one for one in receipts}
    missing = sent.keys() - found.keys()
    if missing and not (may_repeat and sender.is_used(max(missing))):
        reason = f"has no receipt after {time.monotonic() - began:.0f} s"
        raise UnknownOutcomeError(reason, sender.pending[min(missing)])
    return [found.get(nonce) for nonce in sorted(sent)]
