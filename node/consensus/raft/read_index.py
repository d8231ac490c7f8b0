"""Linearizable reads without writing to the log.

The commit index, once a quorum confirmed who leads (Raft thesis, section 6.4).
"""

from collections import deque
from collections.abc import Callable

from quorumbook.node.consensus.peers.outbound import Outbound
from quorumbook.node.consensus.peers.peer_messages import ReadProbe, ReadProbed
from quorumbook.node.consensus.raft.peer_progress import Progress
from quorumbook.node.consensus.raft.raft_core import RaftCore
from quorumbook.node.consensus.raft.voters import Voters

Answer = Callable[[int | None], None]


class ReadIndex:
    """Collects read requests and confirms them in rounds.

    One round confirms all earlier requests.
    """

    def __init__(
        self,
        core: RaftCore,
        outbound: Outbound,
        peers: dict[int, Progress],
        voters: Voters | None = None,
    ) -> None:
        """Confirm `core`'s leadership with `peers`. Without `voters`, all of them vote."""
        self._core = core
        self._outbound = outbound
        self._peers = peers
        self._voters: Voters = voters or Voters(core.number, peers)
        self._number = 0
        """The newest round. It only grows, also across terms, so no old answer confirms a round."""
        self._term = 0
        """The term in which that round began."""
        self._asked: list[Answer] = []
        self._waiting: deque[tuple[int, int, Answer]] = deque()
        """(round, commit index, answer) of unconfirmed requests. Both numbers ascend."""

    def ask(self, answer: Answer) -> None:
        """Call `answer` with an index to read at, or with None if this node cannot provide one."""
        self._asked.append(answer)

    def start_round(self) -> None:
        """Send one probe for all current requests."""
        if not self._asked:
            return
        core, journal = self._core, self._core.journal
        commit = core.commit_index
        if not core.is_leader or journal.term_at(commit) != core.term:
            # Until it has committed an entry of its own term, a leader may not know everything that
            # was acknowledged.
            self.fail()
            return
        if self._waiting:
            assert self._term == core.term, "no request outlives its leader's term"
            assert self._waiting[-1][1] <= commit, "a later read sees no less than an earlier one"
        self._number += 1
        self._term = core.term
        self._waiting.extend((self._number, commit, answer) for answer in self._asked)
        self._asked = []
        for progress in self._peers.values():
            if progress.connected:
                self._outbound.send_now(progress.peer, ReadProbe(core.term, self._number))

    def receive_probe(self, peer: int, message: ReadProbe) -> None:
        """Confirm the leader's term, as a follower. That says nothing about entries on the disk."""
        assert message.term == self._core.term, "only the current term is confirmed"
        self._outbound.send_when_term_durable(peer, ReadProbed(message.term, message.number))

    def receive_answer(self, progress: Progress, message: ReadProbed) -> None:
        """Count a confirmation in the current term, unless its round has not begun."""
        assert message.term == self._core.term, "only confirmations of this term count"
        if message.number > self._number:
            return  # It would confirm later reads, without the peer having been asked.
        progress.read_number = max(progress.read_number, message.number)
        self.answer_confirmed()

    def answer_confirmed(self) -> None:
        """Answer the requests whose round a majority has confirmed."""
        needed = self._voters.majority - 1
        numbers = sorted(
            (other.read_number for other in self._voters.others if not other.recovering),
            reverse=True,
        )
        if len(numbers) < needed or self._term != self._core.term:
            return
        confirmed = numbers[needed - 1]
        assert confirmed <= self._number, "no round is confirmed before it has begun"
        while self._waiting and self._waiting[0][0] <= confirmed:
            _number, index, answer = self._waiting.popleft()
            assert self._core.is_leader, "only the leader answers reads"
            assert index <= self._core.commit_index, "a read sees only committed entries"
            answer(index)

    def fail(self) -> None:
        """Answer all requests with None: this node is not the leader, or cannot know."""
        answers = [*(answer for _number, _index, answer in self._waiting), *self._asked]
        self._waiting.clear()
        self._asked = []
        for answer in answers:
            answer(None)
