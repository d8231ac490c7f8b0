"""Finds the applied changes that a file would undo, as an outdated copy of it does."""

from collections.abc import Iterable
from contextlib import suppress
from itertools import islice, pairwise
from typing import Final

from msgspec import to_builtins

from quorumbook.cluster.operations.launch.safes import Safe
from quorumbook.cluster.operations.launch.signed_settings import (
    Settings,
    SignedSettings,
    parse_signed,
    version_of,
)
from quorumbook.cluster.operations.launch.upkeep.delivery import Offer
from quorumbook.cluster.operations.public_file.exchange_file import CHANGEABLE, DEFAULT_LIMITS
from quorumbook.cluster.runtime.local.settings_files import dotted
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.text_files import decode

_DOWNLOADS_MAX: Final = 20
_Values = dict[tuple[str, str], object]
"""By setting and list entry. An edited copy can lack one entry of a list, and have a new one."""


def earlier_changes(own: Safe, offers: Iterable[Offer]) -> list[SignedSettings]:
    """Return the latest readable changes before the one in use."""
    older = (one for one in offers if one.version < version_of(own.applied))
    found = []
    for offer in islice(sorted(older, key=lambda one: -one.version), _DOWNLOADS_MAX):
        # What a missing one has changed is taken for a part of the next one.
        with suppress(DeploymentError, OSError):
            signed = parse_signed(offer.download())
            signed.verify(own.file, own.cluster_id, own.quorum, 0)
            found += [signed] * (version_of(signed) == offer.version)
    return found


def undone_changes(
    own: Safe, earlier: Iterable[SignedSettings | None], proposed: Settings
) -> list[tuple[SignedSettings, list[str]]]:
    """Return each change, with those of its settings that would get their former value back."""
    agreed = own.agreement.proposal
    changes = {version_of(one): one for one in (*earlier, agreed.applied, own.applied) if one}
    states = {version: _values(one.settings) for version, one in changes.items()}
    states[0] = _values(own.first_settings)
    current, wanted = _values(own.settings), _values(proposed)
    differing = {key for key in current | wanted if current.get(key) != wanted.get(key)}
    found = []
    for version, before in pairwise(sorted(states, reverse=True)):
        if keys := {key for key in differing if states[before].get(key) == wanted.get(key)}:
            found.append((changes[version], sorted({name for name, _ in keys})))
            differing -= keys
    return found


def _values(settings: Settings | None) -> _Values:
    """Return what `apply` can change; the defaults if the settings of the launch are unknown."""
    if settings is None:
        return {(f"limits.{name}", ""): value for name, value in DEFAULT_LIMITS.items()}
    file = to_builtins(settings.file)
    named = dotted({name: file[name] for name in CHANGEABLE if file[name]}) | settings.files
    found: _Values = {}
    for name, value in named.items():
        if name == "access.block_list" and isinstance(value, bytes):
            found |= {(name, word): True for word in decode(value, name).split()}
        elif isinstance(value, list | tuple):
            found |= {(name, str(entry)): True for entry in value}
        else:
            found[name, ""] = value
    return found
