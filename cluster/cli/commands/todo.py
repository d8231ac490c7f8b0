"""`quorumbook todo`: what needs a person now, and the command that settles each."""

from collections.abc import Iterator
from pathlib import Path
from typing import Final

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.office_work import at_office, review_dict
from quorumbook.cluster.cli.commands.reporting.currency import currency, money
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.services.markets.life.needs import Need, NeedKind, needs
from quorumbook.cluster.services.markets.life.office import Office
from quorumbook.cluster.services.markets.life.reviews import Review, Reviewer

_RESULT: Final = "quorumbook result {event} WINNER --evidence TEXT"
_COMMANDS: Final = {
    NeedKind.WAITING: "quorumbook confirm {id}",
    NeedKind.DISPUTED: _RESULT,
    NeedKind.PAST_END: _RESULT,
    NeedKind.SILENT_FEED: _RESULT,
    NeedKind.HALTED: "quorumbook event open {event}",
    NeedKind.MAKER_PAUSED: "quorumbook event maker {event} --resume",
    NeedKind.MAKER_CASH: "deposit {missing} for the maker's wallet",
}


@click.command("todo", short_help="show the markets that need a person now")
@data_option
@prints_result
def command(*, data: Path) -> Result:
    """Show what needs a person now, the most urgent first.

    That is what waits for a second person, disputes, markets past their end, silent feeds, halts,
    and a market maker that is kept out or lacks cash.

    Example: quorumbook todo
    """
    found = at_office(data, _read)
    records = [
        {
            "kind": need.kind.value,
            "event": need.event or None,
            "title": need.title,
            "text": need.text,
            "markets": need.markets,
            "for_operators": need.is_for_operators,
            "id": need.waiting and need.waiting.action.id,
            "review": review and review_dict(review),
        }
        for need, review in found
    ]
    lines = [line for need, review in found for line in _lines(need, review)]
    return Result(records, *(lines or ["nothing needs a person now"]))


async def _read(office: Office) -> list[tuple[Need, Review | None]]:
    reviewer = Reviewer(office)
    return [
        (need, await reviewer.review(need.waiting.action) if need.waiting else None)
        for need in await needs(office)
    ]


def _lines(need: Need, review: Review | None) -> Iterator[str]:
    yield f"event {need.event}, {need.title!r}: {need.text}" if need.event else need.text
    yield from (f"  {line}" for line in (review.summary(currency()) if review else ()))
    action = need.waiting and need.waiting.action.id
    step = _COMMANDS[need.kind].format(
        event=need.event, id=action, missing=money(need.missing_cash)
    )
    who = "another person: " if need.waiting and need.waiting.is_own else ""
    yield f"  {who or 'an operator: ' * need.is_for_operators}{step}"
