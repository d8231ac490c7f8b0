"""The released names of `output/csv_text.py`."""

from quorumbook.cluster.output.csv_text import DIGITS_MOST, cells, decimal, head, safe_text

__all__ = ["DIGITS_MOST", "cells", "decimal", "head", "safe_text"]
