"""Takes steps in a world, remembers what people were shown, and checks the manual's promises."""

import re
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass
from itertools import product

from quorumbook.client import RejectedError
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.life.needs import needs
from quorumbook.cluster.services.markets.life.reviews import review
from quorumbook.cluster.services.markets.life.signing import sign
from quorumbook.cluster.services.markets.life.waiting import end_signature, waiting
from quorumbook.node.domain.terms import MarketState
from tests.cluster.services.markets.life.world import (
    BYSTANDER,
    EVENT,
    FINAL,
    FROM_FEEDS,
    HOUR,
    LOTS,
    MATCHES,
    ONE,
    OPERATORS,
    SECOND,
    STAFF,
    TRADING,
)
from tests.support.engine.protected_venue import CASH

PROMISES = {
    "signed": "a market or a match whose result is signed or proposed does not trade",
    "halted": "a halted market trades again only after a step that says so",
    "paid": "what is paid is what the last confirmed review showed, and the cash agrees",
    "window": "a new result waits a full window, and a disputed one is not paid",
    "due": "a result that nobody has disputed or halted is paid when its window ends",
    "sum": "the payouts of an exclusive event add up to 1",
    "out": "an eliminated team pays 0, unless it is taken back or named as the winner",
    "score": "a match's winner and lines agree with one score",
    "named": "a step changes nothing that its review did not name",
    "whole": "both people sign the same, and a step is done wholly or not at all",
    "corrected": "a signature that was corrected or overtaken cannot be confirmed any more",
    "votes": "a step leaves the votes for other markets alone, and staff those of operators",
    "withdrawn": "a result closes no market before it is final, so that it can be withdrawn",
    "limit": "staff decide no more than their limit",
    "todo": "To do shows each event that waits for a person",
    "stuck": "the documented steps bring every market to a payout",
}
_ABOUT_ALL = {"close", "note", "postpone", "halt"}
"""The reviews of these steps may name an event instead of each of its markets."""
_OPENING = {"open", "out", "add"}


class BrokenPromiseError(AssertionError):
    """The exchange has done what its manual rules out."""

    def __init__(self, promise, detail):
        super().__init__(f"{PROMISES[promise]}, but {detail}")
        self.promise = promise


def require(holds, promise, detail):
    if not holds:
        raise BrokenPromiseError(promise, detail)


@dataclass
class Ballot:
    """What the first person has signed."""

    who: str
    verb: str
    commands: set
    prices: dict
    ends_match: bool
    is_outdated: bool = False


class Walk:
    """The steps so far in one world."""

    def __init__(self, world):
        self.world, self.setup, self.seen = world, world.setup, world.markets()
        self.ballots = {}
        # By market: the price that was confirmed, and the earliest time of its payout.
        self.promised, self.not_before = {}, {}
        # The markets that people have made so.
        self.held, self.out, self.disputed = set(), set(), set()
        self.lots, self.spent, self.parlay_legs = Counter(), 0, []
        self.is_match_over = False
        self.may_be_disputed = False
        """Whether the manual lets the exchange dispute a result when its window ends."""

    def wait(self, seconds):
        self.world.pass_time(seconds * SECOND)
        self.check("time")

    async def trade(self, market, prices):
        for price in prices:
            lots = await self.world.trade(market, price)
            self.lots[market] += lots
            self.spent += lots * price
        self.may_be_disputed |= self.setup.staff_limit < CASH
        self.check("a trade")

    async def bet_on_parlay(self, market):
        if await self.world.bet_on_parlay(market):
            require(market not in self._known(), "signed", f"a parlay has the leg {market}")
            self.parlay_legs.append(market)
            self.spent += LOTS * 2_500

    async def auction(self, market):
        await self.world.cross_in_auction(market)
        self._after_raw_opening(market)

    async def open_past_planner(self, market):
        """Send MARKET_OPEN, as any program may that has the keys of enough operators."""
        await self.world.as_operators(lambda admin: admin.open_market(market))
        self._after_raw_opening(market)

    def _after_raw_opening(self, market):
        if self.world.markets()[market].state in TRADING:
            self.held.discard(market)
            # The engine knows no matches, so only the planner keeps the rest of one halted.
            self.is_match_over = False
        self.check("a command of operators")

    async def attest(self, market, price):
        before = self.seen[market]
        await self.world.attest(market, price)
        self.may_be_disputed = True  # They may contradict a person's result for a rival.
        after = self.world.markets()[market]
        if after != before and not after.disputed:
            is_winner = price == ONE and market in self._exclusive()
            self._promise(dict.fromkeys(self._exclusive() if is_winner else (), 0), "attest")
            self._promise({market: price}, "attest")
            for number in self._exclusive() if is_winner else ():
                self.not_before.pop(number, None)  # Rivals are paid when the winner is.
        self.check("resolvers")

    async def moderate(self, action, market, wins):
        """Let a moderator give one market's event, or that market alone, a result."""
        before, pool = self.seen, self._exclusive()
        event, is_part = self.world.event_of[market], market not in pool
        body = {"winner": market if wins or not is_part else 0, "market": market * is_part}
        request = await self.world.moderate(action, event, **body)
        self.world.pass_time(0)
        after = self.world.markets()
        self.held |= {n for n in after if after[n].state == MarketState.HALTED}
        if request.state == "done":
            prices = {n: ONE * (n == body["winner"]) for n in ([market] if is_part else pool)}
            self._promise({n: prices[n] for n in prices if before[n].state not in FINAL}, "winner")
            # A repeated result sends nothing, so a line that operators have reopened stays open.
            self.is_match_over |= self.setup.kind in MATCHES and event == EVENT and after != before
            self._require_one_score(before)
        else:
            require(after == before, "whole", f"{action} has failed: {request.reason}")
        self.check("a moderator")

    async def act(self, who, verb, plan, *, ends_match=False, score=None):
        """Plan, review and sign a step, and compare what has happened with the review.

        Return the refusal, or "".
        """
        world, before, votes = self.world, self.seen, self.world.votes()
        office, failure, action, shown = await world.office(who), "", None, None
        try:
            action = await plan(office)
            if not action or not action.commands:
                return ""
            shown = await review(office, action)
            await sign(office, action)
        except DeploymentError as error:
            failure = str(error)
        world.pass_time(0)
        after, left = world.markets(), world.votes()
        if failure:
            is_same = (after, left) == (before, votes)
            require(is_same, "whole", f"{verb} has changed something, and says: {failure}")
            return failure
        self.may_be_disputed |= self.setup.of_staff and who in OPERATORS
        prices = {payout.market: payout.price for payout in shown.payouts}
        first = self._first_ballot(who, action, votes)
        ballot = Ballot(who, verb, {*action.commands}, prices, ends_match)
        if verb == "confirm":
            ballot.verb, ballot.ends_match = first.verb, first.ends_match
        own = {vote for vote in left if vote.who == who and _is_for(vote, action)}
        self._check_votes(ballot, votes, left, action, is_done=not own)
        self.ballots |= dict.fromkeys(own, ballot)
        self._check_named(ballot, shown, before, after)
        if score and prices:
            require(self._fit(prices, [score]), "score", f"{score} gives {prices}")
        if own:
            self._check_waiting(ballot, before, after)
        else:
            self._check_done(ballot, first, before, after)
        self.check(ballot.verb)
        return ""

    async def end_vote(self, who, place):
        """Withdraw a signature of one's own, or refuse another person's."""
        office, before, votes = await self.world.office(who), self.seen, self.world.votes()
        if not (found := await waiting(office)):
            return
        chosen = found[place]
        with suppress(DeploymentError, RejectedError):
            await end_signature(office, chosen.action.id, is_own=chosen.is_own)
            left = [vote for vote in self.world.votes() if _is_for(vote, chosen.action)]
            require(not left, "corrected", f"{left} can still be confirmed")
        for vote in votes - self.world.votes():
            is_rude = who in STAFF and vote.who in OPERATORS
            require(_is_for(vote, chosen.action) and not is_rude, "votes", f"{who} ends {vote}")
        require(self.world.markets() == before, "named", "the end of a vote changes a market")

    def _first_ballot(self, who, action, votes):
        others = [vote for vote in votes if vote.who != who and _is_for(vote, action)]
        return self.ballots[min(others)] if others else None

    def _check_votes(self, ballot, votes, left, action, *, is_done):
        for vote in votes & self.ballots.keys():
            other = self.ballots[vote]
            if _is_for(vote, action):
                continue
            overlaps = other.prices.keys() & ballot.prices.keys()
            differs = any(other.prices[n] != ballot.prices[n] for n in overlaps)
            other.is_outdated |= differs and (is_done or vote.who == ballot.who)
            if vote not in left:
                is_rude = ballot.who in STAFF and vote.who in OPERATORS
                require(not is_rude, "votes", f"{ballot.verb} by staff ends {other}")
                is_apart = other.prices and ballot.prices and not overlaps
                require(not is_apart or ballot.verb == "out", "votes", f"{ballot} ends {other}")

    def _check_named(self, ballot, shown, before, after):
        text, verb = "\n".join(shown.effects), ballot.verb
        named = {int(number) for number in re.findall(r"market (\d+)", text)} | {*ballot.prices}
        if verb in _ABOUT_ALL:
            named |= {*self.world.numbers}
        for number, old in before.items():
            new = after[number]
            require(old == new or number in named, "named", f"{verb} turns {old} into {new}")
            is_sooner = 0 < new.closes < old.closes or 0 < new.starts < old.starts
            require(not is_sooner, "named", f"{verb} brings a time of market {number} forward")
            if new.disputed and not old.disputed:
                self.disputed.add(number)
            if new.state == MarketState.OPEN != old.state and verb in _OPENING:
                self.held.discard(number)
            if new.state == MarketState.HALTED != old.state:
                self.held.add(number)
            is_closed = new.state == MarketState.CLOSED != old.state
            may_close = verb == "close" or self.setup.rules == 9  # Every result does that there.
            require(not is_closed or may_close, "withdrawn", f"{verb} closes {number}")

    def _check_waiting(self, ballot, before, after):
        for number, old in before.items():
            is_same = after[number].price == old.price and after[number].closes == old.closes
            require(is_same, "whole", f"{ballot.verb} waits, and has changed market {number}")
            is_decided = old.disputed and not after[number].disputed
            require(not is_decided, "whole", f"{ballot.verb} waits, and has decided {number}")

    def _check_done(self, ballot, first, before, after):
        if first and ballot.prices:
            require(not first.is_outdated, "corrected", f"{first} is confirmed")
            require(first.prices == ballot.prices, "whole", f"{first} is done as {ballot}")
        for number, old in before.items():
            if old.price is not None and after[number].price is None:
                self._forget(number)
        if ballot.verb == "withdraw":  # The rivals of a withdrawn winner had no proposal.
            has_winner = any(after[number].price for number in self._exclusive())
            for number in () if has_winner else self._exclusive():
                if after[number].price is None:
                    self._forget(number)
            self.is_match_over = False
        self._promise(ballot.prices, ballot.verb)
        self.is_match_over |= ballot.ends_match
        if ballot.prices and ballot.verb != "void":
            self._require_one_score(before)
        if ballot.prices and first and first.who in STAFF:
            at_stake = sum(self.lots[number] for number in ballot.prices) * ONE
            require(at_stake <= self.setup.staff_limit, "limit", f"they decide {at_stake}")

    def hold(self, markets):
        """Note that somebody was told that these markets are halted now."""
        self.held |= {number for number in markets if self.seen[number].name}
        self.check("halt")

    def _forget(self, number):
        self.promised.pop(number, None)
        self.out.discard(number)
        self.disputed.discard(number)

    def _promise(self, prices, verb):
        for number, price in prices.items():
            if self.seen[number].state in FINAL:
                continue
            if price != self.promised.get(number):
                self.not_before[number] = self.world.now + HOUR - SECOND
            self.promised[number] = price
            self.disputed.discard(number)
            if verb == "out":
                self.out.add(number)
            elif price == ONE:
                self.out.discard(number)

    def _exclusive(self):
        """Return the markets of which exactly one wins."""
        if self.setup.kind in {"round", "match"}:
            return []
        return [number for number in self.world.numbers if self.world.event_of[number] == EVENT]

    def _known(self):
        """Return the markets whose result somebody knows."""
        signed = [self.ballots[vote] for vote in self.world.votes() & self.ballots.keys()]
        if self.is_match_over or any(ballot.ends_match for ballot in signed):
            return {*self.world.numbers}
        return {*self.promised, *(number for ballot in signed for number in ballot.prices)}

    def check(self, cause):
        """Check the promises that hold at all times."""
        before, self.seen = self.seen, self.world.markets()
        known = self._known()
        for number in self.world.numbers:
            old, new = before[number], self.seen[number]
            if new.state in TRADING:
                require(number not in known, "signed", f"market {number} trades after {cause}")
                require(number not in self.held, "halted", f"{cause} opens market {number}")
            if new.state in FINAL and old.state not in FINAL:
                self._check_payout(number, new.price)
            if new.disputed and not old.disputed and cause == "time":
                is_expected = self.may_be_disputed or self.disputed
                require(is_expected, "due", f"the exchange disputes market {number}")
                self.disputed.add(number)

    def _check_payout(self, number, price):
        promised = self.promised.get(number)
        require(price == promised, "paid", f"market {number} pays {price}, and not {promised}")
        is_early = self.world.now < self.not_before.get(number, 0)
        require(not is_early and number not in self.disputed, "window", f"{number} is paid")
        require(not price or number not in self.out, "out", f"market {number} pays {price}")

    def _require_one_score(self, before):
        after = self.world.markets()
        given = {number for number in after if after[number].price is not None}
        standing = {
            n: self.promised[n] for n in given & self.promised.keys() if not after[n].disputed
        }
        if self.setup.kind in FROM_FEEDS and after != before:
            require(self._fit(standing, product(range(6), repeat=2)), "score", f"it has {standing}")

    def _fit(self, prices, scores):
        """Return whether a match's results fit one of some scores.

        A line at 0.50 fits all, as after a forfeit. A void winner fits only such lines.
        """
        *teams, spread, total = given = [prices.get(number) for number in self.world.numbers]
        if any(price not in {None, 0, ONE} for price in teams):
            return {spread, total} <= {None, ONE // 2}
        for (home, away), wins_shoot_out in product(scores, (True, False)):
            winners = [home > away, home == away, home < away]
            if len(teams) == 1:
                winners = [home > away or (home == away and wins_shoot_out)]
            answers = [*winners, home - away > 1, home + away > 2]
            pairs = zip(given, answers, strict=True)
            if all(price in {None, ONE // 2, ONE * is_yes} for price, is_yes in pairs):
                return True
        return False

    @property
    def unpaid(self):
        return [number for number in self.world.numbers if self.seen[number].state not in FINAL]

    async def require_to_do(self):
        """Check that an operator is shown each event that has stopped without a result."""
        stopped = {
            self.world.event_of[number]
            for number in self.unpaid
            if self.seen[number].state in {MarketState.CLOSED, MarketState.HALTED}
        }
        shown = {need.event for need in await needs(await self.world.office("olga"))}
        require(stopped <= shown, "todo", f"events {stopped - shown} are not shown")

    async def require_all_paid(self):
        require(not self.unpaid, "stuck", f"markets {self.unpaid} are not paid")
        prices = {number: market.price for number, market in self.seen.items()}
        pool = [prices[number] for number in self._exclusive()]
        require(not pool or sum(pool) == ONE, "sum", f"they pay {pool}")
        await self.world.as_operators(
            lambda admin: admin.propose_event(BYSTANDER, [BYSTANDER], [BYSTANDER], bytes(32))
        )
        self.world.pass_time(2 * HOUR)
        # A leg without a winner drops out at its price, which is 0.50.
        legs = [prices[n] if prices[n] in {0, ONE} else ONE // 2 for n in self.parlay_legs]
        won = LOTS * sum(legs) + sum(lots * prices[number] for number, lots in self.lots.items())
        gain = await self.world.cash_of("alice") - CASH
        require(gain == won - self.spent, "paid", f"Alice wins {gain}, not {won - self.spent}")


def _is_for(vote, action):
    return (vote.kind, vote.body) in action.commands
