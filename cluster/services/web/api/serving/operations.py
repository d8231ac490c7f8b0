"""Operations of the API: functions whose annotations say what they take and answer.

    @operations.post("/v1/orders", Access.TRADE, kind=Kind.ORDER)
    async def place(call: Call, body: NewOrder) -> Placed: ...

A parameter `body` is read from JSON, `query` from the address. The server and the OpenAPI document
are both made from this.
"""

import inspect
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import TYPE_CHECKING, Any, Final, get_type_hints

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
        self.services.shares.of(self.caller, self.peer).take(quota, count)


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


@dataclass(frozen=True, slots=True)
class Operation:
    """One function of the API."""

    method: str
    path: str
    handler: Callable[..., Awaitable[Any]]
    access: Access
    weight: Weight
    tag: str
    body: Any
    query: Any
    answer: Any
    knows_caller: bool
    """Whether it is told who calls; always where somebody has to be logged in."""
    shares_answer: bool = False
    """Whether other processes learn its answers, because a second run could change more."""
    takes_budget_keys: bool = False
    """Whether an API key with a budget of its own may write with it. All may read."""
    kind: Kind = Kind.OTHER

    @property
    def summary(self) -> str:
        """Return the first sentence of the function's description."""
        return (self.handler.__doc__ or "").strip().splitlines()[0].removesuffix(".")

    @property
    def description(self) -> str:
        """Return the rest of it."""
        return inspect.cleandoc(self.handler.__doc__ or "").partition("\n\n")[2]


class Operations:
    """The operations of one topic."""

    def __init__(self, tag: str, *, takes_budget_keys: bool = False) -> None:
        """Begin with none. `takes_budget_keys` is the default of each."""
        self._takes_budget_keys = takes_budget_keys
        self.tag: Final = tag
        self.all: Final[list[Operation]] = []

    def get[Handler: Callable[..., Awaitable[Any]]](
        self, path: str, access: Access = Access.PUBLIC, *, knows_caller: bool = False
    ) -> Callable[[Handler], Handler]:
        """Add an operation that changes nothing."""
        return self._added("GET", path, access, Weight.READ, knows_caller=knows_caller)

    def post[Handler: Callable[..., Awaitable[Any]]](
        self,
        path: str,
        access: Access = Access.TRADE,
        weight: Weight = Weight.WRITE,
        *,
        kind: Kind = Kind.OTHER,
        knows_caller: bool = False,
        shares_answer: bool = False,
    ) -> Callable[[Handler], Handler]:
        """Add one that creates something, or whose request has a body."""
        options = {"knows_caller": knows_caller, "shares_answer": shares_answer}
        return self._added("POST", path, access, weight, kind, **options)

    def patch[Handler: Callable[..., Awaitable[Any]]](
        self,
        path: str,
        access: Access = Access.TRADE,
        *,
        kind: Kind = Kind.OTHER,
        shares_answer: bool = False,
        takes_budget_keys: bool = False,
    ) -> Callable[[Handler], Handler]:
        """Add one that changes something."""
        options = {"shares_answer": shares_answer, "takes_budget_keys": takes_budget_keys}
        return self._added("PATCH", path, access, Weight.WRITE, kind, **options)

    def put[Handler: Callable[..., Awaitable[Any]]](
        self, path: str, access: Access = Access.TRADE
    ) -> Callable[[Handler], Handler]:
        """Add one that writes something whole."""
        return self._added("PUT", path, access, Weight.WRITE)

    def delete[Handler: Callable[..., Awaitable[Any]]](
        self,
        path: str,
        access: Access = Access.TRADE,
        weight: Weight = Weight.CANCEL,
        *,
        kind: Kind = Kind.OTHER,
        shares_answer: bool = False,
        takes_budget_keys: bool = False,
    ) -> Callable[[Handler], Handler]:
        """Add one that ends something."""
        options = {"shares_answer": shares_answer, "takes_budget_keys": takes_budget_keys}
        return self._added("DELETE", path, access, weight, kind, **options)

    def _added[Handler: Callable[..., Awaitable[Any]]](
        self,
        method: str,
        path: str,
        access: Access,
        weight: Weight,
        kind: Kind = Kind.OTHER,
        *,
        knows_caller: bool = False,
        shares_answer: bool = False,
        takes_budget_keys: bool = False,
    ) -> Callable[[Handler], Handler]:
        def add(handler: Handler) -> Handler:
            hints = get_type_hints(handler, include_extras=True)
            body, query, answer = (hints.get(name) for name in ("body", "query", "return"))
            knows = knows_caller or access is not Access.PUBLIC
            terms = (method, path, handler, access, weight, self.tag, body, query, answer)
            takes = takes_budget_keys or self._takes_budget_keys or method == "GET"
            self.all.append(Operation(*terms, knows, shares_answer, takes, kind))
            return handler

        return add
