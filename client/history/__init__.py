"""The permanent history of an exchange: fills, orders, candles, positions, profit and books."""

from importlib import import_module
from typing import TYPE_CHECKING

from quorumbook.client.history.paging import Page, all_items
from quorumbook.client.history.source import HistoryBehindError, HistoryMismatchError

if TYPE_CHECKING:
    from quorumbook.client.history.queries import History
else:

    def __getattr__(name: str) -> object:
        """Import the queries on first use: most commands only need to know where the history is."""
        if name != "History":
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return import_module("quorumbook.client.history.queries").History

    def __dir__() -> list[str]:
        return sorted({*globals(), *__all__})


__all__ = ["History", "HistoryBehindError", "HistoryMismatchError", "Page", "all_items"]
