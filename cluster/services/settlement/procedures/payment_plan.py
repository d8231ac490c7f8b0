"""What a frozen vault of version 3 can pay each owner now, and what sending all that costs.

The plan comes from the vault's present state, so after an interruption it has only the rest.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final, NamedTuple

from quorumbook.cluster.runtime.chain.data_fee import data_gas
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.vault_reader import ASKED_AT_ONCE, VaultReader
from quorumbook.cluster.runtime.chain.withdrawal_queue import Queued, WithdrawalReader, still_queued
from quorumbook.cluster.services.settlement.ledger.pools import PRICE_SCALE
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.published.batches import Show, progress_bar
from quorumbook.cluster.services.settlement.state_tree.leaves import PAIRS_MAX, account_leaves
from quorumbook.cluster.services.settlement.state_tree.tree import StateTree
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.node.wallet.keccak import keccak

# The most gas that each step has needed in tests. Neighbours share storage, which makes it cheaper.
_LEAF_GAS: Final = 90_000
_POOL_GAS: Final = 95_000
_ENTRY_GAS: Final = 25_000
"""For each position in an account's leaf, and each market in a pool's."""
_PATH_STEP_GAS: Final = 900
_REDEEM_GAS: Final = 65_000
_PAYMENT_GAS: Final = 105_000
_TRIES: Final = 3


class Owed(NamedTuple):
    """What one account can be paid, in micro-USDC, and the steps that this needs."""

    account: int
    cash: int
    """With the payouts of its positions, and its cancelled withdrawals."""
    leaves: tuple[int, ...]
    """The places of its leaves that must be loaded."""
    markets: tuple[int, ...]
    """To redeem."""
    claims: tuple[Queued, ...]
    returns: tuple[Queued, ...]
    """Cancelled withdrawals, which must become cash first."""

    @property
    def amount(self) -> int:
        """Return all that its owner gets."""
        return self.cash + sum(one.amount for one in self.claims)


class Plan(NamedTuple):
    """Who is paid now, the smallest amount first, and who is not."""

    payable: list[Owed]
    limited: list[Owed]
    """They do not fit into the daily limit now."""
    small: int
    """How many accounts are owed less than the least amount."""
    prices: dict[int, int]
    """The final ones, by market."""
    loaded_pools: set[int]
    open_markets: int
    """Markets with positions that have no price, and so pay nothing yet."""


class Cost(NamedTuple):
    """An estimate, which is rather too high."""

    transactions: int
    gas: int
    wei: int


def plan_payments(
    vault: VaultReader, tree: StateTree, withdrawals: Iterable[Queued], show: Show, least: int = 0
) -> Plan:
    """Ask the vault about every account. Raises NodeError.

    Small amounts go first, so that the daily limit serves the most owners. A large one would also
    use up the limit of those who leave by themselves.
    """
    prices, loaded_pools, open_markets = _markets(vault, tree, show)
    queued, count = _by_account(withdrawals), vault.call("totals")[3]
    owed: list[Owed] = []
    for first in range(1, count + 1, ASKED_AT_ONCE):
        show(progress_bar("reading account", first, count))
        accounts = range(first, min(first + ASKED_AT_ONCE, count + 1))
        owed += _with_withdrawals(vault, _holdings(vault, tree, accounts, prices), queued)
    wanted = sorted((one for one in owed if one.amount >= max(1, least)), key=lambda o: o.amount)
    payable = within(wanted, vault.call("available"))
    small = sum(0 < one.amount < least for one in owed)
    return Plan(payable, wanted[len(payable) :], small, prices, loaded_pools, open_markets)


def owed_now(
    vault: VaultReader, tree: StateTree, owed: Sequence[Owed], prices: dict[int, int]
) -> list[Owed]:
    """Read some accounts again, and return those that are still owed something.

    The vault accepts a repeated proof or redemption, so only this keeps a volunteer from paying
    for what somebody else has just done. Raises NodeError.
    """
    unpaid = still_queued(vault, (each for one in owed for each in (*one.claims, *one.returns)))
    holdings = _holdings(vault, tree, [one.account for one in owed], prices)
    return [one for one in _with_withdrawals(vault, holdings, _by_account(unpaid)) if one.amount]


def missing_pools(vault: VaultReader, tree: StateTree, owed: Sequence[Owed]) -> set[int]:
    """Return the pools that some accounts need, and that are not loaded. Raises NodeError."""
    pools = sorted({tree.state.pool_of[market] for one in owed for market in one.markets})
    found = _ask(vault, [("markets", one) for one in pools])  # A pool has its first's number.
    return {one for one, (loaded, *_) in zip(pools, found, strict=True) if not loaded}


def _by_account(withdrawals: Iterable[Queued]) -> dict[int, list[Queued]]:
    queued: dict[int, list[Queued]] = defaultdict(list)
    for one in withdrawals:
        queued[one.account].append(one)
    return queued


def _with_withdrawals(
    vault: VaultReader, holdings: Sequence[Owed], queued: dict[int, list[Queued]]
) -> Iterator[Owed]:
    has_any = any(one.account in queued for one in holdings)
    cancelled = vault.contract.cancelled(vault) if has_any else range(0)
    for one in holdings:
        waiting = queued.get(one.account, ())
        returns = tuple(each for each in waiting if each.number in cancelled)
        claims = tuple(each for each in waiting if each.number not in cancelled)
        cash = max(0, one.cash + sum(each.amount for each in returns))
        yield Owed(one.account, cash, one.leaves if cash else (), one.markets, claims, returns)


def within(owed: Sequence[Owed], limit: int) -> list[Owed]:
    """Return the first accounts whose amounts together do not exceed a limit."""
    fitting = []
    for one in owed:
        if (limit := limit - one.amount) < 0:
            break
        fitting.append(one)
    return fitting


def cost_of(vault: VaultReader, tree: StateTree, plan: Plan) -> Cost:
    """Return what the plan's transactions cost at today's price of gas. Raises NodeError."""
    state, owed = tree.state, plan.payable
    steps = max(len(state.accounts), len(state.pools)).bit_length() + 1
    pools = {state.pool_of[market] for one in owed for market in one.markets} - plan.loaded_pools
    entries = sum(len(state.pools[one].markets) for one in pools) + sum(
        min(PAIRS_MAX, len(state.accounts[one.account]) - PAIRS_MAX * place) - (place == 0)
        for one in owed
        for place in one.leaves
    )
    leaves = sum(len(one.leaves) for one in owed)
    redeems = sum(len(one.markets) for one in owed)
    payments = sum(bool(one.cash) + len(one.claims) + len(one.returns) for one in owed)
    proofs, others = leaves + len(pools), redeems + payments
    # Arbitrum compresses data before it bills it, and hashes do not compress.
    samples = (b"".join(keccak(bytes([one])) for one in range(size)) for size in (steps + 3, 1))
    proof_data, other_data = (
        run(data_gas(vault.chain_id, [(vault.vault, one)]), vault.web3) for one in samples
    )
    gas = leaves * _LEAF_GAS + len(pools) * _POOL_GAS + entries * _ENTRY_GAS
    gas += proofs * (steps * _PATH_STEP_GAS + proof_data) + others * other_data
    gas += redeems * _REDEEM_GAS + payments * _PAYMENT_GAS
    return Cost(proofs + others, gas, gas * vault.web3.eth.gas_price)


def _markets(
    vault: VaultReader, tree: StateTree, show: Show
) -> tuple[dict[int, int], set[int], int]:
    """Return the final prices, the pools that are loaded, and how many held markets are open."""
    held = sorted(market for market, holders in tree.state.holders.items() if holders)
    prices, loaded = dict(tree.state.prices), set()
    for first in range(0, len(held), ASKED_AT_ONCE):
        show(progress_bar("reading market", first + 1, len(held)))
        some = held[first : first + ASKED_AT_ONCE]
        found = _ask(vault, [("markets", one) for one in some])
        for market, (pool, _, price, is_settled) in zip(some, found, strict=True):
            if pool:
                loaded.add(pool)
            if is_settled:
                prices[market] = price
    return prices, loaded, sum(one not in prices for one in held)


def _holdings(
    vault: VaultReader, tree: StateTree, accounts: Sequence[int], prices: dict[int, int]
) -> list[Owed]:
    """Return what some accounts have without their withdrawals."""
    for _ in range(_TRIES - 1):
        try:
            return list(_read_holdings(vault, tree, accounts, prices))
        except NodeError:  # `creditsOf` fails for an account that somebody has just loaded.
            continue
    return list(_read_holdings(vault, tree, accounts, prices))


def _read_holdings(
    vault: VaultReader, tree: StateTree, accounts: Sequence[int], prices: dict[int, int]
) -> Iterator[Owed]:
    flags = _ask(vault, [("isCashLoaded", one) for one in accounts])
    has_cash = dict(zip(accounts, flags, strict=True))
    sums = _ask(vault, [("cashOf" if has_cash[one] else "creditsOf", one) for one in accounts])
    loaded = {(one, 0) for one in accounts if has_cash[one]} | _later_leaves(vault, tree, accounts)
    priced = {
        account: [
            (market, at // PAIRS_MAX)
            for at, market in enumerate(sorted(tree.state.accounts.get(account, ())))
            if market in prices
        ]
        for account in accounts
    }
    # The tree does not show which positions were redeemed since the freeze.
    asked = [
        (one, market) for one in accounts for market, leaf in priced[one] if (one, leaf) in loaded
    ]
    left = dict(zip(asked, _ask(vault, [("positionOf", *one) for one in asked]), strict=True))
    for account, known in zip(accounts, sums, strict=True):
        cash = known if has_cash[account] else known + tree.state.amount(account, CASH)
        markets, leaves = [], {0}
        for market, leaf in priced[account]:
            lots = left.get((account, market), tree.state.amount(account, market))
            if payout := abs(lots) * (prices[market] if lots > 0 else PRICE_SCALE - prices[market]):
                cash += payout
                markets.append(market)
                leaves.add(leaf)
        missing = tuple(sorted(one for one in leaves if (account, one) not in loaded))
        yield Owed(account, cash, missing, tuple(markets), (), ())


def _later_leaves(
    vault: VaultReader, tree: StateTree, accounts: Sequence[int]
) -> set[tuple[int, int]]:
    """Return the account and the place of each loaded leaf that is not its account's first."""
    digests = {
        (account, place): leaf.digest()
        for account in accounts
        if len(tree.state.accounts.get(account, ())) > PAIRS_MAX
        for place, leaf in enumerate(account_leaves(tree.state, account))
        if place
    }
    flags = _ask(vault, [("isLoaded", one) for one in digests.values()])
    return {one for one, is_loaded in zip(digests, flags, strict=True) if is_loaded}


def _ask(vault: VaultReader, questions: Sequence[tuple[Any, ...]]) -> list[Any]:
    """Return the one result of each function, which is given as a name with arguments."""
    reader, found = WithdrawalReader(vault.vault, vault.version), []
    for first in range(0, len(questions), ASKED_AT_ONCE):
        asking = reader.ask(questions[first : first + ASKED_AT_ONCE])
        found += [result for (result,) in run(asking, vault.web3)]
    return found
