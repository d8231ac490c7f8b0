# Generated from node/schema/records/parlays.toml. Do not edit.
# Change that, and run `python -m quorumbook.node.schema`.
"""Records of parlays and their house."""

from typing import Any, NamedTuple

from quorumbook.client.display import prints
from quorumbook.client.formats import records as formats
from quorumbook.client.parlay_legs import ParlayLeg, unpack_legs
from quorumbook.node.domain.terms import ParlayState


class HouseRecord(NamedTuple):
    """The account that takes the other side of new parlays."""

    account: int
    """Number of the account."""
    schedule: int
    """Fee schedule of new parlays."""
    most_open: int
    """As in HOUSE_SET."""
    open: int
    """Parlays that have not ended, including bids."""
    created: int
    """Parlays that were ever created."""


@prints(state=ParlayState)
class ParlayRecord(NamedTuple):
    """One bet on several legs, which pays if none of them loses."""

    parlay: int
    """Number of the parlay, and of its market."""
    account: int
    """Account of the bettor."""
    owner: int
    """Main account of the bettor."""
    house: int
    """Account on the other side."""
    state: int
    """A value of `ParlayState`."""
    price: int
    """Price of the bid."""
    lots: int
    """Size of the bid."""
    placed_ns: int
    """Time of the bid."""
    order_id: int
    """Id of the bid or sale that waits for the house; else 0."""
    order_price: int
    """Price of that order."""
    final_price: int
    """What a lot has paid, if the parlay was won or cashed out; else 0."""
    packed_legs: bytes
    """PARLAY_LEG records, followed by zeros."""

    @property
    def legs(self) -> tuple[ParlayLeg, ...]:
        """The legs, in the order of the bid."""
        return unpack_legs(self.packed_legs)


def _house(fields: tuple[Any, ...]) -> HouseRecord:
    return HouseRecord(
        account=fields[0],
        schedule=fields[1],
        most_open=fields[2],
        open=fields[3],
        created=fields[4],
    )


def parse_house(record: bytes) -> HouseRecord:
    """Read one HOUSE record."""
    return _house(formats.HOUSE.unpack(record))


def parse_parlays(records: bytes) -> list[ParlayRecord]:
    """Read PARLAY records."""
    return list(map(ParlayRecord._make, formats.PARLAY.iter_unpack(records)))
