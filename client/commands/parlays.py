"""Places parlays and cashes them out, and answers them as the house."""

from collections.abc import Iterable
from random import Random
from typing import Final

from quorumbook.client.arguments import check_fields, checked, rule_of
from quorumbook.client.commands.command_sender import CommandSender, SlotSender, Write
from quorumbook.client.commands.random_ids import id_source
from quorumbook.client.errors import ArgumentError, LegRejectedError, RejectedError
from quorumbook.client.parlay_legs import ParlayLeg, pack_legs
from quorumbook.client.replies import Reply
from quorumbook.client.units import Price, price_units
from quorumbook.node.domain.terms import MOST_PARLAY_LEGS, DeclineReason
from quorumbook.node.domain.units import MAX_PRICE, MIN_PRICE

_SLOT: Final = rule_of("slot", "int")


@checked
class Parlays:
    """Bets on several markets at once, since rules 7. Replies and errors are as for `OrderEntry`.

    A broker sends a bettor's bid or sale, and the house answers within five seconds. Both learn
    the outcome from `ParlayChanged`. If a leg causes a rejection, the error is a LegRejectedError.
    """

    def __init__(self, sender: CommandSender, random: Random | None = None) -> None:
        """Send with `sender`, and draw client order IDs from `random`."""
        self._sender = sender
        self._random = random or Random()  # noqa: S311 - the IDs are no secrets
        self._new_id = id_source(self._random)

    def in_slot(self, slot: int) -> Parlays:
        """Return these methods for a broker that acts under the owners' approvals in a slot."""
        _SLOT.check("slot", slot)
        return Parlays(SlotSender(self._sender, slot), self._random)

    async def place(
        self,
        legs: Iterable[ParlayLeg],
        price: Price,
        lots: int,
        *,
        client_order_id: int | None = None,
        accept_by_ns: int = 0,
        account: int | None = None,
    ) -> Reply:
        """Create a parlay of 2 to 8 legs, and bid for it; `result` is its number.

        Bid at least `parlay_price(legs)`. The stake, `price` times `lots`, is at least 1 USDC.
        """
        wanted = list(legs)
        if len(wanted) > MOST_PARLAY_LEGS:
            raise ArgumentError("the number of legs", len(wanted), f"2 to {MOST_PARLAY_LEGS}")
        for number, one in enumerate(wanted, 1):
            check_fields(one, ParlayLeg, f"leg {number}")
            if not MIN_PRICE <= one.price <= MAX_PRICE:
                allowed = f"{MIN_PRICE} to {MAX_PRICE}"
                raise ArgumentError(f"price of leg {number}", one.price, allowed)
        owner, name = self._sender.owner(account), self._name(client_order_id)
        terms = (owner, price_units(price), name, lots, accept_by_ns, pack_legs(wanted))
        return await self._execute(lambda frames: frames.parlay_place(*terms))

    async def cash_out(
        self,
        parlay: int,
        price: Price,
        *,
        client_order_id: int | None = None,
        accept_by_ns: int = 0,
        account: int | None = None,
    ) -> Reply:
        """Offer a whole parlay back to its house; `result` is the ID of the order."""
        owner, name = self._sender.owner(account), self._name(client_order_id)
        terms = (owner, parlay, name, price_units(price), accept_by_ns)
        return await self._execute(lambda frames: frames.parlay_cash_out(*terms))

    async def accept(self, parlay: int, order_id: int, *, account: int | None = None) -> Reply:
        """Fill a bid or a sale completely, at its price. `account` is that of the house."""
        terms = (self._sender.owner(account), parlay, order_id, self._new_id())
        return await self._execute(lambda frames: frames.parlay_accept(*terms))

    async def decline(
        self,
        parlay: int,
        order_id: int,
        reason: DeclineReason,
        leg: int = 0,
        *,
        account: int | None = None,
    ) -> Reply:
        """End a bid or a sale at once, as the house. `leg` is the market at fault, or 0."""
        terms = (self._sender.owner(account), parlay, order_id, reason, leg)
        return await self._execute(lambda frames: frames.parlay_decline(*terms))

    def _name(self, client_order_id: int | None) -> int:
        return self._new_id() if client_order_id is None else client_order_id

    async def _execute(self, write: Write) -> Reply:
        try:
            return await self._sender.execute(write)
        except RejectedError as error:
            if error.result and not error.wait_ns:
                facts = (error.code, error.sequence, error.log_index, error.result)
                raise LegRejectedError(*facts) from None
            raise
