"""The modules that are mutated, and the tests that must notice it."""

from typing import Final, NamedTuple


class Group(NamedTuple):
    """Modules that share their tests."""

    modules: dict[str, str]
    """The importable name of each module, by its short name."""
    tests: tuple[str, ...]
    is_compiled: bool = False
    """Whether mypyc compiles them. Then their tests must run on the interpreted core."""


_ENGINE: Final = "quorumbook.node.engine"
_HOUSE: Final = "quorumbook.cluster.services.markets.maker.house"

GROUPS: Final = {
    "trading": Group(
        {
            "fees": f"{_ENGINE}.state.fees",
            "ledger": f"{_ENGINE}.state.ledger",
            "matching": f"{_ENGINE}.matching.matching",
        },
        (
            "tests/node/engine/scenarios",
            "tests/node/engine/test_edge_cases.py",
            "tests/node/engine/test_fee_arithmetic.py",
            "tests/node/engine/test_integer_limits.py",
            "tests/node/engine/test_fairness.py",
            "tests/node/engine/test_ledger.py",
            "tests/node/engine/test_matching_steps.py",
            "-knot thousand_largest_orders",  # Interpreted, it takes a minute.
        ),
        is_compiled=True,
    ),
    "parlays": Group(
        {
            f"parlay_{name}": f"{_ENGINE}.parlays.{name}"
            for name in ("house", "leg_checks", "offers", "results")
        },
        (
            "tests/node/engine/scenarios",
            "tests/node/engine/test_parlays.py",
            "tests/node/engine/test_parlay_answers.py",
            "tests/node/engine/test_parlay_legs.py",
            "-kparlay",
        ),
        is_compiled=True,
    ),
    "house": Group(
        {
            "house_answers": f"{_HOUSE}.house",
            "house_cash": f"{_HOUSE}.cash",
            "house_exposure": f"{_HOUSE}.exposure",
            "house_offers": f"{_HOUSE}.offers",
            "house_prices": "quorumbook.cluster.runtime.catalogue.parlay_prices",
        },
        (
            "tests/cluster/services/markets/house",
            "--ignore=tests/cluster/services/markets/house/test_deployed.py",
        ),
    ),
    "progress": Group(
        {"progress_watch": "quorumbook.node.progress_watch"},
        ("tests/node/test_progress_watch.py", "tests/node/test_progress_rules.py"),
    ),
}
