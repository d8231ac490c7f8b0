"""Compares a file with the one in use, and chooses the procedures that `apply` needs for it.

Signed settings reach the servers by themselves, and can never change code, keys or machines. All
else needs a plan, which operators approve and the servers' administrators join.
"""

from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.launch import operator_folder, review
from quorumbook.cluster.operations.launch.changes import planning
from quorumbook.cluster.operations.launch.changes.unfinished import read_unfinished
from quorumbook.cluster.operations.launch.letters import saved_progress
from quorumbook.cluster.operations.launch.proposing import markets_beside
from quorumbook.cluster.operations.launch.quoting import quoted
from quorumbook.cluster.operations.public_file.exchange_file import (
    CHANGEABLE,
    mistakes_error,
    parse_exchange,
    with_settings,
)
from quorumbook.cluster.operations.public_file.named_files import read_named_files
from quorumbook.config.text_files import read_text

_PAGE: Final = "docs/operate/apply.md"
_REASONS: Final = {
    "vault.deposits": f"each settler needs suitable providers and a restart for this: see {_PAGE}",
    "hosts.database_url": "only a restore moves the exchange to another database",
}


class Procedures(NamedTuple):
    """What a file needs. By default, its settings come first, because they may be urgent."""

    settings: list[str]
    """The lines that show how they differ."""
    servers: bool
    """Whether servers, programs, markets or people differ, or such a change has not ended."""
    servers_first: bool
    """The new settings may need a new program."""
    invites: bool
    """Nothing differs, but an operator has missed the last change that this one has led."""
    repeats: bool = False
    """It is the file of an unfinished change, and other settings were applied since."""
    markets: Path | None = None
    """The markets file, if there is one and it differs from the agreed one."""


def procedures_for(path: Path, data: Path) -> Procedures:
    """Return them for an operator's folder. Raises DeploymentError for what never changes."""
    own, text = operator_folder.own_files(data), operator_folder.completed_text(path, data)
    old, file = own.file, parse_exchange(text, str(path))
    differing = {name: name.partition(".")[0] for name in planning.differing_keys(old, file)}
    if mistakes := [
        (name, _REASONS.get(name, f"a running exchange cannot change this: see {_PAGE}"))
        for name, table in differing.items()
        if table not in {*CHANGEABLE, *planning.CHANGEABLE} or name in _REASONS
    ]:
        raise mistakes_error(read_text(path), str(path), mistakes)
    files = read_named_files(path.parent, file, own.settings.files_by_path)
    settings = review.changed_files(own.settings.files, files)
    settings += quoted(review.changed_values(old, with_settings(old, file)))
    has_markets = markets_beside(path, file, own) != own.agreement.proposal.markets
    servers = has_markets or any(table in planning.CHANGEABLE for table in differing.values())
    last = saved_progress(data)
    last = last if last and last.agreement.proposal.only_hosts else None
    is_open = last is not None and (not last.is_done or bool(read_unfinished(data).names))
    if (
        settings
        and last
        and is_open
        and not planning.differing_keys(last.agreement.proposal.file, file)
        and files == last.agreement.proposal.settings.files
    ):
        return Procedures(
            [], servers or not last.is_done, servers_first=False, invites=False, repeats=True
        )
    needs_programs = bool(file.parlays and not old.parlays) or file.passkeys > old.passkeys
    if not settings or needs_programs:  # Otherwise only the settings are meant.
        servers |= bool(last and not last.is_done and not last.agreement.proposal.replaced)
        servers |= own.may_be_interrupted
    invites = not (settings or servers) and bool(last and last.absent_operators)
    markets = path.parent / file.markets if has_markets and file.markets else None
    return Procedures(settings, servers, servers and needs_programs, invites, markets=markets)
