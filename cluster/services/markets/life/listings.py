"""Lists the markets of a file or a form, and funds the maker in the log."""

from collections.abc import Callable, Iterator

from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.importing import Import, plan_import, run_import
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.cluster.services.markets.maker.funding import Cash, shortage
from quorumbook.cluster.services.markets.maker.log_terms import is_funded_in_log, require_budget

_OWN_FILE = "run `quorumbook up --markets FILE` with it, or after a launch `quorumbook apply`"


async def preview_listing(
    office: Office, file: MarketsFile, *, cash: Cash | None = None, currency: str = "USDC"
) -> Import:
    """Return what listing a file would create, with notes. It changes nothing.

    `cash` is the maker's, for a key that may not ask the log. Raises DeploymentError.
    """
    rows = [market for event in file.events for market in event.markets]
    if office.is_staff and file.templates:
        raise RefusedError("only operators list series and matches, because a feed decides them")
    if office.is_staff and (fed := [market for market in rows if market.rule]):
        raise fed[0].place.error("source", "only operators list a market that a feed decides")
    planned = await plan_import(office.client, file, office.catalogue)
    has_maker = any((await office.queries.maker()).address)
    if office.is_staff:
        await require_budget(office.client, planned.liquidity)
        cash = Cash((await office.queries.staff_limits()).maker_cash) if has_maker else None
    planned.notes += shortage(file, planned.new, cash, currency)
    planned.notes += _unserved(planned, has_maker=has_maker)
    if file.templates:
        what = "series" if file.series else "matches"
        planned.notes.append(f"`quorumbook series run` creates the markets of {what}")
    return planned


async def publish_listing(
    office: Office, planned: Import, progress: Callable[[str], None] = lambda _: None
) -> list[int]:
    """Create, fund and open what a preview has shown; return the events. One person may.

    After an interruption, preview and publish the same file again.
    """
    await run_import(office.client, planned, office.catalogue, progress, funds_maker=True)
    return [listing.event.number for listing in planned.listings if listing.event]


def _unserved(planned: Import, *, has_maker: bool) -> Iterator[str]:
    """Yield what else must happen before the new markets get a maker and resolvers."""
    if any(market.rule for _, market in planned.new):
        yield (
            "resolvers and the maker serve a row with a `source` only if their own file has it: "
            + _OWN_FILE
        )
    if not has_maker and any(
        market.terms.liquidity and is_funded_in_log(event, market) for event, market in planned.new
    ):
        yield (
            "the operators have named no market maker, so only one that runs with this file quotes "
            f"here: {_OWN_FILE}"
        )
