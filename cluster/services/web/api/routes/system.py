"""Operations about the server and the exchange as a whole."""

import asyncio
from contextlib import suppress
from typing import Final

import msgspec

from quorumbook.cluster.runtime.output.version import installed_version
from quorumbook.cluster.services.web.api.client_download import client_path
from quorumbook.cluster.services.web.api.serving.operations import Access, Cache, Call, Operations
from quorumbook.cluster.services.web.exchange.venue.chain import Chain, ChainError
from quorumbook.cluster.services.web.exchange.venue.pauses import Level
from quorumbook.cluster.services.web.views.amounts import money_text
from quorumbook.config import clocks
from quorumbook.contracts.addresses import checksummed

operations: Final = Operations("System")
_CHAIN_SECONDS: Final = 2.0
_CLIENT_PATH: Final = client_path(installed_version())


class Time(msgspec.Struct, frozen=True):
    """The server's time."""

    time: int


class VaultView(msgspec.Struct, frozen=True):
    """The contract that holds the money. `rpc` is a node that wallets can use for its chain.

    Withdrawals of `claimed_from` USDC or more arrive by themselves; null if none do. The vault
    keeps each withdrawal for `withdrawal_seconds`; null if the server cannot tell. A deposit takes
    about `deposit_seconds`. With `relays`, the exchange pays for the gas of `POST /v1/relays`.
    USDC that is sent straight to `address` is lost. With `fast_deposits`, trades are undone if the
    chain removes a deposit. `funding_url` is a bridge or an on-ramp; fill in its `{address}`.

    Changes have waited for the vault since `late_since`, which is null unless that is over an hour
    ago. A freeze would undo them. From `frozen_at` on, nothing settles any more: owners take the
    balances of `last_batch_at` out of the vault themselves. Both come from the chain, and are null
    until it shows a freeze. If that was a planned end, cash moves to the vault `successor`.
    """

    chain_id: int
    address: str
    usdc: str | None
    rpc: str | None
    claimed_from: str | None = None
    withdrawal_seconds: int | None = None
    deposit_seconds: int = 0
    relays: bool = False
    fast_deposits: bool = False
    funding_url: str | None = None
    late_since: int | None = None
    frozen_at: int | None = None
    last_batch_at: int | None = None
    successor: str | None = None


class PlayMoney(msgspec.Struct, frozen=True):
    """All amounts are in this `currency`. It has no value, and cannot be bought or withdrawn.

    With `members_only`, joining needs an invitation, and reading needs a member's login or key.
    """

    currency: str
    members_only: bool = False


class Status(msgspec.Struct, frozen=True):
    """Whether the exchange works. Without a `vault` there are no deposits and withdrawals here.

    `pause` is the level of a pause of the whole exchange, or `stopped` for its kill switch. Unless
    it is null or `post_only`, `accepts_orders` is false.

    With `settlers_silent`, orders are refused because no settler has reported for two days.

    With `history_loading`, the history is being restored, and requests for it get `history_behind`.

    `client_package` is the path of the Python client on this site, as a wheel for `pip install`.
    """

    accepts_orders: bool
    live: bool
    log_index: int
    time: int
    history: bool
    test_wallet: bool
    vault: VaultView | None
    passkeys: bool = False
    play: PlayMoney | None = None
    parlays: bool = False
    history_loading: bool = False
    pause: Level | None = None
    settlers_silent: bool = False
    client_package: str = ""


class WithdrawalTerms(msgspec.Struct, frozen=True):
    """A withdrawal is for the `minimum` or more, or for all cash of the owner.

    The `fee` is taken off its amount. An owner has `per_day` requests in a day (UTC); null if there
    is no limit.
    """

    minimum: str
    fee: str
    per_day: int | None


@operations.get("/v1/time", for_strangers=True, for_play_money=True, skips_queue=True)
async def get_time(call: Call) -> Time:
    """Get the time, for signed requests."""
    del call
    return Time(clocks.time_ns() // 1_000_000)


@operations.get(
    "/v1/status",
    for_strangers=True,
    for_play_money=True,
    cache=Cache(for_trading=True, is_health_check=True),
)
async def get_status(call: Call) -> Status:
    """Get whether the exchange takes orders, and what it offers."""
    services = call.services
    vault, chain = await services.vault(), services.chain
    currency, settings = await services.play_currency(), services.settings
    view, condition = None, services.vault_condition
    if vault is not None:
        _, (usdc, delay) = await asyncio.gather(condition.refresh(), _terms(chain, vault.address))
        rpc = chain.settings.url_for_wallets if chain else None
        least = chain.settings.least_claimed if chain else None
        claimed = None if least is None else money_text(least)
        view = VaultView(vault.chain_id, checksummed(vault.address), usdc, rpc, claimed, delay)
        frozen_at, last_batch_at, successor = condition.freeze or (None, None, None)
        view = msgspec.structs.replace(
            view,
            late_since=_milliseconds(condition.late_since),
            frozen_at=_milliseconds(frozen_at),
            last_batch_at=_milliseconds(last_batch_at),
            successor=checksummed(successor) if successor else None,
        )
        if chain is not None:
            wait, relays = chain.settings.deposit_wait, chain.relayer is not None
            view = msgspec.structs.replace(
                view,
                deposit_seconds=wait,
                relays=relays,
                fast_deposits=chain.settings.deposits == "fast",
                funding_url=chain.settings.funding_url or None,
            )
    is_working = services.exchange.is_connected and not services.permissions.is_outdated
    pause = await services.pauses.of_exchange() if is_working else None
    is_silent = services.pauses.are_settlers_silent
    is_stopped = condition.freeze is not None or is_silent or pause not in {None, "post_only"}
    return Status(
        accepts_orders=is_working and not is_stopped,
        live=services.markets.is_live,
        log_index=services.exchange.log_index,
        time=clocks.time_ns() // 1_000_000,
        history=await services.past.is_there(),
        test_wallet=bool(chain and chain.settings.is_development),
        vault=view,
        passkeys=settings.passkeys is not False if currency else settings.offers_passkeys,
        play=PlayMoney(currency, await services.privacy.is_known_to_be_closed())
        if currency
        else None,
        parlays=await services.house.is_active(),
        history_loading=services.past.is_loading,
        pause=pause,
        settlers_silent=is_silent,
        client_package=_CLIENT_PATH,
    )


@operations.get("/v1/withdrawal-terms", Access.READ, for_play_money=True)
async def get_withdrawal_terms(call: Call) -> WithdrawalTerms:
    """Get the minimum, the fee and the daily limit of withdrawals."""
    terms = await call.services.exchange.client.queries.withdrawal_terms()
    return WithdrawalTerms(money_text(terms.minimum), money_text(terms.fee), terms.per_day or None)


def _milliseconds(seconds: int | None) -> int | None:
    return None if seconds is None else seconds * 1_000


async def _terms(chain: Chain | None, vault: bytes) -> tuple[str | None, int | None]:
    """Return USDC's address and the delay of withdrawals.

    Both may be None while the chain's node is down: the page needs the status to trade.
    """
    usdc = delay = None
    if chain is None:
        return usdc, delay
    with suppress(ChainError, TimeoutError):
        async with asyncio.timeout(_CHAIN_SECONDS):
            usdc = await chain.usdc(vault)
            delay = await chain.withdrawal_delay(vault)
    return usdc, delay
