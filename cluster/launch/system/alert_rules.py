"""The release's alert rules, together with what an administrator has added to their file."""

import re
import shutil
import subprocess
from importlib.resources import files
from typing import Final

from quorumbook.cluster.output.failure import DeploymentError

_GROUP: Final = re.compile(r"(?m)^(?=  - name: )")
_RULE: Final = re.compile(r"(?m)^(?=      - (?:alert|record): )")
_OF_A_RELEASE: Final = re.compile(r"      - alert: (Quorumbook|Watchdog$)", re.MULTILINE)


def updated_rules(installed: str) -> str:
    """Return alerts.yml. Other rules and the links' prefix stay. Raises DeploymentError."""
    shipped = text = (files("quorumbook.config") / "monitoring/alerts.yml").read_text()
    if link := re.search(r"(?m)^ +runbook_url: ([\w.:/~%-]+/)docs/on-call/", installed):
        text = text.replace("runbook_url: docs/", f"runbook_url: {link[1]}docs/")
    rules, groups = "", ""
    for group in _GROUP.split(f"{installed.rstrip()}\n")[1:]:
        head, *found = _RULE.split(group)
        if head.startswith("  - name: quorumbook-") and any(map(_OF_A_RELEASE.match, found)):
            rules += "".join(one for one in found if not _OF_A_RELEASE.match(one))
        else:
            groups += group
    text += rules + groups
    if text not in {installed, shipped}:
        _require_valid(text)
    return text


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
