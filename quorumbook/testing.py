"""Test a bot on a whole exchange in the test's own process. It needs `quorumbook[web]`.

For pytest, this module is also a plugin. PYTEST_DONT_REWRITE, so a test may import it first.
"""

try:
    from quorumbook.cluster.testing.backtest.own_orders import export_account
    from quorumbook.cluster.testing.exchange import Exchange, User
    from quorumbook.cluster.testing.world import StuckError
except ModuleNotFoundError as error:
    if (error.name or "").startswith("quorumbook"):
        raise
    wanted = "quorumbook.testing needs more packages: pip install 'quorumbook[web]'"
    raise ImportError(wanted) from error

__all__ = ["Exchange", "StuckError", "User", "export_account"]
pytest_plugins = ["quorumbook.cluster.testing.pytest_plugin"]
