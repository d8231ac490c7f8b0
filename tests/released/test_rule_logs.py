"""Released trading rules never change: a node of any later version must replay their logs alike."""

import pytest

from quorumbook.node.rules_build import RELEASED_RULES
from tests.released.rule_logs import read_logs, replay_digest

FIRST_STORED = 3
"""The logs of older rules are in the folders of their releases."""


@pytest.mark.integration
@pytest.mark.parametrize("rules", range(FIRST_STORED, RELEASED_RULES + 1))
def test_stored_logs_replay_to_the_same_replies_events_and_state(rules: int) -> None:
    logs = read_logs(rules)
    assert logs
    assert [log.test for log in logs if replay_digest(log, rules) != log.digest] == []
