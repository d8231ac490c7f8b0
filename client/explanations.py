"""What each rejection means, and what to do about it: one sentence a code."""

from typing import Final

from quorumbook.node.domain.codes import Code
from quorumbook.node.protocol.refusals import Refusal

EXPLANATIONS: Final[dict[Code, str]] = {
    Code.OK: "done",
    Code.MALFORMED: "the command does not have the size of its type: the client has a bug",
    Code.UNKNOWN_COMMAND: "the node does not know this command; it may be older than the client",
    Code.RULES_VERSION_MISMATCH: (
        "the log entry needs another version of the rules than this node has"
    ),
    Code.SIGNATURE_MISSING: "the exchange requires signatures, and the command has none",
    Code.SIGNATURE_INVALID: "the session's key or the owner's wallet has not signed this",
    Code.WRITE_EXPIRED: (
        "the time of the write is over 30 seconds from the exchange's; check this machine's clock"
    ),
    Code.WRITE_NOT_CHECKED: (
        "the log entry has too many signatures, or is for other rules or another shard"
    ),
    Code.UNKNOWN_SESSION: "the session was closed; query open orders, then open a new session",
    Code.SEQUENCE_GAP: "an earlier command did not arrive; reconnect and resend from there",
    Code.REPLY_FORGOTTEN: "the session no longer stores this reply; query the order",
    Code.KEY_REVOKED: "the key was revoked; use another one",
    Code.NOT_PERMITTED: "this key has no right to do that, or not for this account",
    Code.UNKNOWN_KEY: "there is no such key",
    Code.TOO_MANY_SESSIONS: "the venue has reached its limit of sessions; close one or wait",
    Code.WINDOW_OUT_OF_RANGE: "the window must be between 16 replies and the venue's limit",
    Code.KEY_EXISTS: "this key is registered already; create another one",
    Code.TOO_MANY_KEYS: "the venue has reached its limit of keys, or an account of heartbeats",
    Code.ROLE_INVALID: (
        "there is no such role, or it needs an account; reader, stopper and creator need "
        "`config rules 3`"
    ),
    Code.LAST_OPERATOR_KEY: "this is the last operator's key; grant another one first",
    Code.AGENT_EXPIRED: "the agent has expired; its owner can extend it or cancel its orders",
    Code.AGENT_ACTION_NOT_ALLOWED: "agents may not do that; use the owner's key",
    Code.AGENT_MAY_ONLY_TIGHTEN: (
        "an agent can only reduce its own limits; the owner can raise them"
    ),
    Code.UNKNOWN_AGENT: "the key is not an agent of this account",
    Code.AGENT_TERMS_INVALID: "an amount, the window, the rate or the expiry is out of range",
    Code.TOO_MANY_AGENTS: "the owner has reached its limit of agents; revoke one",
    Code.AGENT_RATE_EXCEEDED: "the agent is above its rate limit; wait for the time in the reply",
    Code.RATE_EXCEEDED: "the account is above its rate limit; wait, or send cancels",
    Code.STOP_INVALID: "the scope, subject or reason of the kill switch does not exist",
    Code.ALREADY_STOPPED: "the kill switch is active already",
    Code.NOT_STOPPED: "the kill switch is not active",
    Code.STOP_SWEEPING: "the kill switch is still cancelling orders; retry in a moment",
    Code.DEADLINE_INVALID: (
        "the time must be 0, or at least the limit deadline_ms from now; a heartbeat lasts at most "
        "an hour, and only a broker's has a tag"
    ),
    Code.BOUNDS_INVALID: "a trading limit is out of range, or does not apply to markets",
    Code.KEY_STOPPED: (
        "the kill switch of this key, or of its granter, is active: only cancels work"
    ),
    Code.VENUE_STOPPED: "the venue's kill switch is active: only cancels work",
    Code.SCOPE_INVALID: "this command does not apply to that scope, or names two scopes",
    Code.RIGHTS_INVALID: "rights are read, trade or withdraw",
    Code.DOMAIN_INVALID: "the wallet signed for another cluster or chain",
    Code.REGISTRATION_EXPIRED: "the wallet's signature has expired; sign again",
    Code.NONCE_USED: "the wallet has signed with a higher nonce; use a larger one",
    Code.QUORUM_TOO_SMALL: "a protected exchange needs quorums of 2 operators and 2 resolvers",
    Code.NOT_PROTECTED: "only a protected exchange can require signatures",
    Code.TERMS_TOO_WEAK: (
        "a creator cannot give a market a shorter challenge window or a smaller quorum than the "
        "exchange's"
    ),
    Code.TOO_FEW_OPERATORS: "too few operators' keys would be left; grant another one first",
    Code.TOO_FEW_REPLICAS: "a protected exchange needs 2 replicas' keys; grant another one first",
    Code.TOO_MANY_VOTES: "256 votes of this key are waiting; wait for the others, or withdraw them",
    Code.VOTES_MISSING: "the vote is counted; other operators must send the same within an hour",
    Code.ACCOUNT_LEAVING: (
        "the owner is exiting the vault; deposits and trading wait until that is done"
    ),
    Code.SETTLERS_SILENT: (
        "no settler has reported for two days, so new trades might never settle; cancels and "
        "withdrawals still work"
    ),
    Code.SETTLEMENT_BEHIND: "too many batches wait for the chain; retry later",
    Code.VAULT_BOUND: "the vault does this now; use its contract",
    Code.VAULT_NOT_BOUND: "the venue has no vault",
    Code.VAULT_INVALID: "the vault's address, chain or owner is not valid",
    Code.ALREADY_FUNDED: "a vault must be bound before the first deposit",
    Code.INBOX_INDEX_INVALID: "inbox entries must be reported in order",
    Code.ENTRY_INVALID: "this is not a valid inbox entry",
    Code.UNKNOWN_BATCH: "there is no such batch, or it was deleted",
    Code.PROGRESS_INVALID: "a batch is posted before it is safe, and safe before it is final",
    Code.APPROVAL_MISSING: (
        "no allowance: the owner approves this on the page, or with `quorumbook keys approve`"
    ),
    Code.APPROVAL_ENDED: "no allowance: the approval has ended, and the owner can renew it",
    Code.APPROVAL_SLOT_TAKEN: "this slot has an approval for another account; use a free one",
    Code.APPROVAL_NOT_ON_CHAIN: "the wallet has neither signed this approval nor bound its hash",
    Code.UNKNOWN_BROKER: "this is not the key of a broker, or it was revoked",
    Code.UNKNOWN_ACCOUNT: "there is no account with this number",
    Code.ACCOUNT_EXISTS: "this address already has an account",
    Code.TOO_MANY_ACCOUNTS: "the venue has reached its limit of accounts",
    Code.MODE_INVALID: "the account mode must be NET or HOLD",
    Code.AMOUNT_OUT_OF_RANGE: (
        "the amount must be at least 1 micro-USDC and within the venue's limit"
    ),
    Code.DEPOSIT_ALREADY_CREDITED: "this deposit was credited before; nothing is missing",
    Code.DEPOSIT_GAP: "deposits are credited in order; an earlier one is missing",
    Code.SUPPLY_EXCEEDED: "the venue has reached the most money that it can hold",
    Code.INSUFFICIENT_FUNDS: "the free balance does not cover the price and the largest fee",
    Code.INSUFFICIENT_SHARES: "there are not enough free shares; open sales lock theirs",
    Code.SPLIT_IN_NET_MODE: "a NET account cannot hold pairs; use a HOLD account to split",
    Code.NOTHING_TO_REDEEM: (
        "there is nothing to redeem; the venue pays settled positions automatically"
    ),
    Code.SUBACCOUNT_OF_SUBACCOUNT: "a subaccount cannot open subaccounts; use the parent account",
    Code.TOO_MANY_SUBACCOUNTS: (
        "the owner has reached its limit of subaccounts; reuse one, or start an ended agent again"
    ),
    Code.OWNERS_DIFFER: "transfers are only possible between accounts of one owner",
    Code.TRANSFER_ID_INVALID: (
        "the transfer number must be from 1 to one hour ahead of the time in ns"
    ),
    Code.TRANSFER_ALREADY_DONE: (
        "transfer numbers only rise, and a transfer had this one or a higher one"
    ),
    Code.TRANSFER_TO_ITSELF: "both accounts are the same",
    Code.TOO_MANY_WITHDRAWALS: (
        "too many withdrawals are pending; wait until one is paid or rejected"
    ),
    Code.UNKNOWN_WITHDRAWAL: "no withdrawal with this number is pending; it may be paid already",
    Code.WITHDRAWAL_TOO_SMALL: (
        "a withdrawal must be above the fee, and at least the minimum or all cash of the owner"
    ),
    Code.WITHDRAWAL_RATE_EXCEEDED: (
        "the owner has reached its daily limit of withdrawals; the next day begins at 00:00 UTC"
    ),
    Code.ACCOUNT_STOPPED: "the account's kill switch is active: only cancels work",
    Code.UNKNOWN_EVENT: "there is no event with this number",
    Code.UNKNOWN_MARKET: "there is no market with this number",
    Code.TOO_MANY_EVENTS: "the venue has reached its limit of events",
    Code.TOO_MANY_MARKETS: "the venue has reached its limit of markets, or of open parlays",
    Code.EVENT_FULL: "the event has reached its limit of markets",
    Code.EVENT_STARTED: "an exclusive event accepts no new markets once one of them has opened",
    Code.NAME_INVALID: "the name is empty or begins with a zero byte",
    Code.TICK_INVALID: "the tick must divide 0.5, so that YES and NO have the same prices",
    Code.FEE_OUT_OF_RANGE: "the fee must be from 0 to the venue's limit, in basis points",
    Code.MARKET_NOT_OPEN: "the market is not open for orders",
    Code.MARKET_STATE_INVALID: (
        "this is not possible in the market's state, or while rival markets trade"
    ),
    Code.RESOLUTION_PRICE_OUT_OF_RANGE: "a market resolves to a price from 0 to 1 USDC",
    Code.RESOLUTION_SUM_INVALID: (
        "the prices in an exclusive event must add up to exactly 1 USDC, or it is resolved already"
    ),
    Code.MARKET_SWEEPING: (
        "the market is still cancelling orders or paying positions; retry in a moment"
    ),
    Code.MARKET_NOT_RESOLVED: "the market has no final price yet",
    Code.PAUSED_POST_ONLY: "trading is paused: only post-only orders and cancels work",
    Code.PAUSED_CANCEL_ONLY: "trading is paused: only cancels and reductions work",
    Code.PAUSED_HALTED: "trading is halted: nothing works until the halt ends",
    Code.PAUSE_SCOPE_INVALID: "the scope, subject or level of the pause does not exist",
    Code.TIMES_INVALID: "times must be in the future, and the closing time must be the last",
    Code.EVENT_NOT_EXCLUSIVE: "this works only in exclusive events with several markets",
    Code.EVENT_SETTLED: (
        "an outcome of the event is settled already: redeem, or wait for the payout"
    ),
    Code.OUTCOMES_INVALID: "name at least one outcome, and only outcomes of the event",
    Code.WINNER_INVALID: "the winner must be a market of the event that is not settled",
    Code.OUTCOME_UNNAMED: "a placeholder needs a name before it can open or win",
    Code.OUTCOME_NAMED: "the outcome already has a name, which cannot change",
    Code.RESOLVER_UNKNOWN: "no valid resolver key has signed this attestation",
    Code.ROUND_INVALID: "the market is in another round; sign for that one",
    Code.ALREADY_ATTESTED: "a resolver attests once per round",
    Code.TOO_MANY_ATTESTATIONS: "this round has reached its limit of attestations",
    Code.RESOLUTION_NOT_PROPOSED: "no resolution is proposed for the market",
    Code.RESOLUTION_DISPUTED: (
        "the resolution is or was disputed; an operator decides, or resolvers if only they disputed"
    ),
    Code.RESOLUTION_NOT_DISPUTED: "only a disputed proposal can be decided",
    Code.LEFT_TO_OPERATORS: (
        "only operators may do that: staff have not listed this event, or an operator or a stopper "
        "has halted, paused, disputed or decided it"
    ),
    Code.STAFF_LIMIT_EXCEEDED: (
        "staff would decide more collateral in 24 hours than the operators allow; operators can "
        "give this result, or raise the limit"
    ),
    Code.MAKER_BUDGET_EXCEEDED: (
        "staff would give the maker more liquidity in 24 hours than the operators allow"
    ),
    Code.MAKER_TERMS_INVALID: (
        "the maker's price or liquidity is out of range, or the market has other ones already"
    ),
    Code.NOTE_INVALID: "the note is empty or was added before, or the event has 32 notes",
    Code.UNKNOWN_VOTE: "there is no such vote: it was executed, has expired or was ended",
    Code.STEP_INVALID: "a step has 2 to 4 commands about events, which concern different markets",
    Code.EVENT_CHANGED: (
        "a market of the event was added or settled since the command was written; nothing was "
        "changed, so write it again"
    ),
    Code.RESOLUTION_PENDING: "a resolution must be proposed and become final first",
    Code.MARKET_IN_AUCTION: (
        "an auction accepts only orders that can rest, and none of an order group"
    ),
    Code.MARKET_UNCROSSING: "the auction is trading right now; retry in a moment",
    Code.TERMS_INVALID: "the challenge window must be at most 30 days, and the quorum at most 16",
    Code.CREATION_KEY_INVALID: "the key of an event or market must be above 0",
    Code.ATTESTED_TERMS_DIFFER: "the attestation is for a market with other terms",
    Code.ATTESTATION_NOT_SIGNED: "the key that the attestation names has not signed it",
    Code.FEE_SHAPE_INVALID: "there is no such fee formula",
    Code.REBATE_OUT_OF_RANGE: "the rebate must be from 0 to 10,000 basis points of the taker's fee",
    Code.FEE_CAP_OUT_OF_RANGE: "the cap must be 0 for none, or an amount that an order could cost",
    Code.TOO_MANY_SCHEDULES: "the venue has reached its limit of fee schedules",
    Code.UNKNOWN_SCHEDULE: "there is no fee schedule with this number",
    Code.EDGE_INVALID: (
        "the edge must be a multiple of the tick below 0.50, and its tick must divide the tick"
    ),
    Code.MINIMUM_OUT_OF_RANGE: (
        "the minimum must be 0 for none, or a size or value that orders can have"
    ),
    Code.REFERENCE_OUT_OF_RANGE: "the reference must be a price, or 0 to keep the current one",
    Code.BAND_OUT_OF_RANGE: "the price band must be 0 for none, or a distance below 1 USDC",
    Code.PAUSE_INVALID: "a circuit breaker needs a move, a window and a pause: all three or none",
    Code.DELAY_OUT_OF_RANGE: "a taker delay must be from 0 to 10 seconds",
    Code.INTENT_INVALID: "an order must buy or sell YES or NO",
    Code.TIME_IN_FORCE_INVALID: "there is no such time in force",
    Code.PRICE_OUT_OF_RANGE: "the price must be between 0 and 1 USDC",
    Code.PRICE_OFF_TICK: "the price is not a multiple of the market's tick",
    Code.SIZE_OUT_OF_RANGE: "the size must be at least 0.01 share and within the venue's limit",
    Code.FLAGS_INVALID: "there is no such flag, or it does not fit this time in force",
    Code.EXPIRY_INVALID: (
        "only GTD and post-only orders have an expiry, after now and after any taker delay"
    ),
    Code.ACCEPT_BY_PASSED: "the order arrived after its accept-by time and was not executed",
    Code.SPEND_INVALID: "only an IOC or FOK buy can have a notional amount, which must be above 0",
    Code.SIDE_INVALID: "the side must be bid, ask or both",
    Code.LEGS_INVALID: (
        "a quote must have 1 to 8 legs; a parlay 2 to 8, and only one of each market or exclusive "
        "event"
    ),
    Code.ORDER_GROUP_INVALID: "the number of an order group must be from 1 to the venue's limit",
    Code.ORDER_GROUP_LIMIT_OUT_OF_RANGE: (
        "the group's limit must be a valid order size, or 0 to delete it"
    ),
    Code.SELF_TRADE_INVALID: "there is no such mode of self-trade prevention",
    Code.SIZE_BELOW_MINIMUM: (
        "the order is below the market's minimum size; reduce-only orders may be"
    ),
    Code.PRICE_OUTSIDE_BAND: "the price is outside the price band; cancels and reductions work",
    Code.CLIENT_ORDER_ID_INVALID: "the client order id must be above 0",
    Code.CLIENT_ORDER_ID_IN_USE: "an open or recent order has this id: perhaps the same command",
    Code.TOO_MANY_OPEN_ORDERS: (
        "the account or its owner has too many open orders, or too many tiny ones on this side of "
        "the market; cancel one, or make the order larger"
    ),
    Code.TOO_MANY_POSITIONS: "the account or its owner has reached its limit of positions",
    Code.NOTHING_TO_REDUCE: "there is no position that this order would reduce",
    Code.UNKNOWN_ORDER_GROUP: "the account has no such order group; set its limit first",
    Code.ORDER_GROUP_TRIGGERED: "the order group has filled its limit; reset it to continue",
    Code.MARKET_STOPPED: "the market's kill switch is active: only cancels work",
    Code.REDUCE_ONLY: "the account may only reduce its positions",
    Code.ORDER_TOO_LARGE: "the order is above the order limit of the account or the market",
    Code.POSITION_LIMIT_EXCEEDED: (
        "with its open orders, the account could exceed its position limit"
    ),
    Code.AGENT_MARKET_NOT_ALLOWED: "the agent may not trade in this market",
    Code.AGENT_TIME_IN_FORCE_NOT_ALLOWED: "the agent may not use this time in force",
    Code.AGENT_ORDER_TOO_LARGE: "the order is above the agent's order limit",
    Code.AGENT_SPEND_EXCEEDED: "with its open orders, the agent could exceed its budget",
    Code.AGENT_EXPOSURE_EXCEEDED: "the agent's open orders would lock more than its limit",
    Code.AGENT_NOT_ITS_ORDER: (
        "an agent can only cancel or change its own orders, and order groups that have no others"
    ),
    Code.WOULD_CROSS: "the post-only order would have traded at once; use a price further away",
    Code.CANNOT_FILL: "the complete order could not fill at once, so nothing was traded",
    Code.VALUE_BELOW_MINIMUM: (
        "the order would trade at once and is below the market's minimum value, or a parlay's "
        "stake is below 1 USDC"
    ),
    Code.ORDER_CANNOT_WAIT: (
        "in a market with a taker delay, an order that takes cannot be in a group, be a "
        "reduce-only buy, or reach an order of its owner that it may not cancel"
    ),
    Code.TOO_MANY_WAITING_ORDERS: "too many of the owner's orders wait for a taker delay",
    Code.ORDER_WAITING: "the order waits for the taker delay, and cannot be cancelled or changed",
    Code.UNKNOWN_ORDER: "there is no such open order; it may have filled or been cancelled",
    Code.UNKNOWN_LIMIT: "there is no limit with this number",
    Code.LIMIT_OUT_OF_RANGE: "the value is outside the limit's range",
    Code.BATCH_TOO_LARGE: "with this limit, a batch could become too large for the chain",
    Code.RULES_INVALID: "the venue is under these rules or newer ones already, or there are none",
}

WHY_REFUSED: Final[dict[Refusal, str]] = {
    Refusal.VERSION_UNSUPPORTED: (
        "client and node have no common protocol version; update the older one"
    ),
    Refusal.SIGNATURE_INVALID: "the login was signed with another key, or for another cluster",
    Refusal.KEY_UNKNOWN: (
        "the exchange does not know this key; an operator or the owner's wallet can add it"
    ),
    Refusal.KEY_REVOKED: "the key was revoked; use another one",
    Refusal.SESSION_UNKNOWN: "the session was closed; open a new one",
    Refusal.SESSION_TAKEN_OVER: "another client uses the session; open a new one",
    Refusal.RULES_UNSUPPORTED: "a node is missing, or does not run the same version of these rules",
    Refusal.NOT_PERMITTED: "this key has no right to read that",
    Refusal.STREAM_UNKNOWN: "there is no such account or market",
    Refusal.TOO_OLD: "no node has events that old; `partial=True` begins with the oldest ones left",
    Refusal.TOO_MANY_SUBSCRIPTIONS: "close one of them, or use another client",
    Refusal.SUBJECT_UNKNOWN: "the node is older than this client and has no such query",
    Refusal.NOT_FOUND: "there is none with this number",
    Refusal.BOOK_TOO_LARGE: "the book has too many orders to follow each; follow its depth",
    Refusal.PROOF_INVALID: "the cluster.key on this machine is not the one that the nodes have",
    Refusal.MEMBERS_UNCHANGED: "the leader has not carried out the change of members",
}
"""What it means when a node refuses a login, a query or a subscription."""


def explanation_of(code: Code) -> str:
    """Return what a rejection means, also one that only a newer exchange knows."""
    return EXPLANATIONS.get(code) or f"the exchange is newer than this client, and says {code:d}"
