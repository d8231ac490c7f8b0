"""Changes the generated values in `web.toml`. Those that people have set by hand stay."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.local.settings_files import (
    Values,
    merged,
    read_values,
    write_settings,
    write_values,
)
from quorumbook.cluster.services.web.settings.site.settings import load_site
from quorumbook.cluster.services.web.settings.web_settings import WebSettings, settings_of
from quorumbook.config import Member

_SHARED_LISTS: Final = ("urls", "proxies", "metrics_networks")
"""The public file has no place for more entries, such as a CDN's networks. So people add them."""


def write_web_file(file: Path, before: Values, after: Values) -> bool:
    """Do as `write_settings`. Raises ConfigError if the process could not start with the result."""
    values = updated_web_values(file, before, after)
    if values == read_values(file):
        return False
    settings_of(values, file)
    return write_values(file, values)


def updated_web_values(file: Path, before: Values, after: Values) -> Values:
    """Return the values of a file, once the generated ones have changed from `before`."""
    own = read_values(file)
    if isinstance(own.get("site"), str) and before.get("site") != after.get("site"):
        site = msgspec.to_builtins(load_site(file.parent / own["site"]))
        own["site"] = {name: value for name, value in site.items() if value}
    values = merged(own, before if own else {}, after)
    for name in _SHARED_LISTS:
        if before.get(name) != after.get(name) and isinstance(own.get(name), list):
            # A list that is no longer generated falls back to its default, which a file replaces.
            new = after.get(name, getattr(WebSettings((), "", "", ""), name))
            if added := [one for one in own[name] if one not in (*before.get(name, ()), *new)]:
                values[name] = [*new, *added]
    return values


def node_addresses(members: Sequence[Member]) -> dict[str, list[str]]:
    """Return the settings by which a web process finds the nodes."""
    return {
        "nodes": [str(member.client) for member in members],
        "status": [str(member.http) for member in members],
    }


def write_node_addresses(deployment: Deployment) -> None:
    """Write the members into each `web.toml`, once they have changed, for its next start."""
    voters = [deployment.member(number) for number in deployment.voters]
    # With only one address, the process would believe that node.
    if deployment.members_version and len({voter.client for voter in voters}) > 1:
        for file in deployment.root.glob("web-*/web.toml"):
            write_settings(file, {}, node_addresses(voters))
