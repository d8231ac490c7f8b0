"""Approvals that traders give to the brokers among the keys that the operator has granted."""

from random import Random

from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.node.domain import rights
from quorumbook.node.protocol.command_frames import CommandFrames

_HOUR_NS = 3_600 * 10**9


def approval_set(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Approve a key that may be a broker's. Tighten the approval soon, and end it."""
    broker = b"granted key".ljust(28, b".") + random.randint(1, 3).to_bytes(4, "big")
    expiry_ns = known.now_ns() + random.choice((10**9, _HOUR_NS))

    def follow(key: int) -> None:
        known.sequels.append(
            lambda out: out.approval_tighten(known.account, key, expiry_ns, 1, 1, ())
        )
        known.sequels.append(lambda out: out.approval_end(known.account, key))

    slot, own_account, amount = random.choice(((0, 0, 0), (0, 0, 0), (1, 1, 10_000)))
    if not own_account:
        known.learn(frames.next_sequence, follow)
    grant = (known.account, rights.TRADE, broker, expiry_ns, known.now_ns())
    frames.approval_set(*grant, slot, own_account, amount, _HOUR_NS, 10**9, 10**9, ())


def approval_end(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """End an approval that may not exist."""
    frames.approval_end(known.account, random.randint(1, 40))


def approval_tighten(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Tighten an approval that may not exist."""
    frames.approval_tighten(known.account, random.randint(1, 40), known.now_ns() + 10**9, 1, 1, ())
