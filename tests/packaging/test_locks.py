"""The files in config/requirements lock what pyproject.toml asks for."""

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.packaging.locks import FOLDER, LOCKS, declared, entries


def versions(*names: str) -> dict[str, str]:
    texts = ((FOLDER / f"{name}.txt").read_text() for name in names)
    pins = (entry.split()[0].partition("==") for text in texts for entry in entries(text))
    return {package: version for package, _, version in pins}


@pytest.mark.parametrize("name", LOCKS)
def test_locked_versions_satisfy_the_declared_ones(name: str) -> None:
    locked = versions(name, *LOCKS[name].after)
    for part in LOCKS[name].lists:
        for one in map(Requirement, declared()[part]):
            version = locked.get(canonicalize_name(one.name), "0")
            assert one.specifier.contains(version, prereleases=True), f"{one}: run `make lock`"


@pytest.mark.parametrize("name", LOCKS)
def test_every_package_has_a_hash_and_no_address(name: str) -> None:
    text = (FOLDER / f"{name}.txt").read_text()

    assert "".join(entries(text)) == text.partition("\n")[2]
    assert all("--hash=sha256:" in entry for entry in entries(text))
    assert "://" not in text


def test_servers_get_the_packages_of_every_part_and_no_test_tools() -> None:
    parts = {*LOCKS["run"].lists, *LOCKS["server"].lists}

    assert parts == set(declared()) - {"build", "test", "docs", "developer"}
    assert not {"pytest", "hypothesis", "playwright", "mypy"} & versions("run", "server").keys()
