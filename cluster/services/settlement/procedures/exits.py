"""Withdrawals and exits at the vault. They need a chain node, and not the venue."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from quorumbook.cluster.runtime.chain.vault_chain import Chain, RefusedError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.vault_versions import exit_requested_at
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.chain.withdrawal_queue import (
    Queued,
    cancelled,
    queued,
    still_queued,
)
from quorumbook.cluster.services.settlement.ledger.history import applied_since
from quorumbook.cluster.services.settlement.procedures.signed_results import SignedResults
from quorumbook.cluster.services.settlement.published.batches import Show, show_nothing
from quorumbook.contracts.deploy import DeploymentRefusedError


class Claimed(NamedTuple):
    """What a claim has paid, in micro-USDC, and the withdrawals that are still queued."""

    paid: int
    left: list[Queued]
    returned: int = 0
    """What the guardian had cancelled, and is the owner's cash again."""
    lacks_blocks: bool = False
    """Whether a payment is due by the clock, and the chain must make more blocks first."""


class Exit(NamedTuple):
    """An exit request, and from when anybody may freeze the vault because of it."""

    account: int
    freeze_at: int


class Redeemed(NamedTuple):
    """A position that became cash, or that could not, because its market is open."""

    market: int
    paid: int
    """Micro-USDC."""
    open_until: int | None
    """When it can be settled without a result: 0 before a freeze, None once it is settled."""
    price_at: int = 0
    """When a signed price can become final, if one waits."""


def held_back(
    vault: VaultReader, results: SignedResults, market: int, members: Sequence[int], due: int
) -> Redeemed | None:
    """Return an open position, unless its pool is `due` and no signed price may wait for it."""
    now, price_at = results.now, results.ready_at(members)
    if now < due:
        return Redeemed(market, 0, due, price_at)
    if price_at or results.failure:
        return Redeemed(market, 0, now + vault.call("EVEN_DELAY"), price_at)
    return None


def claim(own: VaultWallet, owner: bytes, *, wait: bool) -> Claimed:
    """Pay an owner's withdrawals that are due; in a frozen vault, all are.

    Without `wait`, the clock of a development chain is moved forward.
    """
    is_frozen = own.call("frozenAt") != 0
    may_return = own.contract.may_return(own, is_frozen=is_frozen)
    account = own.call("accountOf", owner)
    waiting = queued(own, account) if account else []
    numbers = cancelled(own) if may_return and waiting else range(0)
    returned = [one for one in waiting if one.number in numbers]
    for one in returned:
        return_withdrawal(own, one.number)
    waiting, now = [one for one in waiting if one.number not in numbers], own.now()
    ahead = max((one.payable_at for one in waiting), default=now) - now
    if ahead > 0 and not wait:
        pass_time(own.web3, ahead + 1)
        now += ahead
    refusal = ""
    for one in waiting:
        if (one.payable_at <= now or is_frozen) and (refusal := _pay(own, one.number)):
            break
    left = still_queued(own, waiting)
    paid = sum(one.amount for one in waiting) - sum(one.amount for one in left)
    into_cash = sum(one.amount for one in returned)
    return Claimed(paid, left, into_cash, lacks_blocks=refusal == "TooEarly")


def _pay(own: VaultWallet, withdrawal: int) -> str:
    """Pay a withdrawal; return "", or the vault's reason why not all of it is paid.

    The remainder can be claimed as the daily limit refills. On Arbitrum, the vault counts the
    chain's blocks besides the time.
    """
    try:
        own.transact("claim", withdrawal)
    except RefusedError as error:
        if error.name == "NothingQueued":  # Somebody else was faster.
            return ""
        if error.name not in {"TooEarly", "CapReached"}:
            raise
        return error.name
    ((_, left, *_),) = own.call_each("withdrawals", [withdrawal])
    return "CapReached" if left else ""


def return_withdrawal(own: VaultWallet, number: int) -> None:
    """Put a cancelled withdrawal back into its owner's cash, unless somebody else was faster."""
    try:
        own.transact("returnWithdrawal", number)
    except RefusedError, DeploymentRefusedError:  # before it was sent, or in its block
        ((_, amount, *_),) = own.call_each("withdrawals", [number])
        if amount or own.call("frozenAt") != 0:  # A frozen vault may have paid it.
            raise


def request_exit(own: VaultWallet) -> Exit:
    """Request an exit with all cash, unless there is a request already."""
    if asked := open_exit(own, own.address):
        return asked
    account = account_of(own, own.address)
    own.transact("requestExit")
    return Exit(account, own.contract.freezable_at(own, account))


def open_exit(vault: VaultReader, owner: bytes | None) -> Exit | None:
    """Return the owner's request for an exit, if any. Raises RefusedError if none is possible."""
    account = account_of(vault, owner) if owner else 0
    if vault.call("frozenAt") != 0:
        raise RefusedError("IsFrozen")
    if not account or exit_requested_at(vault, account) == 0:
        return None
    return Exit(account, vault.contract.freezable_at(vault, account))


def freeze(own: VaultWallet, owner: bytes) -> None:
    """Stop all batches permanently, because an owner's exit was not served in time."""
    own.transact("freeze", account_of(own, owner))


def escape(own: VaultWallet, owner: bytes) -> int:
    """Pay an owner's cash and queued withdrawals from a frozen vault; return the amount."""
    account = account_of(own, owner)
    if own.call("frozenAt") == 0:
        raise RefusedError("NotFrozen")
    paid: int = own.call("cashOf", account)
    if paid:
        own.transact("escape", account)
    return paid + claim(own, owner, wait=True).paid


def redeem(
    own: VaultWallet, owner: bytes, markets: Sequence[int], note: Show = show_nothing
) -> list[Redeemed]:
    """Turn an owner's positions in `markets` into cash in the vault, if they have a price.

    Signed results are made final first. Markets that are still not settled long after a freeze are
    split evenly.
    """
    account, found = account_of(own, owner), []
    held = [market for market in markets if own.call("positionOf", account, market)]
    pools = {pool for ((pool, *_, is_settled),) in own.call_each("markets", held) if not is_settled}
    members = {pool: _members(own, pool) for pool in pools} if own.call("frozenAt") else {}
    results = SignedResults(own, [market for pool in members.values() for market in pool])
    results.make_final(own, lambda _: None, note)  # Such a vault knows all pools.
    for market in dict.fromkeys(held):
        if still_open := _settle_evenly(own, market, members, results):
            found.append(still_open)
            continue
        before = own.call("cashOf", account)
        own.transact("redeem", account, market)
        found.append(Redeemed(market, own.call("cashOf", account) - before, None))
    results.finish()
    return found


def markets_of(own: VaultWallet, owner: bytes, first_block: int) -> list[int]:
    """Return the markets in which batches have ever given an owner a position.

    They are found in the chain's history, so the chain node must know the state of old blocks.
    Raises ChainError.
    """
    account = account_of(own, owner)
    return sorted(own.read_history(lambda chain: _traded(chain, account), first_block))


async def _traded(chain: Chain, account: int) -> set[int]:
    found: set[int] = set()
    last = (await chain.progress("latest")).sequence
    async for payload in applied_since(chain, 0, last):
        for pool in payload.moved:
            found |= {one.market for one in pool.markets if account in dict(one.lots)}
    return found


def _settle_evenly(
    own: VaultWallet, market: int, members: Mapping[int, Sequence[int]], results: SignedResults
) -> Redeemed | None:
    """Split an open market evenly if that is due. Return None unless it stays open."""
    pool, _, _, is_settled = own.call("markets", market)
    if is_settled:
        return None
    if own.call("frozenAt") == 0:
        return Redeemed(market, 0, 0)
    due = even_split_at(own, own.call("pools", pool)[2])
    if still_open := held_back(own, results, market, members[pool], due):
        return still_open
    own.transact("settleEvenly", pool, members[pool])
    return None


def even_split_at(own: VaultWallet, resolve_by: int) -> int:
    """Return from when a frozen vault settles a pool of this date without a result, in seconds."""
    vetoed_at = own.contract.prices_vetoed_at(own)
    due: int = max(resolve_by, own.call("frozenAt"), vetoed_at) + own.call("EVEN_DELAY")
    return due


def _members(own: VaultWallet, pool: int) -> list[int]:
    """Return the markets of a pool in ascending order; the first one has the pool's number."""
    found: list[int] = []
    market, count = pool, own.call("pools", pool)[3]
    while len(found) < count:
        if own.call("markets", market)[0] == pool:
            found.append(market)
        market += 1
    return found


def account_of(own: VaultReader, owner: bytes) -> int:
    """Return an owner's account. Raises RefusedError if there is none."""
    account: int = own.call("accountOf", owner)
    if account == 0:
        raise RefusedError("UnknownAccount")
    return account
