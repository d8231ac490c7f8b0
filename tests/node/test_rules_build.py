"""Builds of rules that are not released: all nodes must run the same one before they switch."""

from pathlib import Path
from types import SimpleNamespace

from quorumbook.node.consensus.raft.peer_rules import PeerRules
from quorumbook.node.domain.groups import NEWEST_RULES
from quorumbook.node.rules_build import RELEASED_RULES, rules_build


def test_a_build_is_known_by_the_sources_of_its_core(tmp_path: Path) -> None:
    """Any change counts until the rules are released, and none afterwards."""
    source = tmp_path / "engine" / "matching.py"
    source.parent.mkdir()
    source.write_text("one = 1\n", encoding="ascii")
    first = rules_build(RELEASED_RULES + 1, tmp_path)
    (tmp_path / "gateway.py").write_text("other = 1\n", encoding="ascii")
    assert rules_build(RELEASED_RULES + 1, tmp_path) == first > 0
    source.write_text("one = 2\n", encoding="ascii")

    assert rules_build(RELEASED_RULES + 1, tmp_path) not in {0, first}
    assert rules_build(RELEASED_RULES, tmp_path) == 0
    assert (rules_build() > 0) == (NEWEST_RULES > RELEASED_RULES)


def test_a_switch_waits_for_nodes_with_another_build_of_the_rules() -> None:
    """A peer that supports newer rules than this node has finished those before them."""
    peer = SimpleNamespace(connected=True)
    rules = PeerRules({2: peer, 3: peer, 4: peer})
    rules.own, rules.build = 2, 77
    rules.update(2, 2, 77)
    rules.update(3, 2, 78)
    rules.update(4, 3, 5)

    assert list(rules.members_without(2)) == [3]
    rules.update(3, 2, 77)
    assert list(rules.members_without(2)) == []
