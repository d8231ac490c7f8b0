"""A signer records a batch on disk before it returns the signature."""

import signal
from pathlib import Path

import pytest

from quorumbook.chaos.disks.ext4_disk import Ext4Disk, missing_for_ext4_disk
from quorumbook.chaos.disks.workplace import workplace
from quorumbook.cluster.services.settlement.signers.key_signers import make_key
from quorumbook.cluster.services.settlement.signers.signers import SignerError
from tests.support.settlement.signer_process import FIRST, batch_after, connect, sign, started

pytestmark = [
    pytest.mark.integration,
    pytest.mark.skipif(
        bool(missing_for_ext4_disk()), reason=f"no disk to cut: {missing_for_ext4_disk()}"
    ),
]
ROUNDS = 4


def test_signer_refuses_a_conflicting_batch_after_a_power_loss(tmp_path: Path) -> None:
    """Uses a real ext4 file system that loses power right after each signature."""
    make_key(tmp_path / "key")
    header = FIRST
    with (
        workplace() as folder,
        Ext4Disk(folder / "disk", folder / "image", image_bytes=64 << 20) as disk,
    ):
        record = disk.path / "signed"
        for _ in range(ROUNDS):
            with started(tmp_path, record) as running:
                sign(connect(tmp_path), header)
                running.send_signal(signal.SIGSTOP)
                disk.lose_power()
            disk.restore_power()
            with started(tmp_path, record), pytest.raises(SignerError, match="another batch"):
                sign(connect(tmp_path), header, b"another")
            header = batch_after(header)
