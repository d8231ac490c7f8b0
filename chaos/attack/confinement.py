"""Limits for a fuzzing process: little memory, and no log output."""

import logging
import resource
from typing import Final

import structlog

from quorumbook.chaos.parent_process import die_with_parent

MEMORY_BYTES_MAX: Final = 1 << 30
"""Memory that a process may use beyond what it has before the first input."""


def confine() -> None:
    """End with the parent, log nothing, and raise MemoryError if an input needs too much."""
    die_with_parent()
    quiet = structlog.make_filtering_bound_logger(logging.CRITICAL)
    structlog.configure(wrapper_class=quiet)
    with open("/proc/self/statm", "rb") as file:  # noqa: PTH123 - no path, the kernel's word
        mapped = int(file.read().split()[0]) * resource.getpagesize()
    _, hard = resource.getrlimit(resource.RLIMIT_AS)
    resource.setrlimit(resource.RLIMIT_AS, (mapped + MEMORY_BYTES_MAX, hard))
