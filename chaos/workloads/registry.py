"""Every kind of command, with how often it is sent: a new command is one more entry here.

`tests/chaos/test_workloads.py` fails when a command of `quorumbook.node.domain.commands` has none.
"""

from functools import partial
from random import Random
from typing import Final

from quorumbook.chaos.workloads import (
    accounts,
    approvals,
    expiries,
    lifecycle,
    orders,
    parlays,
    takers,
    tournaments,
    vaults,
)
from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.chaos.workloads.workload import Workload, Write
from quorumbook.node.domain import commands, terms, vault_commands
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.domain.limits import Limit
from quorumbook.node.protocol.command_frames import CommandFrames


def _event_create(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    del known
    frames.event_create(random.randint(0, 2), f"event {random.randrange(1_000)}")


def _market_create(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    del known
    fees = random.choice(((0, 0), (100, 0), (250, 40), (1_000, 1_000)))
    frames.market_create(random.choice((1, 2, 3)), random.choice((1, 50, 100)), *fees, "market")


def _open(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    frames.lifecycle(commands.MARKET_OPEN, random.randint(1, known.markets), 0)


def _halt(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Halt a market for a while."""
    market = random.randint(1, known.markets)
    frames.lifecycle(commands.MARKET_HALT, market, 0)
    known.sequels.append(lambda out: out.lifecycle(commands.MARKET_OPEN, market, 0))


def _close(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Close a market but the first, in which most trade happens, and settle it soon."""
    market = random.randint(2, known.markets)
    frames.lifecycle(commands.MARKET_CLOSE, market, 0)
    price = random.choice((0, 3_333, 10_000))

    def settle(out: CommandFrames) -> None:
        """Redeem for everybody before the background job at the group's end does."""
        out.lifecycle(commands.MARKET_RESOLVE, market, price)
        for account in range(1, known.accounts + 1):
            out.redeem(account, market)

    void = partial(CommandFrames.lifecycle, kind=commands.MARKET_VOID, market=market, price=0)
    known.sequels.append(random.choice((settle, settle, void)))


def _settle(kind: int) -> Write:
    """Return a function that settles a market that was just closed."""

    def write(frames: CommandFrames, random: Random, known: Knowledge) -> None:
        frames.lifecycle(kind, random.randint(2, known.markets), 0)

    return write


def _configure(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    del known
    limit, values = random.choice(
        (
            (Limit.FILLS_PER_ORDER, (2, 8, 1_000)),
            (Limit.CANCELS_PER_COMMAND, (2, 8, 256)),
            (Limit.OPEN_ORDERS_PER_ACCOUNT, (8, 40, 100_000)),
            (Limit.SWEEP_ITEMS_PER_GROUP, (16, 64)),
        )
    )
    frames.configure(limit, random.choice(values))


def _schedule_create(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    del known
    rates = random.choice(((0, 0), (100, 20), (1_000, 0), (300, 0)))
    shape, rebate = random.choice((terms.SHAPED, terms.FLAT)), random.choice((0, 2_500, 10_000))
    frames.schedule_create(shape, *rates, rebate, random.choice((0, 0, 1_000, 50)))


def _schedule_assign(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    frames.schedule_assign(random.randint(1, known.markets), random.randint(1, 12))


def _grid_set(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    tick, edge, edge_tick = random.choice(((1, 0, 0), (50, 0, 0), (100, 0, 0), (100, 4_900, 10)))
    least = random.choice((0, 0, 2)), random.choice((0, 0, 15_000))
    frames.grid_set(random.randint(1, known.markets), tick, edge, edge_tick, *least)


def _guards_set(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    reference, band = random.choice(((0, 0), (5_000, 300), (0, 200)))
    move = random.choice((0, 200, 400))
    spans = (random.choice((80_000_000, 1_000_000_000)), random.choice((1, 50_000_000)))
    market = random.randint(1, known.markets)
    frames.guards_set(market, reference, band, move, *(spans if move else (0, 0)))


def _late_limit_set(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    del known
    frames.late_limit_set(random.choice((0, 1_000_000)))


def _checkpoint(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    del random, known
    frames.checkpoint()


def _protect(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Cast a vote, which must survive restarts. The only operator never completes it."""
    del known
    frames.protect(random.randint(1, 3))


def _votes_withdraw(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    del random, known
    frames.votes_withdraw()


TRADER: Final = (
    Workload(commands.PLACE, 95, orders.place),
    Workload(commands.PLACE_WITH_TERMS, 24, orders.place_with_terms),
    Workload(commands.PLACE_WITH_TERMS, 10, takers.take),
    Workload(commands.PLACE_WITH_TERMS, 14, takers.take_after_delay),
    Workload(commands.CANCEL, 12, orders.cancel),
    Workload(commands.REDUCE, 8, orders.reduce),
    Workload(commands.AMEND, 8, orders.amend),
    Workload(commands.AMEND_WITH_EXPIRY, 2, expiries.amend_with_expiry),
    Workload(commands.REPLACE, 6, orders.replace),
    Workload(commands.QUOTE, 4, orders.quote),
    Workload(commands.CANCEL_ALL, 1, orders.cancel_all),
    Workload(commands.ORDER_GROUP_SET, 4, orders.order_group_set),
    Workload(commands.ORDER_GROUP_RESET, 3, orders.order_group(commands.ORDER_GROUP_RESET)),
    Workload(commands.ORDER_GROUP_TRIGGER, 1, orders.order_group(commands.ORDER_GROUP_TRIGGER)),
    Workload(commands.SPLIT, 4, orders.split),
    Workload(commands.MERGE_SETS, 3, orders.merge),
    Workload(commands.REDEEM, 2, orders.redeem),
    Workload(commands.SUBACCOUNT_OPEN, 1, accounts.subaccount_open),
    Workload(commands.TRANSFER, 2, accounts.transfer),
    Workload(commands.WITHDRAW_REQUEST, 1, accounts.withdraw_request),
    Workload(commands.AGENT_SET, 1, accounts.agent_set),
    Workload(commands.AGENT_REVOKE, 1, accounts.agent_revoke),
    Workload(commands.APPROVAL_SET, 1, approvals.approval_set),
    Workload(commands.APPROVAL_END, 1, approvals.approval_end),
    Workload(commands.APPROVAL_TIGHTEN, 1, approvals.approval_tighten),
    Workload(commands.STOP, 2, accounts.stop(commands.STOP)),
    Workload(commands.STOP_LIFT, 3, accounts.stop(commands.STOP_LIFT)),
    Workload(commands.DEADLINE_SET, 1, accounts.deadline_set),
    Workload(commands.ON_DISCONNECT, 3, accounts.on_disconnect),
    Workload(commands.CONVERT, 4, lifecycle.convert),
    Workload(commands.MERGE_OUTCOMES, 2, lifecycle.merge_outcomes),
)
OPERATOR: Final = (
    Workload(commands.CHECKPOINT, 14, _checkpoint),
    Workload(commands.DEPOSIT, 10, accounts.deposit),
    Workload(commands.MARKET_OPEN, 3, _open),
    Workload(commands.MARKET_HALT, 2, _halt),
    Workload(commands.MARKET_CLOSE, 2, _close),
    Workload(commands.MARKET_RESOLVE, 1, _settle(commands.MARKET_RESOLVE)),
    Workload(commands.MARKET_VOID, 1, _settle(commands.MARKET_VOID)),
    Workload(commands.ACCOUNT_OPEN, 2, accounts.account_open),
    Workload(commands.EVENT_CREATE, 1, _event_create),
    Workload(commands.MARKET_CREATE, 1, _market_create),
    Workload(commands.KEY_GRANT, 2, accounts.key_grant),
    Workload(commands.KEY_REVOKE, 1, accounts.key_revoke),
    Workload(commands.CONFIGURE, 2, _configure),
    Workload(commands.SCHEDULE_CREATE, 3, _schedule_create),
    Workload(commands.SCHEDULE_ASSIGN, 3, _schedule_assign),
    Workload(commands.GRID_SET, 2, _grid_set),
    Workload(commands.GUARDS_SET, 2, _guards_set),
    Workload(commands.TAKER_DELAY_SET, 4, takers.set_delay),
    Workload(commands.LATE_LIMIT_SET, 1, _late_limit_set),
    Workload(commands.ATTEST_WITH_TERMS, 1, lifecycle.attest_other_terms),
    Workload(commands.FEE_ACCOUNT_NAME, 1, accounts.fee_account_name),
    Workload(commands.BOUNDS_SET, 2, accounts.bounds_set),
    Workload(commands.WITHDRAW_CONFIRM, 2, accounts.withdraw_answer(commands.WITHDRAW_CONFIRM)),
    Workload(commands.WITHDRAW_REJECT, 1, accounts.withdraw_answer(commands.WITHDRAW_REJECT)),
    Workload(commands.AUCTION_CALL, 3, lifecycle.auction_call),
    Workload(commands.MARKET_TIMES, 2, lifecycle.market_times),
    Workload(commands.PAUSE, 3, lifecycle.pause),
    Workload(commands.EVENT_RESOLVE, 1, lifecycle.event_resolve),
    Workload(commands.OUTCOME_NAME, 2, lifecycle.outcome_name),
    Workload(commands.EVENT_CREATE_ONCE, 1, lifecycle.event_create_once),
    Workload(commands.MARKET_CREATE_ONCE, 1, lifecycle.market_create_once),
    Workload(commands.MARKET_TERMS, 1, lifecycle.market_terms),
    Workload(commands.PROTECT, 1, _protect),
    Workload(commands.VOTES_WITHDRAW, 1, _votes_withdraw),
    Workload(commands.PROPOSE, 2, lifecycle.propose),
    Workload(commands.DECIDE, 1, lifecycle.decide),
    Workload(commands.DISPUTE, 1, lifecycle.dispute),
    Workload(commands.ATTEST, 3, lifecycle.attest),
    Workload(commands.KEY_GRANT, 1, lifecycle.grant_resolver),
)
"""One operator is assumed: with two, deposit cursors would mostly be rejected."""


REPLICA: Final = (
    Workload(vault_commands.INBOX_SEEN, 20, vaults.see_entry),
    Workload(vault_commands.BATCH_SIGN, 10, vaults.sign_batch),
    Workload(vault_commands.VAULT_SEEN, 5, vaults.see_progress),
    Workload(vault_commands.VAULT_BIND, 1, vaults.bind),
)
"""Only where a vault is bound, which an operator does first of all."""


BOOKMAKER: Final = (
    Workload(commands.HOUSE_SET, 3, parlays.set_house),
    Workload(commands.MARKET_CREATE, 5, parlays.list_match),
    Workload(commands.MARKET_CLOSE, 4, parlays.end_match),
    Workload(commands.EVENT_CLOSE, 1, lifecycle.event_close),
    Workload(commands.EVENT_PROPOSE, 1, lifecycle.event_propose),
    Workload(commands.MARKETS_PROPOSE, 2, tournaments.run_tournament),
    Workload(commands.EVENT_HALT, 1, tournaments.halt_for_a_while),
    Workload(commands.EVENT_STEP, 1, tournaments.step_twice),
    Workload(commands.KEY_GRANT, 1, tournaments.change_mind),
    Workload(commands.STAFF_APPOINT, 1, tournaments.appoint),
    Workload(commands.PARLAY_PLACE, 10, parlays.place),
    Workload(commands.PARLAY_CASH_OUT, 3, parlays.cash_out),
    Workload(commands.PARLAY_ACCEPT, 14, parlays.accept),
    Workload(commands.PARLAY_DECLINE, 2, parlays.decline),
    Workload(commands.KEEP_ALIVE, 1, parlays.keep_alive),
    Workload(commands.RATE_SET, 1, parlays.set_rate),
)
"""A second session of the operator, in exchanges that begin with rules that have parlays."""
BROKER: Final = (
    Workload(commands.PARLAY_PLACE, 3, parlays.place),
    Workload(commands.PARLAY_CASH_OUT, 1, parlays.cash_out),
)
HOUSE: Final = (
    Workload(commands.PARLAY_ACCEPT, 7, parlays.accept),
    Workload(commands.PARLAY_DECLINE, 1, parlays.decline),
)
"""In a protected exchange, these two keys replace the bookmaker."""
PROTECTED_OPERATOR: Final = (
    Workload(commands.CHECKPOINT, 1, _checkpoint),
    Workload(commands.CONFIGURE, 2, _configure),
    Workload(commands.VOTES_WITHDRAW, 2, _votes_withdraw),
)
"""What one operator sends in a protected exchange. Its votes are never completed."""
PROTECTED_TRADER: Final = (
    *(one for one in TRADER if one.kind not in {commands.STOP, commands.STOP_LIFT}),
    Workload(commands.PLACE, 120, vaults.cross_for_itself),
)
"""Enough fills for a batch at any time: a stopped key would need its wallet to go on."""


EVERY: Final = frozenset(
    CommandType(kind).name
    for kind in (
        *(one.kind for one in (*TRADER, *OPERATOR, *REPLICA, *BOOKMAKER)),
        *tournaments.ACCOMPANYING,
        commands.RULES_SET,
    )
    if kind not in {commands.PROTECT, commands.ATTEST_WITH_TERMS}
)
"""The names of all types of commands that a simulation must carry out.

RULES_SET has no workload: `quorumbook.chaos.simulation.rolling_upgrade` sends it. PROTECT is only
voted for, because a simulated exchange has one operator. ATTEST_WITH_TERMS names wrong terms.
"""


_SEQUELS: Final = 0.4
"""How often what is owed is written instead of something new."""


def write_one(
    workloads: tuple[Workload, ...], frames: CommandFrames, random: Random, known: Knowledge
) -> None:
    """Write one command, drawn by weight, or the consequence of an earlier one."""
    if known.sequels and random.random() < _SEQUELS:
        known.sequels.popleft()(frames)
        return
    weights = [workload.weight for workload in workloads]
    (chosen,) = random.choices(workloads, weights)
    chosen.write(frames, random, known)
