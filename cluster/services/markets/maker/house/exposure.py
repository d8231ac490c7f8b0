"""What the house would pay for its open parlays, by owner and by leg."""

from collections import Counter
from collections.abc import Container, Iterable, Sequence
from typing import Any

from quorumbook.cluster.runtime.catalogue.parlay_prices import Bet, Held
from quorumbook.cluster.services.markets.maker.house.losses import OpenLosses


class Exposure:
    """A parlay counts from the decision to accept it until the exchange says that it has ended.

    So one whose acceptance has an unknown result counts too. Money is in micro-USDC.
    """

    def __init__(self) -> None:
        """Begin without parlays."""
        self._cashed_out: Counter[tuple[int, bool]] = Counter()
        self._parlays: dict[int, tuple[int, Bet]] = {}
        self._owner_payouts: Counter[int] = Counter()
        self._owner_parlays: Counter[int] = Counter()
        self._leg_payouts: Counter[tuple[int, bool]] = Counter()
        self.losses = OpenLosses()
        self.payout = 0
        self.stakes = 0

    def __len__(self) -> int:
        """Return the number of parlays."""
        return len(self._parlays)

    def __contains__(self, parlay: int) -> bool:
        """Return whether a parlay counts."""
        return parlay in self._parlays

    def add(self, parlay: int, owner: int, bet: Bet) -> None:
        """Count a parlay once. Legs that have become final since the last call no longer count."""
        self.remove(parlay)
        self._parlays[parlay] = owner, bet
        self._count(owner, bet, 1)

    def remove(self, parlay: int) -> None:
        """Stop counting a parlay, if it counts."""
        if found := self._parlays.pop(parlay, None):
            self._count(*found, -1)

    def most_lost_on_others(self, parlays: Container[int]) -> int:
        """Return what all parlays but these have cost if they have won."""
        others = (bet for parlay, (_, bet) in self._parlays.items() if parlay not in parlays)
        return sum(one.payout - one.stake for one in others)

    def clear(self) -> None:
        """Stop counting all open parlays."""
        for parlay in list(self._parlays):
            self.remove(parlay)

    def keep_legs(self, bet: Bet) -> None:
        """Go on counting the legs of a parlay that was cashed out at better odds.

        Otherwise, whoever can move the outside odds could buy and cash out without end.
        """
        self._cashed_out.update({(one.market, one.is_yes): bet.payout for one in bet.legs})

    def forget_legs_outside(self, markets: Container[int]) -> None:
        """Forget such legs in the markets that have ended."""
        for leg in [one for one in self._cashed_out if one[0] not in markets]:
            del self._cashed_out[leg]

    def of_owner(self, owner: int) -> Held:
        """Return what all accounts of an owner hold."""
        return Held(self._owner_payouts[owner], self._owner_parlays[owner])

    def of_leg(self, market: int, *, is_yes: bool) -> int:
        """Return how much of its limit one side of a market has used."""
        return self._leg_payouts[market, is_yes] + self._cashed_out[market, is_yes]

    def of_bets(self, bets: Iterable[Sequence[int]]) -> int:
        """Return the most that one result can pay on some bets, each with at most one winner."""
        total = 0
        for markets in bets:
            if_lost = [self.of_leg(market, is_yes=False) for market in markets]
            if_won = [self.of_leg(market, is_yes=True) for market in markets]
            gains = (won - lost for won, lost in zip(if_won, if_lost, strict=True))
            total += sum(if_lost) + max(0, *gains)
        return total

    def largest_leg(self) -> int:
        """Return the highest payout that waits for one leg."""
        return max(self._leg_payouts.values(), default=0)

    def _count(self, owner: int, bet: Bet, sign: int) -> None:
        payout = sign * bet.payout
        self.losses.count(bet, sign)
        self.payout += payout
        self.stakes += sign * bet.stake
        _change(self._owner_payouts, owner, payout)
        _change(self._owner_parlays, owner, sign)
        for leg in bet.legs:
            if not leg.is_final:
                _change(self._leg_payouts, (leg.market, leg.is_yes), payout)


def _change(sums: Counter[Any], key: object, amount: int) -> None:
    sums[key] += amount
    if not sums[key]:
        del sums[key]
