"""Fixtures with a development chain."""

from tests.support.settlement.fixtures import chain_url, development

__all__ = ["chain_url", "development"]
