"""Runs the plans of a market's life at the command line: show, ask, sign, and say what is next."""

from collections.abc import Awaitable, Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.options.final_steps import is_asking
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.options.titles import catalogue_of
from quorumbook.cluster.cli.commands.reporting.currency import currency
from quorumbook.cluster.cli.commands.reporting.failures import VoteCounted
from quorumbook.cluster.cli.commands.reporting.result import Result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError, wants_json
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.clients import cluster_id_of
from quorumbook.config import ConfigError
from quorumbook.node.domain import commands
from quorumbook.node.domain.terms import MarketState

if TYPE_CHECKING:
    from quorumbook.cluster.services.markets.life.actions import Action
    from quorumbook.cluster.services.markets.life.office import Office
    from quorumbook.cluster.services.markets.life.reviews import Review
    from quorumbook.cluster.services.markets.life.signing import Signed


def warn(text: str) -> None:
    """Print a warning beside a command's result."""
    print_lines(f"warning: {text}", err=True)


@contextmanager
def office_of(
    data: Path, client: Client, *, writes: bool = True, warns: bool = True
) -> Iterator[Office]:
    """Yield the office of the cluster in `data`, also on a machine that knows no database."""
    from quorumbook.cluster.services.markets.life.office import Office

    with ExitStack() as stack:
        try:
            catalogue = stack.enter_context(catalogue_of(data, writes=writes))
        except ConfigError, DeploymentError, OSError:
            catalogue = None  # The office says so when a text is needed.
        yield Office(client, catalogue, cluster_id_of(data), warn if warns else lambda _: None)


def at_office[T](data: Path, work: Callable[[Office], Awaitable[T]], *, sends: bool = True) -> T:
    """Run `work` with the machine's own key. A failure ends the program with its reason."""

    async def with_office(client: Client) -> T:
        with office_of(data, client, writes=sends) as office:
            return await work(office)

    return (trade if sends else read)(data, with_office)


def act(
    data: Path, plan: Callable[[Office], Awaitable[Action]], question: str = "", **fields: object
) -> Result:
    """Plan an action, show it, ask `question` in a terminal, and sign it. JSON adds `fields`."""
    from quorumbook.cluster.services.markets.life.reviews import review
    from quorumbook.cluster.services.markets.life.signing import sign

    asks, unit = bool(question) and is_asking(), currency()

    async def prepare(office: Office) -> tuple[Action, Review, Signed | None]:
        """Sign too if nobody is asked, which saves the logins of a second session."""
        action = await plan(office)
        found = await review(office, action)
        return action, found, await sign(office, action) if action.commands and not asks else None

    action, found, signed = at_office(data, prepare)
    if not action.commands:
        return Result({"executed": False, **fields}, "nothing is left to do: it is so already")
    lines = found.summary(unit)
    if signed is None:
        print_lines(*lines, *found.rules, err=True)
        require_yes(question)
        lines = []
        signed = at_office(data, lambda office: sign(office, action))
    if waiting := signed.waiting:
        if not wants_json():
            print_lines(*lines, err=True)
        who = "A second person" if waiting.missing == 1 else f"{waiting.missing} more operators"
        sentence = (
            f"Your vote is counted, but not executed yet. {who} must type this within an hour: "
            f"quorumbook confirm {waiting.action.id}"
        )
        raise VoteCounted(VotesMissingError(sentence, [waiting.action.id]))
    until = f"the result is final at {at_text(signed.final_at_ns)}, unless somebody disputes it"
    record = {"executed": True, **review_dict(found), "final_at_ns": signed.final_at_ns or None}
    return Result(record | fields, *lines, until if signed.final_at_ns else "done")


async def require_right_opening(office: Office, market: int) -> None:
    """Raise RefusedError if a market is halted for a result beside it, such as its match's."""
    from quorumbook.cluster.services.markets.life.actions import Action, about_market
    from quorumbook.cluster.services.markets.life.reviews import Reviewer
    from quorumbook.cluster.services.markets.life.signing import require_still_right

    found = await office.queries.market(market)
    if found and found.state == MarketState.HALTED:
        action = Action((about_market(commands.MARKET_OPEN, market),))
        await require_still_right(office, Reviewer(office), action)


def review_dict(found: Review) -> dict[str, object]:
    """Return a review for programs."""
    payouts = [
        {
            "market": payout.market,
            "title": payout.title,
            "price": payout.price,
            "to_yes_micro_usdc": payout.to_yes,
            "to_no_micro_usdc": payout.to_no,
        }
        for payout in found.payouts
    ]
    texts = {"evidence": found.evidence or None, "note": found.note or None, "rules": found.rules}
    about = {"event": found.event, "title": found.title, "effects": found.effects}
    return {**about, "payouts": payouts, **texts, "differences": found.differences}
