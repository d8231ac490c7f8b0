"""A node logs a warning before a certificate expires."""

from pathlib import Path

from structlog.testing import capture_logs

from quorumbook.cluster.runtime.local.certificates import make_authority
from quorumbook.node.tls.expiry_watch import ExpiryWatch
from tests.support.node.certificate_files import credentials

DAY_NS = 86_400 * 1_000_000_000


def test_certificate_is_reported_from_thirty_days_before_expiry(tmp_path: Path) -> None:
    made = credentials(tmp_path, make_authority(), 1, days=100)
    now = [min(made.ends_at().values()) * 1_000_000_000 - 31 * DAY_NS]
    watch = ExpiryWatch(made, lambda: now[0])
    logged = []
    for _ in range(3):
        with capture_logs() as lines:
            watch.check()
        logged.append([(line["event"], line["file"]) for line in lines])
        now[0] += 20 * DAY_NS

    expected = [("certificate_expires", "peers"), ("certificate_expires", "clients")]
    assert logged == [[], expected, [("certificate_expired", file) for _, file in expected]]


def test_node_without_certificates_reports_no_expiry() -> None:
    watch = ExpiryWatch(None, lambda: 0)
    with capture_logs() as lines:
        watch.check()

    assert (lines, watch.ends_at()) == ([], {})
