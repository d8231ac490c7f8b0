"""Leaving a frozen vault of version 3: rebuild the tree, prove, redeem and take the cash."""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from typing import Final, NamedTuple

from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.services.settlement.procedures import exits
from quorumbook.cluster.services.settlement.procedures.exits import Redeemed
from quorumbook.cluster.services.settlement.procedures.loading import Loader
from quorumbook.cluster.services.settlement.procedures.signed_results import SignedResults
from quorumbook.cluster.services.settlement.published.batches import Show, progress_bar
from quorumbook.cluster.services.settlement.state_tree.difference import DataError
from quorumbook.cluster.services.settlement.state_tree.leaves import PoolLeaf
from quorumbook.contracts.deploy import FAILURES
from quorumbook.contracts.json_rpc import NodeError

_FAILURES: Final = (ChainError, DataError, RefusedError, NodeError, *FAILURES)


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

    Signed results are made final first. With `split`, markets that are still open long after the
    freeze get their fallback prices, or in an older vault an even split. A pool is loaded only when
    it can pay, because that costs gas.
    """
    account = exits.account_of(own, owner)
    if account > own.call("accountsInRoot"):
        return []  # It has only deposits, which need no proof.
    proofs = loader.proofs(account)
    loader.load_leaves(account, proofs.leaves)
    wanted = [market for market in proofs.markets if not markets or market in markets]
    pools = {market: proof for proof in proofs.pools for market in proof[0].markets}
    leaves = [pool for pool, _ in proofs.pools]
    priced = _priced(own, wanted, leaves)
    open_pools = {pools[market][0] for market in wanted if market not in priced}
    results = SignedResults(own, [market for pool in open_pools for market in pool.markets])
    if results.ready:
        results.make_final(own, partial(loader.load_pools, known=pools), loader.note)
        priced = _priced(own, wanted, leaves)
    now, delay, earliest = own.now(), own.call("EVEN_DELAY"), exits.even_split_at(own, 0)
    latest = own.call("frozenAt") + own.call("RESOLVE_WITHIN_MAX")  # The vault shortens dates.
    found: list[Redeemed] = []
    for done, market in enumerate(wanted):
        show(progress_bar("redeeming position", done + 1, len(wanted)))
        pool, _ = pools[market]
        if market not in priced:
            due = max(earliest, min(pool.resolve_by, latest) + delay)
            still_open = exits.held_back(own, results, market, pool.markets, due)
            if still_open or not split:
                found.append(still_open or Redeemed(market, 0, due))
                continue
            loader.load_pool(market, pools[market])
            if not _split_evenly(own, pool):
                found.append(Redeemed(market, 0, now + delay))
                continue
            priced.update(pool.markets)
        if own.call("positionOf", account, market):
            loader.load_pool(market, pools[market])
            before = own.call("cashOf", account)
            own.transact("redeem", account, market)
            found.append(Redeemed(market, own.call("cashOf", account) - before, None))
    results.finish()
    return found


def _priced(own: VaultWallet, wanted: Sequence[int], pools: Sequence[PoolLeaf]) -> set[int]:
    """Return the markets that have a price, from the last batch or from after the freeze."""
    found = zip(wanted, own.call_each("markets", wanted), strict=True)
    return {market for market, ((*_, is_settled),) in found if is_settled} | {
        market for pool in pools for market in pool.settled
    }


def _split_evenly(own: VaultWallet, pool: PoolLeaf) -> bool:
    """Return False if the vault does not split a pool yet, because signed prices wait for it."""
    try:
        own.transact("settleEvenly", pool.markets[0], pool.markets)
    except RefusedError as error:
        if error.name != "TooEarly":
            raise
        return False
    return True


def escape(own: VaultWallet, owner: bytes, loader: Loader, show: Show) -> Escaped:
    """Pay an owner's cash, settled positions and withdrawals, as far as the daily limit allows.

    Cash is first, because it takes the fewest requests to the chain's node.
    """
    account = exits.account_of(own, owner)
    if own.call("frozenAt") == 0:
        raise RefusedError("NotFrozen")
    paid = 0
    try:
        try:
            if not own.call("isCashLoaded", account):
                loader.load_leaves(account, loader.proofs(account).leaves[:1])
            paid += _pay_cash(own, account)[0]
            positions = redeem(own, owner, (), loader, show, split=False)
        except _FAILURES:
            with suppress(*_FAILURES):  # Withdrawals, and cash that is loaded, need no proof.
                paid += exits.claim(own, owner, wait=True).paid
                paid += _pay_cash(own, account)[0]
            raise
        claimed = exits.claim(own, owner, wait=True)
        paid += claimed.paid
        cash, left = _pay_cash(own, account)  # Of positions, and of cancelled withdrawals.
    except _FAILURES as error:
        if paid:
            error.args = (f"{error}. {paid} micro-USDC were paid before that",)
        raise
    left += sum(one.amount for one in claimed.left)
    still_open = [one for one in positions if one.open_until is not None]
    return Escaped(paid + cash, left, own.call("limitEndsAt"), still_open)


def _pay_cash(own: VaultWallet, account: int) -> tuple[int, int]:
    """Pay loaded cash; return how much of it was paid, and how much is left."""
    left = cash = own.call("cashOf", account) if own.call("isCashLoaded", account) else 0
    if cash and own.call("available"):
        try:
            own.transact("escape", account)
        except RefusedError as error:
            if error.name not in {"CapReached", "NothingQueued"}:  # Somebody else was faster.
                raise
        left = own.call("cashOf", account)
    return max(0, cash - left), left
