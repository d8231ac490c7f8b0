# Generated from node/schema/commands. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Who may send each command, and under which rules."""

from typing import Final

from quorumbook.node.domain import commands, vault_commands

ACCOUNT: Final = 1
"""Any key that may act for the account that the command names."""
RESOLVER: Final = 2
"""A resolver, or an operator."""
OPERATOR: Final = 3
REPLICA: Final = 4
"""The settler of a replica."""
LEADER: Final = 5
"""The leader itself, with session 0."""

_SENDERS: Final[dict[int, int]] = {
    commands.PLACE: ACCOUNT,
    commands.CANCEL: ACCOUNT,
    commands.REDUCE: ACCOUNT,
    commands.CANCEL_ALL: ACCOUNT,
    commands.SPLIT: ACCOUNT,
    commands.MERGE_SETS: ACCOUNT,
    commands.REDEEM: ACCOUNT,
    commands.PLACE_WITH_TERMS: ACCOUNT,
    commands.AMEND: ACCOUNT,
    commands.REPLACE: ACCOUNT,
    commands.QUOTE: ACCOUNT,
    commands.AMEND_WITH_EXPIRY: ACCOUNT,
    commands.ORDER_GROUP_SET: ACCOUNT,
    commands.ORDER_GROUP_RESET: ACCOUNT,
    commands.ORDER_GROUP_TRIGGER: ACCOUNT,
    commands.SUBACCOUNT_OPEN: ACCOUNT,
    commands.TRANSFER: ACCOUNT,
    commands.WITHDRAW_REQUEST: ACCOUNT,
    commands.AGENT_SET: ACCOUNT,
    commands.AGENT_REVOKE: ACCOUNT,
    commands.STOP: ACCOUNT,
    commands.STOP_LIFT: ACCOUNT,
    commands.DEADLINE_SET: ACCOUNT,
    commands.CONVERT: ACCOUNT,
    commands.MERGE_OUTCOMES: ACCOUNT,
    commands.DISPUTE: RESOLVER,
    commands.ATTEST: RESOLVER,
    commands.ON_DISCONNECT: ACCOUNT,
    commands.RULES_SET: OPERATOR,
    commands.ACCOUNT_OPEN: OPERATOR,
    commands.DEPOSIT: OPERATOR,
    commands.EVENT_CREATE: OPERATOR,
    commands.MARKET_CREATE: OPERATOR,
    commands.MARKET_OPEN: OPERATOR,
    commands.MARKET_HALT: OPERATOR,
    commands.MARKET_CLOSE: OPERATOR,
    commands.MARKET_RESOLVE: OPERATOR,
    commands.MARKET_VOID: OPERATOR,
    commands.KEY_GRANT: OPERATOR,
    commands.KEY_REVOKE: OPERATOR,
    commands.CONFIGURE: OPERATOR,
    commands.CHECKPOINT: OPERATOR,
    commands.SCHEDULE_CREATE: OPERATOR,
    commands.SCHEDULE_ASSIGN: OPERATOR,
    commands.FEE_ACCOUNT_NAME: OPERATOR,
    commands.GRID_SET: OPERATOR,
    commands.GUARDS_SET: OPERATOR,
    commands.AUCTION_CALL: OPERATOR,
    commands.MARKET_TIMES: OPERATOR,
    commands.PAUSE: OPERATOR,
    commands.EVENT_RESOLVE: OPERATOR,
    commands.OUTCOME_NAME: OPERATOR,
    commands.PROPOSE: OPERATOR,
    commands.DECIDE: OPERATOR,
    commands.WITHDRAW_CONFIRM: OPERATOR,
    commands.WITHDRAW_REJECT: OPERATOR,
    commands.BOUNDS_SET: OPERATOR,
    vault_commands.VAULT_BIND: OPERATOR,
    vault_commands.INBOX_SEEN: REPLICA,
    vault_commands.BATCH_SIGN: REPLICA,
    vault_commands.VAULT_SEEN: REPLICA,
    commands.SESSION_OPEN: LEADER,
    commands.SESSION_GONE: LEADER,
    commands.RESUME: LEADER,
    commands.KEY_REGISTER: LEADER,
    commands.EVENT_CREATE_ONCE: OPERATOR,
    commands.MARKET_CREATE_ONCE: OPERATOR,
    commands.MARKET_TERMS: OPERATOR,
    commands.PROTECT: OPERATOR,
    commands.VOTES_WITHDRAW: OPERATOR,
    commands.BROKER_APPROVE: LEADER,
    commands.APPROVAL_SET: ACCOUNT,
    commands.APPROVAL_END: ACCOUNT,
    commands.APPROVAL_TIGHTEN: ACCOUNT,
    commands.WITHDRAWAL_TERMS_SET: OPERATOR,
    commands.SIGNATURES_REQUIRE: OPERATOR,
    commands.SIGNED: LEADER,
    commands.TAKER_DELAY_SET: OPERATOR,
    commands.ATTEST_WITH_TERMS: RESOLVER,
    commands.LATE_LIMIT_SET: OPERATOR,
    commands.PARLAY_PLACE: ACCOUNT,
    commands.PARLAY_CASH_OUT: ACCOUNT,
    commands.PARLAY_ACCEPT: ACCOUNT,
    commands.PARLAY_DECLINE: ACCOUNT,
    commands.HOUSE_SET: OPERATOR,
    commands.KEEP_ALIVE: ACCOUNT,
    commands.RATE_SET: OPERATOR,
    commands.EVENT_CLOSE: OPERATOR,
    commands.EVENT_PROPOSE: OPERATOR,
}
COMMAND_SENDERS: Final[list[int]] = [
    _SENDERS.get(kind, 0) for kind in range(commands.MAX_COMMAND + 1)
]
"""Who may send a command, by its number: 0 if there is no such command."""

_SINCE: Final[dict[int, int]] = {
    commands.AMEND_WITH_EXPIRY: 2,
    commands.EVENT_CREATE_ONCE: 3,
    commands.MARKET_CREATE_ONCE: 3,
    commands.MARKET_TERMS: 3,
    commands.PROTECT: 3,
    commands.VOTES_WITHDRAW: 3,
    commands.BROKER_APPROVE: 3,
    commands.APPROVAL_SET: 3,
    commands.APPROVAL_END: 3,
    commands.APPROVAL_TIGHTEN: 3,
    commands.WITHDRAWAL_TERMS_SET: 4,
    commands.SIGNATURES_REQUIRE: 4,
    commands.SIGNED: 4,
    commands.TAKER_DELAY_SET: 5,
    commands.ATTEST_WITH_TERMS: 5,
    commands.LATE_LIMIT_SET: 5,
    commands.PARLAY_PLACE: 7,
    commands.PARLAY_CASH_OUT: 7,
    commands.PARLAY_ACCEPT: 7,
    commands.PARLAY_DECLINE: 7,
    commands.HOUSE_SET: 7,
    commands.KEEP_ALIVE: 7,
    commands.RATE_SET: 7,
    commands.EVENT_CLOSE: 9,
    commands.EVENT_PROPOSE: 9,
}
COMMAND_SINCE: Final[list[int]] = [_SINCE.get(kind, 1) for kind in range(commands.MAX_COMMAND + 1)]
"""The first rules that have a command, by its number. Older rules reject it as unknown."""
