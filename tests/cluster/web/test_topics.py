"""Public streams: slow readers skip what is old, and then have the newest state."""

from quorumbook.cluster.web.stream.topics import Topic


class Numbers(Topic):
    """A stream whose state is a number."""

    def __init__(self) -> None:
        """Begin with 0."""
        super().__init__()
        self.number = 0

    def count(self) -> None:
        """Go on by one."""
        self.number += 1
        self.publish(b"+%d" % self.number)

    def _write_snapshot(self) -> bytes:
        return b"=%d" % self.number


class Reader:
    """Somebody who notes what came."""

    def __init__(self) -> None:
        """Read fast."""
        self.is_slow = False
        self.seen: list[bytes] = []

    def send(self, message: bytes) -> None:
        """Note a message."""
        self.seen.append(message)

    def announce_shutdown(self) -> None:
        """Stay."""


def test_a_slow_reader_gets_the_newest_state_and_goes_on() -> None:
    """The others get every update, and nobody gets one without the state before it."""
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


def test_a_topic_without_followers_ends() -> None:
    """So that nothing is written for nobody."""
    topic, reader = Numbers(), Reader()
    topic.add(reader)
    topic.remove(reader)
    assert not topic.is_alive
