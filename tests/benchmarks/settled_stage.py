"""The real engine under the newest rules, bound to a vault."""

from collections.abc import Iterator
from itertools import islice
from struct import Struct
from typing import Final

from quorumbook.cluster.runtime.chain.typed_data import entry_hash
from quorumbook.node.consensus.log_entry import build_entry
from quorumbook.node.domain import commands, terms
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis, default_limits
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.venue import Venue
from quorumbook.node.protocol.command_frames import CommandFrames
from quorumbook.node.protocol.encoding import encode_session_open
from tests.benchmarks.crowds import Crowd, Fill
from tests.support.commands.basic import Command
from tests.support.commands.frames import records_of
from tests.support.settlement.engine_exchange import EngineExchange

CHAIN: Final = 1
VAULT: Final = b"vault".ljust(20, b".")
_OPERATOR_KEY: Final = bytes(range(32))
_STAMP_NS: Final = 1_700_000_000_000_000_000
DEPOSIT_MICRO_USDC: Final = 10**12
_MANAGER: Final = 1
_TRADER: Final = 2
_REPLICAS: Final = (3, 4, 5)
"""Sessions, in the order in which they are opened."""
_MAJORITY: Final = _REPLICAS[:2]
_COMMANDS_A_GROUP: Final = 5_000
_ENTRIES_A_REPORT: Final = 64
_FILLS_A_GROUP: Final = 250
_GROUP_NS: Final = 50_000_000
"""The crowd makes 5,000 fills in a second of log time."""
PRICE: Final = 5_000
_PLACE: Final = Struct("<qihhqiiqihhq")
assert _PLACE.size == commands.PLACE_SIZE + commands.RECORD_FRAME


def owner(account: int) -> bytes:
    """Return the address that owns an account."""
    return account.to_bytes(20, "big")


def open_markets(out: CommandFrames, crowd: Crowd) -> None:
    """Write the commands that open a crowd's markets in a new venue."""
    for number in range(1, crowd.markets + 1):
        out.event_create(False, f"event {number}")
        out.market_create(number, 1, 0, 0, f"market {number}")
        out.lifecycle(commands.MARKET_OPEN, number, 0)


class _Replica(EngineExchange):
    """A settler's venue, with a session that is open already."""

    def __init__(self, stage: SettledVenue, session: int) -> None:
        self._stage, self._session, self._venue = stage, session, stage.venue
        self._key = stage.venue.state.sessions[session].key.number

    def _execute(self, command: Command) -> None:
        frame = command.frame(self._venue.state.sessions[self._session].next_sequence)
        self._stage._apply(records_of(self._session, frame))


class SettledVenue:
    """A venue with the default limits, a crowd's markets, and money in all of its accounts."""

    def __init__(self, crowd: Crowd, vault_version: int) -> None:
        """Open the markets and accounts, and bind a vault of this version."""
        genesis = Genesis(b"benchmark-vaults", 0, _OPERATOR_KEY, default_limits(), NEWEST_RULES)
        self.venue: Final = Venue(genesis)
        self._vault_version: Final = vault_version
        self._open_session(_OPERATOR_KEY)
        self._open_session(_OPERATOR_KEY)
        self._open_markets_and_accounts(crowd)
        self._bind()
        self._deposit(crowd.accounts)
        assert sum(self.venue.rejections) == 0

    @property
    def vault(self) -> Vault:
        """The engine's record of the vault."""
        vault = self.venue.state.vault
        assert vault is not None
        return vault

    @property
    def is_posted(self) -> bool:
        """Whether a majority has seen all changes on the chain."""
        vault = self.vault
        is_open = vault.changed or vault.sequence + 1 in vault.pieces
        return not is_open and vault.posted == vault.sequence

    def replica(self, number: int) -> EngineExchange:
        """Return the venue as settler 0, 1 or 2 sees it."""
        return _Replica(self, _REPLICAS[number])

    def make_fills(self, fills: Iterator[Fill], number: int, after_ns: int) -> None:
        """Make `number` fills in one group. No order may be rejected."""
        expected = self.venue.state.treasury.fills + number
        self._apply(self._orders(islice(fills, number)), after_ns)
        assert sum(self.venue.rejections) == 0
        assert self.venue.state.treasury.fills == expected

    def trade(self, fills: Iterator[Fill], number: int) -> list[bytes]:
        """Make `number` fills, and settle each batch at once; return the batches' payloads."""
        vault, payloads = self.vault, []
        for done in range(0, number, _FILLS_A_GROUP):
            first = vault.sequence + 1
            self.make_fills(fills, min(_FILLS_A_GROUP, number - done), _GROUP_NS)
            sealed = range(first, vault.sequence + 1)
            payloads += [vault.batches[sequence].payload.payload for sequence in sealed]
            self._settle(sealed)
        return payloads

    def _orders(self, fills: Iterator[Fill]) -> list[bytes]:
        sequence, records = self.venue.state.sessions[_TRADER].next_sequence, []
        for fill in fills:
            for account, intent in ((fill.buys_yes, terms.BUY_YES), (fill.buys_no, terms.BUY_NO)):
                head = (_TRADER, commands.PLACE_SIZE, commands.PLACE, 0, sequence)
                order = (account, fill.market, sequence, PRICE, intent, terms.GTC, fill.lots)
                records.append(_PLACE.pack(*head, *order))
                sequence += 1
        return records

    def _settle(self, sealed: range) -> None:
        if not sealed:
            return
        for session in _MAJORITY:
            out = self._frames(session)
            for sequence in sealed:
                digest = sequence.to_bytes(32, "big")
                out.batch_sign(sequence, digest, bytes(65), self._vault_version)
            out.vault_seen(sealed[-1], sealed[-1], sealed[-1])
            self._send(session, out)

    def _open_markets_and_accounts(self, crowd: Crowd) -> None:
        out = self._frames(_MANAGER)
        open_markets(out, crowd)
        for number in range(1, crowd.accounts + 1):
            identity = number.to_bytes(32, "big")
            out.account_open(terms.NET, identity[12:], identity)
        self._send(_MANAGER, out)

    def _bind(self) -> None:
        keys = [bytes([session]) * 32 for session in _REPLICAS]
        out = self._frames(_MANAGER)
        for key in keys:
            out.key_grant(terms.REPLICA, 0, key)
        out.vault_bind(CHAIN, VAULT, owner(1), self._vault_version)
        self._send(_MANAGER, out)
        for key in keys:
            self._open_session(key)

    def _deposit(self, accounts: int) -> None:
        """Have a majority report one deposit for each account, under the same number."""
        value = DEPOSIT_MICRO_USDC.to_bytes(32, "big")
        entries, last = [], bytes(32)
        for number in range(1, accounts + 1):
            entry = (number, terms.DEPOSITED, number, owner(number), value)
            last = entry_hash(last, *entry)
            entries.append((*entry, last))
        for first in range(0, accounts, _ENTRIES_A_REPORT):
            for session in _MAJORITY:
                out = self._frames(session)
                for seen in entries[first : first + _ENTRIES_A_REPORT]:
                    out.inbox_seen(*seen)
                self._send(session, out)

    def _open_session(self, key: bytes) -> None:
        self._apply([encode_session_open(key, 8_192, bytes(32), bytes(64))])

    def _frames(self, session: int) -> CommandFrames:
        return CommandFrames(self.venue.state.sessions[session].next_sequence)

    def _send(self, session: int, out: CommandFrames) -> None:
        records = records_of(session, out.take())
        for first in range(0, len(records), _COMMANDS_A_GROUP):
            self._apply(records[first : first + _COMMANDS_A_GROUP])

    def _apply(self, records: list[bytes], after_ns: int = 0) -> None:
        stamp_ns = max(self.venue.stamp_ns, _STAMP_NS) + after_ns
        self.venue.apply(self.venue.log_index + 1, build_entry(records, len(records), stamp_ns))
