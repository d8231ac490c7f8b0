"""A node's machine renews its certificates from the spares, without the authority."""

import time
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.local.certificates import Certificates, make_peer
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.local.spare_certificates import renew
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.tls.credentials import Credentials


@pytest.mark.parametrize("days_left", [59, -3])
def test_expiring_certificate_is_replaced_by_the_next_spare(tmp_path: Path, days_left: int) -> None:
    own, other = (create_deployment(tmp_path / one, Plan(3, 7_000, "default")) for one in "ab")
    node, authority = own.folder(1), Certificates(own.root, own.members)
    spares = authority.spares_for(own.member(1))
    assert not renew(node, spares)

    expiring = make_peer(authority._signer("authority.pem"), 1, days_left)
    (node / "tls/peers.pem").write_bytes(expiring)
    of_other_authority = Certificates(other.root, other.members).spares_for(other.member(1))
    for wrong in (of_other_authority, authority.spares_for(own.member(2))):
        with pytest.raises(DeploymentError, match="has no later certificate"):
            renew(node, wrong)
    assert renew(node, spares)
    ends = Credentials(node, peers=True, clients=True).ends_at()
    assert round((ends["peers"] - time.time()) / 86_400) == 730
    assert not renew(node, spares)
