"""Links, bans, gifts, top-ups and refunds, on an exchange with play money."""

import secrets
from collections.abc import Awaitable, Callable, Iterator
from contextlib import closing, contextmanager, suppress
from itertools import count
from typing import Any

import pytest

from quorumbook.client import Client
from quorumbook.client.history.database import open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.operations.deploy.play import start_granter
from quorumbook.cluster.operations.deploy.programs import GRANTER
from quorumbook.cluster.runtime.catalogue.moderation_tables import (
    FOUNDER,
    add_request,
    last_requests,
    waiting_requests,
)
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.services.play.moderation import payments, refunding, top_up
from quorumbook.cluster.services.play.moderation.jobs import run_requests
from quorumbook.cluster.services.play.moderation.members import MEMBER_ACTIONS
from tests.cluster.services.play.test_exchange import cash, new_wallet
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser, Wallet
from tests.support.web.play_exchange import PlayExchange, await_grant, play_exchange

pytestmark = [pytest.mark.integration, pytest.mark.slow]


class Killed(BaseException):
    """Ends the granter's work as a signal would."""


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    with play_exchange(tmp_path_factory.mktemp("members")) as running:
        yield running


@pytest.fixture(scope="module")
def founder(exchange: PlayExchange) -> Browser:
    wallet = new_wallet()
    exchange.terminal("play", "set", "--invitation-only")
    assert use(exchange.url, exchange.terminal("play", "founder")["link"], wallet) == "ok"
    browser = exchange.user(wallet)
    exchange.terminal("play", "set", "--everybody")
    return browser


def use(url: str, link: str, wallet: Wallet) -> str:
    """Log in with a link, and return why that is refused, or `ok`."""
    browser = Browser(url)
    text = browser("POST", "/v1/login/challenge", {"address": wallet.address}).json["message"]
    body = {"message": text, "signature": wallet.sign(text), "link": link.partition("#")[2]}
    return str(browser("POST", "/v1/login", body).json.get("code", "ok"))


def account(member: Browser) -> Any:
    return member("GET", "/v1/session").json["account"]


def named(exchange: PlayExchange, name: str, wallet: Wallet | None = None) -> Browser:
    member = exchange.user(wallet)
    assert member("PUT", "/v1/leaderboard/me", {"name": name}).status == 200
    wait_until(lambda: bool(exchange.terminal("play", "members", name)["members"]))
    return member


def change(by: Browser, member: Browser, action: str, amount: str = "0", **headers: str) -> Answer:
    body = {"action": action, "amount": amount}
    return by("POST", f"/v1/moderation/members/{account(member)}", body, **headers)


def new_market(exchange: PlayExchange) -> int:
    async def create(client: Client) -> int:
        event = (await client.admin.create_event(secrets.token_hex(4), exclusive=False)).result
        market = (await client.admin.create_market(event, secrets.token_hex(4))).result
        await client.admin.open_market(market)
        return market

    return trade(exchange.terminal.data, create)


def buy(member: Browser, market: int, outcome: str, shares: int) -> str:
    order = {"market": market, "side": "buy", "outcome": outcome, "price": "0.5"}
    return str(
        member("POST", "/v1/orders", {**order, "shares": str(shares)}).json.get("code", "ok")
    )


def bet(market: int, yes: Browser, no: Browser, shares: int) -> None:
    assert buy(yes, market, "yes", shares) == buy(no, market, "no", shares) == "ok"


def pay_yes(exchange: PlayExchange, market: int) -> None:
    exchange.terminal("market", "close", str(market))
    exchange.terminal("resolution", "propose", str(market), "1")


def leaders(member: Browser, query: str = "") -> dict[str, tuple[str, str]]:
    found = member("GET", f"/v1/leaderboard{query}").json["data"]
    return {one["name"]: (one["profit"], one["volume"]) for one in found}


@contextmanager
def without_granter(exchange: PlayExchange) -> Iterator[Store]:
    stop_side_processes(exchange.terminal.data, [GRANTER.folder])
    try:
        with closing(Store(open_database(history_address(exchange.terminal.data)))) as store:
            yield store
    finally:
        start_granter(exchange.terminal.deployment)


async def run_with_kills(client: Client, store: Store, market: int) -> int:
    """Run all requests, with a kill after each command and many writes; count the commands."""
    commands, writes = count(), count()

    def killing(step: Callable[..., Awaitable[Any]], *, is_write: bool) -> Any:
        async def run(*values: Any, **options: Any) -> Any:
            result = await step(*values, **options)
            if is_write and next(writes) % 4:
                return result
            if not is_write:
                next(commands)
            raise Killed

        return run

    actions = {**MEMBER_ACTIONS, "cancel": lambda job: refunding.refund(job, [market])}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(payments, "AT_ONCE", 2)
        patch.setattr(refunding, "PAGE", 3)
        patch.setattr(top_up, "PAGE", 7)
        for owner, name in (
            (client.admin, "deposit"),
            (client.admin, "confirm_withdrawal"),
            (client.accounts, "request_withdrawal"),
            (store, "write"),
        ):
            patch.setattr(owner, name, killing(getattr(owner, name), is_write=owner is store))
        while requests := await store.read(waiting_requests):
            with suppress(Killed):
                await run_requests(client, store, requests, actions)
    assert (await client.queries.treasury()).pending == 0
    return next(commands)


def test_link_adds_one_device_and_takes_nobodys_account(exchange: PlayExchange) -> None:
    laptop, other = new_wallet(), new_wallet()
    alice, _ = exchange.user(), exchange.user(other)
    replaced, link = (alice("POST", "/v1/play/links").json["path"] for _ in range(2))

    assert use(exchange.url, replaced, laptop) == "link_unknown"
    assert use(exchange.url, link, other) == "wallet_in_use"
    assert use(exchange.url, link, laptop) == use(exchange.url, link, laptop) == "ok"
    assert use(exchange.url, link, new_wallet()) == "link_used"

    second = exchange.user(laptop)
    assert (account(second), cash(second)) == (account(alice), "1000")
    assert buy(second, new_market(exchange), "yes", 10) == "ok"


def test_recovery_ends_all_that_the_lost_phone_had(exchange: PlayExchange) -> None:
    lost, added, new = new_wallet(), new_wallet(), new_wallet()
    phone, program = named(exchange, "Zoë Lost", lost), Browser(exchange.url)
    number, key = account(phone), phone("POST", "/v1/api-keys", {"scopes": ["trade"]}).json
    program.key = key["key"]["id"], key["secret"]
    assert program("POST", "/v1/play/links").json["code"] == "wallet_login_required"
    assert use(exchange.url, phone("POST", "/v1/play/links").json["path"], added) == "ok"
    link = exchange.terminal("play", "recover", "zoë lost")["link"]
    unused = phone("POST", "/v1/play/links").json["path"]

    assert use(exchange.url, link, new) == "ok"

    assert account(exchange.visitor(new)) == number
    wait_until(lambda: {one("GET", "/v1/balances").status for one in (phone, program)} == {401})
    assert {use(exchange.url, "", one) for one in (lost, added)} == {"wallet_ended"}
    assert use(exchange.url, unused, new_wallet()) == "link_unknown"


def test_stopped_account_cannot_choose_a_name(exchange: PlayExchange) -> None:
    member = named(exchange, "Rude name")
    assert exchange.terminal("account", "show", "Rude name")["account"] == account(member)
    exchange.terminal("risk", "stop", "account", "Rude name")
    assert member("PUT", "/v1/leaderboard/me", {"name": "Ruder"}).json["code"] == "account_stopped"


def test_ban_stops_orders_and_hides_the_name_until_it_is_lifted(exchange: PlayExchange) -> None:
    member, market = named(exchange, "Mallory"), new_market(exchange)
    assert buy(member, market, "yes", 10) == "ok"

    exchange.terminal("play", "ban", "mallory")
    wait_until(lambda: cash(member) == "1000" and "Mallory" not in leaders(member))
    assert buy(member, market, "yes", 10) == "account_stopped"
    assert member("PUT", "/v1/leaderboard/me", {"name": "Back"}).status == 403

    exchange.terminal("play", "ban", "Mallory", "--lift")
    wait_until(lambda: "Mallory" in leaders(member) and buy(member, market, "yes", 10) == "ok")


def test_each_role_has_only_its_own_rights(exchange: PlayExchange, founder: Browser) -> None:
    moderator, member = exchange.user(), exchange.user()
    assert change(moderator, member, "give", "1").json["code"] == "moderator_required"
    assert change(founder, moderator, "appoint").status == 200

    refused = [
        *(change(moderator, member, one) for one in ("appoint", "forget")),
        change(moderator, founder, "ban"),
        change(moderator, moderator, "give", "1"),
        moderator("POST", f"/v1/moderation/members/{account(member)}/recovery"),
        moderator("POST", "/v1/moderation/seasons", {"name": "Mine"}),
        moderator("PUT", "/v1/moderation/joining", {"invitation_only": True}),
    ]
    assert {one.json["code"] for one in refused} == {"founder_required"}
    assert change(founder, founder, "dismiss").status == 403
    assert founder("POST", "/v1/moderation/members/1", {"action": "ban"}).status == 404
    gifts = [change(moderator, member, "give", "2.5", Idempotency_Key="a") for _ in range(2)]
    assert gifts[0].json["id"] == gifts[1].json["id"]
    wait_until(lambda: cash(member) == "1002.5")
    change(founder, moderator, "ban")
    assert moderator("GET", "/v1/moderation/members").status == 403


def test_moderator_sees_and_revokes_only_own_invitations_and_a_dismissal_ends_them(
    exchange: PlayExchange, founder: Browser
) -> None:
    moderator, path = exchange.user(), "/v1/moderation/invitations"
    change(founder, moderator, "appoint")
    own = f"from account {account(moderator)}"
    founders = founder("POST", f"{path}?label={own.replace(' ', '+')}").json["path"]
    used, _ = (moderator("POST", f"{path}?label={name}").json["path"] for name in ("Ann", "Ben"))
    await_grant(exchange.visitor(), used)

    def labels(reader: Browser, query: str = "") -> list[str]:
        return [row["label"] for row in reader("GET", path + query).json["data"]]

    assert labels(moderator) == labels(founder, "?limit=1") == [f"Ben, {own}"]
    assert labels(founder, "?limit=1&cursor=1") == [f"{own}, from account {account(founder)}"]
    assert moderator("POST", f"{path}/revoke", {"invitation": founders}).status == 404
    assert moderator("POST", f"{path}?label=%00").json["field"] == "label"
    assert founder("POST", f"{path}/revoke", {"invitation": founders}).status == 200
    change(founder, moderator, "dismiss")
    assert [label for label in labels(founder) if own in label] == []


def test_forgotten_member_has_no_name_login_or_place(
    exchange: PlayExchange, founder: Browser
) -> None:
    wallet, link = new_wallet(), founder("POST", "/v1/moderation/invitations").json["path"]
    await_grant(exchange.visitor(wallet), link)
    member = named(exchange, "Gone", wallet)
    number = account(member)

    exchange.terminal("play", "forget", "Gone", "--yes")

    wait_until(lambda: account(member) is None and "Gone" not in leaders(founder))
    assert use(exchange.url, "", wallet) == "wallet_ended"
    assert founder("GET", f"/v1/moderation/members?search={number}").json["data"] == []
    again = exchange.visitor()("POST", "/v1/play/join", {"invitation": link})
    assert again.json["code"] == "invitation_used"


def test_top_up_counts_shares_and_orders_and_the_list_names_partners(
    exchange: PlayExchange, founder: Browser
) -> None:
    rich, poor, third = (named(exchange, name) for name in ("Rich", "Poor", "Third"))
    decided, running = new_market(exchange), new_market(exchange)
    bet(decided, rich, poor, 600)
    bet(running, third, poor, 200)
    assert buy(poor, running, "no", 100) == "ok"
    pay_yes(exchange, decided)

    exchange.terminal("play", "season", "Second chance", "--top-up")

    wait_until(lambda: [cash(one) for one in (rich, poor, third)] == ["1300", "850", "900"])

    def deposits() -> list[tuple[str | None, str | None]]:
        found = poor("GET", "/v1/activity?kind=deposit").json["data"]
        return [(one["reason"], one["season"]) for one in found]

    wait_until(lambda: deposits() == [("top_up", "Second chance"), (None, None)])
    (listed,) = exchange.terminal("play", "members", "poor")["members"]
    assert listed["partner"] == {"account": account(rich), "name": "Rich", "percent": 75}
    (shown,) = founder("GET", "/v1/moderation/partners?search=third").json["data"]
    assert (shown["name"], shown["percent"]) == ("Poor", 100)


def test_refund_of_a_paid_result_and_gifts_are_paid_once_through_kills(
    exchange: PlayExchange,
) -> None:
    members = winner, spender, loser = [named(exchange, one) for one in ("Won", "Spent", "Wrong")]
    market = new_market(exchange)
    bet(market, winner, loser, 1)
    bet(market, spender, loser, 599)
    pay_yes(exchange, market)
    wait_until(lambda: cash(spender) == "1299.5" and leaders(loser)["Wrong"] == ("-300", "300"))
    for _ in range(2):  # Money that is spent on shares cannot be taken back.
        bet(new_market(exchange), spender, exchange.user(), 1_150)
    season = exchange.terminal("play", "season", "After the mistake")["number"]
    gift = {"address": loser("GET", "/v1/session").json["address"][2:], "amount": 300_000_000}

    with without_granter(exchange) as store:
        with store.database.transaction() as transaction:
            for action in ("give", "cancel", "give", "cancel"):
                add_request(transaction, FOUNDER, action, "", gift)
        sent = trade(exchange.terminal.data, lambda client: run_with_kills(client, store, market))
        with store.database.transaction() as transaction:
            ended = last_requests(transaction, 4)

    assert sent == 7  # Three deposits, and two withdrawals of two commands each.
    wait_until(lambda: [cash(one) for one in members] == ["1000", "0", "1600"])
    assert any("gains of 150.0" in one.progress.get("summary", "") for one in ended)
    refunds = winner("GET", f"/v1/play/refunds?markets={market},{market + 1}").json["data"]
    assert refunds == [{"market": market, "amount": "-0.5"}]
    wait_until(lambda: leaders(loser)["Wrong"] == leaders(loser)["Won"] == ("0", "0"))
    assert leaders(loser, f"?season={season}")["Wrong"] == ("0", "0")
    exchange.terminal("play", "season", "Later")
    assert leaders(loser, f"?season={season + 1}")["Wrong"] == ("0", "0")


def test_founder_cannot_take_another_and_a_dismissal_ends_the_links(
    exchange: PlayExchange, founder: Browser
) -> None:
    wallet, member = new_wallet(), exchange.user()
    use(exchange.url, exchange.terminal("play", "founder")["link"], wallet)
    second = exchange.user(wallet)
    refused, made = (
        second("POST", f"/v1/moderation/members/{account(one)}/recovery")
        for one in (founder, member)
    )
    assert refused.status == 403

    exchange.terminal("play", "moderator", str(account(second)), "--dismiss")

    assert use(exchange.url, made.json["path"], new_wallet()) == "link_unknown"
