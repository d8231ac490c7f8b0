"""Flow steps for orders by amount, order groups, quotes and amendments."""

from hypothesis import strategies as st

from tests.support.commands import basic as c
from tests.support.commands import orders as o
from tests.support.flows.values import accounts, any_account, bad_lots, late, lots, markets, prices

near = st.sampled_from((5_000, 4_900, 5_100, 4_800, 5_200))

spending_orders = st.builds(
    c.PlaceWithTerms,
    account=accounts,
    market=markets,
    intent=st.sampled_from((1, 3, 1, 3, 1, 3, 2, 4)),
    price=near,
    lots=st.one_of(st.just(0), st.integers(1, 40)),
    client_order_id=st.integers(1, 10**9),
    time_in_force=st.sampled_from((2, 3, 2, 3, 2, 3, 1)),
    spend=st.one_of(st.integers(0, 60_000), st.sampled_from((0, 0, 1, 10**18, 10**18 + 1))),
    flags=st.sampled_from((0, 0, 1)),
    group=st.sampled_from((0, 0, 1)),
)
grouped_orders = st.builds(
    c.PlaceWithTerms,
    account=accounts,
    market=markets,
    intent=st.sampled_from((1, 3, 2, 4, 1, 3)),
    price=near,
    lots=st.sampled_from((*range(1, 13), 40)),
    client_order_id=st.integers(1, 10**9),
    time_in_force=st.sampled_from((1, 1, 1, 1, 4, 2, 3, 3)),
    group=st.sampled_from((1,) * 12 + (2, 2, 3, 4, -1)),
)
groups = st.one_of(
    st.builds(
        o.OrderGroupSet,
        account=st.sampled_from((1, 2, 3, 4, 1, 2, 3, 4, 0, 9)),
        group=st.sampled_from((1, 1, 1, 1, 2, 3, 4, 0, -1)),
        lots=st.one_of(st.integers(1, 20), st.sampled_from((0, 100, -1, 10**10, 10**10 + 1))),
    ),
    st.builds(o.OrderGroupReset, account=accounts, group=st.sampled_from((1, 1, 1, 2, 0))),
    st.builds(o.OrderGroupReset, account=st.integers(-1, 5), group=st.integers(1, 3)),
    st.builds(o.OrderGroupTrigger, account=accounts, group=st.sampled_from((1, 1, 2, 0))),
)
changes = {
    "account": st.sampled_from((0, 0, 0, 0, 1, 5)),
    "market": markets,
    "price": st.one_of(prices, st.sampled_from((0, 0, 0, -1, 10_000))),
    "lots": st.one_of(st.integers(0, 12), st.integers(0, 12), lots, bad_lots),
    "accept_by_ns": late,
}
targets = st.tuples(
    st.one_of(
        st.builds(c.Cancel, account=st.sampled_from((0, 0, 0, 1, 5)), market=markets),
        st.builds(
            c.Reduce,
            account=st.sampled_from((0, 0, 0, 1, 5)),
            market=markets,
            lots=st.one_of(st.integers(1, 8), st.integers(1, 8), bad_lots),
        ),
        st.builds(o.Amend, **changes),
        st.builds(o.AmendWithExpiry, **changes, expiry_ns=late),
        st.builds(
            o.AmendWithExpiry,
            account=st.just(0),
            market=markets,
            price=st.just(0),
            lots=st.just(0),
            expiry_ns=late,
        ),
        st.builds(
            o.Replace,
            **changes,
            new_client_order_id=st.one_of(st.integers(1, 10**9), st.integers(0, 3)),
            expiry_ns=late,
        ),
    ),
    st.integers(0, 12),
    st.booleans(),
)
legs = st.builds(
    o.Leg,
    market=markets,
    intent=st.sampled_from((1, 1, 2, 3, 3, 4, 5)),
    price=st.integers(3_000, 6_000) | st.sampled_from((0, 4_000, 5_000, 10_000)),
    lots=lots,
    client_order_id=st.integers(10**6, 10**9) | st.integers(0, 12),
    flags=st.sampled_from((0, 0, 0, 1, 2, 4)),
    old_client_order_id=st.sampled_from((0, 0, 0)) | st.integers(1, 12),
    group=st.sampled_from((0, 0, 0, 1, 2, -1)),
)
quotes = st.builds(
    o.Quote,
    account=any_account,
    legs=st.lists(legs, min_size=1, max_size=4).map(tuple),
    claimed=st.sampled_from((None, None, None, None, None, 0, 9)),
    accept_by_ns=late,
)
