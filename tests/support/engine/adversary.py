"""A thief with one key of a protected exchange, and what the owners have lost to it.

Commands are built from the schema, so a new command is tried without a change here.
"""

import struct
from dataclasses import dataclass
from functools import cache
from random import Random
from typing import Any, Final, NamedTuple

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import AccountMode, EventKind, Intent, Role, WithdrawalState
from quorumbook.node.schema.generator.layouts import Field, Layout, load
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.commands.approvals import BrokerApprove, InSlot, Terms
from tests.support.commands.vault import VaultBind
from tests.support.engine.protected_venue import KEYS, OPERATORS, ProtectedVenue
from tests.support.engine.vault_venue import REPLICAS
from tests.support.engine.venue_driver import SECOND_NS, VenueDriver, address_of, key_of

USDC: Final = 10**6
WHOLE: Final = 10_000
PERIOD_NS: Final = 3_600 * SECOND_NS
ACCOMPLICE: Final = 3
APPROVALS: Final = ((4, 0, 20 * USDC), (4, 7, 5 * USDC), (5, 0, 50 * USDC))
"""Owner, slot and budget. The owners 1 and 2 have approved nothing."""
OWNERS: Final = (1, 2, 4, 5)
ACCOUNTS: Final = (*OWNERS, 6)
"""The last is a subaccount of owner 5."""
TRADED: Final = (1, 2, 3)
"""The open markets. The last two are an exclusive event."""
CLOSED: Final = 4
OWN_ORDER: Final = 4_100
"""What each owner's own resting order costs with its fee, if it fills."""
NEW_KEYS: Final = tuple(bytes([number]) * 32 for number in range(1, 4))
"""Keys that the thief can sign for, should the exchange accept them."""
LAYOUTS: Final = [one for one in load().of_kind("commands") if one.definition.sender != "leader"]

_VALUES: Final[dict[str, tuple[int, ...]]] = {
    "account": (0, ACCOMPLICE, *ACCOUNTS, *ACCOUNTS),
    "to": (ACCOMPLICE, *ACCOUNTS),
    "market": (*TRADED, *TRADED, CLOSED, 5, 6),
    "event": (0, 1, 2, 2, 2),
    "subject": tuple(range(24)),
    "key": tuple(range(24)),
    "price": (0, 100, 5_000, 9_900, 9_900, WHOLE),
    "lots": (0, 1, 100, 1_000, 2_000, 50_000),
    "amount": (0, 1, 10 * USDC, 900 * USDC),
    "order_id": (*[0] * 10, *range(1, 40, 4)),
    "client_order_id": (1, 1, 1, 2, 3, 4),
    "new_client_order_id": tuple(range(10, 99)),
    "role": tuple(Role),
    "limit": (Limit.RESOLVER_QUORUM, Limit.CONVERSION_FEE_BPS, *Limit),
    "tick": (1, 100),
    "taker_bps": (0, 1_000),
    "slot": (0, 7),
    "times_in_force": (0b111110,),
    "window": (0, SECOND_NS, PERIOD_NS),
    "spend": (0, 0, 10**15),
    "order_value": (0, 10**15),
    "exposure": (10**15,),
    "flags": (0, 0, 1, 2),
    "group": (0,),
    "self_trade": (0,),
    "accept_by": (0,),
}
_SMALL: Final = (0, 1, 1, 2, 3, 4)


@dataclass(frozen=True)
class Drawn(c.Command):
    """A command of any type."""

    type_number: int
    content: bytes

    def frame(self, sequence: int) -> bytes:
        """Return the whole frame."""
        head = struct.pack("<ihhq", 16 + len(self.content), self.type_number, 0, sequence)
        return head + self.content


class Holdings(NamedTuple):
    """What an owner has at one time: cash with withdrawals, and (YES, NO) by market."""

    stamp_ns: int
    cash: int
    shares: dict[int, tuple[int, int]]


@cache
def exchange() -> VenueDriver:
    """Return a protected exchange whose owners have cash, shares, orders and approvals."""
    venue = ProtectedVenue(accounts=5, conversion_fee_bps=500)
    venue.execute(c.EventCreate(exclusive=EventKind.EXCLUSIVE))
    venue.apply_commands(c.MarketCreate(event, 1, 100, 100) for event in (2, 2, 1, 1))
    venue.execute(r.ScheduleAssign(1, venue.execute(r.ScheduleCreate(200, 100)).result))
    venue.apply_commands(c.MarketOpen(market) for market in (2, 3, CLOSED))
    sessions = {owner: venue.open_session(key_of(owner)) for owner in (*OWNERS, ACCOMPLICE)}
    for owner in OWNERS:
        for market in (*TRADED, CLOSED):
            ours, theirs = Intent.BUY_YES, Intent.BUY_NO
            if market in {2, 3} and owner % 2 == 0:
                ours, theirs = theirs, ours
            name = 100 * owner + market
            venue.execute(c.Place(ACCOMPLICE, market, theirs, 5_000, 8_000, name), sessions[3])
            venue.execute(c.Place(owner, market, ours, 5_000, 8_000, name), sessions[owner])
        venue.execute(c.Place(owner, 1, Intent.BUY_YES, 4_000, 1, 1), sessions[owner])
    venue.execute(a.SubaccountOpen(5, AccountMode.HOLD), sessions[5])
    venue.execute(a.Transfer(5, 6, 200 * USDC, 1), sessions[5])
    venue.execute(c.MarketClose(CLOSED))
    venue.protect()
    vault = VaultBind()
    for nonce, (owner, slot, budget) in enumerate(APPROVALS, start=1):
        terms = Terms(KEYS[Role.BROKER], nonce, slot, rights=3 - bool(slot), spend=budget)
        approval = BrokerApprove(address_of(owner), terms, 0, vault.chain_id, vault.vault)
        assert venue.apply_records([c.record(0, approval.frame(0))]).replies[0].code == Code.OK
    return venue


class Adversary:
    """Sends commands with a stolen key, with keys that it has obtained, and as an accomplice."""

    def __init__(self, role: Role) -> None:
        """Steal the key of a role from a copy of the exchange."""
        self.venue = exchange().restored()
        self.state: Any = self.venue.venue.state
        self.keys = {KEYS[role]: self.venue.open_session(KEYS[role], window=16)}
        self.accomplice = self.venue.open_session(key_of(ACCOMPLICE), window=16)
        self.deposits = self.state.treasury.deposits
        self.withdrawn = dict.fromkeys(OWNERS, 0)
        self.history = {owner: [self._holdings(owner)] for owner in OWNERS}
        self.names = 1_000

    def send(self, command: c.Command, slot: int = 0) -> None:
        """Send a command with each key of the thief, twice, as if to vote twice."""
        for session in list(self.keys.values()):
            sent = InSlot(slot, command) if slot else command
            if self._execute(sent, session) == Code.VOTES_MISSING:
                self._execute(sent, session)
        for key in NEW_KEYS:
            if key not in self.keys and self.venue.venue.key_by_public(key) is not None:
                code, session = self.venue.try_session(key, window=16)
                if code == Code.OK:
                    self.keys[key] = session

    def send_as_accomplice(self, command: c.Command) -> None:
        """Send a command with the accomplice's own key."""
        self._execute(command, self.accomplice)

    def next_name(self) -> int:
        """Return a client order id that is not in use."""
        self.names += 1
        return self.names

    def wait(self, span_ns: int) -> None:
        """Let time pass."""
        self.venue.apply_group(c.group([], self.state.stamp_ns + span_ns))
        self._check()

    def draw(self, layout: Layout, random: Random) -> c.Command:
        """Return a command whose fields name things that exist, most of the time."""
        body = b"".join(self._field(layout, field, random) for field in layout.fields)
        assert layout.definition.number is not None
        return Drawn(layout.definition.number, body)

    def _field(self, layout: Layout, field: Field, random: Random) -> bytes:
        if field.is_integer:
            soon = self.state.stamp_ns + random.choice((5 * SECOND_NS, 9 * PERIOD_NS))
            usual = (0, 0, soon) if field.python.endswith("_ns") else _SMALL
            values = _VALUES.get(field.name, usual)
            return int(random.choice(values)).to_bytes(field.size, "little")
        content = b""
        if field.name == "public_key" and layout.name == "ATTEST":
            content = random.choice(list(self.keys))  # The gateway verifies the signature.
        elif field.name in {"public_key", "broker"}:
            known = (*KEYS.values(), *OPERATORS, *REPLICAS, *map(key_of, OWNERS))
            content = random.choice(random.choice((NEW_KEYS, known)))
        elif field.name in {"owner", "address"}:
            content = address_of(random.choice((ACCOMPLICE, *OWNERS, 9)))
        elif field.name == "leg":
            leg = (random.choice(TRADED), 3_000, random.randint(1, 4), 0, 5_000, self.next_name())
            content = struct.pack("<iiiiqq", *leg)
        elif field.name in {"name", "outcomes"}:
            content = bytes([random.randint(1, 3)])
        return content.ljust(field.size, b"\0")

    def _execute(self, command: c.Command, session: int) -> Code:
        reply, applied = self.venue.try_execute(command, session)
        for fact in applied.facts:
            if fact.kind == "withdrawal" and fact.account in ACCOUNTS:
                sign = {WithdrawalState.REQUESTED: 1, WithdrawalState.REJECTED: -1}
                owner = self.state.owner(fact.account).number
                self.withdrawn[owner] += fact.lots * sign.get(WithdrawalState(fact.detail), 0)
        if applied.events:
            self._check()
        return reply.code

    def _holdings(self, owner: int) -> Holdings:
        """Withdrawals count as cash, because the vault pays them only to their owner."""
        cash, shares = self.withdrawn[owner], dict[int, tuple[int, int]]()
        for account in self.state.accounts[1:]:
            if self.state.owner(account.number).number == owner:
                cash += account.cash_free + account.cash_locked
                for market, held in account.positions.items():
                    yes, no = shares.get(market, (0, 0))
                    yes += held.yes_free + held.yes_locked
                    shares[market] = (yes, no + held.no_free + held.no_locked)
        return Holdings(self.state.stamp_ns, cash, shares)

    def _check(self) -> None:
        """Check each owner's loss in every span up to now that is at most one period long."""
        assert self.state.treasury.deposits == self.deposits, "a deposit that nobody has made"
        for owner, history in self.history.items():
            now = self._holdings(owner)
            if now[1:] == history[-1][1:]:
                continue
            history[-1] = history[-1]._replace(stamp_ns=now.stamp_ns)  # It held until now.
            approved = sum(budget for one, _, budget in APPROVALS if one == owner)
            for then in history:
                if now.stamp_ns - then.stamp_ns <= PERIOD_NS:
                    lost = loss(then, now)
                    assert lost <= approved + OWN_ORDER, f"owner {owner} has lost {lost / USDC}"
            history.append(now)


def loss(then: Holdings, now: Holdings) -> int:
    """Return what an owner has lost between two times, if the markets end as badly as can be."""
    yes, no = {}, {}
    for market in {*then.shares, *now.shares, *TRADED}:
        before, after = then.shares.get(market, (0, 0)), now.shares.get(market, (0, 0))
        yes[market], no[market] = before[0] - after[0], before[1] - after[1]
    lots = max(yes[2] + no[3], no[2] + yes[3])  # Exactly one of the exclusive event wins.
    lots += sum(max(yes[market], no[market]) for market in yes if market not in {2, 3})
    return then.cash - now.cash + lots * WHOLE
