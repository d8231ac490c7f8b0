"""The tables of liquidity rewards and referrals. Amounts are in micro-USDC, and times in ns.

They have migrations of their own, so an older program can still use the other tables.
"""

from typing import Final

from quorumbook.client.history.database import Transaction

LOCK: Final = "web_rewards"
"""The name of the lock that orders the writes to these tables."""
_TABLES: Final = {
    "web_reward_settings": """
        id BIGINT NOT NULL, secret BYTEA NOT NULL, first_day_ns BIGINT NOT NULL,
        vault BYTEA NOT NULL, inbox_cursor BIGINT NOT NULL, PRIMARY KEY (id)""",
    "web_reward_pools": """
        market BIGINT NOT NULL, since_ns BIGINT NOT NULL, daily BIGINT NOT NULL,
        min_lots BIGINT NOT NULL, max_spread BIGINT NOT NULL, PRIMARY KEY (market, since_ns)""",
    "web_reward_excluded": """
        address BYTEA NOT NULL, since_ns BIGINT NOT NULL, PRIMARY KEY (address)""",
    "web_referral_terms": """
        since_ns BIGINT NOT NULL, share_bps BIGINT NOT NULL, share_days BIGINT NOT NULL,
        refund_bps BIGINT NOT NULL, refund_days BIGINT NOT NULL, least_deposit BIGINT NOT NULL,
        PRIMARY KEY (since_ns)""",
    "web_referrals": """
        friend BYTEA NOT NULL, referrer BYTEA NOT NULL, linked_ns BIGINT NOT NULL,
        PRIMARY KEY (friend)""",
    # A day is final once `until_ns` is its end. Only then it has a statement.
    "web_reward_days": """
        day_ns BIGINT NOT NULL, until_ns BIGINT NOT NULL, liquidity BIGINT NOT NULL,
        referrals BIGINT NOT NULL, statement BYTEA NOT NULL, PRIMARY KEY (day_ns)""",
    "web_reward_earnings": """
        address BYTEA NOT NULL, day_ns BIGINT NOT NULL, kind TEXT NOT NULL,
        market BIGINT NOT NULL, amount BIGINT NOT NULL, pool BIGINT NOT NULL,
        is_final BIGINT NOT NULL, PRIMARY KEY (address, day_ns, kind, market)""",
    # The resting orders at the beginning of a day.
    "web_reward_books": """
        id BIGINT NOT NULL, content BYTEA NOT NULL, PRIMARY KEY (id)""",
    # Only says whom to look at. What is owed follows from earnings and payments.
    "web_reward_due": """
        address BYTEA NOT NULL, amount BIGINT NOT NULL, retry_ns BIGINT NOT NULL,
        PRIMARY KEY (address)""",
    # Transactions that may have been sent, and are not final.
    "web_reward_pending": """
        address BYTEA NOT NULL, wallet BYTEA NOT NULL, nonce BIGINT NOT NULL,
        since_ns BIGINT NOT NULL, PRIMARY KEY (address)""",
    # A copy of what the vault, or for play money the log, says about payments.
    "web_reward_payments": """
        address BYTEA NOT NULL, vault BYTEA NOT NULL, number BIGINT NOT NULL,
        amount BIGINT NOT NULL, paid_ns BIGINT NOT NULL, PRIMARY KEY (address, vault, number)""",
    "web_reward_cursors": """
        vault BYTEA NOT NULL, number BIGINT NOT NULL, PRIMARY KEY (vault)""",
}
_INDEXES: Final = {
    "web_referrals": "referrer",
    "web_reward_earnings": "day_ns",
    "web_reward_due": "amount",
}


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    for table, columns in _TABLES.items():
        transaction.execute(f"CREATE TABLE {table} ({columns})")
    for table, column in _INDEXES.items():
        transaction.execute(f"CREATE INDEX {table}_by_{column} ON {table} ({column})")
