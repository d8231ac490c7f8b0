"""Planted bugs in the gateway: sessions, answers, feeds."""

from typing import Final

from quorumbook.chaos.mutants.mutant import Mutant

_NEW_STATES: Final = ("--faults", "disk-loss,isolate,bounce,kill,restart,client-reset")
"""Nodes that are sent a snapshot while clients hang on them."""
_LEFT_BEHIND: Final = ("--faults", "isolate,bounce,client-reset")
"""Nodes that are isolated for so long that they get a snapshot, with their readers."""
_RESUMED: Final = ("--faults", "client-reset")
"""Connections that end in the middle of a feed, which continues elsewhere."""
_DEPOSED: Final = ("--script", "deposed-leader")
"""A deposed leader that does not know it yet, and a client that asks it."""

GATEWAY: Final = (
    Mutant(
        "replies-to-another-session",
        "replies go to whoever speaks for the session before",
        "node/gateway/reply_router.py",
        "            taker = takers.get(session)\n",
        "            taker = takers.get(max(takers))\n",
        breaks=("exactly once",),
    ),
    Mutant(
        "answer-without-barrier",
        "a linearizable question is answered at once",
        "node/gateway/queries/queries.py",
        "                await self._leadership.read_barrier()\n",
        "                await asyncio.sleep(0)\n",
        breaks=("reads are linearizable",),
        options=_DEPOSED,
    ),
    Mutant(
        "read-without-quorum",
        "a leader takes its own word for it that it still leads",
        "node/consensus/raft/read_index.py",
        "        self._waiting.extend((self._number, commit, answer) for answer in self._asked)\n"
        "        self._asked = []\n",
        "        asked, self._asked = self._asked, []\n"
        "        for answer in asked:\n"
        "            answer(commit)\n",
        breaks=("reads are linearizable",),
        options=_DEPOSED,
    ),
    Mutant(
        "at-least-index-ignored",
        "a node that lags answers all the same",
        "node/gateway/queries/queries.py",
        "        if question.at_least_index > self._view.log_index or ",
        "        if question.at_least_index < 0 or ",
        breaks=("reads are linearizable",),
    ),
    Mutant(
        "answers-from-the-replaced-state",
        "after an installed snapshot questions are answered from the state before it",
        "node/assembly.py",
        "        self._view.replace(venue)\n",
        "",
        breaks=("reads are linearizable", "exactly once", "feeds are exact"),
        options=_NEW_STATES,
    ),
    Mutant(
        "feeds-outlive-the-state",
        "subscribers are not notified when a snapshot replaces the state",
        "node/assembly.py",
        "        self.gateway.state_replaced()\n",
        "",
        breaks=("feeds are exact",),
        options=_LEFT_BEHIND,
    ),
    Mutant(
        "past-with-a-hole",
        "events from before an installed snapshot are kept as if nothing were missing",
        "node/machine.py",
        "        self._events.restart(self.venue.log_index)\n",
        "",
        breaks=("feeds are exact",),
        options=_LEFT_BEHIND,
    ),
    Mutant(
        "feed-resumes-behind-the-group",
        "what is left of the entry in which a stream stopped is passed over",
        "node/gateway/feeds/replay.py",
        "        self._after = max(from_index - 1, 0) if self._is_single else from_index\n",
        "        self._after = from_index + (not self._is_single)\n",
        breaks=("feeds are exact",),
        options=_RESUMED,
    ),
    Mutant(
        "feed-goes-live-late",
        "between the past and the present of a feed a few milliseconds are missing",
        "node/gateway/feeds/replay.py",
        "        self._feeds.go_live(self._connection, self._key)\n",
        "        self._feeds.loop.call_later(\n"
        "            0.02, self._feeds.go_live, self._connection, self._key\n        )\n",
        breaks=("feeds are exact",),
        options=_RESUMED,
    ),
)
