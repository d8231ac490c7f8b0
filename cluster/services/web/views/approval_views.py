"""Approvals as the API reads and writes them."""

from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client.approvals import ApprovalTerms
from quorumbook.client.record_types.owner_records import ApprovalRecord
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.transport.http.problems import invalid
from quorumbook.cluster.services.web.views.amounts import MONEY_PLACES, Amount, money_text
from quorumbook.cluster.services.web.views.order_views import Outcome, read_units
from quorumbook.node.domain.commands import EVENT_ENTRY, MAX_SLOT
from quorumbook.node.domain.units import MAX_SUPPLY, NANOSECONDS_PER_SECOND
from quorumbook.node.wallet.approval import ENTRIES

DEFAULT_DAYS: Final = 90
_DAY_SECONDS: Final = 86_400
_MS: Final = 1_000_000
Slot = Annotated[int, Meta(ge=0, le=MAX_SLOT)]
_Time = Annotated[int, Meta(ge=1, le=1 << 42)]
_Numbers = Annotated[list[Annotated[int, Meta(ge=1, lt=EVENT_ENTRY)]], Meta(max_length=ENTRIES)]


class ApprovalRequest(msgspec.Struct, forbid_unknown_fields=True):
    """What this server may do for the account.

    `budget` is the most that its orders may cost within any period. Slot 0 is for the page and for
    ordinary API keys; `new` takes a free slot, for API keys with a budget of their own. With
    `deposit`, that slot gets a subaccount, and the amount is moved there once. Without `markets`
    and `events`, all are allowed. By default it expires in 90 days, and slot 0 may withdraw.
    """

    budget: Amount
    period_seconds: Annotated[int, Meta(ge=1, le=366 * _DAY_SECONDS)] = _DAY_SECONDS
    expires_at: _Time | None = None
    max_order: Amount | None = None
    markets: _Numbers = msgspec.field(default_factory=list)
    events: _Numbers = msgspec.field(default_factory=list)
    slot: Slot | Literal["new"] = 0
    deposit: Amount | None = None
    may_withdraw: bool | None = None

    def terms(self, broker: bytes, slot: int, *, has_own_account: bool) -> ApprovalTerms:
        """Return the terms for the exchange. Raises Problem."""
        has_own_account = has_own_account or self.deposit is not None
        if has_own_account and not slot:
            raise invalid("slot", 'a subaccount needs a slot above 0, or "new"')
        if self.may_withdraw and slot:
            raise invalid("may_withdraw", "only slot 0 withdraws")
        return ApprovalTerms(
            broker=broker,
            spend=_money("budget", self.budget),
            expiry_ns=_expiry_ns(self.expires_at or now_ms() + DEFAULT_DAYS * _DAY_SECONDS * 1_000),
            window_ns=self.period_seconds * NANOSECONDS_PER_SECOND,
            order_value=_money("max_order", self.max_order) if self.max_order else MAX_SUPPLY,
            slot=slot,
            allowed=_entries(self.markets, self.events),
            may_withdraw=not slot and self.may_withdraw is not False,
            has_own_account=has_own_account,
            amount=_money("deposit", self.deposit or "0"),
        )


class Tightening(msgspec.Struct, forbid_unknown_fields=True):
    """Lower limits. What is left out stays. `markets` and `events` together are the new list."""

    budget: Amount | None = None
    max_order: Amount | None = None
    expires_at: _Time | None = None
    markets: _Numbers | None = None
    events: _Numbers | None = None

    def limits(self, old: ApprovalRecord) -> dict[str, Any]:
        """Return the arguments of `tighten_approval`. Raises Problem."""
        if self == Tightening():
            raise invalid("budget", "name a limit to lower")
        keeps_list = self.markets is None and self.events is None
        return {
            "spend": _money("budget", self.budget) if self.budget else old.spend,
            "order_value": _money("max_order", self.max_order)
            if self.max_order
            else old.order_value,
            "expiry_ns": _expiry_ns(self.expires_at) if self.expires_at else old.expiry_ns,
            "allowed": old.allowed
            if keeps_list
            else _entries(self.markets or [], self.events or []),
        }


class AgentHolding(msgspec.Struct, frozen=True):
    """An agent's shares of one side of a market, and what they count as."""

    market: int
    outcome: Outcome
    shares: str
    value: str


class Subaccount(msgspec.Struct, frozen=True):
    """The money of an approval's own subaccount.

    `result` is cash, the value of its shares and what has returned, less what was deposited.
    Shares count as what other owners bid for them, or as what a proposed result pays.
    `shares_without_bid` count as 0. `name` is the label of its newest key, also of a revoked one.
    `holdings` leaves parlays out.
    """

    deposited: str
    returned: str
    cash: str
    positions_value: str
    result: str
    shares_without_bid: str = "0"
    name: str = ""
    holdings: tuple[AgentHolding, ...] = ()


class KeyName(msgspec.Struct, frozen=True):
    """An API key that trades under an approval."""

    id: str
    label: str


class Approval(msgspec.Struct, frozen=True):
    """What the owner has allowed, and what is left of it. `reserved` is what open orders count.

    The state `other_broker` means that it names a key that this server does not have. Slot 0 is not
    `enforced` for orders until the exchange is protected. With `spares_owner`, its orders never
    cancel those of the owner's other keys, whatever their `self_trade` is.
    """

    slot: int
    account: int
    state: Literal["active", "ended", "other_broker"]
    enforced: bool
    budget: str
    period_seconds: int
    max_order: str | None
    spent: str
    reserved: str
    remaining: str
    markets: list[int]
    events: list[int]
    may_withdraw: bool
    expires_at: int
    subaccount: Subaccount | None
    keys: list[KeyName]
    spares_owner: bool = False


def approval_view(
    one: ApprovalRecord,
    broker: bytes,
    subaccount: Subaccount | None,
    keys: list[KeyName],
    *,
    is_protected: bool,
) -> Approval:
    """Return an approval as the server with the key `broker` shows it."""
    return Approval(
        slot=one.slot,
        account=one.account,
        state="ended" if one.has_ended else "active" if one.broker == broker else "other_broker",
        enforced=is_protected or one.slot > 0,
        budget=money_text(one.spend),
        period_seconds=one.window_ns // NANOSECONDS_PER_SECOND,
        max_order=money_text(one.order_value) if one.order_value < MAX_SUPPLY else None,
        spent=money_text(one.spent),
        reserved=money_text(one.reserved),
        remaining=money_text(one.remaining),
        markets=[entry for entry in one.allowed if entry < EVENT_ENTRY],
        events=[entry - EVENT_ENTRY for entry in one.allowed if entry >= EVENT_ENTRY],
        may_withdraw=one.may_withdraw,
        expires_at=one.expiry_ns // _MS,
        subaccount=subaccount,
        keys=keys,
        spares_owner=one.slot > 0,
    )


def _money(field: str, text: str) -> int:
    amount = read_units(field, text, MONEY_PLACES)
    if amount > MAX_SUPPLY:
        raise invalid(field, f"the most is {money_text(MAX_SUPPLY)}")
    return amount


def _expiry_ns(expires_at: int) -> int:
    if expires_at <= now_ms():
        raise invalid("expires_at", "this time has passed; it is in milliseconds since 1970")
    return expires_at * _MS


def _entries(markets: list[int], events: list[int]) -> tuple[int, ...]:
    entries = tuple(dict.fromkeys([*markets, *(one | EVENT_ENTRY for one in events)]))
    if len(entries) > ENTRIES:
        raise invalid("markets", f"an approval names at most {ENTRIES} markets and events together")
    return entries
