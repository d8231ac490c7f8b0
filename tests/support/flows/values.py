"""Field values for flows: a few accounts and markets, small sizes, and invalid values."""

from hypothesis import strategies as st

from tests.support.engine.venue_driver import SECOND_NS

ACCOUNTS = 4
MARKETS = 3
MOST_LOTS = 1_000

accounts = st.integers(1, ACCOUNTS)
markets = st.sampled_from((1, 1, 1, 2, 3))
any_account = st.one_of(accounts, accounts, accounts, st.sampled_from((0, -1, 5, 2**31 - 1)))
any_market = st.one_of(markets, markets, markets, st.sampled_from((0, -1, 4, 2**31 - 1)))
prices = st.sampled_from(
    (5_000, 4_900, 5_100, 4_800, 5_200) * 4
    + (4_700, 5_300, 100, 9_900, 1, 9_999, 4_999, 5_001, 3_333)
)
lots = st.one_of(st.integers(1, 12), st.integers(1, MOST_LOTS))
bad_lots = st.sampled_from((0, -1, MOST_LOTS + 1, 2**31, 2**63 - 1, -(2**63)))
late = st.one_of(st.just(0), st.integers(20, 110).map(SECOND_NS.__mul__))
