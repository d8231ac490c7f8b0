"""What a change needs beside the two public files."""

from typing import Final, NamedTuple

from quorumbook.cluster.operations.public_file.change_plans import Change, Node

PAGE: Final = "docs/operate/apply.md"
MISSED: Final = f"If the exchange was changed while you were away, first catch up: see {PAGE}"
CATCH_UP: Final = (
    "To catch up, run `quorumbook approve` with a fresh invitation. Whoever has led last gets one "
    f"from `quorumbook apply FILE`, with the file unchanged: see {PAGE}"
)


class Wishes(NamedTuple):
    """The first two are the leader's options. The others are facts about the running exchange."""

    exposed: tuple[str, ...] = ()
    new_secrets: bool = False
    resumes: bool = False
    rotates: bool = False
    old_node: Node | None = None


def wishes_in(change: Change) -> Wishes:
    """Return wishes from which the same plan follows."""
    exposed, old_node = tuple(change.exposed), change.old_node
    return Wishes(exposed, change.renews, change.resumes, change.may_rotate, old_node)
