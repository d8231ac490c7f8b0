"""The simulation runs every part of the settler that can halt the exchange or withhold a batch."""

from unittest.mock import AsyncMock, patch

import pytest

from quorumbook.chaos.simulation.disasters import HALTS
from quorumbook.chaos.simulation.seed_run import Case, run_case
from quorumbook.cluster.services.settlement.settler.backup_wait import BackupWait
from quorumbook.cluster.services.settlement.settler.credit_check import CreditCheck
from quorumbook.cluster.services.settlement.settler.freeze_check import FreezeCheck

pytestmark = pytest.mark.integration


@pytest.mark.parametrize(
    ("seed", "disaster", "check"),
    [(1, "vault-frozen", FreezeCheck), (9, "deposit-lost", CreditCheck)],
)
def test_run_ends_with_a_disaster_that_only_a_working_check_survives(
    seed: int, disaster: str, check: type
) -> None:
    result = run_case(Case(seed))
    assert (result.invariant, result.faults[disaster]) == ("", 1)

    with patch.object(check, "step", AsyncMock()):
        assert run_case(Case(seed)).invariant == HALTS


def test_signature_ahead_of_the_backups_is_found() -> None:
    with patch.object(BackupWait, "allows", return_value=True):
        # About one seed in forty finds it. The search begins at one that does, which saves minutes.
        found = (run_case(Case(seed)).invariant for seed in range(161, 560, 4))
        assert "batches wait for the backups" in found
