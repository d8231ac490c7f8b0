"""Keeps the nodes' addresses in the settings of this machine's web processes up to date."""

import json
import re

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.secret_files import replace


def write_node_addresses(deployment: Deployment) -> None:
    """Write the members into each `web.toml`, once they have changed, for its next start."""
    if not deployment.members_version:
        return
    voters = [deployment.member(number) for number in deployment.voters]
    if len({one.client for one in voters}) <= 1:  # The process would believe that node.
        return
    lists = {"nodes": [one.client for one in voters], "status": [one.http for one in voters]}
    for file in deployment.root.glob("web-*/web.toml"):
        text = before = file.read_text()
        for name, ends in lists.items():
            line = f"{name} = {json.dumps([str(end) for end in ends])}"
            text = re.sub(rf'^{name} = \[\s*".*"\s*\]$', line, text, count=1, flags=re.MULTILINE)
        if text != before:
            replace(file, text.encode())
