"""All programs that ask the chain, with one of three providers lying, stale, limited or down."""

import asyncio
import secrets
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from decimal import Decimal
from typing import Any

import pytest

from quorumbook.cluster.runtime.chain.paying_wallet import PayingWallet, Payment
from quorumbook.cluster.services.markets.resolvers.chainlink import ChainlinkReader
from quorumbook.cluster.services.markets.source import Chainlink
from quorumbook.cluster.services.rewards.vault_payer import MARK
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.arbitrum.chain import CHAIN_ID, running_arbitrum
from tests.support.arbitrum.exchange import Exchange, metric
from tests.support.arbitrum.provider import DOWN, USED_UP, ArbitrumProvider
from tests.support.arbitrum.site import Site, running_site
from tests.support.chainlink.contracts import compiled
from tests.support.waiting import wait_until
from tests.support.web.browser import Browser, Wallet, approve

pytestmark = pytest.mark.soak
USDC = 1_000_000
SECONDS = 240


@pytest.fixture(scope="module")
def exchange(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Exchange]:
    """Return an exchange. The first test needs its default settings."""
    with running_site(tmp_path_factory.mktemp("site")) as site, ExitStack() as ending:
        found = Exchange(site, ending)
        wait_until(lambda: metric(found.claimer, "claimer_ready") == 1, SECONDS, every=1)
        yield found


@contextmanager
def _faulty(bad: ArbitrumProvider, fault: str, site: Site, feed: Any) -> Iterator[None]:
    with ExitStack() as ending:
        if fault == "lying":
            fork = ending.enter_context(running_arbitrum(site.chain))
            fork.deposit(site.vault, site.safe.address, 1_000_000 * USDC)
            fork.do(fork.web3.eth.contract(feed.address, abi=feed.abi).functions.updateAnswer(1))
            bad.chain, bad.accepts_any_signature = fork.url, True
        bad.last_block = site.chain.web3.eth.block_number if fault == "stale" else None
        bad.outage = {"limited": USED_UP, "down": DOWN}.get(fault)
        ending.callback(bad.repair, site.chain.url)
        yield


def _forged_login(url: str, address: str) -> int:
    browser = Browser(url)
    text = browser("POST", "/v1/login/challenge", {"address": address}).json["message"]
    return browser("POST", "/v1/login", {"message": text, "signature": "0x" + "00" * 65}).status


async def _resolve(site: Site, feed: str, at: int) -> Decimal:
    reader = ChainlinkReader(site.urls.split())
    try:
        return (await reader.read(Chainlink(feed, CHAIN_ID, 86_400), at * 10**9)).value
    finally:
        await reader.close()


async def _pay_reward(site: Site, owner: bytes) -> list[tuple[bytes, int]]:
    wallet = PayingWallet(site.urls, site.vault, development_keys()[7])
    try:
        await wallet.approve()
        while not (held := await wallet.holdings()).allowance:  # A provider may lag.
            await asyncio.sleep(2)
        await wallet.pay(held.nonce, [Payment(owner, 5 * USDC, MARK)])
        while True:
            deposits = (await wallet.page(0, [], is_final=True)).deposits
            payments = [one for one in deposits if one.mark == MARK]
            if found := [(owner, one.amount) for one in payments if one.owner == owner]:
                return found
            await asyncio.sleep(2)
    finally:
        await wallet.close()


def _withdraw(exchange: Exchange, wallet: Wallet) -> None:
    """Withdraw 30 USDC on the web, and wait for the batch, the audit and the claimer."""
    browser, chain = Browser(exchange.url), exchange.site.chain
    browser.log_in(wallet)
    assert approve(browser, wallet, may_withdraw=True).status < 300
    assert browser("POST", "/v1/withdrawals", {"amount": "30"}).status < 300
    wait_until(
        lambda: any(
            one["id"].startswith("v") for one in browser("GET", "/v1/withdrawals").json["data"]
        ),
        SECONDS,
        every=1,
    )
    chain.skip_delay(exchange.site.vault, exchange.site.addresses[6])
    wait_until(
        lambda: chain.usdc.functions.balanceOf(wallet.address).call() == 30 * USDC, SECONDS, every=1
    )
    held = chain.usdc.functions.balanceOf(exchange.site.vault).call()
    wait_until(lambda: metric(exchange.audit, "vault_audit_held") == held, SECONDS, every=1)
    assert metric(exchange.audit, "vault_audit_alarm") == 0


def test_quiet_exchange_makes_at_most_150_calls_a_minute(exchange: Exchange) -> None:
    """One owner has the page open. Three settlers run, and count for five."""
    site, wallet, browser = exchange.site, Wallet(secrets.token_bytes(32)), Browser(exchange.url)
    site.chain.deposit(site.vault, wallet.address, 100 * USDC)
    wait_until(lambda: exchange.deposits() == 100 * USDC, SECONDS, every=1)
    browser.log_in(wallet)

    def calls() -> list[float]:
        return [
            sum(map(len, one.requests))
            + 2 * metric(exchange.settlers[0], f"chain_provider_calls.*{one.url.split('/')[2]}")
            for one in site.providers
        ]

    def keep_page_open(seconds: int) -> None:
        for _ in range(seconds // 2):
            assert browser("GET", "/v1/withdrawals").status == 200
            time.sleep(2)

    keep_page_open(30)  # Until the deposit's batch is final.
    before, began = calls(), time.monotonic()
    keep_page_open(120)
    minutes = (time.monotonic() - began) / 60
    rates = [round((now - then) / minutes) for now, then in zip(calls(), before, strict=True)]
    print(f"calls a minute to each provider: {rates}")  # noqa: T201 - for the docs
    assert max(rates) <= 150
    assert sum(rates) / 2 <= 150  # What each gets if there are only two, or one.


@pytest.mark.parametrize(
    ("fault", "place"), [("lying", 0), ("stale", 1), ("limited", 0), ("down", 1)]
)
def test_no_result_is_wrong_and_work_goes_on(exchange: Exchange, fault: str, place: int) -> None:
    site, chain, wallet = exchange.site, exchange.site.chain, Wallet(secrets.token_bytes(32))
    owner, code = bytes.fromhex(wallet.address[2:]), compiled()["MockV3Aggregator"]
    feed = chain.create({**code, "bytecode": code["evm"]["bytecode"]["object"]}, 0, 100)
    exchange.hurry()
    credited = exchange.deposits() + 105 * USDC
    with _faulty(site.providers[place], fault, site, feed):
        chain.do(feed.functions.updateAnswer(200))
        priced_at = chain.web3.eth.get_block("latest")["timestamp"]
        chain.do(chain.usdc.functions.transfer(site.addresses[7], 105 * USDC))
        site.terminal("account", "deposit", wallet.address, "100", "--wallet", site.key(7))
        assert asyncio.run(_pay_reward(site, owner)) == [(owner, 5 * USDC)]
        wait_until(lambda: exchange.deposits() == credited, SECONDS, every=1)

        assert _forged_login(exchange.url, site.safe.address) == 401
        assert Browser(exchange.url).log_in(site.safe)["account"] is None  # type: ignore[arg-type]
        assert site.terminal("account", "show", wallet.address)["funds"]["total"] == 105 * USDC
        assert asyncio.run(_resolve(site, feed.address, priced_at)) == 200
        _withdraw(exchange, wallet)

        assert exchange.deposits() == credited
        if fault == "stale":
            chain.ask("anvil_mine", 240, 0)
        name = site.providers[place].url.split("/")[2]
        sign = "differs" if fault == "lying" else "failing"
        wait_until(
            lambda: metric(exchange.settlers[0], f"chain_provider_{sign}.*{name}") == 1,
            SECONDS,
            every=1,
        )
        assert not metric(exchange.settlers[0], "settler_alarm(?!.*providers_differ)")


def test_last_provider_credits_nothing_and_logs_in_no_contract(exchange: Exchange) -> None:
    site, settler = exchange.site, exchange.settlers[0]
    exchange.hurry()
    before = exchange.deposits()
    for one in site.providers[1:]:
        one.outage = DOWN
    site.providers[0].accepts_any_signature = True
    site.chain.deposit(site.vault, site.safe.address, 100 * USDC)
    assert _forged_login(exchange.url, site.safe.address) == 503
    wait_until(lambda: metric(settler, "settler_deposit_waiting_seconds") > 10, SECONDS, every=1)
    assert exchange.deposits() == before

    site.providers[1].outage = None
    wait_until(lambda: exchange.deposits() == before + 100 * USDC, SECONDS, every=1)
    site.chain.do(site.chain.usdc.functions.pause())
    wait_until(lambda: metric(settler, "settler_alarm.*usdc_refuses") == 1, SECONDS, every=1)
