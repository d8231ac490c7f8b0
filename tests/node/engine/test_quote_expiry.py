"""Since rules 6, a quote can give its legs an expiry."""

import pytest

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import AccountMode, Intent, OrderFlag, Side
from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.engine.comparison import VenuePair
from tests.support.engine.venue_driver import SECOND_NS, genesis


@pytest.mark.parametrize(("rules", "code"), [(5, Code.FLAGS_INVALID), (6, Code.OK)])
def test_only_the_leg_with_the_flag_expires(rules: int, code: Code) -> None:
    pair = VenuePair(genesis(rules_version=rules))
    pair.open_account(AccountMode.NET, 10**9)
    market = pair.open_market(pair.execute(c.EventCreate()).result)
    legs = (
        o.Leg(market, Intent.BUY_YES, 4_000, 500, 1, OrderFlag.EXPIRES_WITH_QUOTE),
        o.Leg(market, Intent.BUY_YES, 3_000, 500, 2),
    )
    until_ns = pair.engine.venue.stamp_ns + 2 * SECOND_NS
    assert pair.try_execute(o.Quote(1, legs, accept_by_ns=until_ns)).code == code

    pair.pass_time(2 * SECOND_NS)

    assert pair.engine.depth(market) == ({(Side.BID, 3_000): 500} if code == Code.OK else {})
