"""Where all USDC of one owner is: at the exchange, and on its way in or out."""

import asyncio
from typing import Final, NamedTuple

from quorumbook.client import Client
from quorumbook.client.record_types.records import AccountRecord, MarketRecord, PositionRecord
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.vault_events import VaultEvent, find_events
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.runtime.chain.withdrawal_queue import Queued, WithdrawalReader
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.venue.holdings import accounts_of_owner
from quorumbook.cluster.services.web.exchange.venue.chain import Chain, ChainError
from quorumbook.cluster.services.web.exchange.venue.stray_transfers import find_stray
from quorumbook.cluster.services.web.exchange.venue.withdrawals import unsettled_withdrawals
from quorumbook.cluster.services.web.users.support.transactions import deposit_stage
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE

ENDED_SHOWN: Final = 5
_ENTRY_KINDS: Final = {1: "deposit", 4: "returned withdrawal"}
"""Entries of the vault's inbox that bring cash."""
_TRIES: Final = 3
_MARKETS_AT_ONCE: Final = 200


class AccountFunds(NamedTuple):
    """What one account has, in micro-USDC. Shares count at their last price."""

    account: int
    kind: str
    """`owner`, `subaccount` or `agent`."""
    free: int
    in_orders: int
    in_positions: int


class Transfer(NamedTuple):
    """A deposit or a withdrawal, with its latest transaction if there is one."""

    what: str
    amount: int
    stage: str
    is_on_its_way: bool
    transaction: str | None = None
    payable_at: int | None = None
    """In seconds."""


class Funds(NamedTuple):
    """All money of an owner, the last transfers that have ended, and what could not be seen."""

    accounts: list[AccountFunds]
    transfers: list[Transfer]
    warnings: list[str]
    in_wallet: int | None
    """USDC in the owner's own wallet, which are not deposited; None without the chain."""

    def sums(self) -> dict[str, int]:
        """Return the money in each place, and the total. The wallet is no part of it."""
        moving = [transfer for transfer in self.transfers if transfer.is_on_its_way]
        leaving = sum(transfer.amount for transfer in moving if transfer.what == "withdrawal")
        sums = {
            "free": sum(account.free for account in self.accounts),
            "in_orders": sum(account.in_orders for account in self.accounts),
            "in_positions": sum(account.in_positions for account in self.accounts),
            "on_its_way_in": sum(transfer.amount for transfer in moving) - leaving,
            "on_its_way_out": leaving,
        }
        return {**sums, "total": sum(sums.values())}


class _AtVault(NamedTuple):
    in_wallet: int | None = None
    holder: int = 0
    batch: int = 0
    entries: tuple[VaultEvent, ...] = ()
    withdrawals: tuple[Transfer, ...] = ()


async def find_funds(client: Client, chain: Chain | None, account: int, address: bytes) -> Funds:
    """Return the money of an account's owner; with account 0, that of an address without one."""
    family = [one.account for one in await accounts_of_owner(client, account)] if account else []
    family = family or ([account] if account else [])
    if family and (owner := await client.queries.account(family[0])):
        address = owner.address
    vault, at_vault, warnings = await client.vault.state(linearizable=True), _AtVault(), []
    if vault is not None and chain is None:
        warnings.append("money at the vault is not shown: name a chain node with --rpc")
    elif vault is not None and chain is not None:
        try:
            at_vault = await _read_vault(chain, vault, address, warnings)
        except ChainError as error:
            warnings.append(f"money at the vault is not shown: {error}")
    holders = {at_vault.holder}
    if vault is not None and not at_vault.holder:
        holder = await client.vault.account(family[0]) if family else None
        holders = {holder.number} if holder else set()
    accounts: list[AccountFunds] = []
    leaving: list[Transfer] = []
    # A deposit that is credited meanwhile would count twice, or not at all.
    for _ in range(_TRIES):
        before = vault
        accounts, leaving = await _at_exchange(client, family, holders, at_vault.batch)
        vault = await client.vault.state(linearizable=True)
        if vault is None or before is None or vault.inbox_cursor == before.inbox_cursor:
            break
    deposits = [_deposit(entry, vault) for entry in at_vault.entries] if vault else []
    transfers = _shown(deposits) + _shown([*at_vault.withdrawals, *leaving])
    return Funds(accounts, transfers, warnings, at_vault.in_wallet)


def _shown(transfers: list[Transfer]) -> list[Transfer]:
    ended = [one for one in transfers if not one.is_on_its_way]
    return ended[-ENDED_SHOWN:] + [one for one in transfers if one.is_on_its_way]


async def _at_exchange(
    client: Client, family: list[int], holders: set[int], taken: int
) -> tuple[list[AccountFunds], list[Transfer]]:
    records = [found for one in family if (found := await client.queries.account(one))]
    requested, batched = await unsettled_withdrawals(client, family, holders, taken)
    approvals = await client.queries.approvals(family[0]) if len(family) > 1 else []
    agents = {one.account for one in approvals if one.has_own_account}
    accounts = []
    for place, record in enumerate(records):
        kind = "agent" if record.number in agents else "subaccount" if place else "owner"
        value = await _value_of_shares(client, record)
        accounts.append(
            AccountFunds(record.number, kind, record.cash_free, record.cash_locked, value)
        )
    stages = [(amount, f"in batch {batch}") for batch, amount in batched]
    stages += [(one.amount, "requested") for one in requested]
    return accounts, [Transfer("withdrawal", *one, is_on_its_way=True) for one in stages]


async def _value_of_shares(client: Client, account: AccountRecord) -> int:
    value, positions = 0, await client.queries.positions(account.number)
    for start in range(0, len(positions), _MARKETS_AT_ONCE):  # A maker has thousands.
        some = positions[start : start + _MARKETS_AT_ONCE]
        markets = await asyncio.gather(*(client.queries.market(held.market) for held in some))
        value += sum(map(_value, some, markets, strict=True))
    return value


def _value(held: PositionRecord, market: MarketRecord | None) -> int:
    price = market.last_price or PRICE_SCALE // 2 if market else PRICE_SCALE // 2
    if market and market.state in {MarketState.RESOLVED, MarketState.VOIDED}:
        price = market.price
    yes, no = held.yes_free + held.yes_locked, held.no_free + held.no_locked
    return yes * price + no * (PRICE_SCALE - price)


def _deposit(entry: VaultEvent, vault: VaultRecord) -> Transfer:
    what, amount = _ENTRY_KINDS[entry.topics[0]], int.from_bytes(entry.fields[1], "big")
    stage, waits = deposit_stage(entry.number, vault), entry.number > vault.inbox_cursor
    return Transfer(what, amount, stage, waits, entry.transaction)


async def _read_vault(
    chain: Chain, vault: VaultRecord, address: bytes, warnings: list[str]
) -> _AtVault:
    interface = vault_interface()
    questions = [interface.call("accountOf", address), interface.call("paused")]
    holder, is_paused = (
        int.from_bytes(one, "big") for one in await chain.call(vault.address, questions)
    )
    place, token = "0x" + vault.address.hex(), await chain.usdc(vault.address)
    balance_of = Interface("MockUsdc").call("balanceOf", address)
    (balance,) = await chain.call(bytes.fromhex(token[2:]), [balance_of])
    in_wallet = int.from_bytes(balance, "big")
    strays = await chain.run(find_stray(token, place, address))
    if strays.first_block:
        warnings.append(
            "USDC that were sent straight to the vault were searched only from block "
            f"{strays.first_block} on. For a deposit that is missing for longer, look at the "
            "wallet's transfers in a block explorer"
        )
    for name, amount in strays.transfers:
        warnings.append(
            f"{usdc(amount)} USDC were sent straight to the vault, in {name}. That is not a "
            "deposit: the money is lost, because nobody can credit or return it"
        )
    if not holder:
        return _AtVault(in_wallet)
    block = await chain.ask("eth_blockNumber")
    blocks, reader = range(int(block, 16) + 1), WithdrawalReader(place, vault.version, block)
    entries, first = await chain.run(find_events(place, ["Entered"], [None, None, holder], blocks))
    names = ["WithdrawalQueued", "WithdrawalPaid"]
    events, _ = await chain.run(find_events(place, names, [None, holder], blocks))
    batch, _, _ = await chain.run(reader.totals())
    queue = await chain.run(reader.waiting(holder))
    if first:
        warnings.append(f"the chain's node has searched only from block {first} on")
    if is_paused:
        warnings.append("the guardian has paused the vault: it pays nothing now")
    cancelled = await _cancelled(chain, vault)
    paid = [
        Transfer("withdrawal", one.fields[1], "paid", False, one.transaction)  # noqa: FBT003
        for one in events
        if one.name == "WithdrawalPaid"
    ]
    queued_in = {one.number: one.transaction for one in events if one.name == "WithdrawalQueued"}
    waiting = [_waiting(one, queued_in.get(one.number), cancelled, blocks[-1]) for one in queue]
    with_cash = tuple(one for one in entries if one.topics[0] in _ENTRY_KINDS)
    return _AtVault(in_wallet, holder, batch, with_cash, (*paid, *waiting))


def _waiting(one: Queued, transaction: str | None, cancelled: range, block: int) -> Transfer:
    unpaid = "payable" if one.is_payable(block) else "queued"
    stage = "cancelled" if one.number in cancelled else unpaid
    return Transfer("withdrawal", one.amount, stage, True, transaction, one.payable_at)  # noqa: FBT003


async def _cancelled(chain: Chain, vault: VaultRecord) -> range:
    if not contract_of(vault.version).cancels_withdrawals:
        return range(0)
    questions = [vault_interface().call(name) for name in ("cancelledAfter", "cancelledUpTo")]
    after, last = (int.from_bytes(one, "big") for one in await chain.call(vault.address, questions))
    return range(after + 1, last + 1)
