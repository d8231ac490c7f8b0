"""The alert rules as Prometheus reads them."""

from typing import Final

import msgspec

from tests.support.paths import ROOT

FOLDER: Final = ROOT / "config" / "monitoring"
RULES: Final = FOLDER / "alerts.yml"


class Rule(msgspec.Struct, forbid_unknown_fields=True):
    """One alert."""

    alert: str
    expr: str
    labels: dict[str, str]
    annotations: dict[str, str]
    wait: str = msgspec.field(default="0s", name="for")


class Group(msgspec.Struct, forbid_unknown_fields=True):
    """Rules that Prometheus evaluates together."""

    name: str
    rules: list[Rule]


class _File(msgspec.Struct, forbid_unknown_fields=True):
    groups: list[Group]


def read_rules() -> list[Rule]:
    """Return every alert rule that the project ships."""
    groups = msgspec.yaml.decode(RULES.read_bytes(), type=_File).groups
    return [rule for group in groups for rule in group.rules]
