"""The reference of metrics is what the programs expose."""

from tests.support.monitoring.metrics_page import pages


def test_metrics_page_is_up_to_date() -> None:
    for file, text in pages().items():
        assert file.read_text() == text, "run python -m tests.support.monitoring.metrics_page"
