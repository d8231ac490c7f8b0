"""Signs and sends the transactions of one account, for settlers, the claimer and commands.

Nonces come from the newest block each time, so a restart, a reorganisation or a dropped transaction
leaves no gap. A transaction never moves to another nonce here, because then it could run twice.

A node's answer is no promise: Arbitrum's sequencer drops queued transactions without an error. So
a transaction is sent again for as long as a caller waits for its receipt, with a rising tip.
The tip stays while nodes refuse it at once, because no tip ends an outage.
"""

import time
from collections.abc import Sequence
from contextlib import suppress
from typing import Final, NamedTuple

from eth_account.signers.local import LocalAccount

from quorumbook.cluster.runtime.chain import node_errors
from quorumbook.cluster.runtime.chain.data_fee import data_gas
from quorumbook.cluster.runtime.chain.node_errors import TooLargeError, explain_answer
from quorumbook.cluster.runtime.chain.sending.gas_offers import (
    Attempt,
    InsufficientGasFundsError,
    Reserve,
    Terms,
    affordable,
    demanded,
    outbidding,
    repriced,
    spare_for_gas,
)
from quorumbook.cluster.runtime.chain.sending.gas_price import (
    URGENT_TIPS,
    USUAL_TIPS,
    GasPrice,
    Tips,
    bid_before,
    default_fee_max,
    highest_tip_on_demand,
    usual_offer,
)
from quorumbook.cluster.runtime.chain.sending.transactions import (
    Receipt,
    Signed,
    Transaction,
    call_of,
    gas_limits,
    with_spare,
)
from quorumbook.cluster.runtime.chain.steps import (
    Answer,
    Call,
    Concurrent,
    Pause,
    Steps,
    number_of,
    result_of,
)
from quorumbook.cluster.runtime.chain.vault_chain import GasTooExpensiveError, RefusedError
from quorumbook.contracts.json_rpc import NodeError

__all__ = [
    "IN_FLIGHT_MAX",
    "RESEND_S",
    "GasPrice",
    "InsufficientGasFundsError",
    "Receipt",
    "Reserve",
    "Sender",
    "Signed",
    "Transaction",
    "UnknownOutcomeError",
    "with_spare",
]

IN_FLIGHT_MAX: Final = 50
"""Callers send at most so many at once. Ethereum's nodes keep 64 that arrive out of order."""
_LEAST_GAS: Final = 21_000
_LAG_TRIES: Final = 20
_REPLACEMENTS_MAX: Final = 3
_HASHES_KEPT: Final = 10
_FIRST_PAUSE_S: Final = 0.05
_PAUSE_MAX_S: Final = 1.0
RESEND_S: Final = 2.0
"""A transaction without a receipt is first sent again after this time, which then doubles."""
_RESEND_MAX_S: Final = 8.0
_REMEMBERED_S: Final = 120.0
"""For so long, an earlier tip says how busy the chain is."""
_OVERTAKEN_S: Final = 60.0
"""A nonce that is used for so long without our receipt was used by another transaction."""
_URGENT_OVERTAKEN_S: Final = 10.0
"""The guardian's call is then made again. The vault refuses one that has had its effect."""
_LATE_S: Final = 5.0
"""An error that takes so long may come from a node that has waited for room in a block."""
_TIPS_IN_FEE_MAX: Final = 100
"""An operator who raises the limit on fees raises that on tips, too."""


class UnknownOutcomeError(NodeError):
    """A node has not confirmed a transaction, which may be executed all the same."""

    def __init__(self, reason: str, transaction: str) -> None:
        """Continue a sentence that begins with the node's name."""
        super().__init__(f"{reason}; it is not known whether transaction {transaction} is executed")


class _InFlight(NamedTuple):
    attempt: Attempt
    tips: dict[str, int]
    """By hash, of the last transactions with one nonce. A block may take any of them."""
    offered_at: float
    """When its tip was first offered."""
    may_wait: bool = True
    """False if a node has called it too cheap. One provider can say that of each offer."""
    is_refused: bool = False
    """Whether its last copy was turned away for a reason that a higher tip does not change."""

    @property
    def hashes(self) -> list[str]:
        return list(self.tips)


class Sender:
    """One account that pays for gas. Its methods are work for `steps.run` or `steps.run_async`."""

    def __init__(
        self,
        account: LocalAccount,
        fee_max: int | None = None,
        *,
        replaces: bool = True,
        tips: Tips = USUAL_TIPS,
    ) -> None:
        """Offer at most `fee_max` wei for a unit of gas, including its share of the fee for data.

        With `replaces`, it outbids pending transactions of other processes that have this key.
        """
        self.address: Final = account.address
        self._account: Final = account
        self._fee_max: Final = fee_max
        self._replaces: Final = replaces
        self._tips: Final = tips
        self.data_price = 0
        """What the fee for data added to each unit of gas at the last attempt, in wei."""
        self.used_nonces = 0
        """According to the receipts since the last call of `send`."""
        self._chain_id = 0
        self._in_flight: dict[int, _InFlight] = {}
        self._terms = Terms(self.address, 0, 0, 0, 0, len)
        self._next_nonce, self._advanced_at = 0, 0.0
        self._last_tip = 0
        """Of the last transaction that a block has taken, or that has waited for one."""
        self._signed_at, self._resend_s = 0.0, RESEND_S

    @property
    def pending(self) -> dict[int, str]:
        """The last hash of each nonce that was signed, and whose receipt was not returned yet."""
        return {nonce: one.hashes[-1] for nonce, one in self._in_flight.items()}

    @property
    def hashes(self) -> set[str]:
        """All hashes for which a receipt may still be returned."""
        return {name for one in self._in_flight.values() for name in one.hashes}

    def try_calls(self, transactions: Sequence[Transaction]) -> Steps[list[bytes | RefusedError]]:
        """Return what each call would return now, or why it would revert. This costs no gas."""
        found: list[bytes | RefusedError] = []
        for answer in (
            yield [("eth_call", [call_of(self.address, one), "latest"]) for one in transactions]
        ):
            try:
                explain_answer(answer)
                found.append(bytes.fromhex(result_of(answer)[2:]))
            except RefusedError as error:
                found.append(error)
        return found

    def send(
        self, chain_id: int, transactions: Sequence[Transaction], reserve: Reserve = len
    ) -> Steps[dict[int, str]]:
        """Send as many as the ETH and `reserve` allow, in order; return their hashes by nonce.

        They replace this sender's pending transactions. Each is estimated without the others.
        Raises RefusedError, ChainError and NodeError; `receipts` then finds what was sent.
        """
        usual = yield from self._first_attempts(chain_id, transactions, reserve)
        now = time.monotonic()
        earlier = {
            nonce: one.attempt
            for nonce, one in self._in_flight.items()
            if one.may_wait and now < self._signed_at + _REMEMBERED_S
        }
        waited = {n for n in earlier if now >= self._in_flight[n].offered_at + RESEND_S}
        bidding = set[int]() if self._is_refused(self._next_nonce) else waited
        attempts = outbidding(usual, earlier, bidding, self._terms)
        sent = yield from self._send_together(attempts)
        for attempt in attempts:
            if attempt.nonce not in sent:
                sent[attempt.nonce] = yield from self._send_alone(attempt, self._terms)
        return dict(sorted(sent.items()))

    def sign(self, chain_id: int, transactions: Sequence[Transaction]) -> Steps[list[Signed]]:
        """Return transactions for somebody else to post. Raises as `send` does.

        Nobody can raise their offer later, so it allows for as high a base fee as the limits do.
        """
        attempts = yield from self._first_attempts(chain_id, transactions, len)
        terms = self._terms
        if len(affordable(attempts, terms)) < len(attempts):
            cost = sum(one.cost + one.transaction.value for one in attempts)
            raise InsufficientGasFundsError(self.address, terms.balance, cost)
        spare, signed = spare_for_gas(attempts, terms.balance), []
        for one in attempts:
            offer = one.offer._replace(fee=min(one.offer.fee + spare, terms.fee_max))
            signed.append(self._signed(one._replace(offer=offer)))
        return signed

    def _first_attempts(
        self, chain_id: int, transactions: Sequence[Transaction], reserve: Reserve
    ) -> Steps[list[Attempt]]:
        """Read the chain, set the limits, and return what to offer if nothing is in flight."""
        self._chain_id = chain_id
        # The nonce is read before the estimates. If an earlier copy of a call is executed after
        # them, the node refuses the nonce, and no second copy is paid for.
        count, balance, tip, block = yield [
            ("eth_getTransactionCount", [self.address, "latest"]),
            ("eth_getBalance", [self.address, "latest"]),
            ("eth_maxPriorityFeePerGas", []),
            ("eth_getBlockByNumber", ["latest", False]),
        ]
        first = yield from self._after_lag(number_of(count))
        self._in_flight = {nonce: one for nonce, one in self._in_flight.items() if nonce >= first}
        gas = yield from gas_limits(self.address, transactions)
        base_fee = int(result_of(block)["baseFeePerGas"], 16)
        limit = yield from self._limit(transactions, sum(least for _, least in gas), base_fee)
        agreed, ether = number_of(tip), number_of(balance)
        fee_max = default_fee_max(base_fee, agreed, self._tips) if limit is None else limit
        usual = usual_offer(base_fee, agreed, fee_max)
        attempts = [
            Attempt(nonce, one, *limits, usual)
            for nonce, (one, limits) in enumerate(zip(transactions, gas, strict=True), first)
        ]
        on_demand = highest_tip_on_demand(agreed)
        allowed = max(self._tips.most, on_demand, (self._fee_max or 0) // _TIPS_IN_FEE_MAX)
        payable = usual.tip + spare_for_gas(attempts, ether)
        tip_max = max(usual.tip, min(allowed, payable, fee_max - base_fee))
        self._terms = Terms(self.address, ether, fee_max, tip_max, on_demand, reserve)
        self._resend_s, self._next_nonce = RESEND_S, first
        # Beginning at the least each time, a backlog would need three resends for each batch.
        is_recent = time.monotonic() < self._signed_at + _REMEMBERED_S
        first_tip = max(self._tips.first, bid_before(self._last_tip) if is_recent else 0)
        offer = usual.with_tip(max(usual.tip, min(first_tip, tip_max)))
        offer = offer._replace(fee=max(usual.fee, min(offer.fee, fee_max)))
        return [one._replace(offer=offer) for one in attempts]

    def _after_lag(self, count: int) -> Steps[int]:
        """Ask again for a nonce that a receipt shows as used. If it stays, its block is gone."""
        for _ in range(_LAG_TRIES):
            if count >= self.used_nonces:
                break
            yield Pause(_PAUSE_MAX_S / 2)
            (answer,) = yield [("eth_getTransactionCount", [self.address, "latest"])]
            count = number_of(answer)
        self.used_nonces = 0
        return count

    def receipts(self, nonces: Sequence[int] = (), seconds: float = 0) -> Steps[list[Receipt]]:
        """Return each receipt of this sender's transactions once.

        Wait `seconds` for `nonces`, and meanwhile send them again.
        """
        found: list[Receipt] = []
        end, pause = time.monotonic() + seconds, _FIRST_PAUSE_S
        patience = _URGENT_OVERTAKEN_S if self._tips == URGENT_TIPS else _OVERTAKEN_S
        while self._in_flight:
            found += yield from self._new_receipts({one.nonce for one in found})
            missing, now = set(nonces) - {one.nonce for one in found}, time.monotonic()
            if not missing or now >= end:
                break
            if self.is_used(max(missing)) and now >= self._advanced_at + patience:
                break
            yield from self._resend(nonces)
            yield Pause(pause)
            pause = min(1.5 * pause, _PAUSE_MAX_S)
        for one in found:  # Only now, so that a failed request loses none.
            del self._in_flight[one.nonce]
            self.used_nonces = max(self.used_nonces, one.nonce + 1)
        return found

    def is_used(self, nonce: int) -> bool:
        """Return whether a block had a transaction with this nonce at the last look."""
        return nonce < self._next_nonce

    def succeeded(self, transaction: str) -> Steps[bool | None]:
        """Return whether a transaction, or a copy with a higher fee, has succeeded.

        While it is in no block, return None and send it again.
        """
        own = {
            nonce: one.hashes[one.hashes.index(transaction) :]
            for nonce, one in self._in_flight.items()
            if transaction in one.hashes
        }
        names = next(iter(own.values()), [transaction])
        answers = yield [("eth_getTransactionReceipt", [name]) for name in names]
        for name, answer in zip(names, answers, strict=True):
            if receipt := result_of(answer):
                self._note_paid(name)
                return int(receipt["status"], 16) == 1
        yield from self._resend(list(own))
        return None

    def _resend(self, nonces: Sequence[int]) -> Steps[None]:
        """Send the transactions again that no block has, if it is time for that.

        They go one by one, because the sequencer drops a nonce that overtakes the one before it.
        No error is raised: an earlier copy may still be executed, so only a receipt decides.
        """
        if not nonces or time.monotonic() < self._signed_at + self._resend_s:
            return
        self._signed_at = time.monotonic()
        self._resend_s = min(2 * self._resend_s, _RESEND_MAX_S)
        first = base_fee = 0
        with suppress(NodeError):
            count, block = yield [
                ("eth_getTransactionCount", [self.address, "latest"]),
                ("eth_getBlockByNumber", ["latest", False]),
            ]
            first, base_fee = number_of(count), int(result_of(block)["baseFeePerGas"], 16)
        # If a block has taken one meanwhile, the others may only have come out of order.
        bids = first <= self._next_nonce
        if not bids:
            self._next_nonce, self._advanced_at = first, time.monotonic()
        bids = bids and not self._is_refused(self._next_nonce)
        # A call that would now revert is not sent: somebody else may have made it meanwhile.
        with suppress(NodeError, RefusedError):
            for nonce in sorted(one for one in self._in_flight.keys() & nonces if one >= first):
                last = now = self._in_flight[nonce].attempt
                with suppress(NodeError):
                    ((gas, least_gas),) = yield from gas_limits(self.address, [last.transaction])
                    now = last._replace(gas=gas, least_gas=least_gas)
                attempt = repriced(last, now, self._terms, base_fee, bids=bids)
                yield from self._noting(nonce, _ask_once(self._sign(attempt)[1]))

    def _is_refused(self, first: int) -> bool:
        """Return whether the first waiting nonce was turned away. Later ones only wait for it."""
        return first in self._in_flight and self._in_flight[first].is_refused

    def _noting(self, nonce: int, sending: Steps[Answer]) -> Steps[Answer]:
        """Send the transaction that was just signed, and note what comes of it."""
        try:
            answer = yield from sending
        except NodeError as error:
            self._note_answer(nonce, {"error": {"message": str(error)}})
            raise
        self._note_answer(nonce, answer)
        return answer

    def _note_answer(self, nonce: int, answer: Answer) -> None:
        """Note whether a transaction may have waited for room. Only then can a higher tip help."""
        is_late = time.monotonic() >= self._signed_at + _LATE_S
        if node_errors.is_accepted(answer) or node_errors.is_crowded_out(answer):
            has_waited = True
        else:
            has_waited = is_late and not node_errors.is_nonce_used(answer)
        if flight := self._in_flight.get(nonce):
            self._in_flight[nonce] = flight._replace(is_refused=not has_waited)
            if has_waited:
                self._last_tip = flight.attempt.offer.tip

    def _note_paid(self, name: str) -> None:
        """Remember the tip that was enough. Behind a lagging provider, later copies offer more."""
        for one in self._in_flight.values():
            self._last_tip = one.tips.get(name, self._last_tip)

    def _new_receipts(self, known: set[int]) -> Steps[list[Receipt]]:
        (count,) = yield [("eth_getTransactionCount", [self.address, "latest"])]
        wanted = [
            (nonce, name)
            for nonce, one in self._in_flight.items()
            if nonce < number_of(count) and nonce not in known
            for name in one.hashes
        ]
        answers = yield [("eth_getTransactionReceipt", [name]) for _, name in wanted]
        found: dict[int, Receipt] = {}
        for (nonce, name), answer in zip(wanted, answers, strict=True):
            if receipt := result_of(answer):
                self._note_paid(name)
                gas, succeeded = int(receipt["gasUsed"], 16), int(receipt["status"], 16) == 1
                cost = gas * int(receipt["effectiveGasPrice"], 16)
                place = int(receipt["blockNumber"], 16), receipt.get("contractAddress")
                found[nonce] = Receipt(nonce, name, succeeded, cost, receipt["logs"], *place)
        return list(found.values())

    def _limit(
        self, transactions: Sequence[Transaction], gas: int, base_fee: int
    ) -> Steps[int | None]:
        """Return the price at which `gas` costs what the execution alone would at `fee_max`.

        Raises GasTooExpensiveError if only the fee for data puts the current price above that.
        """
        if self._fee_max is None:
            return None
        data = yield from data_gas(self._chain_id, [(one.to, one.data) for one in transactions])
        execution = max(gas - data, _LEAST_GAS)  # The two estimates may be of different blocks.
        self.data_price = base_fee * data // execution
        if base_fee <= self._fee_max < base_fee + self.data_price:
            raise GasTooExpensiveError(
                f"a unit of gas costs {base_fee} wei and {self.data_price} more for data on "
                f"Ethereum, and {self._fee_max} is the most to be offered"
            )
        return self._fee_max * execution // (execution + data)

    def _send_together(self, attempts: Sequence[Attempt]) -> Steps[dict[int, str]]:
        """Return the hashes of those that a node accepts at once.

        Arbitrum has no pool, and may answer only when a block has the transaction, so one after
        the other would be four a second. It keeps a nonce that comes too early for about a second.
        """
        if len(attempts) == 1:
            return {}
        signed = [self._sign(one) for one in attempts]
        answers = yield Concurrent([call for _, call in signed])
        for one, answer in zip(attempts, answers, strict=True):
            self._note_answer(one.nonce, answer)
        return {
            one.nonce: name
            for one, (name, _), answer in zip(attempts, signed, answers, strict=True)
            if node_errors.is_accepted(answer)
        }

    def _send_alone(self, attempt: Attempt, terms: Terms) -> Steps[str]:
        """Send one transaction, with a higher offer or less gas if the node wants that."""
        replacements = 0
        while True:
            name, call = self._sign(attempt)
            answer = yield from self._noting(attempt.nonce, _ask_twice(call, name))
            if node_errors.is_accepted(answer):
                return name
            if node_errors.is_nonce_used(answer):  # Perhaps by this one, whose answer was lost.
                (receipt,) = yield from _ask(("eth_getTransactionReceipt", [name]), name)
                if receipt.get("result"):
                    return name
            if node_errors.is_too_cheap(answer) and self._replaces:
                replacements += node_errors.is_outbid_by_pending(answer)
                cannot_rise = attempt.offer.raised().tip > terms.demanded_tip_max
                if replacements > _REPLACEMENTS_MAX or (replacements and cannot_rise):
                    return name  # Only a tip replaces it, and that rises while the caller waits.
                flight = self._in_flight[attempt.nonce]
                self._in_flight[attempt.nonce], self._last_tip = flight._replace(may_wait=False), 0
                attempt = demanded(attempt, terms)
                continue
            try:
                explain_answer(answer)
            except TooLargeError:
                if attempt.gas == attempt.least_gas:
                    raise
                attempt = attempt._replace(gas=attempt.least_gas)  # It may fit without the spare.
                continue
            reason = f"answers: {answer['error']['message']}"
            if node_errors.is_too_cheap(answer):
                raise NodeError(
                    f"{reason}. The gas price has risen, or another transaction of {self.address} "
                    f"is pending: try again later, unless a block takes {name}"
                )
            raise UnknownOutcomeError(reason, name)

    def _sign(self, attempt: Attempt) -> tuple[str, Call]:
        """Return a transaction's hash and the call that sends it. It is in flight from now on."""
        nonce, name, raw = self._signed(attempt)
        last = self._in_flight.get(nonce)
        others = [one for one in last.tips.items() if one[0] != name] if last else []
        tips = dict([*others, (name, attempt.offer.tip)][-_HASHES_KEPT:])
        self._signed_at = time.monotonic()
        is_repeated = last is not None and last.attempt.offer.tip == attempt.offer.tip
        offered_at = last.offered_at if last and is_repeated else self._signed_at
        self._in_flight[nonce] = _InFlight(attempt, tips, offered_at)
        return name, ("eth_sendRawTransaction", ["0x" + raw.hex()])

    def _signed(self, attempt: Attempt) -> Signed:
        nonce, transaction, gas, _, offer = attempt
        signed = self._account.sign_transaction(
            {
                "type": 2,
                "chainId": self._chain_id,
                "nonce": nonce,
                "to": transaction.to or b"",
                "value": transaction.value,
                "data": transaction.data,
                "gas": gas,
                "maxFeePerGas": offer.fee,
                "maxPriorityFeePerGas": offer.tip,
            }
        )
        return Signed(nonce, signed.hash.to_0x_hex(), bytes(signed.raw_transaction))


def _ask_once(call: Call) -> Steps[Answer]:
    (answer,) = yield [call]
    return answer


def _ask_twice(call: Call, transaction: str) -> Steps[Answer]:
    """Send the same bytes again if the answer is lost. They can be executed only once."""
    try:
        (answer,) = yield [call]
    except NodeError:
        (answer,) = yield from _ask(call, transaction)
    return answer


def _ask(call: Call, transaction: str) -> Steps[list[Answer]]:
    """Ask about a transaction that may have reached the node."""
    try:
        return (yield [call])
    except NodeError as error:
        raise UnknownOutcomeError(str(error), transaction) from error
