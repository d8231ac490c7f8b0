"""The operators' votes that the exchange's own maker needs: its name, its rate and its house."""

import struct
from typing import Final, NamedTuple

from quorumbook.client import Client
from quorumbook.node.domain import commands
from quorumbook.node.domain.limits import Limit

RATE_FACTOR: Final = 20
"""With a launch's limits, that is 2,000 orders a second: 1,000 markets with odds take 2 s."""


class RateVote(NamedTuple):
    """A vote to raise the rate limit of the maker's wallet."""

    wallet: bytes
    name: str = "the maker's rate"

    @property
    def command(self) -> tuple[int, bytes]:
        """Its type and body, as the list of waiting votes has them."""
        return commands.RATE_SET, struct.pack("<20si", self.wallet, RATE_FACTOR)

    async def send(self, client: Client) -> None:
        """Vote. Raises RejectedError while other votes are missing."""
        await client.admin.set_rate_factor(self.wallet, RATE_FACTOR)


class HouseVote(NamedTuple):
    """A vote to let a subaccount of the maker's wallet have so many open parlays, without fees."""

    wallet: bytes
    most_open: int
    name: str = "parlays"

    @property
    def command(self) -> tuple[int, bytes]:
        """Its type and body, as the list of waiting votes has them."""
        return commands.HOUSE_SET, struct.pack("<20sii4x", self.wallet, self.most_open, 0)

    async def send(self, client: Client) -> None:
        """Vote. Raises RejectedError while other votes are missing."""
        await client.admin.set_house(self.wallet, self.most_open)


class NameVote(NamedTuple):
    """A vote to name a wallet as the exchange's maker, so that it quotes what the log funds."""

    wallet: bytes
    name: str = "the maker's wallet"

    @property
    def command(self) -> tuple[int, bytes]:
        """Its type and body, as the list of waiting votes has them."""
        return commands.MAKER_SET, struct.pack("<20s4x", self.wallet)

    async def send(self, client: Client) -> None:
        """Vote. Raises RejectedError while other votes are missing."""
        await client.admin.set_maker(self.wallet)


MakerVote = RateVote | HouseVote | NameVote


async def missing_votes(
    client: Client, wallet: bytes, open_parlays: int, *, keeps_limit: bool = False
) -> list[MakerVote]:
    """Return the votes that are not in force.

    A raised rate stays as the operators have set it. With `keeps_limit`, so does the limit of a
    house that belongs to the wallet: they may have stopped it.
    """
    queries, votes = client.queries, list[MakerVote]()
    status = await queries.status(linearizable=True)
    owner, house = await queries.account_at(wallet), await queries.house()
    if status.limits[Limit.RATE_REFILL] and not (
        owner and owner.number in await queries.rate_factors()
    ):
        votes.append(RateVote(wallet))
    if (await queries.maker()).address != wallet:
        votes.append(NameVote(wallet))
    own = await queries.subaccounts(owner.number) if owner else []
    if house is not None and house.account in {one.account for one in own}:
        is_missing = house.most_open != open_parlays and not keeps_limit
    else:
        is_missing = open_parlays > 0
    return votes + [HouseVote(wallet, open_parlays)] * is_missing


async def routine_votes(
    client: Client, wallet: bytes, open_parlays: int, *, keeps_limit: bool, keeps_rate: bool
) -> list[MakerVote]:
    """Return those of `missing_votes` that undo nothing which operators may have decided.

    After a theft, they may have named another maker, or given the house to another account.
    """
    queries = client.queries
    house, owner = await queries.house(), await queries.account_at(wallet)
    own = {record.account for record in await queries.subaccounts(owner.number)} if owner else set()
    is_decided = {
        RateVote: keeps_rate,
        NameVote: any((await queries.maker()).address),
        HouseVote: house is not None and house.account not in own,
    }
    votes = await missing_votes(client, wallet, open_parlays, keeps_limit=keeps_limit)
    return [vote for vote in votes if not is_decided[type(vote)]]
