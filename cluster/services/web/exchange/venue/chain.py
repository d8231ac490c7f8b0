"""A node of the vault's chain, as far as the web process needs one."""

import asyncio
import math
from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, Final
from weakref import WeakValueDictionary

import structlog

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.lookups.batch_transactions import (
    BatchTransaction,
    find_transactions,
)
from quorumbook.cluster.runtime.chain.lookups.freeze import Freeze, confirming_urls, read_freeze
from quorumbook.cluster.runtime.chain.relaying import Token
from quorumbook.cluster.runtime.chain.steps import Steps, run_async
from quorumbook.cluster.services.web.exchange.venue import contract_wallets
from quorumbook.cluster.services.web.exchange.venue.relayer import RelayerClient
from quorumbook.cluster.services.web.exchange.venue.vault_queue import FollowedQueue
from quorumbook.cluster.services.web.settings.web_settings import ChainSettings
from quorumbook.cluster.services.web.transport.fairness.metering import current_step
from quorumbook.cluster.services.web.transport.fairness.shares import Quota, Share
from quorumbook.cluster.services.web.transport.http.problems import REFUSED, Problem
from quorumbook.config import clocks
from quorumbook.config.executors import new_executor
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.wallet.keccak import keccak

if TYPE_CHECKING:
    from quorumbook.contracts.node_provider import NodeProvider

_log = structlog.get_logger()
ANSWER_SECONDS: Final = 8.0
"""Includes the wait for a thread. The page waits for ten seconds."""
_THREADS_MAX: Final = 8
_RETRY_MS: Final = 2_000
_TRANSACTIONS_KEPT: Final = 50_000
_UNFINAL_SECONDS: Final = 60.0
_WORD_SIZE: Final = 32


class ChainError(Problem):
    """The chain's node gave no usable answer."""

    def __init__(self, reason: str) -> None:
        """Continue the sentence "the chain's node ..."."""
        message = f"the chain's node {reason}"
        super().__init__(
            503, "chain_unavailable", message, status=REFUSED, retry_after_ms=_RETRY_MS
        )


class Chain:
    """Asks a node, in threads of its own: while it is slow, logins and orders go on."""

    def __init__(self, settings: ChainSettings, *, is_logged: bool = True) -> None:
        """Connect with the first request."""
        from quorumbook.contracts.node_provider import NodeProvider  # web3 is slow to import.
        from quorumbook.contracts.providers.provider_list import ProviderList

        self.settings: Final = settings
        self._usdc = settings.usdc
        self._is_logged = is_logged
        self._delay: int | None = None
        self._token: Token | None = None
        self._transactions: dict[int, tuple[float, BatchTransaction]] = {}
        """By batch, with the time until which each may be used."""
        self._threads = new_executor(_THREADS_MAX, "chain")
        providers = ProviderList(settings.url, agree=settings.agree, tries=2)
        # A silent provider must leave time for the next.
        seconds = ANSWER_SECONDS if len(providers.health) == 1 else ANSWER_SECONDS / 3
        self._provider = NodeProvider(providers, seconds)
        self._confirming = NodeProvider(providers, seconds, needs_two=True)
        self._seconds: Final = seconds
        self._of_two_companies: NodeProvider | None = None
        self._is_failing = False
        self._checking: WeakValueDictionary[Share, asyncio.Lock] = WeakValueDictionary()
        self.queue: Final = FollowedQueue(self.run, saves_calls=not settings.is_development)
        self.relayer: Final = RelayerClient(settings.relayer) if settings.relayer else None

    async def ask(self, method: str, *parameters: object) -> Any:  # noqa: ANN401 - whatever a node answers
        """Return the result of one call. Raises ChainError."""
        (result,) = await self._ask_all([(method, parameters)])
        return result

    async def run[Result](self, steps: Steps[Result]) -> Result:
        """Return the result of some work with the node. Raises ChainError."""
        from quorumbook.contracts.json_rpc import NodeError

        try:
            result = await run_async(steps, self._send)
        except NodeError as error:
            raise self.failure(str(error)) from error
        self._is_failing = False
        return result

    async def freeze(self, vault: VaultRecord) -> Freeze | None:
        """Return the vault's freeze if two companies' providers show it. Raises ChainError."""
        from quorumbook.contracts.json_rpc import NodeError
        from quorumbook.contracts.node_provider import NodeProvider
        from quorumbook.contracts.providers.provider_list import ProviderList

        if self._of_two_companies is None:
            if not (urls := confirming_urls([self.settings.url], vault.chain_id)):
                return None
            providers = ProviderList(" ".join(urls), agree=True, tries=2)
            self._of_two_companies = NodeProvider(providers, self._seconds, needs_two=True)
        send = partial(self._send, through=self._of_two_companies)
        try:
            return await run_async(read_freeze(vault.address, vault.version), send)
        except NodeError as error:
            raise self.failure(str(error)) from error

    async def usdc(self, vault: bytes) -> str:
        """Return the address of the USDC that a vault takes. Raises ChainError."""
        if not self._usdc:
            (word,) = await self.call(vault, [keccak(b"usdc()")[:4]])
            if len(word) != _WORD_SIZE:
                raise self.failure("has no vault at the vault's address")
            self._usdc = checksummed(word[-20:])
        return self._usdc

    async def is_vaults_token(self, token: Token, chain_id: int, vault: bytes) -> bool:
        """Return whether a domain for signatures is that of a vault's USDC. Raises ChainError."""
        if (token.chain_id, "0x" + token.address.hex()) != (
            chain_id,
            (await self.usdc(vault)).lower(),
        ):
            return False
        if token != self._token:
            (separator,) = await self.call(token.address, [keccak(b"DOMAIN_SEPARATOR()")[:4]])
            self._token = token if separator == token.separator() else None
        return token == self._token

    async def transactions(
        self, vault: VaultRecord, batches: Sequence[int]
    ) -> dict[int, BatchTransaction]:
        """Return the transactions of some batches, mostly from memory. Raises ChainError."""
        known, now = self._transactions, clocks.monotonic()
        found = {one: known[one][1] for one in batches if one in known and now < known[one][0]}
        if missing := [one for one in batches if one not in found]:
            for batch, sent in (await self.run(find_transactions(vault.address, missing))).items():
                found[batch] = sent
                known[batch] = math.inf if batch <= vault.final else now + _UNFINAL_SECONDS, sent
        while len(known) > _TRANSACTIONS_KEPT:
            del known[next(iter(known))]
        return found

    async def withdrawal_delay(self, vault: bytes) -> int:
        """Return for how many seconds a vault keeps a withdrawal. Raises ChainError."""
        if self._delay is None:
            (word,) = await self.call(vault, [keccak(b"WITHDRAWAL_DELAY()")[:4]])
            if len(word) != _WORD_SIZE:
                raise self.failure("has no vault at the vault's address")
            self._delay = int.from_bytes(word, "big")
        return self._delay

    async def is_valid_signature(self, wallet: bytes, digest: bytes, signature: bytes) -> bool:
        """Return whether a contract wallet has signed a digest (ERC-1271 and ERC-6492).

        Raises ChainError if the node cannot tell, and Problem after too many wrong signatures.
        """
        meter = current_step.meter
        if meter is None:
            return await self._check_signature(wallet, digest, signature)
        # One at a time, so that many contract wallets at one address are not taken for failures.
        turn = self._checking.setdefault(meter.share, asyncio.Lock())
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                await turn.acquire()
        except TimeoutError as error:
            raise ChainError("does not answer in time") from error
        try:
            meter.share.take(Quota.FAILED_SIGNATURES)
            is_valid = await self._check_signature(wallet, digest, signature)
        finally:
            turn.release()
        if is_valid:
            meter.share.give_back(Quota.FAILED_SIGNATURES)
        return is_valid

    async def _check_signature(self, wallet: bytes, digest: bytes, signature: bytes) -> bool:
        for check in contract_wallets.checks(wallet, digest, signature):
            outputs = await self._outputs(check, "latest", needs_two=True)
            if any(len(one) != contract_wallets.OUTPUT_SIZE for one in outputs):
                raise self.failure("does not run calls without a recipient")
            if contract_wallets.is_accepted(outputs):
                return True
        return False

    async def call(self, to: bytes, inputs: Sequence[bytes], block: str = "latest") -> list[bytes]:
        """Return what a contract returns for each input, as of a block. Raises ChainError."""
        calls = [{"to": "0x" + to.hex(), "data": "0x" + one.hex()} for one in inputs]
        return await self._outputs(calls, block)

    def failure(self, reason: str) -> ChainError:
        """Return the error for a caller, and log the reason once per outage."""
        if self._is_logged and not self._is_failing:
            _log.warning("chain_unavailable", reason=reason)
        self._is_failing = True
        # The reason can describe the operator's plan with a provider.
        return ChainError(reason if self.settings.is_development else "is unavailable: try again")

    async def _outputs(
        self, calls: Sequence[dict[str, str]], block: str, *, needs_two: bool = False
    ) -> list[bytes]:
        results = await self._ask_all(
            [("eth_call", (one, block)) for one in calls], needs_two=needs_two
        )
        try:
            return [bytes.fromhex(one.removeprefix("0x")) for one in results]
        except (AttributeError, ValueError) as error:
            raise self.failure("answers a call with something other than bytes") from error

    async def _ask_all(self, calls: list[Any], *, needs_two: bool = False) -> list[Any]:
        answers = await self._send(calls, self._confirming if needs_two else None)
        for answer in answers:
            if "error" in answer:
                raise self.failure(f"answers: {answer['error']['message']}")
        self._is_failing = False
        return [answer["result"] for answer in answers]

    async def _send(self, calls: list[Any], through: NodeProvider | None = None) -> Any:  # noqa: ANN401 - whatever a node answers
        from quorumbook.contracts.json_rpc import NodeError

        meter = current_step.meter
        if meter is not None and not self.settings.is_development:
            for share in filter(None, (meter.wallet, meter.share)):
                share.take(Quota.CHAIN_CALLS, len(calls))
        loop = asyncio.get_running_loop()
        try:
            async with asyncio.timeout(ANSWER_SECONDS):
                send = (through or self._provider).make_batch_request
                return await loop.run_in_executor(self._threads, send, calls)
        except TimeoutError as error:
            raise self.failure("does not answer in time") from error
        except NodeError as error:
            raise self.failure(str(error)) from error
