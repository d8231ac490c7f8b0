"""Keeps a node's objects in transparent huge pages.

Each order touches dozens of objects that are spread over a gigabyte. With pages of 4 KiB, nearly
every access also misses the processor's TLB, which is especially slow in a virtual machine.
"""

import os
from contextlib import suppress
from importlib import import_module


def _is_wanted() -> bool:
    return os.environ.get("QUORUMBOOK_HUGE_PAGES") != "0"


def use_huge_pages() -> None:
    """Ask Linux for huge pages for all new small objects, unless `QUORUMBOOK_HUGE_PAGES` is 0."""
    if _is_wanted():
        with suppress(ImportError):  # The module exists only in the compiled form.
            import_module("quorumbook.node._huge_pages").install()


def huge_page_variables() -> dict[str, str]:
    """Return the environment that does the same for the large objects of a new process.

    They come from glibc's `malloc`, which reads this setting only at its start, since version 2.35.
    """
    return {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"} if _is_wanted() else {}
