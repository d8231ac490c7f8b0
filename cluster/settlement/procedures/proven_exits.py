"""Leaving a frozen vault of version 3: rebuild the tree, prove, redeem and take the cash."""

from collections.abc import Sequence
from typing import NamedTuple

from quorumbook.cluster.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.chain.vault_wallet import VaultWallet
from quorumbook.cluster.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.settlement.procedures import exits
from quorumbook.cluster.settlement.procedures.exits import Redeemed
from quorumbook.cluster.settlement.procedures.loading import Loader
from quorumbook.cluster.settlement.published.batches import Show, progress_bar
from quorumbook.cluster.settlement.state_tree.difference import DataError


class Escaped(NamedTuple):
    """What an escape has paid, and what is still in the vault. Amounts are micro-USDC."""

    paid: int
    left: int
    """Cash and withdrawals that the daily limit holds back."""
    limit_ends_at: int
    """Seconds since 1970."""
    open_markets: list[Redeemed]


def redeem(
    own: VaultWallet,
    owner: bytes,
    markets: Sequence[int],
    loader: Loader,
    show: Show,
    *,
    split: bool = True,
) -> list[Redeemed]:
    """Turn an owner's positions in `markets`, or all of them, into cash if they have a price.

    With `split`, markets that are still open long after the freeze are split evenly first. A pool
    is loaded only when it can pay, because that costs gas.
    """
    account = exits.account_of(own, owner)
    if account > own.call("accountsInRoot"):
        return []  # It has only deposits, which need no proof.
    loader.load_account(account)
    held = sorted(loader.state.accounts.get(account, {}).keys() - {CASH})
    wanted = [market for market in held if not markets or market in markets]
    priced = {
        market
        for market, ((*_, is_settled),) in zip(
            wanted, own.call_each("markets", wanted), strict=True
        )
        if is_settled or market in loader.state.prices
    }
    now, delay, earliest = own.now(), own.call("EVEN_DELAY"), exits.even_split_at(own, 0)
    latest = own.call("frozenAt") + own.call("RESOLVE_WITHIN_MAX")  # The vault shortens dates.
    found: list[Redeemed] = []
    for done, market in enumerate(wanted):
        show(progress_bar("redeeming position", done + 1, len(wanted)))
        pool = loader.state.pools[loader.state.pool_of[market]]
        if market not in priced:
            due = max(earliest, min(pool.resolve_by, latest) + delay)
            if not split or now < due:
                found.append(Redeemed(market, 0, due))
                continue
            loader.load_pools([market])
            own.transact("settleEvenly", pool.markets[0], pool.markets)
            priced.update(pool.markets)
        if own.call("positionOf", account, market):
            loader.load_pools([market])
            before = own.call("cashOf", account)
            own.transact("redeem", account, market)
            found.append(Redeemed(market, own.call("cashOf", account) - before, None))
    return found


def escape(own: VaultWallet, owner: bytes, loader: Loader, show: Show) -> Escaped:
    """Pay an owner's cash, withdrawals and settled positions, as far as the daily limit allows."""
    account = exits.account_of(own, owner)
    if own.call("frozenAt") == 0:
        raise RefusedError("NotFrozen")
    try:
        positions = redeem(own, owner, (), loader, show, split=False)
    except (ChainError, DataError, RefusedError) as error:
        # Withdrawals, and cash that is loaded already, need no proof.
        if paid := _pay(own, owner, account)[0]:
            error.args = (f"{error}. {paid} micro-USDC that need no proof were paid",)
        raise
    paid, left = _pay(own, owner, account)
    still_open = [one for one in positions if one.open_until is not None]
    return Escaped(paid, left, own.call("limitEndsAt"), still_open)


def _pay(own: VaultWallet, owner: bytes, account: int) -> tuple[int, int]:
    """Pay withdrawals and loaded cash; return how much of them was paid, and how much is left."""
    claimed = exits.claim(own, owner, wait=True)  # First, because it returns cancelled ones.
    left = cash = own.call("cashOf", account) if own.call("isCashLoaded", account) else 0
    if cash and own.call("available"):
        try:
            own.transact("escape", account)
        except RefusedError as error:
            if error.name != "CapReached":  # Somebody else was faster.
                raise
        left = own.call("cashOf", account)
    return claimed.paid + max(0, cash - left), left + sum(one.amount for one in claimed.left)
