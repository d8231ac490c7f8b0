"""Who looks after a cluster hears of a certificate before it ends."""

from pathlib import Path

from structlog.testing import capture_logs

from quorumbook.cluster.local.certificates import make_authority
from quorumbook.node.tls.expiry_watch import ExpiryWatch
from tests.support.node.certificate_files import credentials

DAY_NS = 86_400 * 1_000_000_000


def test_a_certificate_is_reported_from_thirty_days_before_its_end(tmp_path: Path) -> None:
    """Each file by its name, and as an error once it has ended."""
    made = credentials(tmp_path, make_authority(), 1, days=100)
    now = [min(made.ends_at().values()) * 1_000_000_000 - 31 * DAY_NS]
    watch = ExpiryWatch(made, lambda: now[0])
    said = []
    for _ in range(3):
        with capture_logs() as lines:
            watch.check()
        said.append([(line["event"], line["file"]) for line in lines])
        now[0] += 20 * DAY_NS

    expected = [("certificate_expires", "peers"), ("certificate_expires", "clients")]
    assert said == [[], expected, [("certificate_expired", file) for _, file in expected]]


def test_a_node_without_certificates_has_nothing_to_say() -> None:
    """Neither lines nor metrics."""
    watch = ExpiryWatch(None, lambda: 0)
    with capture_logs() as lines:
        watch.check()

    assert (lines, watch.ends_at()) == ([], {})
