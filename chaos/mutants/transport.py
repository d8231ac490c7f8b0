"""Planted bugs in the connections and messages between nodes."""

from typing import Final

from quorumbook.chaos.mutants.mutant import Mutant

TRANSPORT: Final = (
    Mutant(
        "half-a-frame-lost",
        "what was read of the next frame is thrown away with the frames before it",
        "node/consensus/peers/peer_wire.py",
        "            del buffer[:start]\n",
        "            buffer.clear()\n",
        breaks=("peers are understood",),
    ),
    Mutant(
        "altered-length-waited-for",
        "a length that a bad line has made longer swallows everything after it",
        "node/consensus/peers/peer_wire.py",
        "        if buffer[start:body_start] != frame_header(size):\n",
        "        if not body_start:\n",
        breaks=("everything ends",),
        options=("--faults", "forgery,disk-loss,kill,restart,isolate"),
    ),
    Mutant(
        "frame-counter-per-node",
        "the sender's counter is not moved on: a repeated frame cannot be detected",
        "node/consensus/peers/peer_wire.py",
        "        self._sent += 1\n",
        "",
        breaks=("peers are understood",),
    ),
    Mutant(
        "in-flight-not-rewound",
        "bytes that were in flight on a lost connection count for ever",
        "node/consensus/raft/peer_progress.py",
        "        self.in_flight.clear()\n        self.in_flight_bytes = 0\n",
        "        self.in_flight.clear()\n",
        breaks=("everything ends", "no node contradicts itself"),
        options=("--faults", "reset,flap,one-way,slow-disk", "--seconds", "6"),
    ),
    Mutant(
        "slow-entries-sent-again",
        "entries without an answer are sent again, while the first copy is on its way",
        "node/consensus/raft/log_replication.py",
        "            progress.slow_until = now + self._timing.slow_link_memory\n",
        "            progress.rewind(progress.match_index + 1)\n",
        breaks=("entries are sent once",),
        options=("--script", "slow-links"),
    ),
    Mutant(
        "long-message-is-silence",
        "a follower hears its leader only when a message is complete",
        "node/consensus/replica.py",
        "                self.guard.receive_part(peer)\n",
        "                del peer\n",
        breaks=("slow links keep their leader",),
        options=("--script", "slow-links"),
    ),
    Mutant(
        "transfer-outlives-its-connection",
        "a snapshot's answer that was lost with a connection is waited for on the next one",
        "node/consensus/raft/raft_guard.py",
        "        self.sender.cancel(progress)\n        self.receiver.disconnect(peer)\n",
        "        self.receiver.disconnect(peer)\n",
        breaks=("everything ends",),
        options=("--faults", "disk-loss,isolate,bounce,kill,restart,reset,flap"),
    ),
    Mutant(
        "stale-connection-speaks-for-its-peer",
        "when an old connection ends, the new one of the same peer is forgotten",
        "node/consensus/peers/peer_transport.py",
        "        if self.is_current(connection):\n            assert connection.peer is not None\n",
        "        if connection.peer in self._connections:\n"
        "            assert connection.peer is not None\n",
        breaks=("everything ends",),
    ),
    Mutant(
        "success-told-for-a-conflicting-log",
        "a follower says yes to entries that do not fit after its own",
        "node/consensus/raft/log_matching.py",
        "            return False, wanted\n",
        "            return True, wanted\n",
        breaks=("durable on a quorum", "everything ends", "no node contradicts itself"),
        options=("--faults", "isolate-leader,bounce,kill-leader,restart,reset"),
    ),
    Mutant(
        "stale-votes-count",
        "a vote for an older candidacy counts for the one under way",
        "node/consensus/raft/election.py",
        "!= CANDIDATE or term != self._core.term:",
        "!= CANDIDATE:",
        breaks=("one leader a term", "leaders are elected"),
        options=("--script", "stale-vote"),
    ),
)
