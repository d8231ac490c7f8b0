"""The fixed list of what the granter does for moderators."""

from collections.abc import Mapping
from typing import Final

from quorumbook.cluster.moderation.jobs import Action
from quorumbook.cluster.moderation.members import MEMBER_ACTIONS

ACTIONS: Final[Mapping[str, Action]] = {**MEMBER_ACTIONS}
