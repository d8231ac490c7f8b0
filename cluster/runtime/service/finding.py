"""The result of one check of a machine or of a cluster's files."""

from typing import Literal, NamedTuple

Status = Literal["ok", "warning", "error"]


class Finding(NamedTuple):
    """One check: `advice` says what to change, "" if nothing."""

    check: str
    status: Status
    found: str
    advice: str = ""
