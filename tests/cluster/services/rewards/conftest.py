"""Databases of each kind, and a development chain."""

from tests.cluster.services.history.conftest import empty_address, postgresql
from tests.support.settlement.fixtures import chain_url

__all__ = ["chain_url", "empty_address", "postgresql"]
