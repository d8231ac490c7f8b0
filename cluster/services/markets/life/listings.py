"""Lists the markets of a file or a form, and funds the maker in the log."""

from collections.abc import Callable, Iterator

from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.services.markets.file import MarketsFile
from quorumbook.cluster.services.markets.importing import Import, plan_import, run_import
from quorumbook.cluster.services.markets.life.office import Office, RefusedError
from quorumbook.cluster.services.markets.maker.funding import Cash, cash_for_rows, shortage
from quorumbook.cluster.services.markets.maker.log_terms import is_funded_in_log, require_budget
from quorumbook.cluster.services.markets.maker.shortfall import missing_cash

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
    await require_budget(office.client, planned.liquidity)
    if has_maker and not file.templates and office.reads_limits:
        needed = cash_for_rows(planned.new)
        planned.missing_cash = await missing_cash(office.queries, needed) if needed else 0
        if planned.missing_cash:
            planned.notes.append(
                f"the market maker needs a deposit of {usdc(planned.missing_cash)} {currency}. "
                "Until it has that, books stay thin or empty. Test and play money "
                "arrive by themselves"
            )
    elif has_maker or not office.is_staff:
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
            "the exchange has no market maker, so nobody quotes here yet. To start one, operators "
            "run `quorumbook desk`, or after a launch apply `maker` under [hosts]"
        )
