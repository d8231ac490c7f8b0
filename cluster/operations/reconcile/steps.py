"""The steps from what an exchange has to what its file says, as far as both kinds share them."""

from collections.abc import Callable, Container, Iterable, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

NO_CHANGE: Final = "The file changes nothing."


class Unknown(NamedTuple):
    """Stands for something that could not be observed."""

    reason: str


@dataclass(frozen=True, slots=True)
class Step:
    """One entry of a plan."""

    lines: Sequence[str]
    """What `--plan` prints for it."""


@dataclass(frozen=True, slots=True)
class Report(Step):
    """Something that `apply` does not change, such as a pause or a revoked key."""


@dataclass(frozen=True, slots=True)
class Unobserved(Report):
    """A part of the exchange that may or may not be as the file says."""


@dataclass(frozen=True, slots=True)
class Restricted(Report):
    """A pause, a halt or the kill switch."""


@dataclass(frozen=True, slots=True)
class SetLimit(Step):
    """Gives a limit in the log the value of the file."""

    name: str
    found: int
    wanted: int
    needs_consent: bool
    """Whether it may undo what somebody has done in an emergency. `--yes` does not answer that."""


@dataclass(frozen=True, slots=True)
class Undo(Step):
    """Undoes an edit by hand, but only if --undo has its name."""

    name: str
    is_required: bool = False
    """Whether the other steps would undo it anyway, so that none is taken without this one."""


@dataclass(frozen=True, slots=True)
class ImportMarkets(Step):
    """Creates the markets of the markets file that the log lacks."""


class Person(NamedTuple):
    """Whoever runs `apply`, at a terminal or from a script."""

    tell: Callable[[str], None]
    confirm: Callable[[str], None]
    """Raises unless the person agrees."""
    consents: Callable[[SetLimit], bool]
    """Returns whether this limit may be set."""
    undoes: frozenset[str] = frozenset()
    """The names of the limits and settings that were given with --undo."""


def unobserved(what: str, unknown: Unknown) -> Unobserved:
    """Return the report for a part that could not be read."""
    return Unobserved([f"unknown: {what} ({unknown.reason})."])


def lines_of(steps: Iterable[Step], undoes: Container[str] = ()) -> list[str]:
    """Return the text of a plan. `undoes` has the names that were given with --undo."""
    lines: list[str] = []
    for step in steps:
        if (name := getattr(step, "name", "")) in undoes:
            lines.append(f"{name} gets the value of the file, because of --undo.")
        else:
            lines += step.lines
    return lines
