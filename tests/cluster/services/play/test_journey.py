"""A community runs its exchange on phones, while all programs are killed twice."""

import re
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from pathlib import Path

import pytest
from playwright.sync_api import expect

from quorumbook.cluster.runtime.local.process_table import lock_holder, signal_lock_holder
from tests.cluster.services.play.test_page import (
    SIGN_UP,
    NewPhone,
    Phone,
    chromium,
    new_phone,
    play,
)
from tests.support.waiting import wait_until
from tests.support.web.passkeys import on_localhost
from tests.support.web.play_exchange import PlayExchange, play_exchange

__all__ = ["chromium", "new_phone"]
pytestmark = [pytest.mark.integration, pytest.mark.soak, pytest.mark.timeout(1_800)]

RAIN, PARTY = "Will it rain on Sunday?", "Will the party be outside?"


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[PlayExchange]:
    with play_exchange(tmp_path_factory.mktemp("journey")) as running:
        running.terminal("play", "set", "--invitation-only")
        yield running


def crash_and_restart(exchange: PlayExchange, *phones: Phone) -> None:
    """Kill every program, and start the exchange as its unit does."""
    for phone in phones:
        phone.page.goto("about:blank")
    locks = [one for one in exchange.terminal.data.rglob("*.lock") if lock_holder(one)]
    names = {one.relative_to(exchange.terminal.data).parts[0] for one in locks}
    assert names >= {"node-1", "node-2", "node-3", "web-1", "granter", "history"}
    for lock in locks:
        signal_lock_holder(lock, signal.SIGKILL)
    wait_until(lambda: not any(map(lock_holder, locks)))
    with ThreadPoolExecutor(1) as thread:
        thread.submit(exchange.terminal, "up", "--detach").result()


def join(founder: Phone, phone: Phone, name: str) -> Phone:
    founder.page.goto("/members")
    expect(founder.page.locator("table.members")).to_be_visible()  # It moves the button below it.
    founder.tap("Invite one person")
    phone.page.goto(founder.page.get_by_label("Link to copy").input_value())
    phone.tap(phone.page.locator(".top").get_by_role("button", name="Join"))
    phone.tap(SIGN_UP)
    expect(phone.page.locator(".cash")).to_contain_text("1,000.00")
    phone.tap(phone.page.get_by_role("link", name="Leaders"))
    phone.page.get_by_label("Public name").fill(name)
    phone.tap("Join the leaderboard")
    expect(phone.page.get_by_text("You appear as")).to_be_visible()
    phone.page.goto("about:blank")
    return phone


def open_member(moderator: Phone, name: str) -> None:
    moderator.page.goto("/members")
    moderator.tap(moderator.page.get_by_role("button", name=name, exact=True))


def confirm(phone: Phone) -> None:
    phone.tap("Confirm")
    expect(phone.page.locator("dialog[open]")).to_have_count(0)


def ask(moderator: Phone, title: str, market: int) -> None:
    page = moderator.page
    page.goto("/")
    before = moderator.taps
    moderator.tap(page.get_by_role("link", name="New question"))
    moderator.tap(page.get_by_label("Question", exact=True))
    page.keyboard.insert_text(title)
    moderator.tap(page.get_by_text("More options"))  # Only so that the test waits less.
    page.get_by_label("Time to correct a result").select_option("60")
    moderator.tap(page.get_by_role("button", name="Ask", exact=True))
    expect(page.get_by_role("heading", name=title, level=1)).to_be_visible()
    assert moderator.taps - before <= 5
    wait_until(
        lambda: all(moderator.get(f"/v1/markets/{market}/book").get(s) for s in ("bids", "asks"))
    )


def bet(phone: Phone, title: str, side: str) -> tuple[Decimal, Decimal]:
    """Bet the default amount, and return what it has cost and how many shares it has bought."""
    market, before = 1 + (RAIN, PARTY).index(title), cash(phone)
    book, other = f"/v1/markets/{market}/book", "bids" if side == "YES" else "asks"
    quotes = phone.get(book)[other]
    phone.page.goto("/")
    phone.tap(
        phone.page.locator(".card", has_text=title).get_by_role("link", name=re.compile(side))
    )
    phone.tap(f"Buy {side} for")
    expect(phone.page.get_by_role("heading", name="Bought")).to_be_visible()
    phone.page.goto("about:blank")
    # The next member must see the maker's new prices.
    wait_until(lambda: cash(phone) < before and phone.get(book)[other] not in (quotes, []))
    (held,) = (one for one in phone.get("/v1/positions")["data"] if one["market"] == market)
    return before - cash(phone), Decimal(held[side.lower()])


def decide(moderator: Phone, button: str, answer: str) -> None:
    moderator.tap(button)
    moderator.tap(
        moderator.page.locator("dialog[open] label", has_text=re.compile(rf"^\s*{answer}"))
    )
    confirm(moderator)


def cash(phone: Phone) -> Decimal:
    return Decimal(phone.get("/v1/balances").get("cash", -1))


def recover(founder: Phone, name: str, phone: Phone, pictures: Path) -> Phone:
    open_member(founder, name)
    founder.check_themes(pictures / "member")
    founder.tap("Recover a lost account")
    phone.page.goto(founder.page.get_by_label("Link to copy").input_value())
    founder.check_themes(pictures / "recovery-link")
    expect(phone.page.get_by_text(f"the account of {name}")).to_be_visible()
    phone.check_themes(pictures / "recovery")
    phone.tap("Continue with a new passkey")
    expect(phone.page.locator(".cash")).to_be_visible()
    return phone


def require_no_tools(member: Phone) -> None:
    asked: list[str] = []
    member.page.on("request", lambda request: asked.append(request.url))
    member.page.goto("/members")
    expect(member.page.locator(".cash")).to_contain_text("acorns")
    expect(member.page.get_by_text("Only moderators see this page.")).to_be_visible()
    assert not [one for one in asked if re.search("assets/(member|moderat)", one)]
    assert member.get("/v1/moderation/members")["code"] == "moderator_required"


def test_community_runs_its_exchange_on_phones(
    exchange: PlayExchange, new_phone: NewPhone, tmp_path: Path
) -> None:
    founder = new_phone()
    founder.page.goto(on_localhost(play(exchange, "founder")["link"]))
    founder.tap("Continue with a new passkey")
    expect(founder.page.get_by_role("heading", name="Members")).to_be_visible()
    mona, alice, bob = (join(founder, new_phone(), one) for one in ("Mona", "Alice", "Bob"))
    open_member(founder, "Mona")
    founder.tap("Make a moderator")
    confirm(founder)
    founder.page.goto("about:blank")
    require_no_tools(bob)

    ask(mona, RAIN, 1)
    ask(mona, PARTY, 2)
    (paid, won), (lost, _) = bet(alice, RAIN, "YES"), bet(bob, RAIN, "NO")
    bet(alice, PARTY, "YES")
    bet(bob, PARTY, "NO")
    crash_and_restart(exchange, mona)

    mona.page.goto("/events/1")
    decide(mona, "Resolve", "No")
    decide(mona, "Correct", "Yes")
    mona.page.goto("/events/2")
    mona.tap("Cancel and refund")
    mona.tap("Confirm")
    wait_until(lambda: mona.get("/v1/moderation/requests")["data"][0]["action"] == "cancel")
    crash_and_restart(exchange, mona)

    wait_until(lambda: (cash(alice), cash(bob)) == (1_000 - paid + won, 1_000 - lost))
    open_member(mona, "Bob")
    mona.tap("Ban")
    confirm(mona)
    mona.page.goto("about:blank")
    found = recover(founder, "Alice", new_phone(), tmp_path)
    open_member(founder, "Mona")
    founder.tap("Give play money")
    founder.page.get_by_label("Amount").fill("25")
    founder.check_themes(tmp_path / "gift")
    confirm(founder)
    founder.check_themes(tmp_path / "members")

    expected = [1_000, 1_025, 1_000 - paid + won, 1_000 - lost]
    wait_until(lambda: [cash(one) for one in (founder, mona, found, bob)] == expected)
    assert alice.get("/v1/session")["account"] is None
    ranked = {one["name"]: Decimal(one["profit"]) for one in found.get("/v1/leaderboard")["data"]}
    assert ranked == {"Alice": won - paid, "Mona": 0}
    founder.page.get_by_label("Name of the season").fill("Spring")
    founder.tap("Begin the season")
    confirm(founder)
    wait_until(lambda: bool(founder.get("/v1/play/seasons")["data"]))
    wait_until(lambda: founder.get("/v1/moderation/requests")["data"][0]["state"] == "done")
    assert cash(bob) == 1_000 - lost, "a banned member gets no top-up"
