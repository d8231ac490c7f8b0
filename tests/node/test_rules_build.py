"""All nodes must run the same build of unreleased rules before they switch to them."""

from pathlib import Path
from types import SimpleNamespace

from quorumbook.node.consensus.raft.peer_rules import OwnRules, PeerRules
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.rules_build import RELEASED_RULES, rules_build


def test_build_id_of_unreleased_rules_depends_only_on_core_sources(tmp_path: Path) -> None:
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


def test_rules_switch_waits_for_peers_with_another_build() -> None:
    """A peer that supports newer rules has the final build of all earlier ones."""
    peer = SimpleNamespace(connected=True)
    rules = PeerRules({2: peer, 3: peer, 4: peer}, OwnRules(2, 77, lambda: 1))
    rules.update(2, 2, 77)
    rules.update(3, 2, 78)
    rules.update(4, 3, 5)

    assert list(rules.members_without(2)) == [3]
    rules.update(3, 2, 77)
    assert list(rules.members_without(2)) == []
