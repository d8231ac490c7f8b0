"""Public streams: a slow reader skips old updates and gets the latest state."""

from quorumbook.cluster.services.web.api.stream.topics import Topic


class Numbers(Topic):
    """A stream whose state is a number."""

    def __init__(self) -> None:
        """Start at 0."""
        super().__init__()
        self.number = 0

    def count(self) -> None:
        """Increment the number."""
        self.number += 1
        self.publish(b"+%d" % self.number)

    def _write_snapshot(self) -> bytes:
        return b"=%d" % self.number


class Reader:
    """A subscriber that records its messages."""

    def __init__(self) -> None:
        """Start as a fast reader."""
        self.is_slow = False
        self.seen: list[bytes] = []

    def send(self, message: bytes) -> None:
        """Record a message."""
        self.seen.append(message)

    def end_unless_member(self) -> None:
        """Stay."""

    def announce_shutdown(self) -> None:
        """Ignore the shutdown."""


def test_slow_reader_skips_to_the_latest_state_and_continues() -> None:
    """Other readers get every update. No reader gets an update without the preceding state."""
    topic, fast, slow = Numbers(), Reader(), Reader()
    topic.add(fast)
    topic.add(slow)
    topic.count()
    slow.is_slow = True
    topic.count()
    topic.count()
    slow.is_slow = False
    topic.count()  # Before it has caught up it cannot use an update.
    topic.catch_up(slow)
    topic.catch_up(fast)
    topic.count()
    assert fast.seen == [b"=0", b"+1", b"+2", b"+3", b"+4", b"+5"]
    assert slow.seen == [b"=0", b"+1", b"=4", b"+5"]


def test_topic_without_subscribers_is_closed() -> None:
    topic, reader = Numbers(), Reader()
    topic.add(reader)
    topic.remove(reader)
    assert not topic.is_alive
