"""The legs that the house offers for parlays. The maker writes them for the web processes.

The house never reads them back, so a forged row cannot make it sell too cheaply. They are soon
replaced, so backups leave them out. Money is in micro-USDC.
"""

from collections.abc import Mapping
from typing import Final, NamedTuple

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.driver import on_conflict

LEGS: Final = "web_parlay_legs"
_TERMS: Final = "web_parlay_terms"


class OfferedLeg(NamedTuple):
    """The house's prices in one market. A side with a price of 0 is not for sale."""

    market: int
    market_name: str
    """After a restore, another market may have the number."""
    match: int
    """It is the same for all markets of one match."""
    yes_price: int = 0
    no_price: int = 0
    yes_bid: int = 0
    """What a leg on YES counts when its parlay is cashed out."""
    no_bid: int = 0
    tie_bid: int = 0
    """The same for a draw that pays both sides. The leg then drops out."""
    yes_room: int = 0
    """The payout that new parlays with a leg on YES may still have."""
    no_room: int = 0
    starts_ns: int = 0
    expires_ns: int = 0


class HouseTerms(NamedTuple):
    """The house's account, and the limits that do not depend on a leg."""

    account: int
    bet_payout: int
    owner_payout: int
    owner_parlays: int
    cash: int
    """What is free to back new parlays."""
    places: int
    """How many more parlays it takes."""
    expires_ns: int
    reserved_room: int = 0
    """The part of each leg's room that parlays at long odds cannot use."""
    reserved_cash: int = 0


class Offer(NamedTuple):
    """All that the house offers. Without terms, parlays are off."""

    terms: HouseTerms | None = None
    legs: Mapping[int, OfferedLeg] = {}
    """By market."""


def create_tables(transaction: Transaction) -> None:
    """Create what this module stores. Only the list of migrations calls this."""
    transaction.execute(
        f"CREATE TABLE {LEGS} (market BIGINT PRIMARY KEY, market_name TEXT NOT NULL, "
        "match BIGINT NOT NULL, yes_price BIGINT NOT NULL, no_price BIGINT NOT NULL, "
        "yes_bid BIGINT NOT NULL, no_bid BIGINT NOT NULL, tie_bid BIGINT NOT NULL, "
        "yes_room BIGINT NOT NULL, no_room BIGINT NOT NULL, starts_ns BIGINT NOT NULL, "
        "expires_ns BIGINT NOT NULL)"
    )
    transaction.execute(
        f"CREATE TABLE {_TERMS} (account BIGINT PRIMARY KEY, bet_payout BIGINT NOT NULL, "
        "owner_payout BIGINT NOT NULL, owner_parlays BIGINT NOT NULL, cash BIGINT NOT NULL, "
        "places BIGINT NOT NULL, expires_ns BIGINT NOT NULL, reserved_room BIGINT NOT NULL, "
        "reserved_cash BIGINT NOT NULL)"
    )


def read_offer(transaction: Transaction) -> Offer:
    """Return the last offer. Parts of it may have expired."""
    terms = transaction.row(f"SELECT {', '.join(HouseTerms._fields)} FROM {_TERMS}")  # noqa: S608 - names from the program
    if terms is None:
        return Offer()
    rows = transaction.rows(f"SELECT {', '.join(OfferedLeg._fields)} FROM {LEGS} ORDER BY market")  # noqa: S608 - as above
    return Offer(HouseTerms(*terms), {row[0]: OfferedLeg(*row) for row in rows})


def write_offer(transaction: Transaction, offer: Offer, before: Offer | None = None) -> None:
    """Replace the offer. If the tables are known to hold `before`, only changes are written."""
    if before is None or before.terms != offer.terms:
        transaction.execute(f"DELETE FROM {_TERMS}")  # noqa: S608 - names from the program
        if offer.terms is not None:
            transaction.insert(_TERMS, HouseTerms._fields, [offer.terms])
    old = before.legs if before else {}
    if before is None:
        transaction.execute(f"DELETE FROM {LEGS}")  # noqa: S608 - as above
    if gone := [(market,) for market in old if market not in offer.legs]:
        transaction.execute_many(f"DELETE FROM {LEGS} WHERE market = ?", gone)  # noqa: S608 - as above
    if changed := [one for one in offer.legs.values() if one != old.get(one.market)]:
        # Not `upsert`: for many rows, that needs the right to create temporary tables.
        names = OfferedLeg._fields
        insert = f"INSERT INTO {LEGS} ({', '.join(names)}) VALUES ({', '.join('?' * len(names))})"  # noqa: S608 - as above
        transaction.execute_many(f"{insert} {on_conflict(names, ('market',), None)}", changed)
