# Generated from node/schema/messages. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""The layout of every session-layer message (types from 256).

They share the header of commands, replies and events: `length i32, type i16, flags i16`. Integers
are signed and little-endian, and all reserved bytes are 0. A message has one size, unless it ends
in records.
"""

from enum import IntEnum
from typing import Final

CHALLENGE: Final = 256
"""The first message from a node to a client."""
CHALLENGE_OLDEST_VERSION: Final = 8  # i16
CHALLENGE_NEWEST_VERSION: Final = 10  # i16
CHALLENGE_NODE: Final = 12  # i32
CHALLENGE_CLUSTER_ID: Final = 16  # bytes 16
CHALLENGE_NONCE: Final = 32  # bytes 32
CHALLENGE_LOGIN_MS: Final = 64  # i32
CHALLENGE_HEARTBEAT_MS: Final = 68  # i32
CHALLENGE_SIZE: Final = 72

LOGIN: Final = 257
"""The client's signed answer to CHALLENGE."""
LOGIN_VERSION: Final = 8  # i16
LOGIN_PURPOSE: Final = 10  # i16
LOGIN_SESSION: Final = 12  # i32
LOGIN_WINDOW: Final = 16  # i32
LOGIN_PUBLIC_KEY: Final = 24  # bytes 32
LOGIN_SIGNATURE: Final = 56  # bytes 64
LOGIN_SIZE: Final = 120

LOGIN_ACCEPTED: Final = 258
"""The node has accepted a login."""
ACCEPTED_SESSION: Final = 8  # i32
ACCEPTED_WINDOW: Final = 12  # i32
ACCEPTED_NEXT_SEQUENCE: Final = 16  # i64
ACCEPTED_LOG_INDEX: Final = 24  # i64
ACCEPTED_KEY: Final = 32  # i32
ACCEPTED_ACCOUNT: Final = 36  # i32
ACCEPTED_ROLE: Final = 40  # i16
ACCEPTED_PURPOSE: Final = 42  # i16
ACCEPTED_VERSION: Final = 44  # i16
ACCEPTED_SIGNS: Final = 46  # i16
ACCEPTED_SIZE: Final = 48

REFUSED: Final = 259
"""The node has not accepted a message, or closes the connection."""
REFUSED_REASON: Final = 8  # i32
REFUSED_CLOSING: Final = 12  # i32
REFUSED_RESEND_FROM: Final = 16  # i64
REFUSED_DETAIL: Final = 24  # i64
REFUSED_REQUEST: Final = 32  # i64
REFUSED_SIZE: Final = 40

REDIRECT: Final = 260
"""This node is not the leader: connect to the node that it names."""
REDIRECT_NODE: Final = 8  # i32
REDIRECT_PORT: Final = 12  # i32
REDIRECT_HOST: Final = 16  # bytes 64
REDIRECT_SIZE: Final = 80

HEARTBEAT: Final = 261
"""Shows that its sender is alive. That of a client has no records."""
HEARTBEAT_LOG_INDEX: Final = 8  # i64
HEARTBEAT_STAMP: Final = 16  # i64
HEARTBEAT_RECORDS: Final = 24  # records
HEARTBEAT_SIZE: Final = 24

LOGOUT: Final = 262
"""Ends the connection."""
LOGOUT_SIZE: Final = 8

SUBSCRIBE: Final = 263
"""Subscribes to one stream of a feed, or to all."""
SUBSCRIBE_REQUEST: Final = 8  # i64
SUBSCRIBE_FEED: Final = 16  # i16
SUBSCRIBE_OPTIONS: Final = 18  # i16
SUBSCRIBE_STREAM: Final = 20  # i32
SUBSCRIBE_FROM_LOG_INDEX: Final = 24  # i64
SUBSCRIBE_FROM_SEQUENCE: Final = 32  # i64
SUBSCRIBE_SIZE: Final = 40

UNSUBSCRIBE: Final = 264
"""Ends a subscription."""
UNSUBSCRIBE_REQUEST: Final = 8  # i64
UNSUBSCRIBE_FEED: Final = 16  # i16
UNSUBSCRIBE_STREAM: Final = 20  # i32
UNSUBSCRIBE_SIZE: Final = 24

SUBSCRIBED: Final = 265
"""Confirms a subscription, and says where its events begin."""
SUBSCRIBED_REQUEST: Final = 8  # i64
SUBSCRIBED_FEED: Final = 16  # i16
SUBSCRIBED_OPTIONS: Final = 18  # i16
SUBSCRIBED_STREAM: Final = 20  # i32
SUBSCRIBED_LOG_INDEX: Final = 24  # i64
SUBSCRIBED_STREAM_SEQUENCE: Final = 32  # i64
SUBSCRIBED_SIZE: Final = 40

UNSUBSCRIBED: Final = 266
"""No more events of this stream follow."""
# As in UNSUBSCRIBE: request, feed, stream.

DEPTH_LEVELS: Final = 267
"""The whole depth of a market: bids, then asks, best price first."""
LEVELS_REQUEST: Final = 8  # i64
LEVELS_MARKET: Final = 16  # i32
LEVELS_MORE: Final = 20  # i32
LEVELS_LOG_INDEX: Final = 24  # i64
LEVELS_STREAM_SEQUENCE: Final = 32  # i64
LEVELS_COUNT: Final = 40  # i64
LEVELS_RECORDS: Final = 48  # records
LEVELS_SIZE: Final = 48

QUERY: Final = 268
"""Asks for records of the state."""
QUERY_REQUEST: Final = 8  # i64
QUERY_SUBJECT: Final = 16  # i16
QUERY_OPTIONS: Final = 18  # i16
QUERY_NUMBER: Final = 20  # i32
QUERY_ID: Final = 24  # i64
QUERY_CURSOR: Final = 32  # i64
QUERY_AT_LEAST_INDEX: Final = 40  # i64
QUERY_SIZE: Final = 48

ANSWER: Final = 269
"""The records that a QUERY or a PREVIEW has asked for."""
ANSWER_REQUEST: Final = 8  # i64
ANSWER_SUBJECT: Final = 16  # i16
ANSWER_OPTIONS: Final = 18  # i16
ANSWER_RECORD_SIZE: Final = 20  # i32
ANSWER_LOG_INDEX: Final = 24  # i64
ANSWER_CURSOR: Final = 32  # i64
ANSWER_COUNT: Final = 40  # i64
ANSWER_RECORDS: Final = 48  # records
ANSWER_SIZE: Final = 48

PREVIEW: Final = 270
"""Asks what an order would do if it were the next command."""
PREVIEW_REQUEST: Final = 8  # i64
PREVIEW_OPTIONS: Final = 16  # i16
PREVIEW_AT_LEAST_INDEX: Final = 24  # i64
PREVIEW_ORDER: Final = 32  # bytes 88
PREVIEW_SIZE: Final = 120

TICKER: Final = 271
"""The best prices, last fill and volume of a market.

Prices are in YES terms, and missing values are 0.
"""
TICKER_LOG_INDEX: Final = 8  # i64
TICKER_STAMP: Final = 16  # i64
TICKER_MARKET: Final = 24  # i32
TICKER_STATE: Final = 28  # i32
TICKER_STREAM_SEQUENCE: Final = 32  # i64
TICKER_BID: Final = 40  # i32
TICKER_ASK: Final = 44  # i32
TICKER_BID_LOTS: Final = 48  # i64
TICKER_ASK_LOTS: Final = 56  # i64
TICKER_LAST_PRICE: Final = 64  # i32
TICKER_LAST_SIDE: Final = 68  # i32
TICKER_LAST_LOTS: Final = 72  # i64
TICKER_LAST_FILL: Final = 80  # i64
TICKER_VOLUME: Final = 88  # i64
TICKER_LOW: Final = 96  # i32
TICKER_HIGH: Final = 100  # i32
TICKER_OPEN_INTEREST: Final = 104  # i64
TICKER_SIZE: Final = 112

BOOK_ORDERS: Final = 272
"""Changes to the orders of a market's book, or all its orders."""
BOOK_ORDERS_MARKET: Final = 8  # i32
BOOK_ORDERS_MORE: Final = 12  # i32
BOOK_ORDERS_LOG_INDEX: Final = 16  # i64
BOOK_ORDERS_FROM_SEQUENCE: Final = 24  # i64
BOOK_ORDERS_STREAM_SEQUENCE: Final = 32  # i64
BOOK_ORDERS_COUNT: Final = 40  # i64
BOOK_ORDERS_RECORDS: Final = 48  # records
BOOK_ORDERS_SIZE: Final = 48

TRACE_CONTEXT: Final = 273
"""Says to which span of the client the next command belongs, as in W3C Trace Context."""
CONTEXT_TRACE_ID: Final = 8  # bytes 16
CONTEXT_SPAN_ID: Final = 24  # bytes 8
CONTEXT_SIZE: Final = 32

REGISTER: Final = 276
"""Registers, changes or revokes a key before any login. The owner's wallet has signed it."""
# As in KEY_REGISTER: owner, account, public_key, expiry, nonce, rights, chain_id, vault,
# cluster_id, signature.
REGISTER_REQUEST: Final = 8  # i64
REGISTER_SIZE: Final = 216

REGISTERED: Final = 277
"""The venue has accepted a REGISTER."""
REGISTERED_REQUEST: Final = 8  # i64
REGISTERED_KEY: Final = 16  # i32
REGISTERED_ACCOUNT: Final = 20  # i32
REGISTERED_LOG_INDEX: Final = 24  # i64
REGISTERED_SIZE: Final = 32

APPROVE: Final = 274
"""Approves a broker before any login.

The owner's wallet has signed it. The answer is REGISTERED.
"""
# As in BROKER_APPROVE: owner, account, public_key, expiry, nonce, rights, chain_id, vault,
# cluster_id, signature, slot, own_account, amount, window, order_value, spend, allowed.
APPROVE_REQUEST: Final = 8  # i64
APPROVE_SIZE: Final = 288

MEMBERS_CHANGE: Final = 275
"""An operator's request to change the members, or the leader.

The answer is an ANSWER to MEMBERS.
"""
MEMBERS_CHANGE_REQUEST: Final = 8  # i64
MEMBERS_CHANGE_BASED_ON: Final = 16  # i64
MEMBERS_CHANGE_ACTION: Final = 24  # i32
MEMBERS_CHANGE_CLIENT_PORT: Final = 28  # i32
MEMBERS_CHANGE_PEER_PORT: Final = 32  # i32
MEMBERS_CHANGE_HTTP_PORT: Final = 36  # i32
MEMBERS_CHANGE_NODES: Final = 40  # i32[4]
MEMBERS_CHANGE_HOST: Final = 56  # bytes 64
MEMBERS_CHANGE_PROOF: Final = 120  # bytes 32
MEMBERS_CHANGE_SIZE: Final = 152

MEMBERS_CHANGE_SIGNED: Final = 278
"""A MEMBERS_CHANGE with the operator's signature, which the other nodes check."""
# As in MEMBERS_CHANGE: request, based_on, action, client_port, peer_port, http_port, nodes, host,
# proof.
MEMBERS_CHANGE_SIGNED_EXPIRY: Final = 152  # i64
MEMBERS_CHANGE_SIGNED_PUBLIC_KEY: Final = 160  # bytes 32
MEMBERS_CHANGE_SIGNED_SIGNATURE: Final = 192  # bytes 64
MEMBERS_CHANGE_SIGNED_SIZE: Final = 256

# NEWEST: The newest event of a stream that the client follows, in a HEARTBEAT.
NEWEST_STREAM: Final = 0  # i32
NEWEST_FEED: Final = 4  # i32
NEWEST_STREAM_SEQUENCE: Final = 8  # i64
NEWEST_SIZE: Final = 16

# MEMBER: A node of the cluster. For a trader's key, the answer has only voters, and only `version`,
# `number`, `votes`, `leads`, `client_port` and `host`.
MEMBER_VERSION: Final = 0  # i64
MEMBER_NEXT_NUMBER: Final = 8  # i32
MEMBER_FIRST_JOINED: Final = 12  # i32
MEMBER_NUMBER: Final = 16  # i32
MEMBER_VOTES: Final = 20  # i32
MEMBER_WANTED: Final = 24  # i32
MEMBER_LEADS: Final = 28  # i32
MEMBER_CLIENT_PORT: Final = 32  # i32
MEMBER_PEER_PORT: Final = 36  # i32
MEMBER_HTTP_PORT: Final = 40  # i32
MEMBER_STATE: Final = 44  # i32
MEMBER_BEHIND: Final = 48  # i64
MEMBER_SILENT_MS: Final = 56  # i64
MEMBER_HOST: Final = 64  # text 64
MEMBER_SIZE: Final = 128

# CONFIRMATION: How far the replicas have confirmed the history of the node that answers. All fields
# are 0 until signatures are required.
CONFIRMATION_REQUIRED: Final = 0  # i32
CONFIRMATION_REPLICAS: Final = 4  # i32
CONFIRMATION_NEEDED: Final = 8  # i32
CONFIRMATION_SLOWEST_KEY: Final = 12  # i32
CONFIRMATION_STATED_INDEX: Final = 16  # i64
CONFIRMATION_CONFIRMED_INDEX: Final = 24  # i64
CONFIRMATION_SIZE: Final = 32

TRANSFER_LEADER: Final = 100
"""As the `action` of MEMBERS_CHANGE: another node shall lead."""
FOLLOW_MEMBERS: Final = 1
"""As the `id` of MEMBERS: answer again whenever the list changes."""
NOT_ARCHIVED: Final = 1
"""As the `id` of MARKETS or EVENTS: leave out the archived ones."""
FIRST_MESSAGE: Final = 256
"""The lowest type of a message."""
REDIRECT_HOST_SIZE: Final = 64
"""The host is padded with 0."""
WITH_DEPTH: Final = 1
"""Option of SUBSCRIBE to a market: send the whole depth first."""
LINEARIZABLE: Final = 1
"""Option of QUERY: the leader answers after a read barrier.

Without it, a node answers with what it has applied.
"""
TRADE: Final = 1
"""Purpose of a login: commands, at the leader only, in a session."""
READ: Final = 2
"""Purpose of a login: feeds and queries, at any node."""
PREVIEWS: Final = 100
"""The subject of the answer to a PREVIEW; a QUERY cannot ask for it."""
MAX_CLIENT_FRAME: Final = 4_096
"""No frame from a client is longer; a node may set a smaller cap."""
MAX_SERVER_FRAME: Final = 65_536
"""No frame from a node is longer."""
MAX_QUERIES: Final = 64
"""Queries of one connection that may wait for their answers; a node may set a smaller cap."""

EXECUTIONS: Final = 1
MARKET_DATA: Final = 2
VENUE: Final = 3
TICKERS: Final = 4
ORDERS: Final = 5

ACCOUNT: Final = 1
POSITIONS: Final = 2
OPEN_ORDERS: Final = 3
ORDER: Final = 4
ORDER_BY_CLIENT_ID: Final = 5
MARKET: Final = 6
MARKETS: Final = 7
EVENT: Final = 8
EVENTS: Final = 9
DEPTH: Final = 10
TREASURY: Final = 11
STATUS: Final = 12
ACCOUNTS: Final = 13
SCHEDULES: Final = 14
RULES: Final = 15
ORDER_GROUPS: Final = 16
CLEARING: Final = 17
MARKET_TIMES: Final = 18
RESOLUTION: Final = 19
PAUSES: Final = 20
STOPS: Final = 21
VAULT: Final = 22
BATCH: Final = 23
BATCHES: Final = 24
HOLDERS: Final = 25
LANES: Final = 26
SIGHTINGS: Final = 27
REPLICAS: Final = 28
KEYS: Final = 29
WITHDRAWALS: Final = 30
BOUNDS: Final = 31
AGENTS: Final = 32
SUBACCOUNTS: Final = 33
MARKET_TIMERS: Final = 34
PIECE: Final = 35
APPROVALS: Final = 36
PROTECTION: Final = 40
VOTES: Final = 41
MARKET_TERMS: Final = 44
EVENT_BY_KEY: Final = 45
MARKET_BY_KEY: Final = 46
ARCHIVED_EVENTS: Final = 47
ARCHIVED_MARKETS: Final = 48
MEMBERS: Final = 49
WITHDRAWAL_TERMS: Final = 52
SIGNING: Final = 53
CONFIRMATION: Final = 54
TAKER_DELAY: Final = 55
WAITING_ORDERS: Final = 56
DELAY_RESULT: Final = 57
NEWEST_ORDERS: Final = 58
PARLAYS: Final = 59
PARLAY: Final = 60
HOUSE: Final = 61
RATE_LIMITS: Final = 62
SETTLERS: Final = 63
STAFF_LIMITS: Final = 64
STAFF_MEMBERS: Final = 65
STAFF_VOTES: Final = 66
STAFF_ACTS: Final = 67
STAFF_MARKETS: Final = 68
STAFF_EVENTS: Final = 69
MAKER: Final = 70
FUNDINGS: Final = 71
NOTES: Final = 72

NOT_KNOWN: Final = 0
IN_STEP: Final = 1
CATCHING_UP: Final = 2
LOADING_SNAPSHOT: Final = 3
RECOVERING: Final = 4
NOT_CONNECTED: Final = 5
PROGRAM_TOO_OLD: Final = 6

HIGHEST_MESSAGE: Final = 278

CLIENT_MESSAGE_SIZES: Final[dict[int, int]] = {
    LOGIN: LOGIN_SIZE,
    HEARTBEAT: HEARTBEAT_SIZE,
    LOGOUT: LOGOUT_SIZE,
    SUBSCRIBE: SUBSCRIBE_SIZE,
    UNSUBSCRIBE: UNSUBSCRIBE_SIZE,
    QUERY: QUERY_SIZE,
    PREVIEW: PREVIEW_SIZE,
    TRACE_CONTEXT: CONTEXT_SIZE,
    REGISTER: REGISTER_SIZE,
    APPROVE: APPROVE_SIZE,
    MEMBERS_CHANGE: MEMBERS_CHANGE_SIZE,
    MEMBERS_CHANGE_SIGNED: MEMBERS_CHANGE_SIGNED_SIZE,
}
"""The messages that a client may send."""

NODE_MESSAGE_SIZES: Final[dict[int, int]] = {
    CHALLENGE: CHALLENGE_SIZE,
    LOGIN_ACCEPTED: ACCEPTED_SIZE,
    REFUSED: REFUSED_SIZE,
    REDIRECT: REDIRECT_SIZE,
    HEARTBEAT: 0,
    LOGOUT: LOGOUT_SIZE,
    SUBSCRIBED: SUBSCRIBED_SIZE,
    UNSUBSCRIBED: UNSUBSCRIBE_SIZE,
    DEPTH_LEVELS: 0,
    ANSWER: 0,
    TICKER: TICKER_SIZE,
    BOOK_ORDERS: 0,
    REGISTERED: REGISTERED_SIZE,
}
"""The messages that a node may send; 0 where the size varies."""


class Feed(IntEnum):
    """A family of streams: executions of an account, data of a market, or the venue's own.

    Stream 0 means all. TICKERS are the latest state of a market instead of events, and ORDERS
    begins with all orders of its book.
    """

    EXECUTIONS = EXECUTIONS
    MARKET_DATA = MARKET_DATA
    VENUE = VENUE
    TICKERS = TICKERS
    ORDERS = ORDERS


class Subject(IntEnum):
    """The subject of a query; `number` and `id` identify it."""

    ACCOUNT = ACCOUNT
    POSITIONS = POSITIONS
    OPEN_ORDERS = OPEN_ORDERS
    ORDER = ORDER
    ORDER_BY_CLIENT_ID = ORDER_BY_CLIENT_ID
    MARKET = MARKET
    MARKETS = MARKETS
    EVENT = EVENT
    EVENTS = EVENTS
    DEPTH = DEPTH
    TREASURY = TREASURY
    STATUS = STATUS
    ACCOUNTS = ACCOUNTS
    SCHEDULES = SCHEDULES
    RULES = RULES
    ORDER_GROUPS = ORDER_GROUPS
    CLEARING = CLEARING
    MARKET_TIMES = MARKET_TIMES
    RESOLUTION = RESOLUTION
    PAUSES = PAUSES
    STOPS = STOPS
    VAULT = VAULT
    BATCH = BATCH
    BATCHES = BATCHES
    HOLDERS = HOLDERS
    LANES = LANES
    SIGHTINGS = SIGHTINGS
    REPLICAS = REPLICAS
    KEYS = KEYS
    WITHDRAWALS = WITHDRAWALS
    BOUNDS = BOUNDS
    AGENTS = AGENTS
    SUBACCOUNTS = SUBACCOUNTS
    MARKET_TIMERS = MARKET_TIMERS
    PIECE = PIECE
    APPROVALS = APPROVALS
    PROTECTION = PROTECTION
    VOTES = VOTES
    MARKET_TERMS = MARKET_TERMS
    EVENT_BY_KEY = EVENT_BY_KEY
    MARKET_BY_KEY = MARKET_BY_KEY
    ARCHIVED_EVENTS = ARCHIVED_EVENTS
    ARCHIVED_MARKETS = ARCHIVED_MARKETS
    MEMBERS = MEMBERS
    WITHDRAWAL_TERMS = WITHDRAWAL_TERMS
    SIGNING = SIGNING
    CONFIRMATION = CONFIRMATION
    TAKER_DELAY = TAKER_DELAY
    WAITING_ORDERS = WAITING_ORDERS
    DELAY_RESULT = DELAY_RESULT
    NEWEST_ORDERS = NEWEST_ORDERS
    PARLAYS = PARLAYS
    PARLAY = PARLAY
    HOUSE = HOUSE
    RATE_LIMITS = RATE_LIMITS
    SETTLERS = SETTLERS
    STAFF_LIMITS = STAFF_LIMITS
    STAFF_MEMBERS = STAFF_MEMBERS
    STAFF_VOTES = STAFF_VOTES
    STAFF_ACTS = STAFF_ACTS
    STAFF_MARKETS = STAFF_MARKETS
    STAFF_EVENTS = STAFF_EVENTS
    MAKER = MAKER
    FUNDINGS = FUNDINGS
    NOTES = NOTES


class MemberState(IntEnum):
    """How far a member is, as the leader sees it."""

    NOT_KNOWN = NOT_KNOWN
    IN_STEP = IN_STEP
    CATCHING_UP = CATCHING_UP
    LOADING_SNAPSHOT = LOADING_SNAPSHOT
    RECOVERING = RECOVERING
    NOT_CONNECTED = NOT_CONNECTED
    PROGRAM_TOO_OLD = PROGRAM_TOO_OLD


class MessageType(IntEnum):
    """The session-layer messages."""

    CHALLENGE = CHALLENGE
    LOGIN = LOGIN
    LOGIN_ACCEPTED = LOGIN_ACCEPTED
    REFUSED = REFUSED
    REDIRECT = REDIRECT
    HEARTBEAT = HEARTBEAT
    LOGOUT = LOGOUT
    SUBSCRIBE = SUBSCRIBE
    UNSUBSCRIBE = UNSUBSCRIBE
    SUBSCRIBED = SUBSCRIBED
    UNSUBSCRIBED = UNSUBSCRIBED
    DEPTH_LEVELS = DEPTH_LEVELS
    QUERY = QUERY
    ANSWER = ANSWER
    PREVIEW = PREVIEW
    TICKER = TICKER
    BOOK_ORDERS = BOOK_ORDERS
    TRACE_CONTEXT = TRACE_CONTEXT
    APPROVE = APPROVE
    MEMBERS_CHANGE = MEMBERS_CHANGE
    REGISTER = REGISTER
    REGISTERED = REGISTERED
    MEMBERS_CHANGE_SIGNED = MEMBERS_CHANGE_SIGNED
