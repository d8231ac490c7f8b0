"""The permanent history of an exchange: fills, orders, candles, positions, profit and books."""

from quorumbook.client.history.paging import Page, all_items
from quorumbook.client.history.queries import History
from quorumbook.client.history.source import HistoryBehindError, HistoryMismatchError

__all__ = ["History", "HistoryBehindError", "HistoryMismatchError", "Page", "all_items"]
