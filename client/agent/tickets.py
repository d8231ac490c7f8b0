"""A ticket is a prepared order, signed with the agent's key, so that the server keeps no state."""

import hmac
import secrets
from base64 import urlsafe_b64decode, urlsafe_b64encode
from typing import Final, Self

import msgspec

from quorumbook.client.web.requests import ApiKey, Json

TICKET_SECONDS: Final = 90
"""With all retries this stays within the two minutes for which the web API knows an order."""
OWNER_SECONDS: Final = 300
"""How long a ticket lasts if the owner must confirm it. Before it is placed, it is looked up."""
_SIGNATURE_DIGITS: Final = 16


class Ticket(msgspec.Struct, array_like=True, frozen=True):
    """The terms of an order. Amounts are decimal texts, times are seconds since 1970."""

    market: int
    side: str
    outcome: str
    price: str
    shares: str
    spend: str
    expires_at: int
    """0 for an order that fills at once or not at all."""
    valid_until: int
    nonce: bytes = msgspec.field(default_factory=lambda: secrets.token_bytes(6))
    prepared_at: int = 0
    """0 in a ticket of an older version."""
    reduce_only: bool = False
    self_trade: str = ""

    def order(self) -> Json:
        """Return the body of the order's request."""
        given = {"shares": self.shares, "spend": self.spend, "reduce_only": self.reduce_only}
        given["self_trade"] = self.self_trade
        duration = (
            {"time_in_force": "gtd", "expires_at": self.expires_at * 1_000}
            if self.expires_at
            else {"time_in_force": "ioc"}
        )
        terms = {"market": self.market, "side": self.side, "outcome": self.outcome}
        given = {name: one for name, one in given.items() if one}
        return {**terms, "price": self.price, **given, **duration}

    def describe(self) -> str:
        """Return the order in words. They contain nothing that a market's author has written."""
        outcome = self.outcome.upper()
        size = f"{self.shares} {outcome}".strip()
        if self.spend:
            size += f" for {self.spend} USDC"
        bound = "or less" if self.side == "buy" else "or more"
        return f"{self.side} {size} in market {self.market} at {self.price} USDC a share {bound}"

    def write(self, key: ApiKey) -> str:
        """Return the ticket as a signed text."""
        return signed_text(self, key)

    @classmethod
    def read(cls, text: str, key: ApiKey) -> Self | None:
        """Return the ticket in a text; None unless this key has signed exactly that text."""
        return read_signed(text, key, cls)

    def idempotency_key(self) -> str:
        """Return what makes the web API execute this ticket's order once."""
        return f"ticket-{self.valid_until}-{self.nonce.hex()}"


def signed_text(ticket: msgspec.Struct, key: ApiKey, kind: str = "ticket") -> str:
    """Return a ticket as a text that is valid only for this key and this kind."""
    terms = urlsafe_b64encode(msgspec.msgpack.encode(ticket)).decode().rstrip("=")
    return f"{terms}.{_signature(key, kind, terms)}"


def read_signed[Form](
    text: str, key: ApiKey, form: type[Form], kind: str = "ticket"
) -> Form | None:
    """Return the ticket of `signed_text`; None for any other text."""
    terms, _, signature = text.strip().partition(".")
    if not text.isascii() or not hmac.compare_digest(signature, _signature(key, kind, terms)):
        return None
    return msgspec.msgpack.decode(urlsafe_b64decode(terms + "=="), type=form)


def _signature(key: ApiKey, kind: str, terms: str) -> str:
    # What a request signs begins with a digit, so this is never a request's signature.
    return key.sign(f"{kind} {terms}".encode())[:_SIGNATURE_DIGITS]
