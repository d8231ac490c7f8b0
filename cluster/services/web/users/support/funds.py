"""Where all USDC of one owner is: at the exchange, and on its way in or out."""

from functools import partial
from typing import TYPE_CHECKING, Final, NamedTuple

from quorumbook.client import Client
from quorumbook.client.pipelining import each, together
from quorumbook.client.record_types.records import AccountRecord, MarketRecord, PositionRecord
from quorumbook.cluster.runtime.venue.holdings import accounts_of_owner
from quorumbook.cluster.services.web.exchange.venue.withdrawals import UnsettledWithdrawals
from quorumbook.cluster.services.web.users.support.transfers import AtVault, Transfer
from quorumbook.node.domain.terms import MarketState
from quorumbook.node.domain.units import PRICE_SCALE

if TYPE_CHECKING:
    from quorumbook.cluster.services.web.exchange.venue.chain import Chain

ENDED_SHOWN: Final = 5
_TRIES: Final = 3
_MARKETS_AT_ONCE: Final = 50
"""Of one account. A maker has thousands, and queries that wait for their turn can time out."""
_ACCOUNTS_AT_ONCE: Final = 4


class AccountFunds(NamedTuple):
    """What one account has, in micro-USDC. Shares count at their last price."""

    account: int
    kind: str
    """`owner`, `subaccount` or `agent`."""
    free: int
    in_orders: int
    in_positions: int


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


async def find_funds(client: Client, chain: Chain | None, account: int, address: bytes) -> Funds:
    """Return the money of an account's owner; with account 0, that of an address without one."""
    (family, owner), vault = await together(
        _family_of(client, account), client.vault.state(linearizable=True)
    )
    address, at_vault, warnings = owner.address if owner else address, AtVault(), []
    if vault is not None and chain is None:
        warnings.append("money at the vault is not shown: name a chain node with --rpc")
    elif vault is not None and chain is not None:
        # The chain's libraries would double the time of a command that has no vault to ask.
        from quorumbook.cluster.services.web.users.support.vault_funds import read_vault

        at_vault = await read_vault(chain, vault, address, warnings)
    holders = {at_vault.holder}
    if vault is not None and not at_vault.holder:
        holder = await client.vault.account(family[0]) if family else None
        holders = {holder.number} if holder else set()
    accounts: list[AccountFunds] = []
    leaving: list[Transfer] = []
    # A deposit that is credited meanwhile would count twice, or not at all.
    for _ in range(_TRIES):
        before = vault
        unsettled = UnsettledWithdrawals(client, before.sequence if before else -1)
        accounts, leaving = await _at_exchange(client, unsettled, family, holders, at_vault.batch)
        vault = await client.vault.state(linearizable=True)
        if vault is None or before is None or vault.inbox_cursor == before.inbox_cursor:
            break
    deposits = [entry.as_transfer(vault) for entry in at_vault.entries] if vault else []
    transfers = _shown(deposits) + _shown([*at_vault.withdrawals, *leaving])
    return Funds(accounts, transfers, warnings, at_vault.in_wallet)


async def _family_of(client: Client, account: int) -> tuple[list[int], AccountRecord | None]:
    """Return all accounts of an account's owner, and the record of the first."""
    if not account:
        return [], None
    others, own = await together(
        accounts_of_owner(client, account), client.queries.account(account)
    )
    family = [one.account for one in others] or [account]
    return family, own if family[0] == account else await client.queries.account(family[0])


def _shown(transfers: list[Transfer]) -> list[Transfer]:
    ended = [one for one in transfers if not one.is_on_its_way]
    return ended[-ENDED_SHOWN:] + [one for one in transfers if one.is_on_its_way]


async def _at_exchange(
    client: Client,
    unsettled: UnsettledWithdrawals,
    family: list[int],
    holders: set[int],
    taken: int,
) -> tuple[list[AccountFunds], list[Transfer]]:
    # The cash comes first: a withdrawal that is requested in between is then not missed.
    records = [found for found in await each(client.queries.account, family) if found]
    (requested, batched), agents, values = await together(
        unsettled.of_owner(family, holders, taken),
        _agents_in(client, family),
        each(partial(_value_of_shares, client), records, _ACCOUNTS_AT_ONCE),
    )
    accounts = []
    for place, (record, value) in enumerate(zip(records, values, strict=True)):
        kind = "agent" if record.number in agents else "subaccount" if place else "owner"
        accounts.append(
            AccountFunds(record.number, kind, record.cash_free, record.cash_locked, value)
        )
    stages = [(amount, f"in batch {batch}") for batch, amount in batched]
    stages += [(one.amount, "requested") for one in requested]
    return accounts, [Transfer("withdrawal", *one, is_on_its_way=True) for one in stages]


async def _agents_in(client: Client, family: list[int]) -> set[int]:
    approvals = await client.queries.approvals(family[0]) if len(family) > 1 else []
    return {one.account for one in approvals if one.has_own_account}


async def _value_of_shares(client: Client, account: AccountRecord) -> int:
    positions = await client.queries.positions(account.number)
    numbers = [held.market for held in positions]
    markets = await each(client.queries.market, numbers, _MARKETS_AT_ONCE)
    return sum(map(_value, positions, markets, strict=True))


def _value(held: PositionRecord, market: MarketRecord | None) -> int:
    price = market.last_price or PRICE_SCALE // 2 if market else PRICE_SCALE // 2
    if market and market.state in {MarketState.RESOLVED, MarketState.VOIDED}:
        price = market.price
    yes, no = held.yes_free + held.yes_locked, held.no_free + held.no_locked
    return yes * price + no * (PRICE_SCALE - price)
