"""Operations of liquidity rewards and referrals."""

from datetime import date
from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.database import Transaction
from quorumbook.client.history.revenue import DAY_NS
from quorumbook.cluster.runtime.catalogue import reward_earnings, reward_terms
from quorumbook.cluster.runtime.catalogue.reward_earnings import Kind
from quorumbook.cluster.runtime.catalogue.reward_terms import ReferralTerms, day_of, day_text
from quorumbook.cluster.services.web.api.routes.money import owner_of
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Operations,
    require_wallet,
)
from quorumbook.cluster.services.web.settings.web_settings import origin_of
from quorumbook.cluster.services.web.transport.http.lists import Page
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.users.rewards import read_code, referral_code
from quorumbook.cluster.services.web.views.amounts import money_text, price_text, shares_text
from quorumbook.config import clocks

operations: Final = Operations("Rewards")
_DAYS: Final = 31
_FIRST_DAY: Final = date(1970, 1, 1)
_KINDS: Final[tuple[Kind, ...]] = ("liquidity", "referral", "refund")


class PoolView(msgspec.Struct, frozen=True):
    """`daily` is split among orders of `min_shares` or more, within `max_spread` of the middle."""

    market: int
    daily: str
    min_shares: str
    max_spread: str


class ReferralTermsView(msgspec.Struct, frozen=True):
    """The referrer gets a share of a friend's fees after rebates, and the friend a refund."""

    share_bps: int
    share_days: int
    refund_bps: int
    refund_days: int
    least_deposit: str


class RewardTerms(msgspec.Struct, frozen=True):
    """What earns rewards. `referrals` is null while they are off.

    `secret_hashes` has the SHA-256 of the secret that decides the sampled moments, by day in UTC.
    """

    pools: list[PoolView]
    referrals: ReferralTermsView | None
    secret_hashes: dict[str, str]


class RewardDay(msgspec.Struct, frozen=True):
    """A day in UTC. Until it is final, its amounts may rise or fall."""

    day: str
    is_final: bool
    liquidity: str
    referral: str
    refund: str


class OwnRewards(msgspec.Struct, frozen=True):
    """`earned` is the sum of all final days. What is not `paid` follows once it is 1 USDC.

    `days` are those of the last month with earnings, the newest first.
    """

    earned: str = "0"
    paid: str = "0"
    days: list[RewardDay] = []
    referral_link: str | None = None
    friends: int = 0
    is_referred: bool = False


class DayQuery(msgspec.Struct, frozen=True):
    """A day in UTC, such as 2027-01-31. Without one it is today."""

    day: date | None = None


class MarketReward(msgspec.Struct, frozen=True):
    """What the wallet's orders in one market have earned in a day, and that day's whole `pool`."""

    market: int
    amount: str
    pool: str


class Referrer(msgspec.Struct, forbid_unknown_fields=True):
    """A referral link, or the code in it."""

    code: Annotated[str, Meta(max_length=500)]


class Referred(msgspec.Struct, frozen=True):
    """The account has this referrer."""

    status: str = "accepted"


@operations.get("/v1/rewards", for_play_money=True)
async def get_reward_terms(call: Call) -> RewardTerms:
    """Get the pools of liquidity rewards, and the terms of referrals."""
    settings, pools, referrals, _ = call.services.rewards.terms
    today = day_of(clocks.time_ns())
    return RewardTerms(
        [
            PoolView(number, money_text(p.daily), shares_text(p.min_lots), price_text(p.max_spread))
            for number, p in pools.items()
        ],
        _terms_view(referrals) if referrals else None,
        {day_text(at): settings.hash_of(at).hex() for at in (today, today + DAY_NS) if settings},
    )


@operations.get("/v1/rewards/me", Access.READ, for_play_money=True)
async def get_own_rewards(call: Call) -> OwnRewards:
    """Get what the wallet has earned and was paid, and its referral link."""
    services = call.services
    settings, _, referrals, excluded = services.rewards.terms
    if settings is None:
        return OwnRewards()
    address = await owner_of(call)  # An API key has none of its own.
    link, account = None, await services.owners.account_of(address)
    if referrals and account and address not in excluded:
        code = referral_code(settings, account, address)
        link = f"{origin_of(services.settings.url)}/?ref={code}"

    def read(transaction: Transaction) -> OwnRewards:
        days = reward_earnings.sums_by_day(transaction, address, clocks.time_ns() - _DAYS * DAY_NS)
        earned, paid = map(money_text, reward_earnings.totals_of(transaction, address))
        views = [
            RewardDay(day_text(at), is_final, *(money_text(sums.get(one, 0)) for one in _KINDS))
            for (at, is_final), sums in days.items()
        ]
        friends = reward_terms.count_friends(transaction, address)
        is_referred = reward_terms.referral_of(transaction, address) is not None
        return OwnRewards(earned, paid, views, link, friends, is_referred)

    return await services.store.read(read)


@operations.get("/v1/rewards/me/markets", Access.READ, for_play_money=True)
async def list_own_market_rewards(call: Call, query: DayQuery) -> Page[MarketReward]:
    """List the wallet's liquidity rewards of one day, by market."""
    if call.services.rewards.terms.settings is None:
        return Page([])
    day_ns = (
        day_of(clocks.time_ns()) if query.day is None else (query.day - _FIRST_DAY).days * DAY_NS
    )
    if not 0 <= day_ns <= clocks.time_ns():
        raise invalid("day", "give a day from 1970 until today")
    address = await owner_of(call)
    found = await call.services.store.read(
        lambda transaction: reward_earnings.earnings_of(transaction, address, day_ns)
    )
    return Page(
        [
            MarketReward(one.market, money_text(one.amount), money_text(one.pool))
            for one in found
            if one.kind == "liquidity"
        ]
    )


@operations.put("/v1/rewards/referrer", for_play_money=True)
async def name_referrer(call: Call, body: Referrer) -> Referred:
    """Name who has referred the account, before its first trade. Needs a wallet's login.

    It cannot be changed.
    """
    require_wallet(call.caller)
    services, friend, own = call.services, call.caller.address, call.account
    settings, _, referrals, _ = services.rewards.terms
    if settings is None or referrals is None:
        raise Problem(404, "not_found", "this exchange pays nothing for referrals")
    code, account = read_code(body.code)
    await services.owners.current()
    referrer = services.owners.last_address_of(account)
    if not referrer or code != referral_code(settings, account, referrer):
        raise _refusal("unknown", "there is no referral link with this code")
    if referrer == friend:
        raise _refusal("own", "this is your own referral link")
    await services.history_lag.require_account(own)

    def link(transaction: Transaction) -> None:
        if reward_terms.referral_of(transaction, friend) is None and _has_traded(transaction, own):
            raise _refusal("late", "a referral link counts only before the first trade")
        reward_terms.add_referral(transaction, friend, referrer, clocks.time_ns())
        found = reward_terms.referral_of(transaction, friend)
        if found is None or found.referrer != referrer.hex():
            raise _refusal("taken", "this account has another referrer")

    await services.store.write(link)
    return Referred()


def _has_traded(transaction: Transaction, owner: int) -> bool:
    statement = "SELECT 1 FROM history_last_fills WHERE owner = ? LIMIT 1"
    return transaction.has_table("history_last_fills") and bool(
        transaction.row(statement, (owner,))
    )


def _refusal(reason: str, message: str) -> Problem:
    return Problem(409, f"referral_{reason}", message, field="code")


def _terms_view(terms: ReferralTerms) -> ReferralTermsView:
    parts = terms.share_bps, terms.share_days, terms.refund_bps, terms.refund_days
    return ReferralTermsView(*parts, money_text(terms.least_deposit))
