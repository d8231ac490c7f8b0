"""The maker's terms for a late team. They reach the log only after the team's last signature.

The log never changes a funding, so a wrong price must not get there with a single signature. It
waits in the catalogue, which proves nothing: the last person reads it, and signs it themselves.
"""

from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.notes import keep_price, kept_price
from quorumbook.cluster.services.markets.life.actions import Command
from quorumbook.cluster.services.markets.life.office import CATALOGUE_FAILURES, Office
from quorumbook.cluster.services.markets.life.questions import Question
from quorumbook.node.domain.units import PRICE_SCALE

LATE_PRICES: Final = (100, 9_000)
"""Beyond these, a late team would leave the books very thin."""


async def late_funding(
    office: Office, question: Question, adding: Command, price: int
) -> Command | None:
    """Return the MAKER_FUND that follows an OUTCOME_ADD, if the maker needs one.

    Without a usable price, the team starts as an average one.
    """
    funded = [one for one in await office.queries.fundings(question.number) if one.price]
    if not funded or any(one.market == adding.market for one in funded):
        return None
    if not LATE_PRICES[0] <= price <= LATE_PRICES[1]:
        teams = sum(bool(market.name) for market in question.unsettled)
        price = min(max(PRICE_SCALE // (teams + 1), LATE_PRICES[0]), LATE_PRICES[1])
    liquidity = max(one.liquidity for one in funded)
    return Command.of(lambda frames: frames.maker_fund(adding.market, price, liquidity))


def signed_price(question: Question, adding: Command) -> int:
    """Return the price of the latest signature for an OUTCOME_ADD; 0 if the catalogue lacks it."""
    return kept_price(question.entries.get(("event", question.number), {}), adding.body)


async def keep_signed_price(
    office: Office, question: Question, adding: Command, funding: Command
) -> None:
    """Leave the price for the next person."""
    subjects, price = office.subjects([question.event], ()), funding.number("price")

    def write(transaction: Transaction) -> None:
        keep_price(transaction, question.number, subjects, adding.body, price)

    try:
        await office.write(write)
    except CATALOGUE_FAILURES as error:
        office.warn(f"the next person must add the team with its price too: {error}")
