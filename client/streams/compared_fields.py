"""Which fields of an answer two nodes must agree on.

Two nodes rarely answer at the same log index. So the figures that each trade changes are left out.
Subjects that are missing here, such as orders and positions, are one node's word.
"""

from collections.abc import Callable, Hashable, Iterable, Mapping
from operator import attrgetter
from typing import Final, NamedTuple

from quorumbook.client.record_types import (
    life_records,
    owner_records,
    parlay_records,
    records,
    vault_records,
)
from quorumbook.node.protocol import messages

Fields = Callable[[bytes], Hashable]
"""Returns what is compared of an answer's records."""


class Comparison(NamedTuple):
    """What a client has confirmed by two nodes."""

    subjects: Mapping[int, Fields]
    is_final: bool
    """Whether the fields never change, so that a confirmed answer is not confirmed again."""


def _of_each(parse: Callable[[bytes], Iterable[object]], names: str) -> Fields:
    fields = attrgetter(*names.split())
    return lambda found: tuple(map(fields, parse(found)))


def _of_one(parse: Callable[[bytes], object], names: str) -> Fields:
    fields = attrgetter(*names.split())
    return lambda found: fields(parse(found)) if found else None


def _limits(found: bytes) -> Hashable:
    status = records.parse_status(found)
    return status.rules_version, status.limits


def _bets(found: bytes) -> Hashable:
    """Return what never changes of parlays: the legs without their results, and the bid."""
    return tuple(
        (
            one.parlay,
            one.account,
            one.owner,
            one.house,
            one.price,
            one.lots,
            *(leg[:3] for leg in one.legs),
        )
        for one in parlay_records.parse_parlays(found)
    )


_ACCOUNTS: Final = (messages.ACCOUNT, messages.ACCOUNTS)
_EVENTS: Final = (messages.EVENT, messages.EVENTS, messages.EVENT_BY_KEY, messages.ARCHIVED_EVENTS)
_MARKETS: Final = (
    *(messages.MARKET, messages.MARKETS),
    *(messages.MARKET_BY_KEY, messages.ARCHIVED_MARKETS),
)
_WHOLE: Final = (
    *(messages.MARKET_TERMS, messages.MARKET_TIMERS, messages.RULES, messages.RESOLUTION),
    *(messages.SCHEDULES, messages.WITHDRAWAL_TERMS, messages.WITHDRAWALS, messages.BOUNDS),
    *(messages.KEYS, messages.PROTECTION, messages.VOTES, messages.SIGNING, messages.TAKER_DELAY),
    *(messages.STAFF_MEMBERS, messages.STAFF_VOTES, messages.STAFF_MARKETS, messages.STAFF_EVENTS),
    *(messages.MAKER, messages.FUNDINGS, messages.NOTES),
)
_EVENT: Final = "number exclusive name"
_MARKET: Final = "number event name"
_APPROVAL: Final = "key account broker slot has_own_account"

NAMES: Final = Comparison(
    {
        **dict.fromkeys(_ACCOUNTS, _of_each(records.parse_accounts, "number address")),
        **dict.fromkeys(_EVENTS, _of_each(records.parse_events, _EVENT)),
        **dict.fromkeys(_MARKETS, _of_each(records.parse_markets, _MARKET)),
        messages.SUBACCOUNTS: _of_each(owner_records.parse_subaccounts, "account owner"),
        messages.APPROVALS: _of_each(owner_records.parse_approvals, _APPROVAL),
        messages.PARLAY: _bets,
        messages.VAULT: _of_one(vault_records.parse_vault, "chain_id address"),
    },
    is_final=True,
)
"""What each number stands for. For a program that must be fast, and signs what its users ask."""

NAMES_AND_TERMS: Final = Comparison(
    {
        **NAMES.subjects,
        **dict.fromkeys(_WHOLE, bytes),
        **dict.fromkeys(_EVENTS, _of_each(records.parse_events, f"{_EVENT} markets started")),
        **dict.fromkeys(
            _MARKETS,
            _of_each(
                records.parse_markets, f"{_MARKET} state price tick taker_fee_bps maker_fee_bps"
            ),
        ),
        messages.MARKET_TIMES: _of_one(
            life_records.parse_times, "market opens_at_ns closes_at_ns starts_at_ns"
        ),
        messages.APPROVALS: _of_each(
            owner_records.parse_approvals,
            f"{_APPROVAL} may_withdraw has_ended expiry_ns window_ns order_value spend allowed",
        ),
        messages.AGENTS: _of_each(
            owner_records.parse_agents,
            "key times_in_force order_value spend window_ns exposure expiry_ns rate allowed",
        ),
        messages.PARLAY: bytes,
        messages.HOUSE: _of_one(parlay_records.parse_house, "account schedule most_open"),
        messages.RATE_LIMITS: _of_each(owner_records.parse_rate_limits, "owner factor"),
        messages.STATUS: _limits,
    },
    is_final=False,
)
"""Also terms, states, keys and votes. For a program that decides by itself what it signs."""
