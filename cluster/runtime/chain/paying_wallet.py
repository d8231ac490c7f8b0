"""Pays into a vault for others, and finds all such payments again. Rewards and imports use it.

A payment is a call of `deposit` with a mark behind its arguments, which the vault ignores. So the
chain alone says what an owner was paid, by whichever wallet. Somebody else who adds the mark has
paid the owner just the same.

A payment is signed only for the nonce that its caller has set aside for it. A chain uses each nonce
once, so the caller may give the owner another one when that nonce is used in a final block.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.data_fee import data_gas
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
from quorumbook.contracts.json_rpc import Answer, NodeError

GAS_PRICE_MAX: Final = 10**9
"""Wei. A payment then costs about 0.0001 ETH at most."""
_DEPOSIT_GAS: Final = 155_000
"""Of an owner's first deposit, which is the dearest. Without an allowance, no node estimates it."""
_OF_ONE_OWNER: Final = frozenset({"IsLeaving", "TooLittle", "BadOwner"})
_RECEIPT_SECONDS: Final = 30.0
_UNLIMITED: Final = (1 << 256) - 1


class OvertakenError(ChainError):
    """Another payer, or an earlier transaction, was faster. The next look shows what it did."""


class Payment(NamedTuple):
    """A deposit to make."""

    owner: bytes
    amount: int
    mark: bytes


class Deposit(NamedTuple):
    """A deposit that was made, by its number in the vault's inbox."""

    number: int
    account: int
    owner: bytes
    amount: int
    payer: bytes
    """The sender of its transaction."""
    nonce: int
    mark: bytes | None
    """None unless the payer has called `deposit` itself."""
    is_moved: bool
    """Whether an earlier vault has made it, with the owner's cash there."""


class Page(NamedTuple):
    """The deposits among the next entries of the inbox."""

    deposits: list[Deposit]
    cursor: int
    nonces: dict[bytes, int]
    """How many transactions wallets had made at that block; empty if more entries follow."""
    has_more: bool


Wanted = Callable[[bytes, int], bool]
"""Selects deposits by owner and amount. Each one costs a call to the provider."""


def _every(_owner: bytes, _amount: int) -> bool:
    return True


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
                self.least_amount: Final[int] = max(1, found.call("leastAmount"))
        except deploy.FAILURES as error:
            raise ChainError(f"the chain: {error}") from error
        is_development = chain_id in deploy.DEVELOPMENT_CHAINS
        fee_max = fee_max or (FEE_MAX if is_development else GAS_PRICE_MAX)
        self.fee_max: Final = fee_max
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
        self.token: Final = bytes.fromhex(self._usdc[2:])
        self.chain_id: Final = chain_id

    @property
    def compares_providers(self) -> bool:
        """Return whether two providers must agree on each answer."""
        return self._nodes.providers.compares

    @property
    def gas_price(self) -> int:
        """Return the last known price of a unit of gas, in wei."""
        return self._nodes.base_fee

    async def close(self) -> None:
        """Close the connection."""
        await self._nodes.close()
        await self._provider.disconnect()

    async def page(
        self, after: int, wallets: Sequence[bytes], wanted: Wanted = _every, *, is_final: bool
    ) -> Page:
        """Return deposits after an inbox entry, and the nonces of some wallets."""

        async def work(view: View) -> Page:
            deposits, cursor, has_more = await self._deposits(view, after, wanted)
            asked = () if has_more else wallets
            nonces = {one: await _nonce(view, one) for one in asked}
            return Page(deposits, cursor, nonces, has_more)

        return await self._nodes.ask(self._depth if is_final else "latest", work)

    async def holdings(self) -> Holdings:
        """Return what the wallet has now."""
        return await self._nodes.ask("latest", self._holdings)

    async def recently_paid(self, after: int, mark: bytes) -> tuple[set[bytes], Holdings]:
        """Return the owners of all payments after an inbox entry, and the wallet, at one block."""

        async def work(view: View) -> tuple[set[bytes], Holdings]:
            owners, cursor, has_more = set[bytes](), after, True
            while has_more:
                deposits, cursor, has_more = await self._deposits(view, cursor, _every)
                owners.update(one.owner for one in deposits if one.mark == mark)
            return owners, await self._holdings(view)

        return await self._nodes.ask("latest", work)

    async def codes(self, addresses: Sequence[bytes]) -> list[bytes]:
        """Return the code at each of up to `ASKED_AT_ONCE` addresses."""

        async def work(view: View) -> list[bytes]:
            asked = [("eth_getCode", [checksummed(one), view.at()]) for one in addresses]
            return [*map(output_of, await view.node.provider.ask(asked))]

        return await self._nodes.ask("latest", work)

    async def have_exits(self, accounts: Sequence[int]) -> list[bool]:
        """Return whether each of up to `ASKED_AT_ONCE` accounts leaves the vault, or has left."""

        async def work(view: View) -> list[bool]:
            found = await view.read(self._vault, *(("accounts", one) for one in accounts))
            return [bool(exit_at) for ((_, exit_at),) in found]

        return await self._nodes.ask("latest", work)

    async def is_closed(self) -> bool:
        """Return whether the vault is paused or frozen, and so takes no deposits."""

        async def work(view: View) -> bool:
            return any(one for (one,) in await view.read(self._vault, ("paused",), ("frozenAt",)))

        return await self._nodes.ask("latest", work)

    async def gas_of(self, payment: Payment) -> tuple[int, int]:
        """Return about how much gas such a payment takes with its data, and a unit's price now."""

        async def price(view: View) -> int:
            (tip,) = await view.node.provider.ask([("eth_maxPriorityFeePerGas", [])])
            return self.gas_price + number_of(tip)

        call = (self._vault, self._transaction(payment).data)
        gas = _DEPOSIT_GAS + await self._run(data_gas(self.chain_id, [call]))
        return gas, await self._nodes.ask("latest", price)

    async def refusals(self, payments: Sequence[Payment]) -> dict[bytes, RefusedError]:
        """Return why the vault would refuse some owners. Raises if it would refuse anybody."""
        outcomes = await self._run(self._sender.try_calls([*map(self._transaction, payments)]))
        found = {}
        for payment, outcome in zip(payments, outcomes, strict=True):
            if isinstance(outcome, RefusedError):
                if outcome.name not in _OF_ONE_OWNER:
                    raise ChainError(f"the vault refuses deposits: {outcome}")
                found[payment.owner] = outcome
        return found

    async def pay(
        self, nonce: int, payments: Sequence[Payment | None], reserve: Reserve = len
    ) -> int:
        """Send payments with this nonce and the next ones, and wait a while; return how many.

        None only uses up its nonce. `reserve` is asked before anything is signed, and may allow
        fewer. Raises OvertakenError if the wallet's next nonce is another one.
        """
        is_reserved = False

        def reserve_once(costs: Mapping[int, int]) -> int:
            nonlocal is_reserved
            if is_reserved:  # The sender asks again before it raises an offer.
                return len(costs)
            if min(costs) != nonce:
                raise OvertakenError(f"something else sends transactions of {self._sender.address}")
            count, is_reserved = reserve(costs), True
            return count

        return await self._send([*map(self._transaction, payments)], reserve_once)

    async def approve(self) -> None:
        """Let the vault take the wallet's USDC, which it does only when the wallet calls it."""
        call = usdc_interface().call("approve", self._vault, _UNLIMITED)
        await self._send([Transaction(self._usdc, call)])

    async def use_nonces(self, count: int) -> None:
        """Send transactions that do nothing, so that no earlier one with their nonces can run."""
        await self._send([self._transaction(None)] * count)

    def _transaction(self, payment: Payment | None) -> Transaction:
        if payment is None:
            return Transaction(self._sender.address, b"")
        return Transaction(self._vault, _calldata(payment.owner, payment.amount) + payment.mark)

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
        token, usdc, at = usdc_interface(), self.token, view.at()
        wei, *amounts = await view.node.provider.ask(
            [
                ("eth_getBalance", [self._sender.address, at]),
                contract_call(usdc, token.call("balanceOf", self.address), at),
                contract_call(usdc, token.call("allowance", self.address, self.vault), at),
            ]
        )
        held, allowance = (int.from_bytes(output_of(one)) for one in amounts)
        return Holdings(await _nonce(view, self.address), number_of(wei), held, allowance)

    async def _deposits(
        self, view: View, after: int, wanted: Wanted
    ) -> tuple[list[Deposit], int, bool]:
        """Return the next deposits, the last entry that was read, and whether more follow."""
        (((_, _, _, count),),) = await view.read(self._vault, ("progress",))
        if count <= after:
            return [], after, False
        events = await self._search.find(view, after + 1, min(count, after + ASKED_AT_ONCE))
        if not events or [one.number - after - 1 for one in events] != list(range(len(events))):
            raise BadNodeError(f"does not tell the vault's entries after {after}")
        every = [(one, *_entered(one)) for one in events if _kind(one) == DEPOSITED]
        chosen = [(event, owner, amount) for event, owner, amount in every if wanted(owner, amount)]
        asked = [("eth_getTransactionByHash", ["0x" + one[0].transaction.hex()]) for one in chosen]
        answers = await view.node.provider.ask(asked) if asked else []
        deposits = [
            self._deposit(*one, answer) for one, answer in zip(chosen, answers, strict=True)
        ]
        return deposits, events[-1].number, events[-1].number < count

    def _deposit(self, event: Event, owner: bytes, amount: int, answer: Answer) -> Deposit:
        if not (transaction := answer.get("result")):
            raise BadNodeError(f"does not tell the transaction 0x{event.transaction.hex()}")
        data, plain = bytes.fromhex(transaction["input"][2:]), _calldata(owner, amount)
        is_direct = (transaction["to"] or "").lower() == self._vault.lower()
        return Deposit(
            number=event.number,
            account=int.from_bytes(event.topics[3]),
            owner=owner,
            amount=amount,
            payer=bytes.fromhex(transaction["from"][2:]),
            nonce=int(transaction["nonce"], 16),
            # Only `deposit` takes the sender's money. Anybody can put a mark behind an owner's own
            # signed deposit.
            mark=data.removeprefix(plain) if is_direct and data.startswith(plain) else None,
            is_moved=data.startswith(vault_interface().selector("move")),
        )


def _calldata(owner: bytes, amount: int) -> bytes:
    return vault_interface().call("deposit", owner, amount)


def _kind(event: Event) -> int:
    return int.from_bytes(event.topics[2])


def _entered(event: Event) -> tuple[bytes, int]:
    owner, value = vault_interface().data("Entered", event.data)
    return bytes.fromhex(owner[2:]), int.from_bytes(value)


async def _nonce(view: View, wallet: bytes) -> int:
    asked = [("eth_getTransactionCount", [checksummed(wallet), view.at()])]
    return number_of((await view.node.provider.ask(asked))[0])
