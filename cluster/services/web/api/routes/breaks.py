"""Operations on a trader's own break from buying and depositing."""

import asyncio
from functools import partial
from typing import Final

import msgspec

from quorumbook.client import ClientError
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.runtime.venue.holdings import accounts_of_owner
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations, Quota
from quorumbook.cluster.services.web.transport.http.problems import UNKNOWN, Problem, invalid
from quorumbook.cluster.services.web.users.admission.breaks import READ_SECONDS

operations: Final = Operations("Who may trade")
_LONGEST_MS: Final = 5 * 366 * 86_400_000


class NewBreak(msgspec.Struct, forbid_unknown_fields=True):
    """When the break ends, at most five years from now."""

    ends_at: int


class Break(msgspec.Struct, frozen=True):
    """`ends_at` is null while there is no break."""

    ends_at: int | None


@operations.get("/v1/break", Access.READ, for_play_money=True)
async def get_break(call: Call) -> Break:
    """Get when the wallet's break ends."""
    admission = call.services.admission
    return Break(await admission.breaks.end_of(await admission.wallet_of(call.caller)) or None)


@operations.put("/v1/break", for_play_money=True)
async def take_break(call: Call, body: NewBreak) -> Break:
    """Take a break, or extend it. Nobody can shorten it. Needs a wallet's login.

    It cancels all open orders. Until its end, the wallet, its API keys and its agents cannot buy
    or deposit through the web APIs. They can still sell and withdraw.
    """
    wallet = call.caller.address
    if not (call.caller.session and wallet):
        raise Problem(403, "wallet_login_required", "only a wallet's login may do this")
    if not 0 < body.ends_at - now_ms() <= _LONGEST_MS:
        raise invalid("ends_at", "a break ends within the next five years; the time is in ms")
    call.use(Quota.ROWS)
    if await call.services.admission.breaks.take(wallet, body.ends_at) > body.ends_at:
        message = "your break ends later than that, and cannot be shortened"
        raise Problem(409, "break_is_longer", message, field="ends_at")
    if call.caller.account:
        await _cancel_orders(call)
        await asyncio.sleep(2 * READ_SECONDS)  # Until then, another process may take an order.
        await _cancel_orders(call)
    return Break(body.ends_at)


async def _cancel_orders(call: Call) -> None:
    exchange = call.services.exchange
    try:
        family = await accounts_of_owner(exchange.client, call.account)
        for account in {call.account, *(one.account for one in family)}:
            await exchange.trade(partial(exchange.orders_in(0).cancel_all, account=account))
    except ClientError as error:
        message = "your break has begun, but your orders may still be open: cancel them"
        raise Problem(504, "outcome_unknown", message, status=UNKNOWN) from error
