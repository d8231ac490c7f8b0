"""Two members of staff take a tournament from its listing to its payout, only in their browsers.

The reference exchange has no markets file. Its operators have appointed them, and funded the maker.
"""

import os
from collections.abc import Iterator
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import Final

import pytest
from playwright.sync_api import Browser as Chromium
from playwright.sync_api import expect

from quorumbook.client import Client
from quorumbook.cluster.runtime.venue import clients
from quorumbook.node.domain.terms import Intent, MarketState, TimeInForce
from tests.cluster.cli.desk.test_page import (
    EVIDENCE,
    USDC,
    WAITS,
    Team,
    confirm,
    look,
    outside,
    publish,
    together,
    upload,
)
from tests.cluster.services.web.test_page import chromium
from tests.support.desk import Person, running_desk
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.staff import appoint_staff
from tests.support.waiting import wait_until

__all__ = ["chromium"]
pytestmark = [pytest.mark.slow, pytest.mark.integration, pytest.mark.timeout(1_800)]
BET: Final = 10 * USDC
MAKER_CASH: Final = 5_000 * USDC
SLIPPAGE: Final = 1_000


@pytest.fixture(scope="module", autouse=True)
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ReferenceExchange]:
    """Start it before the browser's event loop."""
    folder = tmp_path_factory.mktemp("tournament")
    differences = Differences(maker=True, waits={"challenge_seconds": 1})
    with reference_exchange(folder, differences) as running:
        running.deposit([running.agreement.maker], MAKER_CASH)
        running.add_traders(["alice", "bob"], 1_000 * USDC)
        appoint_staff(running.terminal, folder, "early", "late")
        running.command("staff", "limits", "--collateral", 10_000, "--maker-budget", 10_000)
        yield running


@pytest.fixture(scope="module")
def team(exchange: ReferenceExchange, chromium: Chromium) -> Iterator[Team]:
    with ExitStack() as ending:
        desks = [running_desk(exchange.folder / name) for name in ("early", "late")]
        first, second = (Person(chromium, ending.enter_context(desk)) for desk in desks)
        yield Team(exchange, first, second)
        assert first.errors + second.errors == []


def on_phone(person: Person, name: str, *texts: str) -> None:
    """Check a screen at both sizes."""
    look(person, name, *texts)
    page, size = person.page, person.page.viewport_size
    page.set_viewport_size({"width": 390, "height": 844})
    if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
        page.screenshot(path=Path(folder, f"desk-390-{name}.png"))
    assert page.evaluate("document.documentElement.scrollWidth") <= 390, name
    page.set_viewport_size(size)


async def bet_on(market: int, client: Client) -> int:
    """Bet 10 with one order if the offers within 10 cents hold it; return the lots, or else 0."""
    asks, left, lots = (await client.queries.depth(market)).asks, BET, 0
    for level in asks:
        taken = min(level.lots, left // level.price)
        left, lots = left - taken * level.price, lots + taken
        if left < level.price <= asks[0].price + SLIPPAGE:
            kind = TimeInForce.IOC
            reply = await client.orders.place(
                market, Intent.BUY_YES, level.price, lots, time_in_force=kind
            )
            return reply.filled * (reply.filled == lots)
    return 0


def bet_on_each(team: Team, title: str, *names: str) -> None:
    """The maker needs a moment after each step and each bet."""
    markets = team.markets(title)
    for name in names:
        bet = partial(clients.trade, team.exchange.data, partial(bet_on, markets[name].number))
        wait_until(partial(outside, partial(bet, "alice")), every=0.3)


def list_cup(person: Person, title: str, seconds: int) -> None:
    person.go("List markets")
    person.page.get_by_text("One winner").click()
    fields = {
        "Question": title,
        "Answers": "Owls = 40%\nBears\nFoxes",
        "Rules": "The team that wins the final.",
        "Closes": "2099-01-01T12:00",
        "The maker may lose": "100",
        "Places for": "2",
        "Challenge window": f"{seconds}s",
    }
    for label, text in fields.items():
        person.page.get_by_label(label).fill(text)
    person.press("Preview")
    on_phone(person, "cup-preview", "The maker needs 1,200.00 USDC", "may lose 300.00 USDC")
    expect(person.page.get_by_role("row", name="Owls")).to_contain_text("0.40")
    expect(person.page.get_by_role("alert")).to_have_count(0)
    person.page.go_back()
    expect(person.page.get_by_label("Question")).to_have_value(title)
    person.press("Preview")
    publish(person)


def add_late_team(team: Team, title: str) -> None:
    team.first.press("Add a late team")
    team.first.fill({"Team": "Herons", "Starting price": "20%"})
    on_phone(team.first, "late-team", "starts the late team at 0.20", "may lose 100.00 more")
    team.first.sign(WAITS)
    team.second.go("To do")
    expect(team.second.page.get_by_role("button", name="Read and confirm")).to_be_visible()
    expect(team.second.page.get_by_role("button", name="Refuse")).to_have_count(0)
    confirm(team.second, title, "starts the late team at 0.20", "'Herons'")
    herons = team.markets(title)["Herons"].number

    def offers() -> list[int]:
        book = outside(lambda: team.exchange.read(lambda client: client.queries.depth(herons)))
        return [level.price for level in book.asks]

    wait_until(offers, every=0.3)
    assert 2_000 <= offers()[0] <= 2_100


def add_note(team: Team, title: str) -> None:
    first, second = team.first, team.second
    together(team, title, "Clarify the rules", {"Note": "A win on penalties counts."})
    second.press("Open", second.need("Halted", title))
    expect(second.dialog).to_contain_text("The maker stays out")
    second.sign(WAITS)
    confirm(first, title, "The maker stays out")
    first.press("Let the maker quote", first.need("No maker", title))
    first.sign("Done")


def correct_elimination(team: Team, title: str, seconds: int) -> bool:
    """Eliminate the Bears instead of the Foxes. Return whether the correction came in time."""
    first, second = team.first, team.second
    first.find(title)
    first.press("A team is out")
    first.fill(EVIDENCE, "Bears")
    on_phone(first, "out", "is out", "The other teams trade on", f"paid {seconds} seconds after")
    first.sign(WAITS)
    confirm(second, title, "Confirm an elimination", f"{seconds} seconds from now, at about")
    second.find(title)
    correct = second.page.get_by_role("button", name="Correct an elimination")
    if not correct.count():
        return False
    correct.click()
    second.dialog.get_by_label("Evidence").wait_for()
    if not (back := second.dialog.get_by_role("group", name="Back in")).count():
        return False
    back.get_by_label("Bears").check()
    second.fill({"Evidence": "The Bears have won on penalties."}, "Foxes")
    second.dialog.locator(".failure, .effects").wait_for()
    if second.dialog.locator(".effects").count():
        second.press("Sign", second.dialog)
    is_in_time = WAITS in second.dialog.locator(".success, .failure").inner_text()
    if is_in_time:
        second.press("Close", second.dialog)
        confirm(first, title, "takes back the elimination of 'Bears'", "'Foxes'")
    return is_in_time


def test_two_members_of_staff_run_a_tournament_and_a_bet_of_10_fills_at_every_stage(
    team: Team,
) -> None:
    """A slow machine may miss a short window. It then tries a new tournament with a longer one."""
    first, second = team.first, team.second
    for seconds in (15, 75, 290):
        title = f"Who wins cup {seconds}?"
        list_cup(first, title, seconds)
        bet_on_each(team, title, "Owls", "Bears", "Foxes")
        add_late_team(team, title)
        bet_on_each(team, title, "Herons", "Owls", "Bears", "Foxes")
        add_note(team, title)
        bet_on_each(team, title, "Herons", "Owls", "Bears", "Foxes")
        if correct_elimination(team, title, seconds):
            break
        second.page.reload()
    else:
        pytest.fail("no correction came in time")
    bet_on_each(team, title, "Bears", "Owls", "Herons")
    first.find(title)
    on_phone(first, "cup", "Herons")
    wait_until(lambda: team.markets(title)["Foxes"].state == MarketState.RESOLVED, every=0.5)
    bet_on_each(team, title, "Bears", "Owls", "Herons")
    herons = team.markets(title)["Herons"].number
    read = partial(clients.read, team.exchange.data)
    (held,) = outside(lambda: read(lambda client: client.queries.positions(market=herons), "alice"))
    alice, bob = team.cash()

    together(team, title, "Give the result", EVIDENCE, "Herons")

    team.await_cash(alice + held.yes_free * 10_000, bob)
    assert [name for name, market in team.markets(title).items() if market.price] == ["Herons"]
    first.go("To do")
    expect(first.page.locator("needs-screen")).to_contain_text("Nothing needs a person now")
    first.go("Log")
    on_phone(first, "cup-log", "added a late team: Herons", "eliminated a team")


def test_a_wrong_signature_is_withdrawn_or_refused_with_a_button(team: Team) -> None:
    first, second = team.first, team.second
    title = (
        "Will the council open the new bridge over the river before the end of the winter season?"
    )
    team.listed(f"event,market,closes\n{title},{title},in 3d\n")
    for person, button in ((first, "Withdraw my signature"), (second, "Refuse")):
        first.search("council")
        first.page.get_by_role("link", name="Will the council").click()
        first.press("Give the result")
        first.fill(EVIDENCE, "No")
        expect(first.dialog).to_contain_text("The full title")
        expect(first.dialog).not_to_contain_text("NOT CONFIRMED")
        first.sign(WAITS)
        person.go("To do")
        on_phone(person, "waiting", button)
        person.press(button)
        on_phone(person, "ending", "stay halted")
        person.press("End the signature")
        person.press("Close", person.dialog)
        expect(person.page.locator(".need", has_text="To confirm")).to_have_count(0)
        expect(person.page.locator(".need", has_text="Halted")).to_have_count(1)


def test_preview_and_to_do_ask_for_the_same_deposit_and_operators_are_shown_how(
    team: Team, chromium: Chromium
) -> None:
    first = team.first
    upload(first, "event,market,closes,liquidity\nHeat?,Heat?,in 3d,4000\n")
    note = first.page.get_by_role("alert")
    expect(note).to_contain_text("needs a deposit of")
    missing = note.inner_text().partition("deposit of ")[2].partition(" USDC")[0]
    publish(first)

    wait_until(lambda: team.markets("Heat?")["Heat?"].orders, every=0.3)

    first.go("To do")
    expect(first.page.locator("needs-screen")).to_contain_text(f"to deposit {missing} USDC")
    with running_desk(team.exchange.data) as desk:
        operator, wallet = Person(chromium, desk), team.exchange.agreement.maker.hex()
        command = f"quorumbook account deposit 0x{wallet} {missing.replace(',', '')} --wallet"
        on_phone(operator, "deposit", command)
