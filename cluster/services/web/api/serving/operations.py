"""Operations of the API: functions whose annotations say what they take and answer.

    @operations.post("/v1/orders", Access.TRADE, kind=Kind.ORDER, for_play_money=True)
    async def place(call: Call, body: NewOrder) -> Placed: ...

A parameter `body` is read from JSON, `query` from the address. The server and the OpenAPI document
are both made from this. The decorator's keywords are the fields of `Operation` that have defaults.
"""

import inspect
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import TYPE_CHECKING, Any, Final, TypedDict, Unpack, get_type_hints

from quorumbook.cluster.services.web.transport.fairness.shares import Quota
from quorumbook.cluster.services.web.transport.fairness.unsent_orders import Unsent
from quorumbook.cluster.services.web.transport.http.callers import Access, Caller, Weight
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.transport.tracing import RequestSpan
from quorumbook.cluster.services.web.users.retries import signature_reused

if TYPE_CHECKING:
    from quorumbook.cluster.services.web.api.services import Services
    from quorumbook.cluster.services.web.exchange.venue.turns import Turn

__all__ = [
    "Access",
    "Cache",
    "Call",
    "Caller",
    "Kind",
    "Operation",
    "Operations",
    "Quota",
    "Weight",
    "require_wallet",
]


@dataclass(slots=True)
class Call:
    """One request, as an operation sees it."""

    services: Services
    caller: Caller
    path: Mapping[str, Any]
    idempotency_key: str
    peer: str
    """The address that the request came from."""
    headers: Mapping[bytes, bytes]
    response_headers: list[tuple[bytes, bytes]] = field(default_factory=list)
    signature: str = ""
    """Of a write that is signed with an API key, in lower case."""
    hop: str = ""
    """The other end of the connection: a proxy, or the client itself."""
    turn: Turn | None = None
    """Of a request on a WebSocket, whose commands keep their order."""
    span: RequestSpan | None = None
    """Of a request that writes."""
    unsent: Unsent | None = None
    """Of a request with orders, which later cancels wait for."""
    socket: object = None
    """Stands for the WebSocket on which the request came."""
    needs_deadline: bool = False
    """Whether its orders must end when the heartbeats of the caller's key stop."""

    @property
    def account(self) -> int:
        """Return the caller's account. Raises Problem when the wallet has none yet."""
        if not self.caller.account:
            raise Problem(
                409, "account_missing", "this wallet has no account yet: its first deposit opens it"
            )
        return self.caller.account

    def use_first_key(self, key: str) -> None:
        """Take the idempotency key with which the signature came first. Raises Problem."""
        if self.headers.get(b"idempotency-key") not in {None, key.encode()}:
            raise signature_reused()
        self.idempotency_key = key

    def use(self, quota: Quota, count: float = 1) -> None:
        """Count more towards a quota of the caller's owner or address. Raises Problem."""
        self.services.take(quota, count, self.caller.account, self.headers, self.hop)


def require_wallet(caller: Caller) -> None:
    """Raise Problem unless a wallet has logged in."""
    if not caller.session:
        raise Problem(403, "wallet_login_required", "only a wallet's login may do this")


class Kind(Enum):
    """What an operation does to orders, which decides its place in the queues."""

    ORDER = auto()
    """It places or changes orders or parlays. Under overload it waits, or is refused."""
    CANCEL = auto()
    """It cancels orders. It waits only for earlier orders of the same account."""
    OTHER = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class Cache:
    """Says that a read gives everybody the same answer, which caches may keep."""

    follows_states: bool = False
    """Whether the process drops a kept answer when the state of an event or market changes."""
    for_trading: bool = False
    """Whether traders need it for an order. With a login or a key, it queues as a private read."""
    is_embed: bool = False
    """Whether it advertises the exchange on other sites. Blocked places do not get it."""
    is_health_check: bool = False
    """Whether programs take it for a health check. Without a query, it then never queues."""


@dataclass(frozen=True, slots=True)
class Operation:
    """One function of the API, and the policy by which it is served."""

    method: str
    path: str
    handler: Callable[..., Awaitable[Any]]
    access: Access
    weight: Weight
    tag: str
    body: Any
    query: Any
    answer: Any
    knows_caller: bool = False
    """Whether it is told who calls; always where somebody has to be logged in."""
    shares_answer: bool = False
    """Whether other processes learn its answers, because a second run could change more."""
    takes_budget_keys: bool = False
    """Whether an API key with a budget of its own may write with it. All may read."""
    kind: Kind = Kind.OTHER
    for_strangers: bool = False
    """Whether an invitation-only exchange serves strangers, who need it to join or to log in."""
    for_play_money: bool = False
    """Whether an exchange with play money serves it. It must not move USDC, or call money that."""
    skips_queue: bool = False
    """Whether this read never queues, because clients need it to sign or to look up a command."""
    reads_cookie: bool = False
    """Whether the function looks at the login itself. With a cookie, the read never queues."""
    fast_path: bool = False
    """Whether it is so frequent that it bypasses ASGI. Reads with a `cache` always do."""
    cache: Cache | None = None
    """Without it, the answer is `no-store`."""

    @property
    def summary(self) -> str:
        """Return the first sentence of the function's description."""
        return (self.handler.__doc__ or "").strip().splitlines()[0].removesuffix(".")

    @property
    def description(self) -> str:
        """Return the rest of it."""
        return inspect.cleandoc(self.handler.__doc__ or "").partition("\n\n")[2]


class Policy(TypedDict, total=False):
    """The keywords that the decorators of all methods take. `Operation` explains them."""

    kind: Kind
    knows_caller: bool
    shares_answer: bool
    takes_budget_keys: bool
    for_strangers: bool
    for_play_money: bool
    skips_queue: bool
    reads_cookie: bool
    fast_path: bool


class Operations:
    """The operations of one topic."""

    def __init__(self, tag: str, *, takes_budget_keys: bool = False) -> None:
        """Begin with none. `takes_budget_keys` is the default of each."""
        self._takes_budget_keys = takes_budget_keys
        self.tag: Final = tag
        self.all: Final[list[Operation]] = []

    def get[Handler: Callable[..., Awaitable[Any]]](
        self,
        path: str,
        access: Access = Access.PUBLIC,
        *,
        cache: Cache | None = None,
        **policy: Unpack[Policy],
    ) -> Callable[[Handler], Handler]:
        """Add an operation that changes nothing."""
        return self._added("GET", path, access, Weight.READ, policy, cache=cache)

    def post[Handler: Callable[..., Awaitable[Any]]](
        self,
        path: str,
        access: Access = Access.TRADE,
        weight: Weight = Weight.WRITE,
        **policy: Unpack[Policy],
    ) -> Callable[[Handler], Handler]:
        """Add one that creates something, or whose request has a body."""
        return self._added("POST", path, access, weight, policy)

    def patch[Handler: Callable[..., Awaitable[Any]]](
        self, path: str, access: Access = Access.TRADE, **policy: Unpack[Policy]
    ) -> Callable[[Handler], Handler]:
        """Add one that changes something."""
        return self._added("PATCH", path, access, Weight.WRITE, policy)

    def put[Handler: Callable[..., Awaitable[Any]]](
        self, path: str, access: Access = Access.TRADE, **policy: Unpack[Policy]
    ) -> Callable[[Handler], Handler]:
        """Add one that writes something whole."""
        return self._added("PUT", path, access, Weight.WRITE, policy)

    def delete[Handler: Callable[..., Awaitable[Any]]](
        self,
        path: str,
        access: Access = Access.TRADE,
        weight: Weight = Weight.CANCEL,
        **policy: Unpack[Policy],
    ) -> Callable[[Handler], Handler]:
        """Add one that ends something."""
        return self._added("DELETE", path, access, weight, policy)

    def _added[Handler: Callable[..., Awaitable[Any]]](
        self,
        method: str,
        path: str,
        access: Access,
        weight: Weight,
        policy: Policy,
        *,
        cache: Cache | None = None,
    ) -> Callable[[Handler], Handler]:
        if access is not Access.PUBLIC:
            policy["knows_caller"] = True
        if method == "GET":
            policy["takes_budget_keys"] = True
        policy.setdefault("takes_budget_keys", self._takes_budget_keys)
        if cache and (policy.get("knows_caller") or policy.get("reads_cookie")):
            raise ValueError(f"{path} knows its caller, so a cache must not keep its answer")

        def add(handler: Handler) -> Handler:
            hints = get_type_hints(handler, include_extras=True)
            body, query, answer = (hints.get(name) for name in ("body", "query", "return"))
            terms = (method, path, handler, access, weight, self.tag, body, query, answer)
            self.all.append(Operation(*terms, **policy, cache=cache))
            return handler

        return add
