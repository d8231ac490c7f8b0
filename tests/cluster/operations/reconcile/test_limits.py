"""Which changes of a limit need more than `--yes`."""

import pytest

from quorumbook.cluster.operations.reconcile.limits import limit_steps


@pytest.mark.parametrize(
    ("name", "found", "recorded", "wanted", "needs_consent"),
    [
        ("challenge_seconds", 0, 3_600, 3_600, False),
        ("challenge_seconds", 7_200, 3_600, 3_600, True),
        ("challenge_seconds", 3_600, 3_600, 0, False),
        ("challenge_seconds", 7_200, 3_600, 5_000, True),
        ("rate_refill", 10, 0, 0, True),
        ("rate_refill", 0, 1_000, 1_000, False),
        ("rate_refill", 5_000, 1_000, 1_000, False),
        ("rate_cost_place", 100, 10, 10, True),
        ("accounts", 2_000, 1_000, 1_000, True),
        ("accounts", 500, 1_000, 1_000, True),
        ("open_parlays", 0, 1_000, 1_000, True),
        ("late_limit", 0, 50_000_000, 50_000_000, True),
        ("late_limit", 90_000_000, 50_000_000, 50_000_000, False),
    ],
)
def test_only_a_change_by_hand_that_may_be_needed_is_protected(
    name, found, recorded, wanted, needs_consent
):
    (step,) = limit_steps({name: found}, {name: recorded}, {name: wanted})

    assert (step.found, step.wanted, step.needs_consent) == (found, wanted, needs_consent)
    assert (f"--undo {name}" in step.lines[0]) == needs_consent
