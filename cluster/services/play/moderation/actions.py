"""The fixed list of what the granter does for moderators."""

from collections.abc import Mapping
from typing import Final

from quorumbook.cluster.services.play.moderation import asking, deciding
from quorumbook.cluster.services.play.moderation.jobs import Action
from quorumbook.cluster.services.play.moderation.members import MEMBER_ACTIONS

ACTIONS: Final[Mapping[str, Action]] = {
    "ask": asking.ask,
    "edit": asking.edit,
    "close": deciding.close,
    "resolve": deciding.resolve,
    "correct": deciding.resolve,
    "cancel": deciding.cancel,
    "suspend": deciding.suspend,
    **MEMBER_ACTIONS,
}
