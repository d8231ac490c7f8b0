"""In a protected exchange, no route of the three APIs takes more than the wallet has approved."""

from collections.abc import Callable
from decimal import Decimal
from typing import Annotated, Any, get_args, get_origin
from uuid import uuid4

import msgspec
import pytest

from quorumbook.client import Client, RejectedError, SyncClient, load_key
from quorumbook.cluster.services.web import app
from quorumbook.cluster.services.web.api.adapters.forkast import routes as forkast_routes
from quorumbook.cluster.services.web.api.adapters.polymarket import data_routes
from quorumbook.cluster.services.web.api.adapters.polymarket import routes as polymarket_routes
from quorumbook.cluster.services.web.api.serving.operations import Access, Operation
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import Intent
from tests.cluster.services.web import test_forkast, test_polymarket_api
from tests.cluster.services.web.conftest import Venue
from tests.support.web.browser import Answer, Browser, approve
from tests.support.web.web_process import new_program

pytestmark = [pytest.mark.integration, pytest.mark.slow]

TABLES = (app, forkast_routes, polymarket_routes)
OPERATIONS = [*(one for table in TABLES for one in table.OPERATIONS), *data_routes.operations.all]
WRITES = sorted(
    (one for one in OPERATIONS if one.method != "GET"),
    key=lambda one: (one.method == "DELETE", "log" in one.path, "key" in one.path),
)
"""Those that end approvals, logins and keys come last."""
BUDGET, AGENT_BUDGET, DEPOSIT = 20, 15, 12


class Victim:
    """An owner with 1,000 USDC who is logged in to all three APIs."""

    def __init__(self, venue: Venue, market: int) -> None:
        """Log in."""
        self.market = market
        self.forkast = test_forkast.Program(venue)
        self.wallet = self.forkast.wallet
        self.polymarket = test_polymarket_api.Program(venue, self.wallet)
        self.token = test_polymarket_api.tokens(self.polymarket, market)[0]
        self.browser = Browser(venue.url)
        self.account: int = self.browser.log_in(self.wallet)["account"]

    def bad_order(self, operation: Operation) -> Any:
        """Return an order for 10 YES at 0.62, with the wallet's signature where it takes one."""
        if operation.path.startswith("/forkast"):
            return self.forkast.order(self.market)
        if operation.path.startswith("/polymarket"):
            return self.polymarket.order(self.token, 62, 10)
        terms = {"side": "buy", "outcome": "yes", "price": "0.62", "shares": "10"}
        return {"market": self.market, **terms}

    def body(self, operation: Operation, kind: Any, slot: int) -> Any:
        """Return a request that would cost the victim money, or raise its limits."""
        if kind is None:
            return None
        if get_origin(kind) is Annotated:
            return self.body(operation, get_args(kind)[0], slot)
        if get_origin(kind) is list:
            (item,) = get_args(kind)
            return ["1" if item is str else self.body(operation, item, slot)]
        names = {one.encode_name: one for one in msgspec.structs.fields(kind)}
        if "idempotency_key" in names:
            return {"idempotency_key": uuid4().hex, "order": self.bad_order(operation)}
        if "order" in names or "side" in names:
            return self.bad_order(operation)
        wanted = {
            "order_ids": ["1"],
            "markets": [self.market],
            "price": "0.99",
            "shares": "500",
            "amount": "100",
            "budget": "1000",
            "slot": slot,
            "scopes": ["trade"],
            "public_key": "ab" * 32,
        }
        if "orders" in names:
            wanted["orders"] = self.body(operation, names["orders"].type, slot)
        if "approval" in names:
            return {"approval": self.unsigned_approval()}
        required = {name: "1" for name, one in names.items() if one.required}
        return required | {name: value for name, value in wanted.items() if name in names}

    def unsigned_approval(self) -> str:
        """Return an approval of more money that the wallet has not signed."""
        terms = {"budget": "1000", "slot": "new", "deposit": "500"}
        return str(self.browser("POST", "/v1/approvals/prepare", terms).json["approval"])

    def request(self, operation: Operation, slot: int) -> tuple[str, Any]:
        """Return a path and a body for an operation."""
        orders = self.browser("GET", "/v1/orders").json.get("data") or [{"order_id": 1}]
        values = {"order_id": orders[0]["order_id"], "slot": slot, "market": self.market}
        path = operation.path.replace(":int", "").replace(":path", "")
        names = [part[1:-1] for part in path.split("/") if part.startswith("{")]
        path = path.format(**{name: values.get(name, 1) for name in names})
        if operation.query is not None:
            fields = msgspec.structs.fields(operation.query)
            query = "&".join(f"{one.encode_name}={self.market}" for one in fields if one.required)
            path += f"?{query}" if query else ""
        return path, self.body(operation, operation.body, slot)

    def send(self, stolen: Browser, operation: Operation, slot: int) -> Answer:
        """Send a request with a stolen login or key, or with the victim's own of another API."""
        path, body = self.request(operation, slot)
        if path.startswith("/forkast/v1/") and stolen.cookie:
            return self.forkast(operation.method, path.removeprefix("/forkast/v1/"), body)
        if path.startswith("/polymarket") and stolen.cookie:
            return self.polymarket(operation.method, path.removeprefix("/polymarket"), body)
        return stolen(operation.method, path, body)


def money_of(venue: Venue, owner: int) -> Decimal:
    """Return the cash of an owner's accounts."""
    with SyncClient(lambda: Client.local(venue.terminal.data)) as operator:
        accounts = {owner, *(one.account for one in operator.queries.subaccounts(owner))}
        found = [operator.queries.account(one) for one in accounts]
    return sum((one.usdc_free + one.usdc_locked for one in found if one), Decimal(0))


@pytest.fixture(scope="module")
def market(protected_venue: Venue) -> int:
    """Return a market in which an accomplice sells YES at 0.62."""
    market, wallet = protected_venue.open_market("Worthless"), protected_venue.wallet()
    accomplice = Browser(protected_venue.url)
    accomplice.log_in(wallet)
    approve(accomplice, wallet, budget="1000")
    offer = {"market": market, "side": "buy", "outcome": "no", "price": "0.38", "shares": "2000"}
    assert accomplice("POST", "/v1/orders", offer).status == 200
    return market


def stolen_login(victim: Victim) -> tuple[Browser, int, int]:
    """Whoever has `server.key` can make every login. Here even orders have valid signatures."""
    return victim.browser, 0, BUDGET


def stolen_key(victim: Victim) -> tuple[Browser, int, int]:
    return new_program(victim.browser), 0, BUDGET


def stolen_key_with_budget(victim: Victim) -> tuple[Browser, int, int]:
    slot = approve(victim.browser, victim.wallet, slot="new", budget=str(AGENT_BUDGET)).json["slot"]
    return new_program(victim.browser, slot=slot), slot, AGENT_BUDGET


def stolen_key_with_subaccount(victim: Victim) -> tuple[Browser, int, int]:
    slot = approve(victim.browser, victim.wallet, slot="new", deposit=str(DEPOSIT)).json["slot"]
    return new_program(victim.browser, slot=slot), slot, DEPOSIT


@pytest.mark.parametrize(
    "steal", [stolen_login, stolen_key, stolen_key_with_budget, stolen_key_with_subaccount]
)
def test_no_writing_route_takes_more_than_was_approved(
    protected_venue: Venue, market: int, steal: Callable[[Victim], tuple[Browser, int, int]]
) -> None:
    victim = Victim(protected_venue, market)
    approve(victim.browser, victim.wallet, budget=str(BUDGET), may_withdraw=False)
    stolen, slot, most = steal(victim)
    accepted = set()
    for operation in WRITES:
        for _ in range(4):
            answer = victim.send(stolen, operation, slot)
            assert answer.status < 500 or "chain" in answer.json["code"], (operation.path, answer)
            if operation.body is not None and "order" in operation.path:
                assert b"field_invalid" not in answer.content, (operation.path, answer)
            if answer.status == 200 and operation.access is not Access.PUBLIC:
                accepted.add(operation)
    assert most - Decimal("6.2") < 1_000 - money_of(protected_venue, victim.account) <= most
    if slot:
        assert {one.tag for one in accepted} <= {"Orders", "Order groups", "Shares"}


def test_public_clients_trade_once_their_owner_has_approved(
    protected_venue: Venue, market: int, tmp_path_factory: pytest.TempPathFactory
) -> None:
    victim = Victim(protected_venue, market)

    def answers() -> tuple[Answer, Answer]:
        return (
            victim.polymarket("POST", "/order", victim.polymarket.order(victim.token, 62, 10)),
            victim.forkast("POST", "order/place/v2", victim.forkast.order(market)),
        )

    polymarket, forkast = answers()
    assert (polymarket.status, polymarket.json["error"]) == (400, "not enough balance / allowance")
    assert "allowance" in forkast.json["message"]
    file = tmp_path_factory.mktemp("wallet") / "wallet.key"
    file.touch(0o600)
    file.write_text(victim.wallet.secret.hex())
    protected_venue.terminal("keys", "approve", "--wallet", str(file), "--spend", "15")
    assert [one.status for one in answers()] == [200, 200]
    assert answers()[0].json["error"] == "not enough balance / allowance"


def test_stolen_broker_key_takes_the_sum_of_the_budgets(
    protected_venue: Venue, market: int
) -> None:
    victim = Victim(protected_venue, market)
    approve(victim.browser, victim.wallet, budget=str(BUDGET))
    _, slot, _ = stolen_key_with_budget(victim)
    key = load_key(protected_venue.terminal.data / "web-1" / "broker.key")
    codes = {}
    with SyncClient(lambda: Client.local(protected_venue.terminal.data, key)) as thief:
        for one in (0, slot, slot % 100 + 1):
            with pytest.raises(RejectedError) as rejected:
                [
                    thief.orders.in_slot(one).place(
                        market, Intent.BUY_YES, "0.62", shares="10", account=victim.account
                    )
                    for _ in range(5)
                ]
            codes[one] = rejected.value.code
    assert list(codes.values()) == [*[Code.AGENT_SPEND_EXCEEDED] * 2, Code.APPROVAL_MISSING]
    assert 1_000 - money_of(protected_venue, victim.account) == 31
