# Generated from node/schema/commands. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The names of the commands, for logs and reports."""

from enum import IntEnum

from quorumbook.node.domain import commands, vault_commands


class CommandType(IntEnum):
    """The commands that a log may contain."""

    PLACE = commands.PLACE
    CANCEL = commands.CANCEL
    REDUCE = commands.REDUCE
    CANCEL_ALL = commands.CANCEL_ALL
    SPLIT = commands.SPLIT
    MERGE = commands.MERGE_SETS
    REDEEM = commands.REDEEM
    PLACE_WITH_TERMS = commands.PLACE_WITH_TERMS
    AMEND = commands.AMEND
    REPLACE = commands.REPLACE
    QUOTE = commands.QUOTE
    AMEND_WITH_EXPIRY = commands.AMEND_WITH_EXPIRY
    ORDER_GROUP_SET = commands.ORDER_GROUP_SET
    ORDER_GROUP_RESET = commands.ORDER_GROUP_RESET
    ORDER_GROUP_TRIGGER = commands.ORDER_GROUP_TRIGGER
    SUBACCOUNT_OPEN = commands.SUBACCOUNT_OPEN
    TRANSFER = commands.TRANSFER
    WITHDRAW_REQUEST = commands.WITHDRAW_REQUEST
    AGENT_SET = commands.AGENT_SET
    AGENT_REVOKE = commands.AGENT_REVOKE
    STOP = commands.STOP
    STOP_LIFT = commands.STOP_LIFT
    DEADLINE_SET = commands.DEADLINE_SET
    CONVERT = commands.CONVERT
    MERGE_OUTCOMES = commands.MERGE_OUTCOMES
    DISPUTE = commands.DISPUTE
    ATTEST = commands.ATTEST
    ON_DISCONNECT = commands.ON_DISCONNECT
    RULES_SET = commands.RULES_SET
    ACCOUNT_OPEN = commands.ACCOUNT_OPEN
    DEPOSIT = commands.DEPOSIT
    EVENT_CREATE = commands.EVENT_CREATE
    MARKET_CREATE = commands.MARKET_CREATE
    MARKET_OPEN = commands.MARKET_OPEN
    MARKET_HALT = commands.MARKET_HALT
    MARKET_CLOSE = commands.MARKET_CLOSE
    MARKET_RESOLVE = commands.MARKET_RESOLVE
    MARKET_VOID = commands.MARKET_VOID
    KEY_GRANT = commands.KEY_GRANT
    KEY_REVOKE = commands.KEY_REVOKE
    CONFIGURE = commands.CONFIGURE
    CHECKPOINT = commands.CHECKPOINT
    SCHEDULE_CREATE = commands.SCHEDULE_CREATE
    SCHEDULE_ASSIGN = commands.SCHEDULE_ASSIGN
    FEE_ACCOUNT_NAME = commands.FEE_ACCOUNT_NAME
    GRID_SET = commands.GRID_SET
    GUARDS_SET = commands.GUARDS_SET
    AUCTION_CALL = commands.AUCTION_CALL
    MARKET_TIMES = commands.MARKET_TIMES
    PAUSE = commands.PAUSE
    EVENT_RESOLVE = commands.EVENT_RESOLVE
    OUTCOME_NAME = commands.OUTCOME_NAME
    PROPOSE = commands.PROPOSE
    DECIDE = commands.DECIDE
    WITHDRAW_CONFIRM = commands.WITHDRAW_CONFIRM
    WITHDRAW_REJECT = commands.WITHDRAW_REJECT
    BOUNDS_SET = commands.BOUNDS_SET
    VAULT_BIND = vault_commands.VAULT_BIND
    INBOX_SEEN = vault_commands.INBOX_SEEN
    BATCH_SIGN = vault_commands.BATCH_SIGN
    VAULT_SEEN = vault_commands.VAULT_SEEN
    SESSION_OPEN = commands.SESSION_OPEN
    SESSION_GONE = commands.SESSION_GONE
    RESUME = commands.RESUME
    KEY_REGISTER = commands.KEY_REGISTER
    EVENT_CREATE_ONCE = commands.EVENT_CREATE_ONCE
    MARKET_CREATE_ONCE = commands.MARKET_CREATE_ONCE
    MARKET_TERMS = commands.MARKET_TERMS
    EVENT_HALT = commands.EVENT_HALT
    RESULTS_WITHDRAW = commands.RESULTS_WITHDRAW
    VOTE_END = commands.VOTE_END
    EVENT_STEP = commands.EVENT_STEP
    PROTECT = commands.PROTECT
    VOTES_WITHDRAW = commands.VOTES_WITHDRAW
    BROKER_APPROVE = commands.BROKER_APPROVE
    APPROVAL_SET = commands.APPROVAL_SET
    APPROVAL_END = commands.APPROVAL_END
    APPROVAL_TIGHTEN = commands.APPROVAL_TIGHTEN
    EVENT_REOPEN = commands.EVENT_REOPEN
    EVENT_TIMES = commands.EVENT_TIMES
    OUTCOME_ADD = commands.OUTCOME_ADD
    WITHDRAWAL_TERMS_SET = commands.WITHDRAWAL_TERMS_SET
    SIGNATURES_REQUIRE = commands.SIGNATURES_REQUIRE
    SIGNED = commands.SIGNED
    TAKER_DELAY_SET = commands.TAKER_DELAY_SET
    ATTEST_WITH_TERMS = commands.ATTEST_WITH_TERMS
    LATE_LIMIT_SET = commands.LATE_LIMIT_SET
    PARLAY_PLACE = commands.PARLAY_PLACE
    PARLAY_CASH_OUT = commands.PARLAY_CASH_OUT
    PARLAY_ACCEPT = commands.PARLAY_ACCEPT
    PARLAY_DECLINE = commands.PARLAY_DECLINE
    HOUSE_SET = commands.HOUSE_SET
    KEEP_ALIVE = commands.KEEP_ALIVE
    RATE_SET = commands.RATE_SET
    EVENT_CLOSE = commands.EVENT_CLOSE
    EVENT_PROPOSE = commands.EVENT_PROPOSE
    STAFF_APPOINT = commands.STAFF_APPOINT
    STAFF_LIMITS_SET = commands.STAFF_LIMITS_SET
    MAKER_SET = commands.MAKER_SET
    MAKER_FUND = commands.MAKER_FUND
    MAKER_PAUSE = commands.MAKER_PAUSE
    MARKETS_PROPOSE = commands.MARKETS_PROPOSE
    EVENT_CLARIFY = commands.EVENT_CLARIFY
