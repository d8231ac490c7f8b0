"""Released trading rules never change: a node of any later version must replay their logs alike."""

import pytest

from quorumbook.node.rules_build import RELEASED_RULES
from tests.released.rule_logs import read_logs, replay_digest

FIRST_STORED = 3
"""The logs of older rules are in the folders of their releases."""
ASKS_FOR_RULES_4 = "[rules_versions.txt:21]"
"""That was an unknown version then. No real log has such an entry: the leader refuses the command,
and a node that applied it would stop."""


@pytest.mark.integration
@pytest.mark.parametrize("rules", range(FIRST_STORED, RELEASED_RULES + 1))
def test_stored_logs_replay_to_the_same_replies_events_and_state(rules: int) -> None:
    logs = [log for log in read_logs(rules) if not log.test.endswith(ASKS_FOR_RULES_4)]
    assert logs
    assert [log.test for log in logs if replay_digest(log, rules) != log.digest] == []
