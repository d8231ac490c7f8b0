"""A public file as a few choices, and what a new exchange from it has."""

from dataclasses import dataclass, field

USUAL_LIMITS = {
    "rate_refill": 0,
    "challenge_seconds": 300,
    "lots_per_order": 1_000_000_000,
    "schedules": 10_000,
}
LIMIT_VALUES = {
    "rate_refill": (0, 500, 5_000),
    "challenge_seconds": (0, 300, 3_600),
    "lots_per_order": (1_000_000, 1_000_000_000, 2_000_000_000),
    "schedules": (5_000, 10_000, 20_000),
}
NAMES = ("", "Acme", "Owl Forecasts")
DEFAULT_NAME = "Quorumbook"


def allows_less(name, old, new):
    """Return whether `apply --yes` may reset a limit that was set by hand, as the manual says."""
    if name == "rate_refill":
        return (new or float("inf")) < (old or float("inf"))
    return {"challenge_seconds": new > old, "lots_per_order": new < old}.get(name, False)


@dataclass
class File:
    """The choices of an operator."""

    base_port: int
    backups: str
    limits: dict = field(default_factory=dict)
    name: str = ""
    web: int = 1
    has_payer: bool = False
    has_webhooks: bool = False
    rows: int = 0
    """The number of markets in its markets file; 0 if it names none."""
    has_wrong_row: bool = False

    def write(self, folder):
        """Write it beside its markets file, and return its path."""
        rows = [f"Day {number},Rain on day {number}?,never,," for number in range(self.rows)]
        if self.rows > 2:  # From here on, it needs the maker.
            rows[2] = "Day 2,Rain on day 2?,never,50%,10"
        if self.has_wrong_row:
            rows.append("Past,Rain long ago?,2020-01-01 00:00 UTC,,")
        (folder / "markets.csv").write_text(
            "\n".join(["event,market,closes,odds,liquidity", *rows])
        )
        lines = ['kind = "play"', 'profile = "dev"', f"base_port = {self.base_port}"]
        lines.append(f'backups = "{self.backups}"')
        if rows:
            lines.append('markets = "markets.csv"')
        lines += ["[hosts]", f"web = {['localhost'] * self.web}"]
        if self.has_payer:
            lines.append('payer = "localhost"')
        lines += ["[limits]", *(f"{name} = {value}" for name, value in self.limits.items())]
        if self.name:
            lines += ["[site]", f'name = "{self.name}"']
        if self.has_webhooks:  # No such event happens, so nothing is sent.
            lines += [
                "[webhooks.receivers.backend]",
                f'url = "http://127.0.0.1:{self.base_port + 199}/"',
            ]
            lines.append('events = ["market.resolved"]')
        (path := folder / "exchange.toml").write_text("\n".join(lines))
        return path

    @property
    def all_limits(self):
        return USUAL_LIMITS | self.limits

    @property
    def programs(self):
        names = {"history", "granter", "backup", *(f"web-{n + 1}" for n in range(self.web))}
        optional = {"payer": self.has_payer, "webhooks": self.has_webhooks, "maker": self.rows > 2}
        return names | {name for name, is_needed in optional.items() if is_needed}
