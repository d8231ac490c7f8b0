"""Operations that exchange shares and cash without a trade: split, merge and convert."""

from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.serving.operations import Call, Operations
from quorumbook.cluster.services.web.api.trading.acting import act_once
from quorumbook.cluster.services.web.transport.http.problems import invalid, not_found
from quorumbook.cluster.services.web.views.amounts import SHARES_PLACES, Amount, money_text
from quorumbook.cluster.services.web.views.order_views import Number, read_units
from quorumbook.node.domain.identifiers import OUTCOMES_SIZE
from quorumbook.node.domain.units import PRICE_SCALE

operations: Final = Operations("Shares", takes_budget_keys=True)


class SharesRequest(msgspec.Struct, forbid_unknown_fields=True):
    """How many shares of each outcome."""

    shares: Amount


class ConvertRequest(msgspec.Struct, forbid_unknown_fields=True):
    """The markets whose NO is converted, and how many shares of each."""

    markets: Annotated[list[Number], Meta(min_length=1, max_length=8 * OUTCOMES_SIZE)]
    shares: Amount


class Exchanged(msgspec.Struct, frozen=True):
    """A split, merge or conversion that is done. `cash` is the change of the account's USDC."""

    log_index: int
    cash: str
    status: str = "accepted"
    repeated: bool = False


@operations.post("/v1/markets/{market:int}/split", shares_answer=True, for_play_money=True)
async def split_shares(call: Call, body: SharesRequest) -> Exchanged:
    """Split USDC into pairs of YES and NO, at 1 USDC a pair.

    Only an account in the mode `hold` keeps pairs.
    """
    market, lots = call.path["market"], _lots(body.shares)
    reply = await act_once(
        call,
        lambda orders: orders.split(market, lots, account=call.account),
        f"split {body.shares} in market {market}",
        opens_position=True,
    )
    return Exchanged(reply.log_index, money_text(-PRICE_SCALE * lots))


@operations.post("/v1/markets/{market:int}/merge", shares_answer=True, for_play_money=True)
async def merge_shares(call: Call, body: SharesRequest) -> Exchanged:
    """Merge pairs of YES and NO into USDC, at 1 USDC a pair."""
    market, lots = call.path["market"], _lots(body.shares)
    reply = await act_once(
        call,
        lambda orders: orders.merge(market, lots, account=call.account),
        f"merge {body.shares} in market {market}",
    )
    return Exchanged(reply.log_index, money_text(PRICE_SCALE * lots))


@operations.post("/v1/events/{event:int}/convert", shares_answer=True, for_play_money=True)
async def convert_shares(call: Call, body: ConvertRequest) -> Exchanged:
    """Convert NO of some markets of an exclusive event into USDC and YES of all others.

    A share of NO in each of m markets pays m - 1 USDC, less the exchange's conversion fee.
    """
    event, lots = call.path["event"], _lots(body.shares)
    ordinals = await _ordinals(call, event, body.markets)
    reply = await act_once(
        call,
        lambda orders: orders.convert(event, lots, ordinals, account=call.account),
        f"convert {body.shares} in event {event}",
        opens_position=True,
    )
    return Exchanged(reply.log_index, money_text(reply.result))


@operations.post("/v1/events/{event:int}/merge", shares_answer=True, for_play_money=True)
async def merge_outcomes(call: Call, body: SharesRequest) -> Exchanged:
    """Merge YES of all markets of an exclusive event into USDC, at 1 USDC a set."""
    event, lots = call.path["event"], _lots(body.shares)
    reply = await act_once(
        call,
        lambda orders: orders.merge_outcomes(event, lots, account=call.account),
        f"merge {body.shares} in event {event}",
    )
    return Exchanged(reply.log_index, money_text(PRICE_SCALE * lots))


def _lots(shares: str) -> int:
    return read_units("shares", shares, SHARES_PLACES)


async def _ordinals(call: Call, event: int, markets: list[int]) -> list[int]:
    """Return the places of markets in their event, by which the exchange knows them."""
    known = call.services.markets
    await known.load_events([event])
    if event not in known.events:
        raise not_found("event")
    places = {market: place for place, market in enumerate(known.of_event[event])}
    for market in markets:
        if market not in places:
            raise invalid("markets", f"market {market} is not in event {event}")
    if len(set(markets)) < len(markets):
        raise invalid("markets", "name each market once")
    return [places[one] for one in markets]
