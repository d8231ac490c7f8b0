"""The rate limits of version 0.4.0 still work under their old name."""

from importlib import import_module

import pytest

from quorumbook.cluster.web.http.callers import Weight
from quorumbook.cluster.web.http.problems import Problem


def test_rate_limits_of_version_0_4_refuse_only_the_caller_who_sends_too_much() -> None:
    rates = import_module("quorumbook.cluster.web.http.rates")
    limits = rates.RateLimits(rates.Rate(1, 2), rates.Rate(1, 1), lambda: 0.0)
    limits.take("alice", Weight.READ, 2)
    limits.take("bob", Weight.READ)
    with pytest.raises(Problem):
        limits.take("alice", Weight.READ)
