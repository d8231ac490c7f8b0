"""Logins, balances and positions of Forkast's client."""

from collections.abc import Iterator
from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.adapters.forkast.access import make_token
from quorumbook.cluster.services.web.api.adapters.forkast.markets import Status
from quorumbook.cluster.services.web.api.routes.account import Position, read_positions
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.exchange.venue.tokens import outcome_of, token_of
from quorumbook.cluster.services.web.transport.fairness.long_work import parts_of
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid
from quorumbook.cluster.services.web.users.login.exchange_orders import signer_of
from quorumbook.cluster.services.web.users.login.forkast_texts import TEXTS, check_text
from quorumbook.cluster.services.web.users.login.wallet_login import read_address, text_digest
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text
from quorumbook.cluster.services.web.views.order_views import Number, Outcome
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.units import PRICE_SCALE

operations: Final = Operations("Forkast: accounts")
GREETING: Final = "Log in to "
_NUMBERS: Final = {"": 1} | {str(number): number for number in TEXTS}
Signature = Annotated[str, Meta(pattern="^(0x)?[0-9a-fA-F]{130}$")]


class LoginBody(msgspec.Struct):
    """A text with the address of this server, signed by a wallet."""

    address: str
    signature: Signature
    message: str


class LoginAnswer(msgspec.Struct, frozen=True, rename="camel"):
    """What the client sends with each request from now on."""

    access_token: str
    wallet_salt: str = "0"


class PositionsQuery(msgspec.Struct, frozen=True, rename="camel"):
    """Which page. Only ACTIVE markets have positions: winnings are paid out by themselves."""

    market_status: Status = "ACTIVE"
    page: Annotated[int, Meta(ge=1)] = 1
    limit: Annotated[int, Meta(ge=1, le=100)] = 100
    user_id: Number | None = None
    sort_by: Literal["current"] = "current"
    """What the shares are worth now."""
    sort_direction: Literal["ASC", "DESC"] = "DESC"


class PositionRow(msgspec.Struct, frozen=True, rename="camel"):
    """Shares of one outcome."""

    market_id: int
    event_id: int
    market_title: str
    outcome_id: int
    outcome_title: str
    outcome_type: int
    token_id: str
    amount: str
    locked_amount: str
    average_price: str | None


class PositionRows(msgspec.Struct, frozen=True):
    """Positions of one page."""

    data: list[PositionRow]


@operations.post("/forkast/v1/auth", Access.PUBLIC)
async def log_in(call: Call, body: LoginBody) -> LoginAnswer:
    """Log a wallet in.

    The client always signs the same text. So the text must name this server: nobody can use here
    what a wallet has signed for another one. After a revocation, the text ends with a number.
    """
    address, url = read_address(body.address), call.services.settings.url
    greeting, _, written = body.message.partition(" #")
    said, number = greeting.removeprefix(GREETING).rstrip("/").lower(), _NUMBERS.get(written)
    is_ours = greeting.startswith(GREETING) and said in call.services.settings.public_origins
    if not is_ours or number is None:
        raise Problem(
            401,
            "message_invalid",
            f'sign the text "{GREETING}{url}": it is PUBLIC_MESSAGE_SIGN in the client\'s settings',
            field="message",
        )
    signature = bytes.fromhex(body.signature.removeprefix("0x"))
    if signer_of(text_digest(body.message), signature) != address:
        raise Problem(401, "signature_invalid", "this wallet has not signed the message")
    services = call.services
    await services.owners.current()
    if await services.owners.account_of(address):
        await check_text(services.permissions, address, number)
    return LoginAnswer(make_token(services.key, address, services.owners.cluster, number))


@operations.get("/forkast/v1/user/profile", Access.READ)
async def get_profile(call: Call) -> dict[str, Any]:
    """Get who is logged in. The wallet needs no proxy, so it is its own."""
    address = checksummed(call.caller.address)
    texts = ("name", "email", "bio", "avatar", "createdAt", "updatedAt", "referralCode")
    flags = ("isAdmin", "isWonMarket", "isTradedMarket", "isProfitable", "isLinkedTwitter")
    return {
        "id": str(call.account),
        "wallet": address,
        "proxyWallet": address,
        "hasActiveProxyWallet": 1,
        "isRegionWarningChecked": 1,
        "isTermsOfUseChecked": 1,
        **dict.fromkeys((*texts, "twitterUsername"), ""),
        **dict.fromkeys(flags, 0),
        "isReferred": False,
        "referredAt": None,
        "referralCount": "0",
        "expirationDiscountAt": None,
        "isReferralDiscountActive": False,
        "hasReferredOthers": False,
    }


@operations.get("/forkast/v1/balance", Access.READ)
async def get_balance(call: Call) -> dict[str, Any]:
    """Get the account's cash: USDC, where the client looks for platform credits."""
    record = await call.services.exchange.client.queries.account(call.account)
    free, locked = (record.cash_free, record.cash_locked) if record else (0, 0)
    address = checksummed(call.caller.address)
    return {
        **_record(call),
        "balanceUSDC": "0",
        "lockBalanceUSDC": "0",
        "balanceUSDT": "0",
        "lockBalanceUSDT": "0",
        "balanceCGPC": money_text(free + locked),
        "lockBalanceCGPC": money_text(locked),
        "walletProxyAddress": address,
        "walletAddress": address,
    }


@operations.get("/forkast/v1/balance/{token:int}/outcomes", Access.READ)
async def get_outcome_balance(call: Call) -> dict[str, Any]:
    """Get how many shares of an outcome the account has."""
    token = call.path["token"]
    market, outcome = outcome_of(token)
    if not market:
        raise invalid("tokenId", "there is no such outcome")
    found = await call.services.exchange.client.queries.positions(call.account, market=market)
    free = locked = 0
    for one in found:
        is_yes = outcome is Outcome.YES
        free, locked = (one.yes_free, one.yes_locked) if is_yes else (one.no_free, one.no_locked)
    return {
        **_record(call),
        "outcomeId": token,
        "tokenId": str(token),
        "balance": shares_text(free + locked),
        "lockedBalance": shares_text(locked),
    }


@operations.get("/forkast/v1/positions", Access.READ)
async def list_positions(call: Call, query: PositionsQuery) -> PositionRows:
    """List the shares that the account holds."""
    services = call.services
    if query.user_id not in {None, call.account}:
        raise invalid("userId", "positions of other accounts are not public")
    await services.fresh()
    is_active = query.market_status == "ACTIVE"
    found = await read_positions(call) if is_active else []
    rows = [
        row async for some in parts_of(found, 100) for one in some for row in _rows(services, one)
    ]
    rows.sort(key=lambda one: _value(services, one), reverse=query.sort_direction == "DESC")
    begin = (query.page - 1) * query.limit
    return PositionRows(rows[begin : begin + query.limit])


def _rows(services: Services, one: Position) -> Iterator[PositionRow]:
    market = services.markets.markets[one.market]
    title = services.catalogue.title(market)
    sides = ((Outcome.YES, one.yes, one.yes_locked), (Outcome.NO, one.no, one.no_locked))
    for outcome, amount, locked in sides:
        if amount != "0":
            token = token_of(one.market, outcome)
            names = (title, token, outcome.name.title(), token % 2, str(token))
            yield PositionRow(one.market, market.event, *names, amount, locked, one.average_price)


def _value(services: Services, row: PositionRow) -> float:
    """Return what shares are worth at the last price, which is the one that the client shows."""
    known = services.markets
    price = (known.tickers.get(row.market_id) or known.markets[row.market_id]).last_price
    return float(row.amount) * (price if row.outcome_type else PRICE_SCALE - price)


def _record(call: Call) -> dict[str, Any]:
    """Return what the client wants of each row of a table."""
    account = call.account
    return {
        "id": str(account),
        "userId": account,
        "createdAt": "",
        "updatedAt": "",
        "deletedAt": None,
    }
