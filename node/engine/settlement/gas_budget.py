"""Estimates the gas that a batch needs, so that it fits into one transaction.

The venue has its own copy of the vault's ledger, and so knows which storage slots are in use.

Rules 1 underestimate payouts and batches of many markets. Rules 2 count everything, so no batch
needs more than half of what a transaction may have. tests/contracts/test_batch_gas.py compares the
estimates with the contract.

The other half is for what cannot be known: another price of an instruction, a provider with a lower
limit, or a mistake in a constant.
"""

from typing import Final

from librt.vecs import vec
from mypy_extensions import i64

from quorumbook.node.domain.limits import BATCH_GAS, MARKETS_PER_EVENT

MOST_GAS: Final = 30_000_000
"""Gas of a transaction. Arbitrum allows 32 million."""
MOST_BYTES: Final = 60_000
"""Bytes of payload. Arbitrum's sequencer accepts 95,000 in a transaction."""
MOST_WITHDRAWALS: Final = 64
"""Vault accounts that one batch pays under rules 1, each with one amount."""
MOST_REQUESTS: Final = 1_024
"""Requests that one batch looks at under rules 1, oldest first."""
MOST_REQUESTS_RULES_2: Final = 8_192
"""The same under rules 2: by default, an owner can have 16, and one for an exit."""

CALL_GAS: Final = 250_000
"""A transaction with 32 signatures that changes nothing."""
WORD_GAS: Final = 22_100
"""The first change of four accounts' numbers in one book."""
USED_WORD_GAS: Final = 5_000
"""The same where one of the four is not 0 already."""
LANE_GAS: Final = 2_000
POOL_GAS: Final = 25_000
"""A pool that begins, and each of its markets."""
PRICE_GAS: Final = 12_000
WITHDRAWAL_GAS: Final = 31_000
LEAST_GAS_A_BYTE: Final = 160
"""Lowest gas per byte.

A single position in its pool that is also paid out has 42 bytes and needs 7,000.
"""

HALF_GAS: Final = 16_000_000
"""Most gas of a batch under rules 2: half of what Arbitrum allows.

Those below are of these rules, too.
"""
FIXED_GAS: Final = 330_000
"""A transaction with 32 signatures that changes only the fee owner's cash."""
ENTRY_GAS: Final = 700
"""One account's change in a market, or of its cash."""
MARKET_GAS: Final = 3_500
"""A market with changes."""
POOL_CHANGE_GAS: Final = 6_500
"""A pool with changes."""
FINAL_PRICE_GAS: Final = 14_000
PAYOUT_GAS: Final = 4_500
"""The payout of a position, besides the storage that it changes."""
DATE_GAS: Final = 8_000
"""A new date for a pool."""
PAYMENT_GAS: Final = 40_000
"""A withdrawal that answers an exit."""
LEAST_PAYMENTS: Final = 16
"""Vault accounts that every batch has room to pay."""
CONVERTED_GAS: Final = WORD_GAS + ENTRY_GAS + MARKET_GAS
"""A market of an event in which an account converts shares."""
CHANGES_GAS: Final = HALF_GAS - FIXED_GAS - LEAST_PAYMENTS * PAYMENT_GAS
"""Most gas of a batch's changes."""

BYTES_OF_MARKET: Final = 28
"""Bytes that a conversion may add for each market: it begins, changes, and has a price."""
BYTES_OF_PAYMENT: Final = 12
BYTES_OF_REST: Final = 1_000
"""64 withdrawals, a fill and the counts."""


def fits(batch_gas: i64, widest: i64) -> bool:
    """Return whether no batch can be too large if it is sealed as soon as it needs `batch_gas`.

    Changes that cannot be split may still be added: a conversion in the widest event, which may
    begin its pool and end it; a fill; and the withdrawals.
    """
    of_market = POOL_GAS + WORD_GAS + LANE_GAS + PRICE_GAS
    of_fill = POOL_GAS + 5 * (WORD_GAS + LANE_GAS)
    size = batch_gas // LEAST_GAS_A_BYTE + widest * BYTES_OF_MARKET + BYTES_OF_REST
    if size > MOST_BYTES:
        return False
    most = batch_gas + widest * of_market + of_fill
    return most + MOST_WITHDRAWALS * WITHDRAWAL_GAS + CALL_GAS <= MOST_GAS


def full_at(limits: vec[i64], widest: i64) -> i64:
    """Return the gas at which a batch is sealed at once, under rules 2.

    What cannot be split may still be added: a conversion in the widest event, or a fill.
    """
    most: i64 = max(limits[MARKETS_PER_EVENT], widest)
    of_fill = POOL_CHANGE_GAS + MARKET_GAS + 5 * (WORD_GAS + ENTRY_GAS)
    gas: i64 = limits[BATCH_GAS]
    return min(gas, CHANGES_GAS - most * CONVERTED_GAS - of_fill)


def most_payments(gas: i64, size: i64) -> i64:
    """Return how many vault accounts a batch can pay besides changes of so much gas and bytes."""
    of_gas = (HALF_GAS - FIXED_GAS - gas) // PAYMENT_GAS  # Both round down.
    return min(of_gas, (MOST_BYTES - size) // BYTES_OF_PAYMENT)


def stays_within(limits: vec[i64], widest: i64, number: i64, value: i64) -> bool:
    """Return whether batches fit with one limit at another value."""
    gas: i64 = value if number == BATCH_GAS else limits[BATCH_GAS]
    most: i64 = value if number == MARKETS_PER_EVENT else limits[MARKETS_PER_EVENT]
    return fits(gas, max(most, widest))
