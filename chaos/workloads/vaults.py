"""Workloads of settlers' reports about a simulated vault, whose inbox is the same for all.

Entry 1 and those after it are the traders' first deposits, in order; later ones are drawn from
their index. Now and then a replica lies, or speaks of what is not there.
"""

from functools import lru_cache
from hashlib import sha256
from random import Random
from typing import Final, NamedTuple

from quorumbook.chaos.workloads.knowledge import Knowledge
from quorumbook.client.wallet import Wallet
from quorumbook.node.domain import terms
from quorumbook.node.protocol.command_frames import CommandFrames

CHAIN: Final = 412_346
VAULT: Final = b"simulated vault".ljust(20, b".")
FIRST_DEPOSIT: Final = 60_000_000
SETTLERS: Final = (21, 22, 23)
"""The numbers of the clients that stand for replicas' settlers, where a vault is bound."""


@lru_cache(maxsize=64)
def wallet_of(trader: int) -> Wallet:
    """Return the wallet that owns a trader's account."""
    return Wallet(trader.to_bytes(32, "big"))


def address_of(trader: int) -> bytes:
    """Return a trader's address."""
    return wallet_of(trader).address


FEE_OWNER: Final = address_of(1)
"""So the vault numbers the traders as the venue does."""


class Entry(NamedTuple):
    """An entry of the inbox, in the order of INBOX_SEEN's fields."""

    number: int
    kind: int
    holder: int
    owner: bytes
    value: bytes
    hash: bytes


def entry_at(number: int, traders: int) -> Entry:
    """Return the entry with this index."""
    digest = sha256(number.to_bytes(8, "big")).digest()
    trader, kind, value = number, terms.DEPOSITED, FIRST_DEPOSIT.to_bytes(32, "big")
    if number > traders:
        drawn = Random(number)
        trader = drawn.randint(1, traders)
        kind = drawn.choice((terms.DEPOSITED, terms.DEPOSITED, terms.DEPOSITED, terms.KEY_BOUND,
                             terms.EXIT_REQUESTED))  # fmt: skip
        value = {terms.KEY_BOUND: digest, terms.EXIT_REQUESTED: bytes(32)}.get(kind, value)
    return Entry(number, kind, trader, address_of(trader), value, digest)


def bind(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Bind the vault."""
    del random, known
    bind_vault(frames, [])


def bind_vault(frames: CommandFrames, keys: list[bytes], code: tuple[int, int] = (0, 0)) -> None:
    """Bind a vault of a version and revision: the operator's deposits are rejected from now on."""
    frames.vault_bind(CHAIN, VAULT, FEE_OWNER, *code)
    for key in keys:
        frames.key_grant(terms.REPLICA, 0, key)


def cross(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Buy either side at one price for any trader, so that batches have positions to net."""
    _cross(frames, random, known, random.randint(1, known.accounts))


def cross_for_itself(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Do the same for the sender's account."""
    _cross(frames, random, known, known.account)


def _cross(frames: CommandFrames, random: Random, known: Knowledge, account: int) -> None:
    market = random.randint(1, known.markets)
    intent, lots = random.choice((terms.BUY_YES, terms.BUY_NO)), random.randint(1, 3)
    frames.place(account, market, known.new_client_order_id(), 5_000, intent, terms.GTC, lots)


def see_entry(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Report one of the next inbox entries."""
    known.learn(frames.next_sequence, known.note_cursor)
    entry = entry_at(known.inbox_cursor + random.choice((1, 1, 1, 2, 3)), known.accounts)
    if random.random() < 0.03:
        entry = entry._replace(value=(1).to_bytes(32, "big"))
    frames.inbox_seen(*entry)


def sign_batch(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Sign the next batch, if it is there; now and then another digest than the others do."""
    batch = known.batches + random.choice((0, 1, 1))
    known.learn(frames.next_sequence, lambda _signatures: known.note_batch(batch))
    digest = sha256(batch.to_bytes(8, "big")).digest()
    if random.random() < 0.05:
        digest = bytes(32)
    frames.batch_sign(batch, digest, digest + digest + b"\x1b")


def see_progress(frames: CommandFrames, random: Random, known: Knowledge) -> None:
    """Report that some of the signed batches are on the chain."""
    posted = known.batches - random.choice((0, 0, 1)) * (known.batches > 0)
    safe = random.randint(posted // 2, posted)
    frames.vault_seen(posted, safe, random.randint(safe // 2, safe))
