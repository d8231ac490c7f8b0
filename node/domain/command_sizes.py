# Generated from node/schema/commands. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The size of every command's frame, by type."""

from typing import Final

from quorumbook.node.domain import commands, vault_commands
from quorumbook.node.domain.command_senders import COMMAND_SENDERS, COMMAND_SINCE, LEADER

COMMAND_SIZES: Final[dict[int, int]] = {
    commands.PLACE: commands.PLACE_SIZE,
    commands.CANCEL: commands.CANCEL_SIZE,
    commands.REDUCE: commands.REDUCE_SIZE,
    commands.CANCEL_ALL: commands.CANCEL_ALL_SIZE,
    commands.SPLIT: commands.SETS_SIZE,
    commands.MERGE_SETS: commands.SETS_SIZE,
    commands.REDEEM: commands.REDEEM_SIZE,
    commands.PLACE_WITH_TERMS: commands.TERMS_SIZE,
    commands.AMEND: commands.AMEND_SIZE,
    commands.REPLACE: commands.REPLACE_SIZE,
    commands.QUOTE: commands.QUOTE_SIZE,
    commands.AMEND_WITH_EXPIRY: commands.AMEND_WITH_EXPIRY_SIZE,
    commands.ORDER_GROUP_SET: commands.ORDER_GROUP_SET_SIZE,
    commands.ORDER_GROUP_RESET: commands.ORDER_GROUP_SIZE,
    commands.ORDER_GROUP_TRIGGER: commands.ORDER_GROUP_SIZE,
    commands.SUBACCOUNT_OPEN: commands.SUBACCOUNT_OPEN_SIZE,
    commands.TRANSFER: commands.TRANSFER_SIZE,
    commands.WITHDRAW_REQUEST: commands.WITHDRAW_REQUEST_SIZE,
    commands.AGENT_SET: commands.AGENT_SET_SIZE,
    commands.AGENT_REVOKE: commands.AGENT_REVOKE_SIZE,
    commands.STOP: commands.STOP_SIZE,
    commands.STOP_LIFT: commands.STOP_SIZE,
    commands.DEADLINE_SET: commands.DEADLINE_SET_SIZE,
    commands.CONVERT: commands.CONVERT_SIZE,
    commands.MERGE_OUTCOMES: commands.OUTCOMES_SIZE,
    commands.DISPUTE: commands.DISPUTE_SIZE,
    commands.ATTEST: commands.ATTEST_SIZE,
    commands.ON_DISCONNECT: commands.ON_DISCONNECT_SIZE,
    commands.RULES_SET: commands.RULES_SET_SIZE,
    commands.ACCOUNT_OPEN: commands.ACCOUNT_OPEN_SIZE,
    commands.DEPOSIT: commands.DEPOSIT_SIZE,
    commands.EVENT_CREATE: commands.EVENT_CREATE_SIZE,
    commands.MARKET_CREATE: commands.MARKET_CREATE_SIZE,
    commands.MARKET_OPEN: commands.LIFECYCLE_SIZE,
    commands.MARKET_HALT: commands.LIFECYCLE_SIZE,
    commands.MARKET_CLOSE: commands.LIFECYCLE_SIZE,
    commands.MARKET_RESOLVE: commands.LIFECYCLE_SIZE,
    commands.MARKET_VOID: commands.LIFECYCLE_SIZE,
    commands.KEY_GRANT: commands.KEY_SIZE,
    commands.KEY_REVOKE: commands.KEY_SIZE,
    commands.CONFIGURE: commands.CONFIGURE_SIZE,
    commands.CHECKPOINT: commands.CHECKPOINT_SIZE,
    commands.SCHEDULE_CREATE: commands.SCHEDULE_CREATE_SIZE,
    commands.SCHEDULE_ASSIGN: commands.SCHEDULE_ASSIGN_SIZE,
    commands.FEE_ACCOUNT_NAME: commands.FEE_ACCOUNT_NAME_SIZE,
    commands.GRID_SET: commands.GRID_SET_SIZE,
    commands.GUARDS_SET: commands.GUARDS_SET_SIZE,
    commands.AUCTION_CALL: commands.AUCTION_CALL_SIZE,
    commands.MARKET_TIMES: commands.TIMES_SIZE,
    commands.PAUSE: commands.PAUSE_SIZE,
    commands.EVENT_RESOLVE: commands.EVENT_RESOLVE_SIZE,
    commands.OUTCOME_NAME: commands.OUTCOME_NAME_SIZE,
    commands.PROPOSE: commands.PROPOSE_SIZE,
    commands.DECIDE: commands.PROPOSE_SIZE,
    commands.WITHDRAW_CONFIRM: commands.WITHDRAW_SIZE,
    commands.WITHDRAW_REJECT: commands.WITHDRAW_SIZE,
    commands.BOUNDS_SET: commands.BOUNDS_SET_SIZE,
    vault_commands.VAULT_BIND: vault_commands.VAULT_BIND_SIZE,
    vault_commands.INBOX_SEEN: vault_commands.INBOX_SEEN_SIZE,
    vault_commands.BATCH_SIGN: vault_commands.BATCH_SIGN_SIZE,
    vault_commands.VAULT_SEEN: vault_commands.VAULT_SEEN_SIZE,
    commands.SESSION_OPEN: commands.SESSION_OPEN_SIZE,
    commands.SESSION_GONE: commands.SESSION_GONE_SIZE,
    commands.RESUME: commands.RESUME_SIZE,
    commands.KEY_REGISTER: commands.REGISTER_SIZE,
    commands.EVENT_CREATE_ONCE: commands.EVENT_CREATE_ONCE_SIZE,
    commands.MARKET_CREATE_ONCE: commands.MARKET_CREATE_ONCE_SIZE,
    commands.MARKET_TERMS: commands.MARKET_TERMS_SIZE,
    commands.PROTECT: commands.PROTECT_SIZE,
    commands.VOTES_WITHDRAW: commands.VOTES_WITHDRAW_SIZE,
    commands.BROKER_APPROVE: commands.APPROVE_SIZE,
    commands.APPROVAL_SET: commands.APPROVAL_SET_SIZE,
    commands.APPROVAL_END: commands.APPROVAL_END_SIZE,
    commands.APPROVAL_TIGHTEN: commands.APPROVAL_TIGHTEN_SIZE,
    commands.WITHDRAWAL_TERMS_SET: commands.WITHDRAWAL_TERMS_SET_SIZE,
    commands.SIGNATURES_REQUIRE: commands.SIGNATURES_REQUIRE_SIZE,
    commands.SIGNED: commands.SIGNED_SIZE,
    commands.TAKER_DELAY_SET: commands.TAKER_DELAY_SET_SIZE,
    commands.ATTEST_WITH_TERMS: commands.ATTEST_WITH_TERMS_SIZE,
    commands.LATE_LIMIT_SET: commands.LATE_LIMIT_SET_SIZE,
    commands.PARLAY_PLACE: commands.PARLAY_PLACE_SIZE,
    commands.PARLAY_CASH_OUT: commands.PARLAY_CASH_OUT_SIZE,
    commands.PARLAY_ACCEPT: commands.PARLAY_ACCEPT_SIZE,
    commands.PARLAY_DECLINE: commands.PARLAY_DECLINE_SIZE,
    commands.HOUSE_SET: commands.HOUSE_SET_SIZE,
    commands.KEEP_ALIVE: commands.KEEP_ALIVE_SIZE,
    commands.RATE_SET: commands.RATE_SET_SIZE,
    commands.EVENT_CLOSE: commands.EVENT_CLOSE_SIZE,
    commands.EVENT_PROPOSE: commands.EVENT_PROPOSE_SIZE,
}

CLIENT_COMMAND_SIZES: Final[list[int]] = [
    0 if COMMAND_SENDERS[kind] == LEADER else COMMAND_SIZES.get(kind, 0)
    for kind in range(commands.MAX_COMMAND + 1)
]
"""The same by number, for commands of clients: 0 if there is no such command."""

FIRST_COMMAND_SIZES: Final[list[int]] = [
    size if COMMAND_SINCE[kind] == 1 else 0 for kind, size in enumerate(CLIENT_COMMAND_SIZES)
]
"""The same under rules 1."""
