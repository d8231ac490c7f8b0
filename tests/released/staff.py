"""Lets staff run a tournament in a cluster that is being filled, up to states that can last."""

from contextlib import nullcontext, suppress
from functools import partial
from hashlib import sha256
from typing import Final

from quorumbook.client import RejectedError, SyncClient
from quorumbook.node.domain.terms import Intent

_TEAMS: Final = ("Other", "Lions", "Owls", "Foxes")
_LIQUIDITY: Final = 50_000_000
_NOTE: Final = sha256(b"extra time counts").digest()
_EVIDENCE: Final = sha256(b"they have lost the semi-final").digest()


def run_tournament(first: SyncClient, second: SyncClient, trader: SyncClient, end_ns: int) -> None:
    """Leave a late team, the maker's terms, a note, and an elimination inside its window."""
    admin = first.admin
    event = admin.create_event("League", exclusive=True, augmented=True, key="league").result
    markets = [admin.create_market(event, name, key=f"league/{name}").result for name in _TEAMS]
    late = admin.create_market(event, "", key="league/late").result
    _, lions, owls, foxes = markets
    for market in (*markets, late):
        admin.set_market_terms(market, challenge_seconds=2_592_000)
        admin.set_market_times(market, closes_at_ns=end_ns)
    for market in (lions, owls, foxes):
        admin.fund_maker(market, 3_000, _LIQUIDITY)
        admin.open_market(market)
        trader.orders.split(market, 200)
        trader.orders.place(market, Intent.BUY_YES, 2_000, 500)
    for member in (first, second):  # The first one's commands are only counted as votes.
        for command in (
            partial(member.admin.add_outcome, late, "Bears"),
            partial(member.admin.clarify_event, event, _NOTE, owls),
            partial(member.admin.propose_markets, event, [foxes], 0, _EVIDENCE),
        ):
            with suppress(RejectedError) if member is first else nullcontext():
                command()
