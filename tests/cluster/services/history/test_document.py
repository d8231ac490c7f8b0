"""The pages about the history match the product."""

import re
from contextlib import redirect_stdout
from io import StringIO
from pathlib import Path

import pytest

from quorumbook.cluster.services.history.day_keeper import DayKeeper
from quorumbook.cluster.services.history.exporter import Exporter
from quorumbook.cluster.services.history.metrics import PREFIX, PublisherMetrics, RecorderMetrics
from quorumbook.cluster.services.history.progress import Progress, PublisherProgress
from quorumbook.node.domain.terms import Intent
from tests.support.history.exchange import Exchange
from tests.support.paths import ROOT

DOCUMENT = (ROOT / "docs" / "traders" / "python.md").read_text().split("\n## Read the history")[1]
METRICS = (ROOT / "docs" / "reference" / "metrics-programs.md").read_text()


def test_history_docs_example_prints_fills_and_profit(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    exchange = Exchange(tmp_path)
    exchange.trade(Intent.BUY_YES, 100, 0.40)
    exchange.trade(Intent.SELL_YES, 100, 0.55)
    exchange.history().close()
    monkeypatch.setenv("QUORUMBOOK_HISTORY", str(tmp_path / "history.db"))
    example = re.findall(r"```python\n(.*?)```", DOCUMENT, re.DOTALL)[0]
    with redirect_stdout(StringIO()) as output:
        exec(example, {})  # noqa: S102 - our own document
    assert [line.split()[1:] for line in output.getvalue().splitlines()] == [
        ["5500", "10000", "0"],
        ["4000", "10000", "0"],
        [],
    ]
    assert output.getvalue().endswith("\n15000000\n")


def test_history_docs_list_every_metric() -> None:
    collectors = (
        RecorderMetrics(Progress(), DayKeeper("", Progress())),
        PublisherMetrics(PublisherProgress()),
        Exporter(),
    )
    found = [one for collector in collectors for one in collector.collect()]
    families = [one for one in found if one.name.startswith(PREFIX)]
    names = [one.name + ("_total" if one.type == "counter" else "") for one in families]
    assert re.findall(r"^\| `(quorumbook_history_\w+)` \|", METRICS, re.MULTILINE) == names
