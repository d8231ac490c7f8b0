"""Casts and counts the operators' votes on the limits that the public file names."""

import struct
import time
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from quorumbook.client import Client, RejectedError
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.operations.reconcile.exchange_log import observe_log
from quorumbook.cluster.operations.reconcile.limits import LATE_LIMIT, OPEN_PARLAYS
from quorumbook.cluster.operations.reconcile.steps import SetLimit, Unknown
from quorumbook.cluster.runtime.local.deployment import genesis_limits
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.maker_votes import HouseVote, MakerVote
from quorumbook.cluster.runtime.venue.votes import id_text
from quorumbook.node.domain import commands
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.vote_ids import id_of


class LimitVote(NamedTuple):
    """A vote to give one limit a new value."""

    limit: Limit | None
    """None stands for the late limit, which has its own command."""
    value: int

    @property
    def name(self) -> str:
        """The limit's name in the public file."""
        return LATE_LIMIT if self.limit is None else self.limit.name.lower()

    @property
    def command(self) -> tuple[int, bytes]:
        """Its type and body, as the list of waiting votes has them."""
        if self.limit is None:
            return commands.LATE_LIMIT_SET, struct.pack("<q", self.value)
        return commands.CONFIGURE, struct.pack("<i4xq", self.limit, self.value)

    async def send(self, client: Client) -> None:
        """Vote. Raises RejectedError while other votes are missing."""
        if self.limit is None:
            await client.admin.set_late_limit(self.value)
        else:
            await client.admin.configure(self.limit, self.value)

    async def cast(self, client: Client) -> bool:
        """Vote, and return whether that has completed the quorum and changed the limit."""
        return await _cast(client, self)

    async def voters(self, client: Client) -> set[str]:
        """Return the public keys of the operators who have such a vote waiting in the log."""
        return await _voters(client, self)


Vote = LimitVote | MakerVote


def id_of_vote(vote: Vote) -> str:
    """Return the ID under which it waits."""
    return id_text(id_of(*vote.command))


async def _cast(client: Client, vote: Vote) -> bool:
    try:
        await vote.send(client)
    except RejectedError as error:
        if error.code is not Code.VOTES_MISSING:
            raise
        return False
    return True


async def _voters(client: Client, vote: Vote) -> set[str]:
    numbers = {
        one.key
        for one in await client.queries.votes()
        if (one.command, one.body[: one.length]) == vote.command and one.expiry_ns > time.time_ns()
    }
    keys = await client.queries.keys() if numbers else []
    return {one.public_key.hex() for one in keys if one.number in numbers}


def late_limit_vote(file: ExchangeFile) -> LimitVote:
    """Return the vote for a file's late limit."""
    return LimitVote(None, file.late_limit * 10**6)


def votes_for_change(before: ExchangeFile, after: ExchangeFile) -> list[LimitVote]:
    """Return a vote for each limit that differs between two files."""
    old, new = (genesis_limits(file.profile, file.limits) for file in (before, after))
    votes = [LimitVote(limit, new[limit]) for limit in Limit if new[limit] != old[limit]]
    return votes + [late_limit_vote(after)] * (after.late_limit != before.late_limit)


def votes_for(data: Path, maker: bytes | None, steps: Sequence[SetLimit]) -> list[Vote]:
    """Return the votes that these steps still need. Raises DeploymentError.

    A person may have taken long to agree, so a limit must still have the value that was shown.
    """
    if not steps:
        return []
    if isinstance(log := observe_log(data, maker), Unknown):
        raise DeploymentError(f"the limits cannot be changed: {log.reason}")
    votes: list[Vote] = []
    for step in (step for step in steps if log.limits.get(step.name) != step.wanted):
        if log.limits.get(step.name) != step.found:
            raise DeploymentError(f"somebody has just changed {step.name}: repeat the command")
        if step.name == OPEN_PARLAYS:
            assert maker is not None  # Otherwise the log would not show this limit.
            votes.append(HouseVote(maker, step.wanted))
        else:
            limit = None if step.name == LATE_LIMIT else Limit[step.name.upper()]
            votes.append(LimitVote(limit, step.wanted))
    return votes


async def cast_votes(client: Client, votes: Sequence[Vote], last_voter: str = "") -> list[Vote]:
    """Cast the votes that are still needed, and return those that are not in force yet.

    `last_voter` is the client's public key if it must complete the quorum. Then it votes only if
    all other votes are waiting, so that no limit changes without the rest of the file.
    """
    now = (await client.queries.status(linearizable=True)).limits
    in_force = {LimitVote(limit, now[limit]) for limit in Limit}
    votes = [one for one in votes if one not in in_force]
    if last_voter:
        others = (await client.queries.protection()).operators - 1
        short = [one for one in votes if len(await _voters(client, one) - {last_voter}) < others]
        if short:
            return short
    return [one for one in votes if not await _cast(client, one)]
