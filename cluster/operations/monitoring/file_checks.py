"""Checks of a cluster's folder: settings, who may read its secrets, and whose files they are."""

import shlex
import stat
from collections.abc import Iterable, Iterator
from itertools import chain
from pathlib import Path
from typing import Final

from quorumbook.cluster.runtime.local.deployment import Deployment, node_folders
from quorumbook.cluster.runtime.local.status import NodeStatus
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.node.tls.files import AUTHORITIES

_SECRETS: Final = (
    "operator.key",
    "keys/*.key",
    "authority/*",
    "node-*/cluster.key",
    "node-*/tls/*",
    "settler-*/*.key",
    "settler-*/settler.toml",  # Addresses of chain nodes contain access keys.
    "chain/*.key",
    "web/*.key",
    "web-*/*.key",
)
_FOR_OTHERS: Final = 0o077
_OF_THE_DISK: Final = "lost+found"
_SHOWN_MAX: Final = 5


def check_settings(deployment: Deployment) -> Finding:
    """Check that every node's settings can be used."""
    reasons = deployment.unreadable()
    if not reasons:
        return Finding("settings", "ok", "every node.toml that is here can be used")
    advice = "correct it, then `quorumbook config check FILE`"
    return Finding("settings", "error", "; ".join(reasons.values()), advice)


def check_secrets(root: Path) -> Finding:
    """Check that only their owner can read the cluster's secrets."""
    files = [file for file in _secrets(root) if file.name != AUTHORITIES]  # That one is public.
    open_files = [file for file in files if file.stat().st_mode & _FOR_OTHERS]
    if not open_files:
        return Finding("keys", "ok", f"only their owner can read the {len(files)} secret files")
    found = f"other users may read {_listed(open_files, root)}"
    return Finding("keys", "error", found, f"`chmod 600 {_quoted(open_files)}`")


def check_owners(root: Path) -> Finding:
    """Check that each node's files belong to the owner of its folder.

    A node that was once started as root leaves files behind that its own user cannot write.
    """
    strangers = [
        file
        for folder in node_folders(root)
        for file in chain(folder.iterdir(), (folder / "journal").glob("*"))
        if file.lstat().st_uid != folder.stat().st_uid and file.name != _OF_THE_DISK
    ]
    if not strangers:
        return Finding("owners", "ok", "each node's files belong to the owner of its folder")
    found = f"{_listed(strangers, root)} belong to another user than the node's folder"
    folders = sorted({root / file.relative_to(root).parts[0] for file in strangers})
    advice = "; ".join(
        f"`chown -R {folder.stat().st_uid}:{folder.stat().st_gid} {shlex.quote(str(folder))}`"
        for folder in folders
    )
    return Finding("owners", "error", found, advice)


def check_versions(statuses: Iterable[NodeStatus], installed: str) -> Finding:
    """Check that all nodes that answer run the installed version, in the compiled form."""
    builds = {one.node: (one.build.version, one.build.form) for one in statuses}
    if not builds:
        return Finding("versions", "ok", "no node answers")
    found = ", ".join(
        f"node {node}: {version} ({form})" for node, (version, form) in builds.items()
    )
    if {version for version, _ in builds.values()} != {installed}:
        advice = f"`quorumbook upgrade` restarts them with {installed}, one after the other"
        return Finding("versions", "error", found, advice)
    if {form for _, form in builds.values()} != {"compiled"}:
        return Finding("versions", "warning", found, "install the compiled core everywhere")
    return Finding("versions", "ok", found)


def _secrets(root: Path) -> Iterator[Path]:
    for pattern in _SECRETS:
        for file in sorted(root.glob(pattern)):
            if stat.S_ISREG(file.stat().st_mode):
                yield file


def _listed(files: list[Path], root: Path) -> str:
    names = [str(file.relative_to(root)) for file in files]
    more = len(names) - _SHOWN_MAX
    return ", ".join(names[:_SHOWN_MAX]) + (f" and {more} more" if more > 0 else "")


def _quoted(files: list[Path]) -> str:
    return " ".join(shlex.quote(str(file)) for file in files)
