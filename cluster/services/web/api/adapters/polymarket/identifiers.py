"""Names of things as Polymarket writes them: tokens, conditions and orders.

A token is one outcome of a market. Its number begins with digits that only this exchange has: a
signed order names no token of another exchange, so nobody can use it there.

An order's ID is the exchange's number, and not the hash that the wallet has signed. With the hash,
each order would need a row in the database before its answer.
"""

import re
from collections.abc import Iterable
from functools import lru_cache
from typing import Final, NamedTuple

from quorumbook.cluster.services.web.exchange.venue import tokens
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.server_key import ServerKey
from quorumbook.cluster.services.web.users.retries import client_order_id_of
from quorumbook.cluster.services.web.views.order_views import Outcome
from quorumbook.node.domain.terms import Intent
from quorumbook.node.domain.units import PRICE_SCALE

NAMES_MAX: Final = 1_000
YES_AND_NO: Final = ("Yes", "No")
_PLACES: Final = 64
"""Bits of a token that say which market and outcome it is."""
_WORD: Final = re.compile("0x[0-9a-fA-F]{64}")
_NUMBERS: Final = 1 << 31
_ORDERS: Final = 1 << 62
_BUYS: Final = frozenset({Intent.BUY_YES, Intent.BUY_NO})
_OF_YES: Final = frozenset({Intent.BUY_YES, Intent.SELL_YES})


class Token(NamedTuple):
    """One outcome of a market."""

    market: int
    is_yes: bool

    @property
    def outcome(self) -> str:
        """Return Yes or No. Answers take the name from `outcome_name`."""
        return self.named(YES_AND_NO)

    def named(self, names: tuple[str, ...]) -> str:
        """Return its name, of those of YES and NO."""
        return names[not self.is_yes]

    def intent(self, *, buys: bool) -> Intent:
        """Return what an order to buy or sell it is here."""
        if self.is_yes:
            return Intent.BUY_YES if buys else Intent.SELL_YES
        return Intent.BUY_NO if buys else Intent.SELL_NO

    def price(self, yes_price: int) -> int:
        """Return the price of this outcome when YES has this one."""
        return yes_price if self.is_yes else PRICE_SCALE - yes_price


class OrderName(NamedTuple):
    """An order by its number, or else by the id that its signed content gave it."""

    order_id: int
    client_order_id: int


def token_of(intent: int, market: int) -> Token:
    """Return the token that an order is about."""
    return Token(market, intent in _OF_YES)


def side_of(intent: int) -> str:
    """Return BUY or SELL."""
    return "BUY" if intent in _BUYS else "SELL"


def token_text(key: ServerKey, token: Token) -> str:
    """Return the id of a token."""
    outcome = Outcome.YES if token.is_yes else Outcome.NO
    return str(_first_bits(key) << _PLACES | tokens.token_of(token.market, outcome))


def read_token(key: ServerKey, text: str) -> Token:
    """Return the token with this id. Raises Problem."""
    number = int(text) if text.isascii() and text.isdigit() and len(text) < 80 else 0
    first, place = divmod(number, 1 << _PLACES)
    if first != _first_bits(key) or not 2 <= place < _NUMBERS << 1:
        raise no_book()
    market, outcome = tokens.outcome_of(place)
    return Token(market, outcome is Outcome.YES)


def no_book() -> Problem:
    """Return the problem of a request for a token that is not there."""
    return Problem(404, "not_found", "No orderbook exists for the requested token id")


def condition_text(market: int) -> str:
    """Return the condition id of a market."""
    return f"0x{market:064x}"


def read_condition(text: str) -> int:
    """Return the market with this condition id, 0 for none."""
    number = int(text, 16) if _WORD.fullmatch(text) else 0
    return number if number < _NUMBERS else 0


def order_text(order_id: int) -> str:
    """Return the id of an order."""
    return f"0x{order_id:064x}"


def read_order(text: str) -> OrderName | None:
    """Return which order an id means, which may be the hash that was signed; None for no id."""
    if not _WORD.fullmatch(text):
        return None
    number = int(text, 16)
    if number < _ORDERS:
        return OrderName(number, 0) if number else None
    return OrderName(0, client_order_id_of(bytes.fromhex(text[2:])))


def split_names(values: Iterable[str]) -> list[str]:
    """Return the items of a list in a query. Clients repeat the parameter, or use commas.

    Raises Problem if there are too many.
    """
    joined = ",".join(values)
    if joined.count(",") >= NAMES_MAX:
        raise Problem(400, "query_invalid", f"a list in the address has up to {NAMES_MAX} items")
    return [name for name in map(str.strip, joined.split(",")) if name]


@lru_cache(maxsize=4)
def _first_bits(key: ServerKey) -> int:
    return int(key.derive("polymarket tokens")[:47], 16)
