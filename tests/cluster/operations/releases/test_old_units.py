"""An upgrade stops before it changes anything if a unit passes `--key`, and names the repair."""

import shutil
import subprocess
from pathlib import Path

import pytest

from quorumbook.cluster.releases.old_units import require_current_options
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.support.paths import ROOT


@pytest.mark.integration
def test_named_commands_give_old_units_the_options_of_today(tmp_path: Path) -> None:
    for file in (ROOT / "config/deployment").glob("quorumbook-*.service"):
        shutil.copy(file, tmp_path)
    today = {file: file.read_text() for file in tmp_path.iterdir()}
    require_current_options(tmp_path)
    for file, text in today.items():
        old = text
        for option in (" --signer-key ", " --wallet ", " --role-key "):
            old = old.replace(option, " --key ")
        file.write_text(old)

    with pytest.raises(DeploymentError, match="--key is gone") as refusal:
        require_current_options(tmp_path)
    subprocess.run(["sh", "-ec", str(refusal.value).partition("First run: ")[2]], check=True)

    assert {file: file.read_text() for file in today} == today
    require_current_options(tmp_path)
