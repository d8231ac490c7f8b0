"""Owners leave the reference exchange with only a wallet, after all of it has died."""

import asyncio
import json
import shutil
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import sync_playwright

from quorumbook.client import Client
from quorumbook.client.parlay_legs import ParlayLeg, parlay_price
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.services.settlement.bound_vault import await_settled
from tests.cluster.operations.launch.test_frozen_parlays import USDC, offline
from tests.support.reference.bettors import broker_of
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange, reference_exchange
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, approve
from tests.support.web.chain_wallet import ChainWallet, Kind
from tests.support.web.chromium import FLAGS
from tests.support.web.way_out import Phone, hosted, in_thread

DAY = 86_400
KINDS: tuple[Kind, ...] = ("key", "contract")
LEGS = [ParlayLeg(one, is_yes=True, price=5_000) for one in (1, 2)]
TRADES = (
    (1, ("yes", "0.3"), ("no", "0.7")),
    (3, ("yes", "0.7"), ("no", "0.3")),
    (4, ("no", "0.5"), ("yes", "0.5")),
)
"""A market, and what each of the two users buys ten shares of."""
GAIN = 332_000
"""Markets 3 and 4 are in an event with one winner, so 0.7 and 0.5 are scaled to 0.5834 and 0.4166.

Its third outcome never trades, and gets nothing. All other positions are worth what they cost.
"""


def log_in(url: str, wallet: ChainWallet) -> tuple[Browser, int]:
    """Return a browser whose wallet has approved the web process, and its account."""
    browser = Browser(url)
    browser.log_in(wallet)
    wait_until(lambda: browser("GET", "/v1/session").json["account"])
    if wallet.kind == "key":
        assert approve(browser, wallet).status == 200
    else:
        prepared = browser("POST", "/v1/approvals/prepare", {"budget": "500"}).json
        wallet.send(prepared["transaction"])
        body = {"approval": prepared["approval"]}
        wait_until(lambda: browser("POST", "/v1/approvals", body).status == 200, 120)
    return browser, browser("GET", "/v1/session").json["account"]


async def bet(exchange: ReferenceExchange, house: int, accounts: list[int]) -> None:
    """Let each account stake 10 USDC on a parlay that pays 40."""
    async with Client.local(exchange.data, "bookmaker") as maker, broker_of(exchange) as broker:
        await maker.accounts.transfer(house, 100 * USDC, 1)
        for account in accounts:
            reply = await broker.parlays.place(LEGS, parlay_price(LEGS), 4_000, account=account)
            bid = await maker.queries.parlay(reply.result, house)
            assert bid is not None
            await maker.parlays.accept(bid.parlay, bid.order_id, account=house)


def trade_and_die(exchange: ReferenceExchange, wallets: list[ChainWallet]) -> bytes:
    """Give each wallet cash, positions and a parlay. Return the page as a user would save it."""
    qb = exchange.command
    exchange.deposit([wallet.address for wallet in wallets], 10**8)
    exchange.add_trader("bookmaker", 100 * USDC)
    event = qb("event", "create", "Weather", "--independent")["event"]
    for name in ("Rain", "Wind"):
        qb("market", "create", event, name, "--open")
    race = qb("event", "create", "Race")["event"]
    for name in ("Hare", "Fox", "Snail"):
        qb("market", "create", race, name)
    for market in (3, 4):
        qb("market", "open", market)
    owner = qb("risk", "limits", "account", "bookmaker")["subject"]
    house = qb("risk", "house", owner, "--most-open", 10)["house"]["account"]
    users = [log_in(exchange.url, one) for one in wallets]
    for market, *buys in TRADES:
        for (user, _), (outcome, price) in zip(users, buys, strict=True):
            order = {"market": market, "side": "buy", "outcome": outcome, "price": price}
            assert user("POST", "/v1/orders", order | {"shares": "10"}).json["status"] == "accepted"
    asyncio.run(bet(exchange, house, [account for _, account in users]))
    await_settled(exchange.data)
    place = ("--vault", exchange.vault, "--rpc", exchange.chain_url)
    assert qb("settlement", "audit", *place)["findings"] == []
    saved = users[0][0]("GET", "/way-out.html").content
    for machine in exchange.machines.values():
        machine.lose_power()
    exchange.postgresql.kill()
    return saved


def freeze(phone: Phone, wallet: ChainWallet, file: Path) -> None:
    wallet.chain, wallet.refuses = 1, {"wallet_switchEthereumChain"}
    phone.connect(file.as_uri())
    phone.sees("Your wallet is on another network. Select Development chain", picture="network")
    wallet.refuses = set()
    phone.tap("Example")
    phone.sees("If the exchange does not answer within three days", picture="exit")
    assert wallet.sent == []
    phone.tap("Ask for an exit")
    phone.sees("Your exit waits", "Wait until", picture="freeze-later")
    pass_time(wallet.web3, 3 * DAY + 60)
    phone.connect()
    phone.sees("A freeze ends the exchange for everybody", picture="freeze")
    phone.tap("Freeze the vault")
    phone.sees("Get the proof of your balance", "settlement rescue", picture="proofs")


def redeem_all(on_disk: Phone, on_host: Phone, of_house: Phone, url: str) -> None:
    """Let both users take the fallback prices, and then the house."""
    on_disk.tap("Check again")
    on_disk.sees("Redeem open positions for 24.668", "fallback price", picture="split")
    on_disk.tap("Redeem at these prices")
    on_disk.tap("Take it out")
    on_host.tap("Check again")
    on_host.sees("Redeem positions for 15.332")  # The first owner has settled the markets.
    for button in ("Redeem", "Take it out", "Redeem at these prices", "Take it out"):
        on_host.tap(button)
    of_house.connect(url)
    for button in ("Take it out", "Redeem", "Take it out"):
        of_house.tap(button)
    for phone in (on_disk, on_host, of_house):
        phone.sees("Nothing is left in the vault", picture="done")


@pytest.mark.slow
@pytest.mark.timeout(900)
def test_all_owners_get_what_their_positions_were_worth_by_page_and_by_command(
    tmp_path: Path,
) -> None:
    if (program := shutil.which("chromium")) is None:
        pytest.skip("needs Debian's package chromium")
    with reference_exchange(tmp_path, Differences(waits={"batch_seconds": 1})) as exchange:
        chain, folder = exchange.chain, tmp_path / "published"
        plain, contract = wallets = [ChainWallet(exchange.chain_url, one) for one in KINDS]
        saved = tmp_path / f"way-out-{exchange.chain_id}-{exchange.vault}.html"
        saved.write_bytes(trade_and_die(exchange, wallets))
        house = ChainWallet(
            exchange.chain_url, secret=bytes(read_key(tmp_path / "bookmaker.wallet"))
        )
        wallets.append(house)
        forms = json.loads((exchange.data / "explorer/contracts.json").read_text())
        assert (len(forms), forms[0]["address"]) == (2, exchange.vault)
        place = ("--vault", exchange.vault, "--rpc", exchange.chain_url, "--data", tmp_path / "no")

        def ask(method: Any, *parameters: object) -> Any:
            return chain.web3.provider.make_request(method, parameters)["result"]

        with sync_playwright() as playwright, hosted(folder) as url:
            chromium = playwright.chromium.launch(executable_path=program, args=FLAGS)
            on_disk, on_host = Phone(chromium, plain), Phone(chromium, contract)
            freeze(on_disk, plain, saved)
            frozen = ask("evm_snapshot")
            in_thread(offline, "settlement", "rescue", folder, *place)

            (true,) = folder.glob("proofs/*.json")
            on_disk.pick(with_more_cash(true, tmp_path / "false.json"))
            on_disk.sees("These proofs are false or damaged", picture="false-proofs")
            assert len(plain.sent) == 2
            on_disk.pick(true)
            on_host.page.goto(url)  # The folder's front page leads to the link with the vault.
            on_host.tap("Example")
            for phone, side in ((on_disk, "YES"), (on_host, "NO")):
                phone.sees(f"Market 1: 10 {side}", "Parlay", picture="escape")
                phone.tap("Take it out")
                phone.sees("has paid your wallet", "You can do this from", picture="split-later")
            pass_time(chain.web3, 400 * DAY)
            redeem_all(on_disk, on_host, Phone(chromium, house), url)
            assert all(one.startswith(url) for one in on_host.requests)
            assert set(on_disk.requests) == {saved.as_uri()}

        assert {one["to"] for one in plain.sent + contract.sent} == {exchange.vault}
        by_page = [chain.usdc_of(one.address) for one in wallets]
        assert chain.usdc_of(exchange.vault) == 0
        assert ask("evm_revert", frozen)
        assert [chain.usdc_of(one.address) for one in wallets] == [0, 0, 0]
        pass_time(chain.web3, 400 * DAY)
        by_commands = []
        for one in wallets:
            offline("settlement", "redeem", "--owner", one.address, *place)
            by_commands.append(
                offline("settlement", "escape", "--owner", one.address, *place)["paid"]
            )
        assert by_page == by_commands == [100 * USDC - GAIN, 100 * USDC + GAIN, 100 * USDC]


def with_more_cash(file: Path, forged: Path) -> Path:
    """Copy a file with proofs, and change the last byte of each account's cash."""
    content = json.loads(file.read_text())
    for account in content["accounts"].values():
        leaf = bytearray.fromhex(account["leaves"][0]["content"][2:])
        leaf[15] ^= 1
        account["leaves"][0]["content"] = "0x" + leaf.hex()
    forged.write_text(json.dumps(content))
    return forged
