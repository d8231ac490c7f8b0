"""Trade on a Quorumbook cluster: `from quorumbook import Client, Intent`.

Names are imported when they are first used, so a node starts without loading the client.
"""

from importlib import import_module
from importlib.machinery import PathFinder
from os.path import exists

TYPE_CHECKING = False  # Every process of a node loads this file, and `typing` takes a while.
if TYPE_CHECKING:
    from quorumbook.client import (
        ArgumentError,
        Client,
        ClientError,
        ClientTiming,
        CommandRefusedError,
        LoginRefusedError,
        NewOrder,
        NotConnectedError,
        NotRegisteredError,
        OutcomeUnknownError,
        QueryRefusedError,
        QuoteLeg,
        RejectedError,
        Reply,
        SessionLostError,
        SessionOverError,
        StreamGap,
        StreamGapError,
        SubscriptionRefusedError,
        SyncClient,
        WrongContextError,
        load_key,
        trace_context,
    )
    from quorumbook.client.commands.accounts import Budget
    from quorumbook.client.commands.administration import TradingLimits
    from quorumbook.client.commands.resolving import Attestation
    from quorumbook.client.errors import KeyFileError, LegRejectedError
    from quorumbook.client.event_types.private_events import (
        Converted,
        DelayEnded,
        Deposited,
        FeeReceived,
        HouseChanged,
        OrderAmended,
        OrderClosed,
        OrderDelayed,
        OrderFilled,
        OrderGroupChanged,
        OrderReduced,
        OrderRested,
        OutcomesLeftOut,
        OutcomesMerged,
        ParlayChanged,
        ParlayDeclined,
        RateChanged,
        Redeemed,
        SetsChanged,
        Transferred,
        WithdrawalChanged,
    )
    from quorumbook.client.event_types.public_events import (
        Attested,
        AuctionPriced,
        AuctionScheduled,
        Clarified,
        DepthChanged,
        Fill,
        GridChanged,
        GuardsChanged,
        MarketArchived,
        MarketCreated,
        MarketPaused,
        MarketPauseSet,
        MarketStateChanged,
        MarketStopSet,
        MarketTermsSet,
        MarketTimesSet,
        OutcomeNamed,
        ResolutionDisputed,
        ResolutionProposed,
        ResolutionWithdrawn,
        ScheduleChanged,
        TakerDelaySet,
    )
    from quorumbook.client.parlay_legs import ParlayLeg, parlay_price
    from quorumbook.client.streams.market_data import BookRenewed
    from quorumbook.client.tables import table_rows
    from quorumbook.client.units import shares, usdc
    from quorumbook.client.wallet import KeyRegistry, Wallet
    from quorumbook.client.web.api_keys import create_api_key
    from quorumbook.client.web.requests import ApiError
    from quorumbook.client.web.web_client import Quote, WebClient
    from quorumbook.client.web_sync import SyncWebClient
    from quorumbook.node.domain.codes import Code
    from quorumbook.node.domain.limits import Limit
    from quorumbook.node.domain.rights import Rights
    from quorumbook.node.domain.terms import (
        AccountMode,
        CloseReason,
        DeclineReason,
        EventKind,
        FeeShape,
        Intent,
        LegResult,
        Liquidity,
        MarketState,
        MatchKind,
        OrderFlag,
        OrderGroupState,
        ParlayState,
        PauseLevel,
        PauseScope,
        ResolutionStage,
        Role,
        Scope,
        SelfTrade,
        Side,
        StopReason,
        TimeInForce,
        WithdrawalState,
    )

_MODULES = (
    "quorumbook.node.domain.terms",
    "quorumbook.node.domain.limits",
    "quorumbook.node.domain.rights",
    "quorumbook.node.domain.codes",
    "quorumbook.client",
    "quorumbook.client.commands.accounts",
    "quorumbook.client.commands.administration",
    "quorumbook.client.commands.resolving",
    "quorumbook.client.errors",
    "quorumbook.client.event_types.private_events",
    "quorumbook.client.event_types.public_events",
    "quorumbook.client.parlay_legs",
    "quorumbook.client.streams.market_data",
    "quorumbook.client.tables",
    "quorumbook.client.units",
    "quorumbook.client.wallet",
)
"""Where the names are, those first that load the least."""
_OF_THE_WEB = {
    "ApiError": "quorumbook.client.web.requests",
    "Quote": "quorumbook.client.web.web_client",
    "SyncWebClient": "quorumbook.client.web_sync",
    "WebClient": "quorumbook.client.web.web_client",
    "create_api_key": "quorumbook.client.web.api_keys",
}
"""These need packages for HTTP, which no other name may load."""
__all__ = [
    "AccountMode",
    "ApiError",
    "ArgumentError",
    "Attestation",
    "Attested",
    "AuctionPriced",
    "AuctionScheduled",
    "BookRenewed",
    "Budget",
    "Clarified",
    "Client",
    "ClientError",
    "ClientTiming",
    "CloseReason",
    "Code",
    "CommandRefusedError",
    "Converted",
    "DeclineReason",
    "DelayEnded",
    "Deposited",
    "DepthChanged",
    "EventKind",
    "FeeReceived",
    "FeeShape",
    "Fill",
    "GridChanged",
    "GuardsChanged",
    "HouseChanged",
    "Intent",
    "KeyFileError",
    "KeyRegistry",
    "LegRejectedError",
    "LegResult",
    "Limit",
    "Liquidity",
    "LoginRefusedError",
    "MarketArchived",
    "MarketCreated",
    "MarketPauseSet",
    "MarketPaused",
    "MarketState",
    "MarketStateChanged",
    "MarketStopSet",
    "MarketTermsSet",
    "MarketTimesSet",
    "MatchKind",
    "NewOrder",
    "NotConnectedError",
    "NotRegisteredError",
    "OrderAmended",
    "OrderClosed",
    "OrderDelayed",
    "OrderFilled",
    "OrderFlag",
    "OrderGroupChanged",
    "OrderGroupState",
    "OrderReduced",
    "OrderRested",
    "OutcomeNamed",
    "OutcomeUnknownError",
    "OutcomesLeftOut",
    "OutcomesMerged",
    "ParlayChanged",
    "ParlayDeclined",
    "ParlayLeg",
    "ParlayState",
    "PauseLevel",
    "PauseScope",
    "QueryRefusedError",
    "Quote",
    "QuoteLeg",
    "RateChanged",
    "Redeemed",
    "RejectedError",
    "Reply",
    "ResolutionDisputed",
    "ResolutionProposed",
    "ResolutionStage",
    "ResolutionWithdrawn",
    "Rights",
    "Role",
    "ScheduleChanged",
    "Scope",
    "SelfTrade",
    "SessionLostError",
    "SessionOverError",
    "SetsChanged",
    "Side",
    "StopReason",
    "StreamGap",
    "StreamGapError",
    "SubscriptionRefusedError",
    "SyncClient",
    "SyncWebClient",
    "TakerDelaySet",
    "TimeInForce",
    "TradingLimits",
    "Transferred",
    "Wallet",
    "WebClient",
    "WithdrawalChanged",
    "WithdrawalState",
    "WrongContextError",
    "create_api_key",
    "load_key",
    "parlay_price",
    "shares",
    "table_rows",
    "trace_context",
    "usdc",
]
if not all(map(PathFinder.find_spec, ("httpx2", "websockets"))):
    # `from quorumbook import *` must go on working in an installation without extras.
    globals()["__all__"] = [one for one in __all__ if one not in _OF_THE_WEB]


def __getattr__(name: str) -> object:
    if name not in __all__ and name not in _OF_THE_WEB:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    places = (_OF_THE_WEB[name],) if name in _OF_THE_WEB else _MODULES
    try:
        found: object = next(
            getattr(module, name) for module in map(import_module, places) if hasattr(module, name)
        )
    except ModuleNotFoundError as error:
        if (error.name or "").partition(".")[0] in {"httpx2", "websockets"}:
            raise ImportError(
                f"{name} needs more packages: pip install httpx2 websockets"
            ) from error
        if error.name not in {"blake3", "btclib_secp256k1", "Crypto"}:
            raise
        wanted = f"{name} needs more packages: pip install 'quorumbook-client[wallet]'"
        raise ImportError(wanted) from error
    globals()[name] = found
    return found


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})


# Only `quorumbook-client` has this file. Every Python process loads this one: `pathlib` is slow.
if exists(f"{__path__[0]}/_client_only.py"):  # noqa: PTH110
    import_module("quorumbook._client_only").check()
