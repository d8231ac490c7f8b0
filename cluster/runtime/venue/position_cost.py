"""A position with its average cost, as the recorder and the web process both compute it."""


class Position:
    """An account's shares in a market, free or locked, and their cost."""

    __slots__ = ("fees", "no", "no_cost", "profit", "summed_profit", "volume", "yes", "yes_cost")

    def __init__(
        self,
        yes: int = 0,
        no: int = 0,
        yes_cost: int = 0,
        no_cost: int = 0,
        profit: int = 0,
        fees: int = 0,
        volume: int = 0,
    ) -> None:
        self.yes = yes
        self.no = no
        self.yes_cost = yes_cost
        self.no_cost = no_cost
        self.profit = profit
        self.summed_profit = profit
        """The part of it that the sums of days include."""
        self.fees = fees
        self.volume = volume

    def add(self, yes: int, no: int, yes_cost: int, no_cost: int) -> None:
        """Add shares and what they have cost."""
        self.yes += yes
        self.no += no
        self.yes_cost += yes_cost
        self.no_cost += no_cost

    def remove_yes(self, lots: int) -> int:
        """Remove YES shares; return their part of the cost."""
        cost = self.yes_cost * lots // self.yes if self.yes else 0  # Rounds down.
        self.yes -= lots
        self.yes_cost -= cost
        return cost

    def remove_no(self, lots: int) -> int:
        """Remove NO shares; return their part of the cost."""
        cost = self.no_cost * lots // self.no if self.no else 0  # Rounds down.
        self.no -= lots
        self.no_cost -= cost
        return cost
