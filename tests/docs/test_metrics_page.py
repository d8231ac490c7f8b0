"""The reference of metrics is what the programs expose."""

from tests.support.monitoring.metrics_page import PAGE, page


def test_metrics_page_is_up_to_date() -> None:
    assert PAGE.read_text() == page(), "run python -m tests.support.monitoring.metrics_page"
