"""An audit compares the vault's ledger with what accounts have."""

from typing import Any

import pytest

from quorumbook.node.audit.canonical import CanonicalState, read_state
from quorumbook.node.audit.conservation import check_conservation
from tests.node.engine.test_vault import busy_venue
from tests.support.commands import accounts as a
from tests.support.commands import basic as c


@pytest.fixture(scope="module")
def state() -> CanonicalState:
    """Return a venue with a vault: changes that wait, a market being paid, an owner who leaves."""
    venue = busy_venue()
    venue.execute(a.WithdrawRequest(2, 5))
    venue.execute(c.Place(2, 1, 1, 10, 1, 999))
    return read_state(venue.checkpoint().values.items())


def test_both_ledgers_agree_at_any_time(state: CanonicalState) -> None:
    """Whatever the next batch is to carry."""
    assert state.lanes
    assert check_conservation(state).findings == []


@pytest.mark.parametrize(
    ("kind", "field", "finding"),
    [
        ("holders", "cash", "micro-USDC at the venue"),
        ("lanes", "value", "micro-USDC at the venue"),
        ("lanes", "change", "lots of market"),
    ],
)
def test_a_ledger_that_is_off_by_one_is_found(
    state: CanonicalState, kind: str, field: str, finding: str
) -> None:
    """One micro-USDC or one lot more."""
    records: list[Any] = getattr(state, kind)
    wrong = records[0]._replace(**{field: getattr(records[0], field) + 1})
    altered: dict[str, Any] = {kind: [wrong, *records[1:]]}
    findings = check_conservation(state._replace(**altered)).findings
    assert any(finding in found for found in findings), findings
