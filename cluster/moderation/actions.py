"""The fixed list of what the granter does for moderators."""

from collections.abc import Mapping
from typing import Final

from quorumbook.cluster.moderation.jobs import Action

ACTIONS: Final[Mapping[str, Action]] = {}
