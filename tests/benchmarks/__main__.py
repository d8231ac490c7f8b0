"""`make bench PART=NAME`: the one runner of all benchmarks. Each published figure is one part.

Without a part, it lists them. `make bench PART=NAME ARGS=--help` describes one, with its settings.
"""

import os
import sys
from importlib import import_module
from typing import Final

from quorumbook.cluster.cli.commands.bench import describe
from quorumbook.cluster.demo.load.benchmark import machine
from quorumbook.cluster.runtime.output.console import print_table

PARTS: Final = {
    "peer": ("peer", "the sustained rate beside TigerBeetle"),
    "sustained": ("sustained", "rate, latency and recovery with a million open orders"),
    "launch": ("real.steps", "signed commands on the exchange that a launch creates"),
    "latency": ("latency", "a lone order and a burst on a small book"),
    "failover": ("failover", "the pause after a leader is killed or falls silent"),
    "web": ("web", "REST orders, bets and the web client, beside etcd's JSON gateway"),
    "recorder": ("recorder", "how fast the recorder catches up"),
    "webhooks": ("webhooks", "how many fills a second one receiver gets"),
    "backtest": ("backtest", "a test exchange's start, and the speed and truth of backtests"),
    "onboarding": ("onboarding", "how fast one backend onboards new wallets, and their gas"),
    "final": ("final.loads", "thousands of logged-in pages"),
    "crowd": ("crowd.joints", "visitors and viewers among a million wallets"),
    "routes": ("routes.probing", "the requests that hold the web's event loop longest"),
    "interfaces": ("interfaces.ranking", "the features of every interface, by their wasted time"),
    "neighbours": ("neighbours.phases", "what a greedy client costs honest ones"),
    "memory": ("memory", "the memory of a resting order"),
    "history_size": ("history_size", "the bytes of a user, a fill and a requote"),
    "history_plans": ("history_plans", "a maker's queries after a year"),
    "restore": ("restore", "the time until trading after the database is lost"),
    "settlement": ("settlement_runs", "gas and bytes of a fill"),
    "settlement_costs": ("settlement_costs", "the settlers' dollars a day"),
    "old_vault": ("old_vault", "the fills a second of a vault of version 2"),
    "deposits": ("deposits", "a deposit's time, and the settlers' calls"),
    "import": ("balances", "an import of balances that is killed three times"),
    "rescue": ("rescue", "the proofs of a frozen vault"),
    "maker": ("following", "the maker's losses, and how much of a delayed order fills"),
    "informed": ("informed_trader", "the maker's loss with each shipped file and example"),
    "stale_odds": ("stale_odds", "what stale odds cost the house of parlays"),
    "default_bets": ("default_bets", "how often the page's default bet fills in a demo"),
    "machine_pauses": ("machine_pauses", "how long this machine stands still"),
}
"""Each part's module, and what it measures. The module's `main` may return an exit code."""


def main(name: str = "", *arguments: str) -> int:
    """Run a part, and return its exit code."""
    if name not in PARTS:
        rows = [(part, text) for part, (_, text) in PARTS.items()]
        print_table("make bench PART=NAME", ("part", "what it measures"), rows)
        return 2 if name else 0
    module = import_module(f"tests.benchmarks.{PARTS[name][0]}")
    if "--help" in arguments:
        print(module.__doc__)
        return 0
    print(f"{describe(machine())}; {os.path.realpath(sys.executable)}", file=sys.stderr)
    sys.argv[:] = name, *arguments
    return int(module.main() or 0)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
