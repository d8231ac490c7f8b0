"""Pays rewards into a vault, and finds all such payments again.

A payment is a call of `deposit` with a mark behind its arguments, which the vault ignores. So the
chain alone says what an owner was paid, by whichever wallet. Somebody else who adds the mark has
paid the owner just the same.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.event_search import Event, EventSearch
from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.cluster.runtime.chain.relaying import contract_call, usdc_interface
from quorumbook.cluster.runtime.chain.rpc_nodes import BadNodeError, RpcNodes, View, output_of
from quorumbook.cluster.runtime.chain.sender import Reserve, Sender, Transaction
from quorumbook.cluster.runtime.chain.steps import Steps, number_of, run_async
from quorumbook.cluster.runtime.chain.vault_chain import DEPOSITED, ChainError, Depth, RefusedError
from quorumbook.cluster.runtime.chain.vault_history import ENTERED
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_reader import ASKED_AT_ONCE, open_vault
from quorumbook.config.settler import FEE_MAX, LOGS_RANGE, TIMEOUT_MS
from quorumbook.contracts import deploy
from quorumbook.contracts.addresses import checksummed
from quorumbook.contracts.json_rpc import NodeError

MARK: Final = b"quorumbook reward"
GAS_PRICE_MAX: Final = 10**9
"""Wei. A payment then costs about 0.0001 ETH at most."""
_RECEIPT_SECONDS: Final = 30.0
_UNLIMITED: Final = (1 << 256) - 1


class Payment(NamedTuple):
    """A marked deposit, by its number in the vault's inbox."""

    number: int
    owner: bytes
    amount: int


class FinalPayments(NamedTuple):
    """The next final payments."""

    payments: list[Payment]
    cursor: int
    nonces: dict[bytes, int]
    """How many transactions wallets had made at that block; empty if more entries follow."""
    has_more: bool


class Holdings(NamedTuple):
    """The wallet at the newest block."""

    nonce: int
    wei: int
    usdc: int
    allowance: int


class PayingWallet:
    """Its methods raise ChainError."""

    def __init__(self, url: str, vault: str, key: bytes, fee_max: int | None = None) -> None:
        """Look at the vault, which blocks. Offer at most `fee_max` wei for a unit of gas."""
        try:
            with open_vault(url, vault, needs_two=True) as found:
                chain_id, self._vault = found.chain_id, found.vault
                self._usdc = deploy.address(found.call("usdc"))
        except deploy.FAILURES as error:
            raise ChainError(f"the chain: {error}") from error
        is_development = chain_id in deploy.DEVELOPMENT_CHAINS
        fee_max = fee_max or (FEE_MAX if is_development else GAS_PRICE_MAX)
        self._depth: Depth = "safe" if is_development else "finalized"
        self._nodes = RpcNodes(
            [url], chain_id, timeout_s=TIMEOUT_MS / 1e3, logs_range=LOGS_RANGE, needs_two=True
        )
        self._provider = HttpProvider(self._nodes.providers, TIMEOUT_MS / 1e3, needs_two=True)
        self.is_development: Final = is_development
        self._search = EventSearch(self._vault, ENTERED, 0, may_scan=True)
        self._sender = Sender(deploy.local_account(key), fee_max)
        self.address: Final = bytes.fromhex(self._sender.address[2:])
        self.vault: Final = bytes.fromhex(self._vault[2:])

    @property
    def gas_price(self) -> int:
        """Return the last known price of a unit of gas, in wei."""
        return self._nodes.base_fee

    async def close(self) -> None:
        """Close the connection."""
        await self._nodes.close()
        await self._provider.disconnect()

    async def final(self, after: int, wallets: Sequence[bytes]) -> FinalPayments:
        """Return final payments after an inbox entry, and the nonces of some wallets."""

        async def work(view: View) -> FinalPayments:
            payments, cursor, has_more = await self._payments(view, after)
            asked = () if has_more else wallets
            nonces = {one: await _nonce(view, one) for one in asked}
            return FinalPayments(payments, cursor, nonces, has_more)

        return await self._nodes.ask(self._depth, work)

    async def holdings(self) -> Holdings:
        """Return what the wallet has now."""
        return await self._nodes.ask("latest", self._holdings)

    async def recently_paid(self, after: int) -> tuple[set[bytes], Holdings]:
        """Return the owners of all payments after an inbox entry, and the wallet, at one block."""

        async def work(view: View) -> tuple[set[bytes], Holdings]:
            owners, cursor, has_more = set[bytes](), after, True
            while has_more:
                payments, cursor, has_more = await self._payments(view, cursor)
                owners.update(one.owner for one in payments)
            return owners, await self._holdings(view)

        return await self._nodes.ask("latest", work)

    async def refusals(self, dues: Sequence[tuple[bytes, int]]) -> list[RefusedError | None]:
        """Return why the vault would refuse each payment."""
        outcomes = await self._run(self._sender.try_calls(self._deposits(dues)))
        return [one if isinstance(one, RefusedError) else None for one in outcomes]

    async def pay(self, dues: Sequence[tuple[bytes, int]], reserve: Reserve) -> int:
        """Send the payments that `reserve` allows, and wait a while; return how many."""
        return await self._send(self._deposits(dues), reserve)

    async def approve(self) -> None:
        """Let the vault take the wallet's USDC, which it does only when the wallet calls it."""
        call = usdc_interface().call("approve", self._vault, _UNLIMITED)
        await self._send([Transaction(self._usdc, call)])

    async def use_nonces(self, count: int) -> None:
        """Send transactions that do nothing, so that no earlier one with their nonces can run."""
        await self._send([Transaction(self._sender.address, b"")] * count)

    def _deposits(self, dues: Sequence[tuple[bytes, int]]) -> list[Transaction]:
        return [Transaction(self._vault, _calldata(*one)) for one in dues]

    async def _send(self, transactions: Sequence[Transaction], reserve: Reserve = len) -> int:
        try:
            sent = await self._run(self._sender.send(self._nodes.chain_id, transactions, reserve))
        except RefusedError as error:
            raise ChainError(f"a transaction would fail: {error}") from error
        await self._run(self._sender.receipts(list(sent), _RECEIPT_SECONDS))
        return len(sent)

    async def _run[Result](self, steps: Steps[Result]) -> Result:
        # Steps cannot begin again, so the list changes the provider between two calls.
        try:
            return await run_async(steps, self._provider.ask)
        except NodeError as error:
            raise ChainError(f"the chain's node {error}") from error

    async def _holdings(self, view: View) -> Holdings:
        token, usdc, at = usdc_interface(), bytes.fromhex(self._usdc[2:]), view.at()
        wei, *amounts = await view.node.provider.ask(
            [
                ("eth_getBalance", [self._sender.address, at]),
                contract_call(usdc, token.call("balanceOf", self.address), at),
                contract_call(usdc, token.call("allowance", self.address, self.vault), at),
            ]
        )
        held, allowance = (int.from_bytes(output_of(one)) for one in amounts)
        return Holdings(await _nonce(view, self.address), number_of(wei), held, allowance)

    async def _payments(self, view: View, after: int) -> tuple[list[Payment], int, bool]:
        """Return the next payments, the last entry that was read, and whether more follow."""
        (((_, _, _, count),),) = await view.read(self._vault, ("progress",))
        if count <= after:
            return [], after, False
        events = await self._search.find(view, after + 1, min(count, after + ASKED_AT_ONCE))
        if not events or [one.number - after - 1 for one in events] != list(range(len(events))):
            raise BadNodeError(f"does not tell the vault's entries after {after}")
        deposits = [one for one in events if int.from_bytes(one.topics[2]) == DEPOSITED]
        asked = [("eth_getTransactionByHash", ["0x" + one.transaction.hex()]) for one in deposits]
        payments = []
        answers = await view.node.provider.ask(asked) if asked else []
        for event, answer in zip(deposits, answers, strict=True):
            if not (transaction := answer.get("result")):
                raise BadNodeError(f"does not tell the transaction 0x{event.transaction.hex()}")
            payment = _payment(event)
            is_direct = (transaction["to"] or "").lower() == self._vault.lower()
            # Only `deposit` takes the sender's money. Anybody can put the mark behind an owner's
            # own signed deposit.
            marked = _calldata(payment.owner, payment.amount)
            if is_direct and bytes.fromhex(transaction["input"][2:]) == marked:
                payments.append(payment)
        return payments, events[-1].number, events[-1].number < count


def _calldata(owner: bytes, amount: int) -> bytes:
    return vault_interface().call("deposit", owner, amount) + MARK


def _payment(event: Event) -> Payment:
    owner, value = vault_interface().data("Entered", event.data)
    return Payment(event.number, bytes.fromhex(owner[2:]), int.from_bytes(value))


async def _nonce(view: View, wallet: bytes) -> int:
    asked = [("eth_getTransactionCount", [checksummed(wallet), view.at()])]
    return number_of((await view.node.provider.ask(asked))[0])
