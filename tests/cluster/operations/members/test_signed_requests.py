"""On an exchange with signed commands, the command line signs each change of the members."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.members import access
from tests.support.exchanges import running_exchange

pytestmark = [pytest.mark.integration, pytest.mark.slow]


def test_node_is_replaced_only_with_a_signature_that_has_not_expired(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with running_exchange(tmp_path / "data", Kind.REAL, history="") as qb:
        with monkeypatch.context() as patch:
            patch.setattr(access, "_SIGNATURE_LASTS_NS", -86_400 * 10**9)
            assert "check this machine's clock" in qb("members", "replace", "3", code=1)
        assert qb("members", "list")["version"] == 0

        qb("members", "replace", "3")
        assert [one.number for one in qb.deployment.members] == [1, 2, 4]
