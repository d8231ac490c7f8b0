"""What the taker delay's rules 6 change: `make bench PART=maker ARGS="--takers NAME"`.

These are more traders for that simulation. Each runs under rules 5 and under later ones.
"""

from collections.abc import Iterator
from statistics import fmean, stdev
from typing import Final, NamedTuple

from quorumbook.client.event_types.events import iterate_events
from quorumbook.client.event_types.private_events import OrderFilled
from quorumbook.cluster.runtime.output.console import print_table
from quorumbook.cluster.services.markets.model import Rule
from quorumbook.node.domain.terms import Intent, OrderFlag, TimeInForce
from quorumbook.node.protocol import messages
from quorumbook.node.protocol.event_routes import select_events
from tests.benchmarks.following import (
    _TRADER,
    ALL_LOTS,
    DELAY_NS,
    LIQUIDITY,
    OTHERS,
    SECOND_NS,
    Scenario,
    Simulation,
)
from tests.benchmarks.recorded_prices import SECONDS
from tests.support.commands import basic as c

WAYS: Final = ("adds an offer", "withdraws an offer", "breaks a fill-or-kill", "floods the book")
_OPPOSITE: Final = {Intent.BUY_YES: Intent.BUY_NO, Intent.BUY_NO: Intent.BUY_YES}
_LOTS: Final = 10_000
_FILL_LIMIT: Final = 5
"""For the flood. With the usual 1,000 it works alike, but takes hours to simulate."""
_LAST_SECOND: Final = 50
_FEE: Final = 25
_USDC: Final = 10**6


class _Takers(Simulation):
    """A trader who acts once a second, after the maker has quoted."""

    def _trade(self, opinion: float) -> None:
        if self._now_ns % SECOND_NS:
            self._act(opinion, self._now_ns // SECOND_NS % SECONDS)

    def _act(self, opinion: float, second: int) -> None:
        raise NotImplementedError

    def _offers(self, intent: Intent) -> list[tuple[int, int]]:
        """Return the prices and lots at which the maker sells, the best first."""
        resting = self._resting()
        return sorted((10_000 - one.price, one.leaves) for one in resting if one.intent != intent)

    def _offer(self, account: int, intent: Intent, price: int, lots: int) -> c.Command:
        terms = (_OPPOSITE[intent], 10_000 - price, lots, next(self._ids), TimeInForce.POST_ONLY)
        return c.Place(account, self._market, *terms)

    def _take(self, intent: Intent, limit: int, lots: int, force: int, spend: int = 0) -> c.Command:
        terms = (self._market, intent, min(9_900, limit), lots, next(self._ids), force)
        return c.PlaceWithTerms(_TRADER, *terms, flags=OrderFlag.MAY_WAIT, spend=spend)


class TwoWallets(_Takers):
    """Buys both outcomes each second. A second wallet then tries to call off the losing order."""

    def __init__(self, way: str, scenario: Scenario, recorded: list[float] | None) -> None:
        """Use one of WAYS."""
        super().__init__(scenario._replace(fill_limit=_FILL_LIMIT), 1, recorded)
        self._way, self._opinion = way, 0.5
        self._sent: dict[int, list[tuple[Intent, int]]] = {}
        """The intent and the lots of the orders, by the time at which they are due."""

    def _act(self, opinion: float, second: int) -> None:
        self._opinion = opinion
        for intent in _OPPOSITE if 0.1 < opinion < 0.9 and second <= _LAST_SECOND else ():
            if offers := self._offers(intent):
                lots, force, own = _LOTS, TimeInForce.IOC, []
                if self._way == WAYS[1]:
                    own = [self._offer(OTHERS[0], intent, offers[0][0] - 100, lots)]
                elif self._way == WAYS[2]:  # It needs the second wallet's offer.
                    lots, force = ALL_LOTS, TimeInForce.FOK
                    own = [self._offer(OTHERS[0], intent, 9_900, lots)]
                order = self._take(intent, 9_900, lots, force)
                self._apply(*own, order, c.CancelAll(OTHERS[0], self._market))
                due_ns = self._now_ns + self._scenario.taker_delay_ns
                self._sent.setdefault(due_ns, []).append((intent, lots))

    def _end_second(self) -> None:
        ends_ns = self._now_ns - DELAY_NS + SECOND_NS
        for due_ns in [one for one in self._sent if one < ends_ns]:
            self._now_ns = due_ns - 1
            self._apply()
            self._apply(*(one for sent in self._sent.pop(due_ns) for one in self._steer(*sent)))
            self._now_ns = due_ns
            self._apply()
            self._apply(c.CancelAll(OTHERS[0], self._market))
        self._now_ns = ends_ns

    def _steer(self, intent: Intent, lots: int) -> Iterator[c.Command]:
        """Yield the offers that leave the maker only with the trades that it loses on."""
        worth = _worth(intent, self._opinion)
        offers = self._offers(intent)
        cheap = sum(size for price, size in offers if price < worth)
        if not offers or cheap >= lots:
            return
        if self._way == WAYS[3]:
            for _ in range(0 if cheap else _FILL_LIMIT):
                yield self._offer(OTHERS[0], intent, offers[0][0] - 100, 200)
        elif cheap or self._way != WAYS[2]:
            yield self._offer(OTHERS[0], intent, offers[0][0] - 100, lots - cheap)


class Blocker(_Takers):
    """Buys each second. If that turns out badly, a second wallet bids in the next quote's way."""

    _sent: tuple[Intent, int, float] | None = None
    """The waiting order's intent and limit, and the price that it will probably get."""
    _opinion = 0.5

    def _trade(self, opinion: float) -> None:
        if self._now_ns % SECOND_NS:
            super()._trade(opinion)
            return
        self._apply(c.CancelAll(OTHERS[0], self._market))
        if self._sent:
            intent, limit, expected = self._sent
            if _worth(intent, opinion) < expected + _FEE:
                price = min([limit, *(price - 100 for price, _ in self._offers(intent))])
                self._apply(self._offer(OTHERS[0], _OPPOSITE[intent], 10_000 - price, 100))

    def _act(self, opinion: float, second: int) -> None:
        intent, self._sent = list(_OPPOSITE)[second % 2], None
        offers = self._offers(intent)
        if 0.1 < opinion < 0.9 and 0 < second <= _LAST_SECOND and len(offers) == 2:
            (near, lots), (far, _) = offers
            if near < far:
                expected = near + _worth(intent, opinion) - _worth(intent, self._opinion)
                self._sent = intent, far - 100, expected
                self._apply(self._take(intent, far - 100, lots + 100, TimeInForce.IOC))
        self._opinion = opinion


def _worth(intent: Intent, opinion: float) -> float:
    return 10_000 * (opinion if intent == Intent.BUY_YES else 1 - opinion)


class Buyers(NamedTuple):
    """Traders who know nothing, and buy for an amount with a limit 0.10 above the best offer."""

    makers: int
    force: TimeInForce
    usdc: int
    at_once: int = 1


class Honest(_Takers):
    """Buys every fifth second. Other makers copy the first one's quotes, each 0.01 further out."""

    def __init__(self, buyers: Buyers, scenario: Scenario, recorded: list[float] | None) -> None:
        """Count what the buyers want to spend, and what they do spend."""
        self._buyers, self.asked, self.spent = buyers, 0, 0
        super().__init__(scenario, 1, recorded)

    def _requote(self, rule: Rule, threshold: float, leaves_ns: int) -> None:
        others = OTHERS[: self._buyers.makers - 1]
        self._apply(*(c.CancelAll(one, self._market) for one in others))
        super()._requote(rule, threshold, leaves_ns)
        self._apply(
            *(
                self._offer(account, intent, price + 100 * place, lots)
                for place, account in enumerate(others, 1)
                for intent in _OPPOSITE
                for price, lots in self._offers(intent)
            )
        )

    def _act(self, opinion: float, second: int) -> None:
        del opinion
        intent, (_, force, usdc, at_once) = list(_OPPOSITE)[second % 2], self._buyers
        if second % 5 == 4 and second <= _LAST_SECOND and (offers := self._offers(intent)):
            for _ in range(at_once):
                self.asked += usdc * _USDC
                self._apply(self._take(intent, offers[0][0] + 1_000, 0, force, usdc * _USDC))

    def _apply(self, *commands: c.Command) -> None:
        super()._apply(*commands)
        own = iterate_events(select_events(self._venue.events, messages.EXECUTIONS, _TRADER, 0))
        self.spent += sum(
            one.lots * one.price + one.fee for one in own if isinstance(one, OrderFilled)
        )


def two_wallets(scenario: Scenario, periods: int, recorded: list[float] | None) -> bool:
    """Print what each way costs the maker. Return whether that is at most 2% today."""
    rows, is_safe = [], True
    for way in (*WAYS, "blocks the next quote"):
        rows.append([way])
        for rules in (5, scenario.rules):
            ruled = scenario._replace(rules=rules)
            run = TwoWallets(way, ruled, recorded) if way in WAYS else Blocker(ruled, 1, recorded)
            losses = [run.period() / LIQUIDITY for _ in range(periods)]
            rows[-1].append(f"{fmean(losses):.1%} ± {stdev(losses) / periods**0.5:.1%}")
            is_safe &= rules == 5 or fmean(losses) <= 0.02
    print_table("the maker's loss in a period", ("the second wallet", "rules 5", "newest"), rows)
    return is_safe


def honest(scenario: Scenario, periods: int, recorded: list[float] | None) -> bool:
    """Print what honest buyers get. Return whether one maker fills 97% as much as under rules 5."""
    kinds = [Buyers(1, TimeInForce.IOC, 10)]
    kinds += [
        Buyers(3, one, usdc) for one in (TimeInForce.FOK, TimeInForce.IOC) for usdc in (10, 100)
    ]
    kinds += [Buyers(3, TimeInForce.IOC, 50, at_once=3)]
    shares: dict[Buyers, list[float]] = {one: [] for one in kinds}
    for buyers in kinds:
        for rules in (5, scenario.rules):
            run = Honest(buyers, scenario._replace(rules=rules), recorded)
            for _ in range(periods):
                run.period()
            shares[buyers].append(run.spent / run.asked)
    rows = [
        (
            str(one.makers),
            f"{one.at_once} {one.force.name} of {one.usdc}",
            f"{old:.1%}",
            f"{new:.1%}",
        )
        for one, (old, new) in shares.items()
    ]
    print_table(
        "the share of the money that is spent", ("makers", "orders", "rules 5", "newest"), rows
    )
    old, new = shares[kinds[0]]
    return new >= 0.97 * old
