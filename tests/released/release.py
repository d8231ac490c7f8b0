"""The files of one release: a folder beside this module, named after its commit.

    expected.json.xz     what the data below contains
    corrections.json     promises that were mistakes, each with the reason for its change
    cluster-data.tar.xz  the folder of a cluster of three
    vault-data.tar.xz    the folder of a cluster with a vault and a chain
    web-data.tar.xz      the folder of a cluster with a web process, SQLite and a PostgreSQL dump
    web.json.xz          its API keys and logins, its answers, and its messages in NATS
    exchange-data.tar.xz the folder of a protected exchange, with markets files and a backup store
    exchange.json.xz     its markets and their results, its agent's key, and the MCP tools
    real-data.tar.xz     the folder of an exchange with signed commands and a backup store
    play-data.tar.xz     the folder of an exchange with play money, a match and rewards
    real.json.xz, play.json.xz   their API keys and digests
    running-data.tar.xz  since 0.9.0: an exchange with webhooks, a vote and markets under way
    running.json.xz      its queue, its vote and its digests
    launch-data.tar.xz   since 0.5.0: the folders and safes of a launch; since 0.8.0 also its data
    launch.json.xz       its agreements and digests
    histories.tar.xz     whole logs
    backup.tar.xz        a backup of node 1

The newest release, and the one from which users upgrade to it, also have what their manuals
promise to programs:

    api.json.xz          the documented names, the protocol and the vaults' code: see `surface`
    programs.tar.xz      programs of its users, and its cookbook
    client.tar.xz        its client package

All keys in them are test keys. Paths are relative.
"""

import json
import lzma
from pathlib import Path
from typing import Any, Final

RELEASES: Final = Path(__file__).parent


class Release:
    """Reads the files of the release in `folder`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.name = folder.name

    def read(self, name: str) -> Any:
        """Return the content of `NAME.json.xz`."""
        return json.loads(lzma.decompress((self.folder / f"{name}.json.xz").read_bytes()))

    def write(self, name: str, content: object) -> None:
        """Write `NAME.json.xz`."""
        text = json.dumps(content, ensure_ascii=False, separators=(",", ":"), sort_keys=True)
        (self.folder / f"{name}.json.xz").write_bytes(lzma.compress(text.encode(), preset=9))

    def corrections(self) -> dict[str, str]:
        """Return the reason for each change that corrects a mistake of this release."""
        groups = json.loads((self.folder / "corrections.json").read_text())
        return {change: group["reason"] for group in groups for change in group["changes"]}

    def archive(self, name: str) -> Path:
        """Return the archive of that name."""
        return self.folder / f"{name}.tar.xz"

    @property
    def has_programs(self) -> bool:
        """Whether programs that follow this release's manual must still work."""
        return self.archive("programs").exists()


def releases() -> list[Release]:
    """Return all releases whose files are here, the oldest first."""
    found = [Release(file.parent) for file in RELEASES.glob("*/cluster-data.tar.xz")]
    return sorted(found, key=lambda release: release.read("expected")["made_ns"])


def upgraded_release() -> Release:
    """Return the release from which a running exchange can be upgraded to this version."""
    return next(release for release in releases() if release.has_programs)
