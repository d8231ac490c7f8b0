"""The statements of real nodes pass the trial of their backups."""

from pathlib import Path

import pytest

from tests.support.backups import backup_command
from tests.support.signed_exchange import signed_exchange
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.soak]


def test_trial_confirms_the_snapshot_and_the_log_of_a_signed_exchange(tmp_path: Path) -> None:
    with signed_exchange(tmp_path / "cluster", 3) as qb:
        index = qb("snapshot", "create")["index"]
        qb.trade()
        wait_until(lambda: qb.confirmation(2).confirmed_index > index)
        qb("backup", "run", "2", str(tmp_path / "store"), "--once", "--no-database")

        with_list = backup_command("try", tmp_path / "store", "--data", qb.data)
        without = backup_command("try", tmp_path / "store", "--data", qb.data, "--unverified")

    assert with_list["confirmed_index"] == without["confirmed_index"] > index
