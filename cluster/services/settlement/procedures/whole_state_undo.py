"""Prepares the one batch that takes back a theft from a vault of version 3.

It publishes the state of the last correct batch again. The thief's chunks are never read, so they
may be anything. If nothing is missing, the vault goes back to that batch, and the exchange goes on.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import Final, NamedTuple

from msgspec.structs import replace

from quorumbook.cluster.runtime.chain.vault_chain import (
    RETURNED,
    Entry,
    Header,
    Progress,
    RootChain,
)
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.withdrawal_queue import Queued, cancelled, queued
from quorumbook.cluster.services.settlement.ledger.ledger import FEE_ACCOUNT
from quorumbook.cluster.services.settlement.ledger.loss_sharing import divide_cash
from quorumbook.cluster.services.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.procedures.multisig_message import MessageFileError
from quorumbook.cluster.services.settlement.procedures.undoing import (
    Choices,
    Deposit,
    Undo,
    check_returned,
    listed_deposits,
)
from quorumbook.cluster.services.settlement.published.batches import (
    PublishedBatch,
    Show,
    batches_between,
)
from quorumbook.cluster.services.settlement.published.credits import Credits, credits_of
from quorumbook.cluster.services.settlement.published.rebuilding import rebuilt
from quorumbook.cluster.services.settlement.state_tree.difference import Difference
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.root_payload import RootPayload, write
from quorumbook.cluster.services.settlement.state_tree.root_payload import Undo as Voided
from quorumbook.cluster.services.settlement.state_tree.solvency import SolvencyError, check_solvency
from quorumbook.cluster.services.settlement.state_tree.state import State
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree
from quorumbook.node.wallet.keccak import keccak

_NO_DIGEST: Final = bytes(32)


class _History(NamedTuple):
    """The last correct batch, and what has happened since, up to the block of `progress`."""

    progress: Progress
    batch: PublishedBatch | None
    state: State
    credits: Credits
    """Up to that batch."""
    entries: list[Entry]
    withdrawn: Counter[int]
    """What later batches have queued, by account."""
    withdrawals: int
    """How many withdrawals that is."""


def prepare(
    vault: VaultReader, choices: Choices, first_block: int, show: Show
) -> tuple[Undo, list[Deposit]]:
    """Return the batch that restores the state as of a correct batch, and the later deposits.

    Raises MessageFileError, ChainError, DataError.
    """
    if vault.call("frozenAt"):
        raise MessageFileError("the vault is frozen: it takes no more batches")
    past = vault.read_history(lambda chain: _read(chain, choices.after, show), first_block)
    voided, void = _void_withdrawals(vault, past, choices)
    entries = _considered(past, choices.inbox, may_go_back=voided is not None)
    deposits = listed_deposits(entries, choices.excluded)
    held = vault.call("totals", block=past.progress.block)[0] + sum(one.amount for one in void)
    held -= credits_of(past.entries[len(entries) :]).total()
    credited = past.credits.by_account + credits_of(entries)
    unchanged = Counter({number: one[CASH] for number, one in past.state.accounts.items()})
    unchanged.update(credited)
    owed = unchanged + _pay_out(past.state, choices.prices)
    lost, cash = _divide(past, entries, void, owed, held, choices.excluded)
    header = _next_header(past, entries)
    accounts = range(1, max(FEE_ACCOUNT, len(past.state.accounts), *credited) + 1)
    stored = tuple(cash[account] - credited[account] for account in accounts)
    whole = replace(past.state.whole(), sequence=header.sequence, new_accounts=stored)
    _check_solvency(whole, credited, held)
    resumes = b""
    # The exchange credits every entry and knows of no loss, so it needs exactly the old state.
    is_exact = cash == unchanged and not choices.prices
    if past.batch and voided and is_exact and all(one.kind != RETURNED for one in past.entries):
        header, whole, resumes = past.batch.header, past.state.whole(), past.batch.continued_as
        voided = voided._replace(resumes=resumes)
    chunks = tuple(encode(whole))
    batch = _batch(replace(header, previous=past.progress.last_batch), chunks, voided)
    excluded = tuple(sorted(choices.excluded))
    made = Undo(
        vault.chain_id, vault.vault, choices.after, lost, (batch,), excluded, chunks, resumes
    )
    return made, deposits


async def _read(chain: RootChain, after: int, show: Show) -> _History:
    progress = await chain.progress("latest")
    if after >= progress.sequence:
        raise MessageFileError(
            f"nothing has settled after batch {after}; the last one is {progress.sequence}"
        )
    withdrawn: Counter[int] = Counter()
    count = 0
    show(f"reading batches {after + 1} to {progress.sequence}")
    for later in await batches_between(chain, after + 1, progress.sequence):
        if later.payload.undo is not None:
            raise MessageFileError(f"batch {later.sequence} is an undo: --after cannot be lower")
        for one in later.payload.payments:
            withdrawn[one.account] += one.amount
            count += one.amount > 0
    tree, batch = await rebuilt(chain, after, show)
    known = Credits()
    await known.advance(chain, batch.header.inbox_cursor if batch else 0, show)
    entries = [entry async for entry in known.later(chain, progress.inbox_count, show)]
    return _History(progress, batch, tree.state, known, entries, withdrawn, count)


def _considered(past: _History, inbox: int | None, *, may_go_back: bool) -> list[Entry]:
    """Return the later entries up to `inbox`. A returned withdrawal must not count as paid."""
    first, last = past.credits.cursor, past.progress.inbox_count
    if inbox is None:
        return past.entries
    returns = (one.index for one in past.entries if one.kind == RETURNED)
    least = max(first, 0 if may_go_back else past.progress.inbox_cursor, *returns)
    if not least <= inbox <= last:
        raise MessageFileError(f"--inbox must be from {least} to {last}")
    return past.entries[: inbox - first]


def _void_withdrawals(
    vault: VaultReader, past: _History, choices: Choices
) -> tuple[Voided | None, list[Queued]]:
    """Return the payload's undo section, and the withdrawals of later batches that it voids.

    The vault takes that section only from keys that the guardian has proposed after a theft.
    """
    kept = vault.call("withdrawalCount", block=past.progress.block) - past.withdrawals
    waiting = [one for one in queued(vault) if one.number > kept]
    if not vault.call("recovering"):
        check_returned([one.number for one in waiting], choices)
        return None, []
    numbers = cancelled(vault)
    check_returned([one.number for one in waiting if one.number not in numbers], choices)
    void, up_to = [one for one in waiting if one.number in numbers], numbers.stop - 1
    after = min(max(numbers.start - 1, kept), up_to)
    return Voided(after, up_to, sum(one.amount for one in void)), void


def _pay_out(state: State, prices: Mapping[int, int]) -> Counter[int]:
    """Settle markets in the state and remove their positions; return what these pay."""
    paid: Counter[int] = Counter()
    if not prices:
        return paid
    for market in prices:
        if market not in state.pool_of or market in state.prices:
            raise MessageFileError(f"market {market} was not open in the vault: name no price")
    amounts: dict[int, dict[int, int]] = {}
    collateral: Counter[int] = Counter()
    for account, holdings in state.accounts.items():
        for market in holdings.keys() & prices.keys():
            lots = holdings[market]
            value = lots * (prices[market] if lots > 0 else prices[market] - PRICE_SCALE)
            amounts.setdefault(market, {})[account] = -lots
            paid[account] += value
            collateral[state.pool_of[market]] -= value
    for pool in collateral:
        collateral[pool] -= state.locked_by_shorts(state.pools[pool].markets, amounts)
    for pool in {state.pool_of[market] for market in prices}:
        _check_prices(state.pools[pool].markets, {**state.prices, **prices})
    state.apply(
        Difference(
            sequence=state.sequence + 1,
            accounts_before=len(state.accounts),
            collateral=collateral,
            prices=dict(prices),
            amounts=amounts,
        )
    )
    return paid


def _check_prices(markets: Sequence[int], prices: Mapping[int, int]) -> None:
    known = [prices[market] for market in markets if market in prices]
    if sum(known) > PRICE_SCALE or (len(known) == len(markets) > 1 and sum(known) < PRICE_SCALE):
        raise MessageFileError(
            f"the prices of the markets {', '.join(map(str, markets))} must add up to 1, because "
            "exactly one of them wins"
        )


def _divide(
    past: _History,
    entries: Sequence[Entry],
    void: Sequence[Queued],
    owed: Counter[int],
    held: int,
    excluded: Collection[int],
) -> tuple[int, Counter[int]]:
    """Return how much is missing, and each account's cash. Pools keep their collateral."""
    available = held - sum(pool.locked for pool in past.state.pools.values())
    if available < 0:
        markets = sorted((+past.state.holders).keys() - past.state.prices.keys())
        raise MessageFileError(
            "more is missing than all owners have in cash. Positions become cash if you name the "
            f"prices of their markets with --price: {', '.join(map(str, markets))}"
        )
    withdrawn = past.withdrawn.copy()
    for one in void:
        withdrawn[one.account] -= one.amount
    returned = credits_of(one for one in entries if one.kind == RETURNED)
    # The inbox has credited all returns, but those of later batches were never owed.
    owed = owed - (withdrawn & returned)
    last = credits_of(one for one in entries if one.index in excluded)
    return divide_cash(available, owed, withdrawn - returned, last)


def _next_header(past: _History, entries: Sequence[Entry]) -> Header:
    """Return the header of the batch that follows the thief's, without its root."""
    return Header(
        sequence=past.progress.sequence + 1,
        log_index=past.progress.log_index,
        inbox_cursor=past.credits.cursor + len(entries),
        inbox_hash=entries[-1].hash if entries else past.credits.hash,
        previous=past.progress.last_batch,
        state_digest=_NO_DIGEST,
        liabilities_root=_NO_DIGEST,
    )


def _check_solvency(whole: Difference, credited: Counter[int], held: int) -> None:
    state = State()
    state.apply(whole)
    try:
        check_solvency(state, credited, credited.total() - held)
    except SolvencyError as error:
        raise MessageFileError(
            f"the restored state would be wrong: {error}. Choose an earlier batch with --after"
        ) from error


def _batch(header: Header, chunks: Sequence[bytes], voided: Voided | None) -> tuple[Header, bytes]:
    """Return header and payload. The root comes from the chunks, as it does for their readers."""
    tree = StateTree()
    tree.apply(chunks)
    payload = RootPayload(
        is_whole=True,
        accounts=len(tree.state.accounts),
        chunks=tuple(map(keccak, chunks)),
        undo=voided,
    )
    return replace(header, liabilities_root=tree.root()), write(payload)
