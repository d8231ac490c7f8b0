"""Sends deposits and transfers that wallets have signed, and pays their gas.

The signature fixes amount and recipient, so the relayer can only send a payment or not.
"""

import time
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Final

import structlog

from quorumbook.cluster.runtime.chain.node_errors import explain_answer
from quorumbook.cluster.runtime.chain.relaying import (
    Authorization,
    ChainState,
    Obstacle,
    Progress,
    SendRequest,
    Terms,
    TermsRequest,
    Token,
    contract_call,
    read_state,
    usdc_interface,
)
from quorumbook.cluster.runtime.chain.sender import InsufficientGasFundsError, Sender, Transaction
from quorumbook.cluster.runtime.chain.steps import Steps, number_of, result_of, run
from quorumbook.cluster.runtime.chain.vault_chain import GasTooExpensiveError, RefusedError
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.services.settlement.claimer.budget import Budget
from quorumbook.cluster.services.settlement.claimer.relay_limits import RelayCounts
from quorumbook.cluster.services.settlement.claimer.relay_queue import Job, RelayQueue
from quorumbook.cluster.services.settlement.claimer.sender import RECEIPT_SECONDS, BudgetUsedError
from quorumbook.contracts import deploy

RELAY_GAS: Final = 200_000
"""About what a first deposit takes. A transfer takes half."""
READ_SECONDS: Final = 15
"""Between two readings of the chain's time and the price of gas."""
RETRY_SECONDS: Final = 10
VALID_SECONDS_MAX: Final = 900
_RESERVED: Final = 3
"""A transaction counts at its highest cost before it is sent: up to so many usual ones."""
_COST_MAX: Final = 10
"""Usual costs. A wallet that gets code after the check could otherwise use a block's gas."""
_ROUND_SECONDS: Final = 5
"""After so long, claims have their turn again."""
_VERSIONS: Final = ("2", "1")
"""Of USDC's domain: Circle's, and that of development chains."""
_NO_GAS: Final = Obstacle("relay_budget_used", "the exchange pays for no more gas today")
_TOO_COSTLY: Final = Obstacle("relay_refused", "its gas would cost too much: try again")
_TOO_LONG: Final = Obstacle("authorization_invalid", "a signature may last 15 minutes at most")
_NOT_SIGNED: Final = Obstacle("signature_invalid", "the wallet has not signed this")
_REFUSALS: Final = {
    "IsPaused": "the vault is paused",
    "IsFrozen": "the vault is frozen",
    "IsLeaving": "this account waits for its exit",
    "TooLittle": "the amount is below the vault's minimum",
}
_log = structlog.get_logger()


class NotReadyError(Exception):
    """The relayer cannot say anything about a payment now."""


@dataclass
class RelayerStatus:
    """What the relayer has done, and what it has last seen."""

    trouble: str = ""
    relays_left: int = 0
    """How many more deposits today's budget and the balance pay, at the present price of gas."""
    relays: Counter[str] = field(default_factory=lambda: Counter(done=0, failed=0, reverted=0))


class Relayer:
    """`terms` and `submit` are for any thread; `relay_due` is for the one that also claims."""

    def __init__(
        self,
        key: bytes,
        budget: Budget,
        counts: RelayCounts,
        clock: Callable[[], float] = time.monotonic,
        *,
        kept: int = 0,
    ) -> None:
        """Pay with the account of `key`, within its own budget. `kept` wei stay for claims."""
        self._kept: Final = kept
        self._usual_cost = 0
        self.status: Final = RelayerStatus()
        self.budget: Final = budget
        self._sender: Final = Sender(deploy.local_account(key))
        self._counts, self._clock = counts, clock
        self._queue: Final = RelayQueue(clock)
        self._token: Token | None = None
        self._vault = b""
        self._ahead = 0
        """Seconds by which a development chain is ahead of this machine."""
        self._read_at: float | None = None
        self._is_off = False

    def terms(self, request: TermsRequest) -> Terms:
        """Return what the relayer would do for a wallet. Raises NotReadyError."""
        if self._token is None or self.status.trouble:
            raise NotReadyError
        return self._terms(self._token, request.wallet, request.network)

    def submit(self, request: SendRequest) -> Progress:
        """Take a payment, or return how far it is. Raises NotReadyError."""
        if self._token is None:
            raise NotReadyError
        if not request.authorization.is_signed(self._token, request.signature):
            return Progress("failed", _NOT_SIGNED)
        progress = self._queue.add(request.authorization.digest(self._token), request)
        if self.status.trouble and progress.state in {"waiting", "sent"}:
            raise NotReadyError  # It stays in the queue, but nobody should expect it soon.
        return progress

    def relay_due(self, vault: VaultReader) -> bool:
        """Work on the payments that wait; return whether the chain was asked.

        Raises ChainError, and the errors of a chain node. The payments then go on waiting.
        """
        jobs, began = self._queue.due(), self._clock()
        is_due = self._read_at is None or began >= self._read_at + READ_SECONDS
        if is_due:
            self._read_at = began
            self._read(vault)
            began = self._clock()  # A slow provider must not use up the time for payments.
        for job in jobs:
            if self._token is None or self._clock() > began + _ROUND_SECONDS:
                break
            job.due_at = self._clock() + RETRY_SECONDS
            if outcome := self._advance(vault, self._token, job):
                self._finish(job, outcome)
        return is_due or bool(jobs)

    def _terms(self, token: Token, wallet: bytes, network: str) -> Terms:
        now = time.time()
        obstacle = self._counts.obstacle(wallet, network, now)
        obstacle = obstacle or (None if self.status.relays_left >= _RESERVED else _NO_GAS)
        return Terms(
            token, self._vault, int(now) + self._ahead, self._counts.limits.least, obstacle
        )

    def _read(self, vault: VaultReader) -> None:
        self._collect(vault)  # Of transactions that a block took late.
        run(self._read_gas(), vault.web3)
        if self._token is None:
            self._vault = bytes.fromhex(vault.vault[2:])
            usdc = bytes.fromhex(vault.call("usdc")[2:])
            self._token = run(_read_token(usdc, vault.chain_id), vault.web3)
        if self._token is None:
            self.status.relays_left = 0
            if not self._is_off:
                _log.warning("relayer_off", reason="the vault's USDC lacks the calls of EIP-3009")
        self._is_off = self._token is None

    def _read_gas(self) -> Steps[None]:
        block, balance, price = yield [
            ("eth_getBlockByNumber", ["latest", False]),
            ("eth_getBalance", [self._sender.address, "latest"]),
            ("eth_gasPrice", []),
        ]
        now = time.time()
        self._ahead = max(0, int(result_of(block)["timestamp"], 16) - int(now))
        wei = min(self.budget.daily - self.budget.spent(now), number_of(balance) - self._kept)
        self._usual_cost = RELAY_GAS * max(1, number_of(price))
        self.status.relays_left = max(0, wei) // self._usual_cost

    def _advance(self, vault: VaultReader, token: Token, job: Job) -> Progress | None:
        """Return the outcome of a payment; None if it is not known yet.

        Anybody may copy the signature from a transaction. Then only its use or end is an outcome.
        """
        one, was_sent = job.request.authorization, self._counts.was_sent(job.digest)
        state = self._state(vault, token, one)
        if outcome := state.outcome(one, job.progress.transaction):
            return outcome
        if was_sent:
            job.progress = Progress("sent", transaction=job.progress.transaction)
        elif obstacle := self._obstacle(token, job.request, state):
            return Progress("failed", obstacle)
        if job.has_reverted:
            return None
        obstacle = self._send(vault, token, job)
        # Also after a refusal: somebody else may have sent it a moment ago.
        outcome = self._state(vault, token, one).outcome(one, job.progress.transaction)
        if outcome is None and obstacle and not self._counts.was_sent(job.digest):
            return Progress("failed", obstacle)
        return outcome

    def _state(self, vault: VaultReader, token: Token, one: Authorization) -> ChainState:
        return run(read_state(token.address, self._vault, one), vault.web3)

    def _obstacle(self, token: Token, request: SendRequest, state: ChainState) -> Obstacle | None:
        one = request.authorization
        terms = self._terms(token, one.wallet, request.network)
        if one.valid_before > terms.time + VALID_SECONDS_MAX:
            return _TOO_LONG
        return state.obstacle(one, terms)

    def _send(self, vault: VaultReader, token: Token, job: Job) -> Obstacle | None:
        """Send a payment and wait a while for its block; return why it was not sent."""
        request, one = job.request, job.request.authorization

        def reserve(costs: Mapping[int, int]) -> int:
            now = time.time()
            if max(costs.values()) > _COST_MAX * self._usual_cost:
                raise GasTooExpensiveError
            if not self.budget.reserve(costs, now):
                raise BudgetUsedError
            self.status.relays_left = max(0, self.status.relays_left - 1)
            self._counts.add(job.digest, one.wallet, request.network, one.valid_before, now)
            job.progress = Progress("sent")
            return 1

        sending = self._sender.send(vault.chain_id, [_transaction(vault, token, request)], reserve)
        try:
            sent = run(sending, vault.web3)
        except RefusedError as error:  # By the estimate, which costs nothing.
            reason = _REFUSALS.get(error.name, f"the chain refuses it: {error.name}")
            return Obstacle("relay_refused", reason)
        except GasTooExpensiveError:
            return _TOO_COSTLY
        except BudgetUsedError, InsufficientGasFundsError:
            self.status.relays_left = 0
            return _NO_GAS
        earlier = self._sender.hashes - set(sent.values())
        for transaction, succeeded in self._collect(vault, *sent).items():
            if transaction not in earlier:  # It is this one, or its copy with a higher fee.
                job.has_reverted = not succeeded
                job.progress = Progress("sent", transaction=transaction if succeeded else None)
        return None

    def _collect(self, vault: VaultReader, *nonces: int) -> dict[str, bool]:
        """Count what transactions have cost; return by hash whether each has succeeded."""
        receipts = run(self._sender.receipts(nonces, RECEIPT_SECONDS), vault.web3)
        self.budget.settle({one.nonce: one.cost for one in receipts})
        self.status.relays["reverted"] += sum(not one.succeeded for one in receipts)
        return {one.transaction: one.succeeded for one in receipts}

    def _finish(self, job: Job, outcome: Progress) -> None:
        self._queue.finish(job, outcome)
        self.status.relays[outcome.state] += 1
        one = job.request.authorization
        _log.info(
            "payment_relayed" if outcome.state == "done" else "payment_not_relayed",
            wallet="0x" + one.wallet.hex(),
            is_deposit=one.is_deposit,
            amount=one.amount,
            transaction=outcome.transaction,
            reason=outcome.obstacle and outcome.obstacle.code,
        )


def _read_token(usdc: bytes, chain_id: int) -> Steps[Token | None]:
    """Return the domain of a USDC; None if it has none, or takes no authorizations."""
    interface = usdc_interface()
    answers = yield [
        contract_call(usdc, interface.call("name")),
        contract_call(usdc, interface.call("DOMAIN_SEPARATOR")),
        contract_call(usdc, interface.call("authorizationState", usdc, bytes(32))),
    ]
    try:
        for answer in answers:
            explain_answer(answer)
    except RefusedError:
        return None
    name, separator, _ = (bytes.fromhex(result_of(one)[2:]) for one in answers)
    tokens = (Token(interface.result("name", name)[0], one, chain_id, usdc) for one in _VERSIONS)
    return next((one for one in tokens if one.separator() == separator), None)


def _transaction(vault: VaultReader, token: Token, request: SendRequest) -> Transaction:
    one, signature = request.authorization, request.signature
    rest = (one.amount, 0, one.valid_before, one.nonce, signature[64], signature[:32])
    if one.is_deposit:
        call = vault_interface(vault.version).call
        data = call("depositWithAuthorization", one.wallet, *rest, signature[32:64])
        return Transaction(vault.vault, data)
    call = usdc_interface().call
    data = call("transferWithAuthorization", one.wallet, one.to, *rest, signature[32:64])
    return Transaction(deploy.address("0x" + token.address.hex()), data)
