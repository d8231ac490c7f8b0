"""docs/examples/product, in front of the reference exchange and in a browser."""

import json
import os
import re
import shutil
import subprocess
import sys
import tomllib
from contextlib import ExitStack, contextmanager
from decimal import Decimal
from threading import Thread
from typing import NamedTuple

import pytest
from playwright.sync_api import expect

from tests.cluster.services.web.test_page import PATIENCE_MS, chromium
from tests.cluster.services.web.test_typescript_client import new_package, run
from tests.support.free_ports import free_ports
from tests.support.paths import ROOT
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.reference.public_file import SERVER
from tests.support.staff import appoint_staff
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser
from tests.support.web.public_clients.environment import needs_clients

__all__ = ["chromium"]
pytestmark = [
    pytest.mark.slow,
    pytest.mark.integration,
    pytest.mark.timeout(1_200),
    needs_clients,
    pytest.mark.skipif(shutil.which("npm") is None, reason="npm is not installed"),
]
GUIDE = (ROOT / "docs/start/own-product.md").read_text()
QUORUMBOOK = (sys.executable, "-m", "quorumbook.cluster")
USDC = 1_000_000
TITLE = "Will <b>the Owls</b> win?"


class Product(NamedTuple):
    url: str
    admin_password: str
    exchange: ReferenceExchange
    second_person: Terminal


@contextmanager
def started(folder, *words, **variables):
    """Run a program, and yield its first line."""
    options = {"cwd": folder, "env": os.environ | variables, "text": True}
    with subprocess.Popen([*map(str, words)], stdout=subprocess.PIPE, **options) as process:
        try:
            first_line = process.stdout.readline()
            Thread(target=process.stdout.read, daemon=True).start()  # A full pipe would block it.
            yield first_line
        finally:
            process.kill()


def installed_example(parent):
    folder = shutil.copytree(ROOT / "docs/examples/product", parent / "product")
    run(new_package(parent), "npm", "pack", "--pack-destination", folder)
    run(folder, "npm", "install", "--no-audit", *folder.glob("*.tgz"))
    return folder


def tables_of_the_guide(port, token_hash):
    (text,) = re.findall(r"(?s)```toml\n(.*?)```", GUIDE)
    file = tomllib.loads(text.replace("8080", str(port)).replace("HASH", token_hash))
    return {name: file[name] for name in ("web", "webhooks")}


@pytest.fixture(scope="module", autouse=True)
def product(tmp_path_factory):
    """Start it before the browser's event loop."""
    parent, (port,) = tmp_path_factory.mktemp("product"), free_ports(1)
    folder, token = installed_example(parent), parent / "product/backend.token"
    made = run(folder, *QUORUMBOOK, "web", "backend", "shop", "--token-file", token, "--json")
    tables = tables_of_the_guide(port, json.loads(made)["hash"])
    differences = Differences(maker=True, waits={"challenge_seconds": 1}, **tables)
    with ExitStack() as ending:
        exchange = ending.enter_context(reference_exchange(parent / "exchange", differences))
        service, person = appoint_staff(exchange.terminal, parent, "service", "person")
        exchange.command("staff", "limits", "--collateral", 10_000, "--maker-budget", 1_000)
        exchange.deposit([exchange.agreement.maker], 1_000 * USDC)
        secret = Terminal(exchange.machines[SERVER].data)("webhooks", "secret", "records")
        (folder / "webhook.secret").write_text(secret["secret"])

        words = ("desk", "--api", "--port", 0, "--json", "--data", service.data)
        desk = json.loads(ending.enter_context(started(ROOT, *QUORUMBOOK, *words)))
        shutil.copy(desk["token_file"], folder)
        places = {"PORT": str(port), "EXCHANGE_URL": exchange.url, "DESK_URL": desk["url"]}
        first_line = ending.enter_context(started(folder, "node", "backend.mjs", **places))
        password = (folder / "admin.password").read_text()
        yield Product(first_line.split()[-1], password, exchange, person)


def submit(page, button, **fields):
    for label, text in fields.items():
        page.get_by_label(label).fill(text)
    page.get_by_role("button", name=button).click()


def bet(page, outcome, shares):
    """Return the shares that the stream reports. The maker may move its price just then."""

    def has_filled():
        submit(page, f"Buy {outcome} at", Shares=shares)
        expect(page.locator("#status")).not_to_have_text("Please wait…")
        return not page.locator("#status").inner_text()

    wait_until(has_filled)
    expect(page.locator("#news")).to_contain_text(f"{outcome} at")
    bought = re.findall(rf"bought (\S+) {outcome} at", page.locator("#news").inner_text())
    return sum(map(Decimal, bought))


def test_user_signs_up_bets_and_is_paid_without_the_trading_page(product, chromium):
    exchange, errors, asked = product.exchange, [], []
    expect.set_options(timeout=PATIENCE_MS)

    def visit(button, name, password):
        page = chromium.new_context(viewport={"width": 390, "height": 844}).new_page()
        page.set_default_timeout(PATIENCE_MS)
        page.on("pageerror", errors.append)
        page.on("request", lambda request: asked.append(request.url))
        page.goto(product.url)
        submit(page, button, Name=name, Password=password)
        return page

    admin = visit("Log in", "admin", product.admin_password)
    listing = {"Our ID": "game-17", "Question": TITLE, "Rules": "The final score counts."}
    listing |= {"Closes": "2099-01-01T12:00", "Challenge window": "2s"}
    for _ in range(2):
        with admin.expect_navigation():
            submit(admin, "List", **listing)
    expect(admin.get_by_role("heading", name=TITLE)).to_have_count(1)
    (market,) = Browser(exchange.url)("GET", "/v1/markets").json["data"]
    assert market["external_id"] == "game-17"

    user = visit("Sign up", "alice", "a long password")
    expect(user.locator("#wallet")).to_contain_text("0x")
    wallet = user.locator("#wallet").inner_text()
    exchange.give(wallet, usdc=100 * USDC)
    submit(user, "Deposit", Amount="40")
    expect(user.locator("#cash")).to_have_text("40", timeout=4 * PATIENCE_MS)
    held = bet(user, "yes", "5") - bet(user, "no", "3")
    cash = user.locator("#cash").inner_text()
    expect(user.locator("#recorded")).to_have_text(cash)
    records = user.evaluate("fetch('/api/me').then((answer) => answer.json())")["records"]
    shares = f"{held.normalize():f}"
    assert records["positions"] == [{"market": market["id"], "yes": shares, "no": "0"}]

    result = {"ID of the market": "game-17", "Evidence": "2:1, https://example.org/final"}
    submit(admin, "Sign the result", **result)
    expect(admin.get_by_role("status")).to_contain_text("quorumbook confirm")
    command = admin.get_by_role("status").inner_text().split()[-2:]
    run(ROOT, *QUORUMBOOK, *command, "--yes", "--data", product.second_person.data)

    expect(user.locator("#news")).to_contain_text(f"You were paid {shares} USDC")
    expect(user.locator("#cash")).to_have_text(f"{(Decimal(cash) + held).normalize():f}")
    expect(user.locator("#recorded")).to_have_text(user.locator("#cash").inner_text())
    admin.reload()
    expect(admin.get_by_role("heading", name=TITLE)).to_contain_text("The result: yes")
    if folder := os.environ.get("QUORUMBOOK_SCREENSHOTS"):
        for name, page in (("user", user), ("admin", admin)):
            page.screenshot(path=f"{folder}/product-{name}.png", full_page=True)
    assert errors == []
    assert all(url.startswith((product.url, f"{exchange.url}/v1/")) for url in asked)


def test_backend_refuses_forged_webhooks_and_a_users_listing(product):
    visitor = Browser(product.url)
    headers = {"webhook-id": "evt_1", "webhook-timestamp": "1", "webhook-signature": "v1,AAAA"}
    assert visitor("POST", "/webhooks", {"type": "fill"}, **headers).status == 401
    assert visitor("POST", "/api/markets", {"id": "mine"}).status == 401
    assert visitor("POST", "/api/sign-up", {"name": "admin", "password": 10 * "a"}).status == 409
    welcome = visitor("POST", "/api/sign-up", {"name": "bob", "password": 10 * "a"})
    visitor.cookie = welcome.headers["set-cookie"].partition(";")[0]
    assert visitor("POST", "/api/markets", {"id": "mine"}).status == 403
