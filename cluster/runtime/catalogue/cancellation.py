"""The evidence by which the page knows a moderator's cancellation from a result."""

from typing import Final

CANCELLED: Final = "A moderator has cancelled this question. Bets are refunded after the payout."
