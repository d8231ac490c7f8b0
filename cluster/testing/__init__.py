"""A whole exchange in one process, for tests and backtests. `quorumbook.testing` has its names."""
