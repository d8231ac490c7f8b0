"""The release's alert rules, together with what an administrator has added to their file."""

import re
import shutil
import subprocess
from collections.abc import Iterable
from importlib.resources import files
from typing import Final

from quorumbook.cluster.runtime.output.failure import DeploymentError

_GROUP: Final = re.compile(r"(?m)^(?=  - name: )")
_RULE: Final = re.compile(r"(?m)^(?=      - (?:alert|record): )")
_NAME: Final = re.compile(r"""(?m)(?:^[ -]*|[{,] *)["']?(?:alert|record)["']?: *["']?([\w:]+)""")


def updated_rules(installed: str, released: Iterable[str]) -> str:
    """Return alerts.yml. The links' prefix stays, and so does each rule that no release has.

    `released` has the files of other releases. Raises DeploymentError.
    """
    shipped = text = (files("quorumbook.config") / "monitoring/alerts.yml").read_text()
    if link := re.search(r"(?m)^ +runbook_url: ([\w.:/~%-]+/)docs/on-call/", installed):
        text = text.replace("runbook_url: docs/", f"runbook_url: {link[1]}docs/")
    known = "\n".join([shipped, *released])
    ours, rules, groups = _names(known), "", ""
    for group in _GROUP.split(f"{installed.rstrip()}\n")[1:]:
        head, *found = _RULE.split(group)
        if head.splitlines()[0] in known.splitlines():
            rules += "".join(one for one in found if _names(one) - ours)
        else:
            groups += group
    text += rules + groups
    if lost := sorted(_names(installed) - ours - _names(text)):
        raise DeploymentError(
            f"alerts.yml was reformatted, and an update would lose {', '.join(lost)}. Move them to "
            "another file, and add that to `rule_files` in prometheus.yml"
        )
    if text not in {installed, shipped}:
        _require_valid(text)
    return text


def _names(text: str) -> frozenset[str]:
    return frozenset(_NAME.findall(text))


def _require_valid(text: str) -> None:
    """Refuse rules with which Prometheus would not start."""
    if shutil.which("promtool"):
        words = ["promtool", "check", "rules", "/dev/stdin"]
        done = subprocess.run(words, input=text, capture_output=True, text=True, check=False)
        if done.returncode:
            raise DeploymentError(
                "the rules that were added to alerts.yml do not load, so it stays as it is: "
                f"{' '.join(done.stderr.split())[:300]}"
            )
