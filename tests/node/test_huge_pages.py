"""A node asks for huge pages for its objects, and still returns freed memory."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook.node._pure import build_form

PROGRAM = r"""
import re
from quorumbook.node.huge_pages import use_huge_pages

def advised_mib():
    mappings = re.findall(r"(?s)\nSize: +(\d+).*?VmFlags:([^\n]*)", open("/proc/self/smaps").read())
    return sum(int(size) for size, flags in mappings if " hg" in flags) >> 10

before = advised_mib()
use_huge_pages()
use_huge_pages()
objects = [number.to_bytes(400) for number in range(150_000)]
assert all(int.from_bytes(one) == number for number, one in enumerate(objects))
print(advised_mib() - before)
del objects
print(advised_mib() - before)
"""


@pytest.mark.integration
@pytest.mark.parametrize(("setting", "is_on"), [("", True), ("0", False)])
def test_objects_get_huge_pages_unless_that_is_turned_off(setting: str, *, is_on: bool) -> None:
    if build_form() == "pure" or not Path("/sys/kernel/mm/transparent_hugepage").exists():
        pytest.skip("needs the compiled form, and a kernel with transparent huge pages")
    variables = {**os.environ, "QUORUMBOOK_HUGE_PAGES": setting}
    printed = subprocess.check_output([sys.executable, "-c", PROGRAM], env=variables)
    filled, freed = map(int, printed.split())

    assert (filled > 50) == is_on
    assert freed < 10
