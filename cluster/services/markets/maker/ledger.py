"""What the maker has won or lost in each market and today. Money is in micro-USDC.

The exchange knows positions, but not what they have cost. So this adds up the account's fills.
"""

from pathlib import Path
from typing import Final

import msgspec

from quorumbook.client.event_types.events import Event
from quorumbook.client.event_types.private_events import FeeReceived, OrderFilled
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.model import HOUR_NS
from quorumbook.node.domain.terms import Intent
from quorumbook.node.domain.units import PRICE_SCALE

DAY_NS: Final = 24 * HOUR_NS


class Holding(msgspec.Struct):
    """The sum of the fills in one market. Buying NO counts as selling YES."""

    cash: int = 0
    """Received less paid, which is the profit if NO wins."""
    lots: int = 0
    """Of YES."""
    price: int = 0
    """At which the lots count: the fair value if there is one, else that of the last fill."""
    has_fair_value: bool = False
    is_incomplete: bool = False
    """Whether fills are missing, so that the sums do not bound the loss."""

    def profit(self, price: int) -> int:
        """Return the profit if YES pays this price."""
        return self.cash + self.lots * price


class Ledger(msgspec.Struct):
    """The state that outlasts a process. Later events of the account bring it up to date."""

    account: str = ""
    """The cluster's ID and the account's number."""
    sequence: int = 0
    """Of the last event that is counted."""
    holdings: dict[int, Holding] = {}
    """By market, until it is paid out."""
    day: int = 0
    """Since 1970, in UTC."""
    loss: int = 0
    """Of that day; a profit is negative."""
    largest_loss: int = 0
    """Of that day. The limit applies to this, so that a later gain does not end the stop."""

    def holding(self, market: int) -> Holding:
        """Return the sums of a market, and keep them from now on."""
        return self.holdings.setdefault(market, Holding())

    def take(self, event: Event) -> None:
        """Count the next event of the account.

        Conversions and merges change no profit, whichever outcome wins, so they are left out.
        """
        self.sequence = event.header.stream_sequence
        if isinstance(event, OrderFilled):
            is_yes = event.intent in {Intent.BUY_YES, Intent.SELL_YES}
            price = event.price if is_yes else PRICE_SCALE - event.price
            lots = event.lots if event.intent in {Intent.BUY_YES, Intent.SELL_NO} else -event.lots
            if not self.holding(event.market).has_fair_value:
                self.revalue(event.market, price)
            self._add(event.market, -price * lots - event.fee, lots)
        elif isinstance(event, FeeReceived) and event.order_id:
            self._add(event.market, event.amount, 0)

    def revalue(self, market: int, price: int, *, is_fair_value: bool = False) -> None:
        """Count the lots of a market at another price."""
        holding = self.holding(market)
        self.loss -= holding.lots * (price - holding.price)
        holding.price, holding.has_fair_value = price, is_fair_value

    def settle(self, market: int, price: int) -> None:
        """Count the payout of a market, and forget the market."""
        self.revalue(market, price)
        del self.holdings[market]

    def restate(self, market: int, lots: int, price: int) -> None:
        """Take a position whose cost is not known. It counts from this price on."""
        self.revalue(market, price)
        self.holdings[market] = Holding(-lots * price, lots, price, is_incomplete=True)

    def note_time(self, now_ns: int) -> None:
        """Begin a new day if it is due, and note the largest loss."""
        if now_ns // DAY_NS != self.day:
            self.day, self.loss, self.largest_loss = now_ns // DAY_NS, 0, 0
        self.largest_loss = max(self.largest_loss, self.loss)

    def _add(self, market: int, cash: int, lots: int) -> None:
        holding = self.holding(market)
        holding.cash += cash
        holding.lots += lots
        self.loss -= cash + lots * holding.price


def read_ledger(file: Path) -> Ledger:
    """Return what a file has, or an empty ledger if there is none. Raises DeploymentError."""
    try:
        return msgspec.json.decode(file.read_bytes(), type=Ledger)
    except FileNotFoundError:
        return Ledger()
    except (OSError, msgspec.DecodeError) as error:
        raise DeploymentError(
            f"the maker's ledger {file} cannot be read: {error}. If you remove it, today's loss "
            "counts from 0"
        ) from error
