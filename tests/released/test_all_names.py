"""Every Python name of version 0.4.0 stays, because that release called none internal."""

from importlib import import_module

import pytest

from quorumbook.cluster.web.http.callers import Weight
from quorumbook.cluster.web.http.problems import Problem
from tests.released.release import RELEASES, Release

_NAMES = Release(RELEASES / "9f14ec79").read("all-names")


@pytest.mark.integration
@pytest.mark.parametrize("package", sorted({one.partition(".")[0] for one in _NAMES}))
def test_every_name_of_version_0_4_imports(package: str) -> None:
    gone = []
    for path, names in _NAMES.items():
        if path.partition(".")[0] == package:
            try:
                module = import_module(f"quorumbook.{path}")
            except ModuleNotFoundError as error:
                # `make test` lacks some optional packages. `.ci/run` has all of them.
                if str(error.name).startswith("quorumbook"):
                    gone.append(path)
                continue
            gone += [f"{path}.{name}" for name in names if not hasattr(module, name)]
    assert not gone


def test_rate_limits_of_version_0_4_refuse_only_the_caller_who_sends_too_much() -> None:
    rates = import_module("quorumbook.cluster.web.http.rates")
    limits = rates.RateLimits(rates.Rate(1, 2), rates.Rate(1, 1), lambda: 0.0)
    limits.take("alice", Weight.READ, 2)
    limits.take("bob", Weight.READ)
    with pytest.raises(Problem):
        limits.take("alice", Weight.READ)
