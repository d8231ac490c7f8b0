"""Which role may send which command. Whatever this table does not allow is forbidden.

A reader is in no row, so it sends nothing. Whether a key may act for the account that a command
names, and what an agent's budget allows, is checked afterwards.
"""

from typing import Final, NamedTuple

from quorumbook.node.domain import commands, vault_commands
from quorumbook.node.domain.terms import (
    BROKER,
    CREATOR,
    OPERATOR,
    READER,
    REPLICA,
    RESOLVER,
    STAFF,
    STOPPER,
    TRADER,
)

NO: Final = 0
YES: Final = 1
LIMITED: Final = 2
"""Only the forms of the command that take no money: see `authority.limited_commands`."""
VOTE: Final = 3
"""Executed when a quorum of operators has sent the same command."""
LIMITED_OR_VOTE: Final = 4
"""One operator may send the limited forms. The others need a quorum."""
APPROVED: Final = 5
"""Only with an approval by the wallet that owns the account."""
AS_STAFF: Final = 6
"""Only in events of staff, and some with a second person: see `markets.staff_powers`."""

ROLE_BITS: Final = 4


class Row(NamedTuple):
    """The cells of one command by role, and those that are different in a protected exchange."""

    cells: dict[int, int]
    protected: dict[int, int]


_ORDER: Final = Row({TRADER: YES, BROKER: YES, OPERATOR: YES}, {BROKER: APPROVED, OPERATOR: NO})
_CANCEL: Final = Row({TRADER: YES, BROKER: YES, OPERATOR: YES}, {})
_OWNER: Final = Row({TRADER: YES, OPERATOR: YES}, {OPERATOR: NO})
_BET: Final = Row({BROKER: YES, OPERATOR: YES}, {BROKER: APPROVED, OPERATOR: NO})
_CREATE: Final = Row({OPERATOR: YES, CREATOR: YES}, {})
_SET_UP: Final = Row({OPERATOR: YES, CREATOR: LIMITED}, {OPERATOR: LIMITED_OR_VOTE})
_GOVERN: Final = Row({OPERATOR: YES}, {OPERATOR: VOTE})
_UNPROTECTED: Final = Row({OPERATOR: YES}, {OPERATOR: NO})
_REPORT: Final = Row({REPLICA: YES}, {})


def _with_staff(row: Row) -> Row:
    return Row(row.cells | {STAFF: AS_STAFF}, row.protected)


ROWS: Final[dict[int, Row]] = {
    # Orders and shares.
    commands.PLACE: _ORDER,
    commands.PLACE_WITH_TERMS: _ORDER,
    commands.AMEND: _ORDER,
    commands.AMEND_WITH_EXPIRY: _ORDER,
    commands.REPLACE: _ORDER,
    commands.QUOTE: _ORDER,
    commands.SPLIT: _ORDER,
    commands.MERGE_SETS: _ORDER,
    commands.REDEEM: _ORDER,
    commands.CONVERT: _ORDER,
    commands.MERGE_OUTCOMES: _ORDER,
    commands.ORDER_GROUP_SET: _ORDER,
    commands.ORDER_GROUP_RESET: _ORDER,
    commands.ORDER_GROUP_TRIGGER: _ORDER,
    commands.CANCEL: _CANCEL,
    commands.CANCEL_ALL: _CANCEL,
    commands.REDUCE: _CANCEL,
    commands.ON_DISCONNECT: _CANCEL,
    commands.KEEP_ALIVE: _ORDER,
    # Parlays.
    commands.PARLAY_PLACE: _BET,
    commands.PARLAY_CASH_OUT: _BET,
    commands.PARLAY_ACCEPT: _OWNER,
    commands.PARLAY_DECLINE: _OWNER,
    commands.HOUSE_SET: _GOVERN,
    # An owner's money and keys.
    commands.SUBACCOUNT_OPEN: _OWNER,
    commands.TRANSFER: _OWNER,
    commands.WITHDRAW_REQUEST: Row({TRADER: YES, BROKER: APPROVED, OPERATOR: YES}, {OPERATOR: NO}),
    commands.AGENT_SET: _OWNER,
    commands.DEADLINE_SET: _OWNER,
    commands.AGENT_REVOKE: Row({TRADER: YES, OPERATOR: YES}, {}),
    commands.APPROVAL_SET: Row({TRADER: YES}, {}),
    commands.APPROVAL_TIGHTEN: Row({TRADER: YES, BROKER: YES}, {}),
    commands.APPROVAL_END: Row({TRADER: YES, BROKER: YES, OPERATOR: YES}, {}),
    # Stopping and starting again.
    commands.STOP: Row({TRADER: YES, OPERATOR: YES, STOPPER: LIMITED}, {OPERATOR: LIMITED_OR_VOTE}),
    commands.STOP_LIFT: Row({TRADER: YES, OPERATOR: YES}, {OPERATOR: VOTE}),
    commands.PAUSE: Row({OPERATOR: YES, STOPPER: LIMITED}, {OPERATOR: LIMITED_OR_VOTE}),
    commands.MARKET_HALT: _with_staff(Row({OPERATOR: YES, STOPPER: YES}, {})),
    commands.EVENT_HALT: _with_staff(Row({OPERATOR: YES, STOPPER: YES}, {})),
    # New markets.
    commands.EVENT_CREATE: _CREATE,
    commands.MARKET_CREATE: _CREATE,
    commands.EVENT_CREATE_ONCE: _with_staff(_CREATE),
    commands.MARKET_CREATE_ONCE: _with_staff(_CREATE),
    commands.MARKET_TERMS: _with_staff(_SET_UP),
    commands.SCHEDULE_CREATE: _CREATE,
    commands.SCHEDULE_ASSIGN: _SET_UP,
    commands.GRID_SET: _with_staff(_SET_UP),
    commands.GUARDS_SET: _SET_UP,
    commands.TAKER_DELAY_SET: _with_staff(_SET_UP),
    commands.AUCTION_CALL: _SET_UP,
    commands.MARKET_TIMES: _with_staff(_SET_UP),
    commands.MARKET_OPEN: _with_staff(_SET_UP),
    # Results.
    commands.ATTEST: Row({RESOLVER: YES, OPERATOR: YES}, {}),
    commands.ATTEST_WITH_TERMS: Row({RESOLVER: YES, OPERATOR: YES}, {}),
    commands.DISPUTE: _with_staff(Row({RESOLVER: YES, OPERATOR: YES, STOPPER: YES}, {})),
    commands.OUTCOME_NAME: _GOVERN,
    commands.MARKET_CLOSE: _with_staff(_GOVERN),
    commands.MARKET_RESOLVE: _GOVERN,
    commands.MARKET_VOID: _GOVERN,
    commands.EVENT_RESOLVE: _GOVERN,
    commands.EVENT_CLOSE: _with_staff(_GOVERN),
    commands.EVENT_PROPOSE: _with_staff(_GOVERN),
    commands.PROPOSE: _GOVERN,
    commands.DECIDE: _GOVERN,
    commands.MARKETS_PROPOSE: _with_staff(_GOVERN),
    commands.RESULTS_WITHDRAW: _with_staff(_GOVERN),
    commands.EVENT_STEP: _with_staff(_GOVERN),
    # Changes of an event that trades.
    commands.EVENT_CLARIFY: _with_staff(_GOVERN),
    commands.EVENT_REOPEN: _with_staff(_GOVERN),
    commands.EVENT_TIMES: _with_staff(_GOVERN),
    commands.OUTCOME_ADD: _with_staff(_GOVERN),
    # The exchange's maker.
    commands.MAKER_SET: _GOVERN,
    commands.MAKER_FUND: _with_staff(_CREATE),
    commands.MAKER_PAUSE: _with_staff(Row({OPERATOR: YES}, {})),
    # The exchange itself.
    commands.STAFF_APPOINT: _GOVERN,
    commands.STAFF_LIMITS_SET: _GOVERN,
    commands.KEY_GRANT: _GOVERN,
    commands.KEY_REVOKE: _GOVERN,
    commands.CONFIGURE: _GOVERN,
    commands.BOUNDS_SET: _GOVERN,
    commands.RATE_SET: _GOVERN,
    commands.RULES_SET: _GOVERN,
    commands.WITHDRAW_REJECT: _GOVERN,
    commands.WITHDRAWAL_TERMS_SET: _GOVERN,
    commands.LATE_LIMIT_SET: _GOVERN,
    commands.PROTECT: Row({OPERATOR: VOTE}, {}),
    commands.SIGNATURES_REQUIRE: Row({OPERATOR: VOTE}, {}),
    commands.VOTES_WITHDRAW: Row({OPERATOR: YES, STAFF: YES}, {}),
    commands.VOTE_END: Row({OPERATOR: YES, STAFF: YES}, {}),
    commands.CHECKPOINT: Row({OPERATOR: YES}, {}),
    # It would give a key to an address whose owner deposits later.
    commands.ACCOUNT_OPEN: _UNPROTECTED,
    # The vault.
    commands.DEPOSIT: _UNPROTECTED,
    commands.WITHDRAW_CONFIRM: _UNPROTECTED,
    commands.FEE_ACCOUNT_NAME: _UNPROTECTED,
    vault_commands.VAULT_BIND: _UNPROTECTED,
    vault_commands.INBOX_SEEN: _REPORT,
    vault_commands.BATCH_SIGN: _REPORT,
    vault_commands.VAULT_SEEN: _REPORT,
}


def cells_of(*, protected: bool) -> bytes:
    """Return the table with the cell of a command and a role at `kind << ROLE_BITS | role`."""
    table = [NO] * ((commands.MAX_COMMAND + 1) << ROLE_BITS)
    for kind, row in ROWS.items():
        for role, cell in (row.cells | row.protected if protected else row.cells).items():
            table[kind << ROLE_BITS | role] = cell
    return bytes(table)


CELLS: Final[bytes] = cells_of(protected=False)
PROTECTED_CELLS: Final[bytes] = cells_of(protected=True)

READ_EVERYTHING: Final = (BROKER, OPERATOR, READER)
"""The roles that may send every query and follow every stream."""
