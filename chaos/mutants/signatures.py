"""Planted bugs in the defences against a thief on one node."""

from typing import Final

from quorumbook.chaos.mutants.mutant import Mutant

_COMMANDS: Final = ("signed commands were sent",)
_TIMES: Final = ("signed times are true",)
_STATES: Final = ("signed states are true",)
_HISTORY: Final = ("one history is signed",)
_WRITES: Final = "node/engine/authority/signed_writes.py"
_RULES: Final = "node/confirmation/history.py"
_STATEMENT: Final = "node/confirmation/statement.py"
_ANY_LIE: Final = ("--signed", "--liar", "--vault", "1", "--seconds", "0.6")
"""With that vault, any command may seal a batch, so a theft is signed within a short run."""
_FORKS: Final = "false-statements,fork,swapped-history,rewritten-log,false-answers"
_TWO_HISTORIES: Final = (*_ANY_LIE, "--faults", _FORKS)
_LATE_OF_FIVE: Final = (*_ANY_LIE, "--nodes", "5", "--faults", "late-commit,late-snapshot")

SIGNED_WRITES: Final = (
    Mutant(
        "signature-not-verified",
        "any 64 bytes count as the signature of a write",
        _WRITES,
        "return Code.OK if is_signed else Code.SIGNATURE_INVALID",
        "return Code.OK",
        breaks=_COMMANDS,
        options=_ANY_LIE,
    ),
    Mutant(
        "unsigned-command-executed",
        "a command outside any signed write is executed",
        "node/engine/venue.py",
        "            if read_i64_le(entry, offset) & 0xFFFFFFFF == 0:\n",
        "            if length > 0:\n",
        breaks=_COMMANDS,
        options=_ANY_LIE,
    ),
    Mutant(
        "previous-write-not-compared",
        "the signature of a write counts for any write before it",
        _WRITES,
        "return session == write.session and previous == write.hash",
        "return session == write.session",
        breaks=_COMMANDS,
        options=_ANY_LIE,
    ),
    Mutant(
        "write-for-any-session",
        "a write is executed in another session than the one that it names",
        _WRITES,
        "if not is_whole or read_i64_le(entry, offset) & 0xFFFFFFFF != session:",
        "if not is_whole:",
        breaks=_COMMANDS,
        options=_ANY_LIE,
    ),
    Mutant(
        "write-never-expires",
        "a leader may keep a write for as long as it likes",
        _WRITES,
        "return Code.OK if is_timely else Code.WRITE_EXPIRED",
        "return Code.OK",
        breaks=_COMMANDS,
        options=_ANY_LIE,
    ),
    Mutant(
        "other-shard-uses-sequence",
        "a wrong shard or rules number in an entry uses up the sequence numbers of its commands",
        "node/engine/venue.py",
        "        if state.signing.since_index == 0:\n",
        "        if state.signing.since_index == 0 or not current:\n",
        breaks=_COMMANDS,
        options=_ANY_LIE,
    ),
    Mutant(
        "wallet-not-verified",
        "the engine believes the leader that a wallet has signed a key",
        _WRITES,
        "is_well_formed(frame) and is_authorised(frame)",
        "is_well_formed(frame)",
        breaks=_COMMANDS,
        options=_ANY_LIE,
    ),
)
CONFIRMATIONS: Final = (
    Mutant(
        "settler-does-not-wait",
        "a settler signs what its node has applied, confirmed or not",
        "cluster/services/settlement/settler/confirmation_wait.py",
        "if found.required and found.confirmed_index < record.log_index:",
        "if not found.required:",
        breaks=_HISTORY,
        options=_TWO_HISTORIES,
    ),
    Mutant(
        "leader-asked-for-confirmation",
        "a settler asks the leader, not its own node, how much is confirmed",
        "cluster/services/settlement/settler/venue_client.py",
        "await self._questions.vault.confirmation()",
        "await (await self._commands()).vault.confirmation()",
        breaks=_HISTORY,
        options=_TWO_HISTORIES,
    ),
    Mutant(
        "majority-confirms",
        "a majority of statements is enough, so the liar completes two",
        _STATEMENT,
        "return max(1, min(replicas, (replicas + 3) // 2))",
        "return replicas // 2 + 1",
        breaks=_HISTORY,
        options=_TWO_HISTORIES,
    ),
    Mutant(
        "statement-not-verified",
        "a statement counts for the key that it names, whoever has signed it",
        _STATEMENT,
        "        VerifyKey(replica).verify(_DOMAIN + genesis_hash + body, signature)\n",
        "        VerifyKey(replica)\n",
        breaks=_HISTORY,
        options=_TWO_HISTORIES,
    ),
    Mutant(
        "statement-of-any-history",
        "a statement counts by its index, whatever its digest is",
        _RULES,
        "if (is_usable and self._has(point, key)) or point in (self.vouched, *self.recent):",
        "if is_usable and point.log_index <= self.tip.log_index:",
        breaks=_HISTORY,
        options=_TWO_HISTORIES,
    ),
    Mutant(
        "statement-forgotten",
        "after a restart, a node states another history than before",
        _RULES,
        "self.continues = point == self.vouched\n",
        "self.continues = True\n",
        breaks=_HISTORY,
        options=_TWO_HISTORIES,
    ),
    Mutant(
        "history-swapped",
        "after a leader's snapshot, a node gives up the history that it has stated",
        _RULES,
        "witnesses = [one for one in later if own.digest in one.included]",
        "witnesses = later",
        breaks=_HISTORY,
        options=_TWO_HISTORIES,
    ),
    Mutant(
        "batch-from-the-leader",
        "a settler reads batches from the leader, not from its own node",
        "cluster/services/settlement/settler/venue_client.py",
        "await self._questions.vault.batch(sequence)",
        "await (await self._commands()).vault.batch(sequence)",
        breaks=_STATES,
        options=_TWO_HISTORIES,
    ),
    Mutant(
        "snapshot-of-one-replica",
        "a snapshot is installed on the word of its sender",
        "node/confirmation/snapshot_check.py",
        "if count < WITNESSES:",
        "if count < 1:",
        breaks=_STATES,
        options=_ANY_LIE,
    ),
    Mutant(
        "early-entry-taken",
        "a follower takes entries from the future, and a node counts them as in time",
        "node/confirmation/lateness.py",
        "TIME_LIMIT_NS: Final = 5_000_000_000",
        "TIME_LIMIT_NS: Final = 50_000_000_000",
        breaks=_TIMES,
        options=_ANY_LIE,
    ),
    Mutant(
        "late-entry-stated",
        "a node states entries that it has applied late",
        "node/confirmation/lateness.py",
        "if late_ns <= TIME_LIMIT_NS:",
        "if late_ns <= 1 << 62:",
        breaks=_TIMES,
        options=_ANY_LIE,
    ),
    Mutant(
        "late-limit-for-each-node",
        "each node uses the whole limit on late fills, so the liar gets it several times",
        "node/confirmation/late_entries.py",
        "return limit // max(1, replicas - 1)",
        "return limit",
        breaks=_TIMES,
        options=(*_ANY_LIE, "--faults", "late-again"),
    ),
    Mutant(
        "late-snapshot-stated",
        "a node vouches for a leader's snapshot at once, although its entries may have been late",
        _RULES,
        "        self._begin(tip, snapshot)\n\n    def took_snapshot",
        "        self._begin(tip, snapshot)\n        self._vouch(tip)\n\n    def took_snapshot",
        breaks=_TIMES,
        options=_LATE_OF_FIVE,
    ),
    Mutant(
        "two-witnesses-of-five",
        "a late node follows two of five replicas, so the liar needs one node that was in time",
        _STATEMENT,
        "return replicas - quorum_of(replicas) + WITNESSES",
        "return WITNESSES",
        breaks=_TIMES,
        options=_LATE_OF_FIVE,
    ),
)
