"""Incremental snapshots equal whole ones after every kind of command."""

import struct
from collections import defaultdict

from quorumbook.chaos.simulation.whole_snapshots import first_stale_page
from quorumbook.node.domain.command_senders import COMMAND_SINCE
from quorumbook.node.domain.command_sizes import COMMAND_SIZES
from quorumbook.node.domain.commands import COMMAND_BODY, RECORD_FRAME
from quorumbook.node.domain.entries import ENTRY_HEADER_SIZE, NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.engine.venue import Venue
from quorumbook.node.rules_build import RELEASED_RULES
from tests.released.rule_logs import read_logs
from tests.support.engine.venue_driver import read_replies

LOGS_A_KIND = 2


def kinds_in(entry):
    offset = ENTRY_HEADER_SIZE
    while offset + RECORD_FRAME + COMMAND_BODY <= len(entry):
        length, kind = struct.unpack_from("<Ih", entry, offset + RECORD_FRAME)
        yield kind
        offset += RECORD_FRAME + max(length, COMMAND_BODY)


def accepted_kinds(genesis, entries):
    venue, accepted = Venue(genesis), set()
    for index, entry in entries:
        venue.apply(index, entry)
        answered = zip(kinds_in(entry), read_replies(venue.replies), strict=False)
        accepted.update(kind for kind, reply in answered if reply.code == 0)
    return accepted


def test_no_accepted_command_leaves_a_stale_page():
    """The stored logs come from all engine tests. `test_staff.py` has the newer commands."""
    wanted = {kind for kind in COMMAND_SIZES if COMMAND_SINCE[kind] <= RELEASED_RULES}
    checked = defaultdict(int)
    for log in sorted(read_logs(RELEASED_RULES), key=lambda one: len(one.entries)):
        missing = {kind for kind in wanted if checked[kind] < LOGS_A_KIND}
        if not any(kind in missing for _, entry in log.entries for kind in kinds_in(entry)):
            continue
        # The switch of the rules is accepted only under older ones.
        for rules in (NEWEST_RULES, 1):
            genesis = Genesis(log.cluster_id, log.shard, log.operator_key, log.limits, rules)
            if accepted := accepted_kinds(genesis, log.entries) & missing:
                assert not first_stale_page(genesis, log.entries), log.test
                checked.update({kind: checked[kind] + 1 for kind in accepted})
                break

    assert {kind for kind in wanted if not checked[kind]} == set()
