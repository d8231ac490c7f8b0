"""The TypeScript client behind another product: on its backend, and in its page."""

import secrets
import shutil
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Final

import pytest
from playwright.sync_api import Browser as Chromium

from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.services.web.settings.backend_tokens import hash_of, new_token
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_page import chromium
from tests.cluster.services.web.test_page_without_eth import USDC, Chain
from tests.cluster.services.web.test_typescript_client import (
    PROGRAMS,
    compile_program,
    package,
    project,
    run,
)
from tests.support.terminal import Terminal
from tests.support.web.browser import Browser, Wallet
from tests.support.web.public_clients.environment import needs_clients

__all__ = ["chromium", "package", "project"]
pytestmark = [
    pytest.mark.slow,
    needs_clients,
    pytest.mark.skipif(shutil.which("npm") is None, reason="npm is not installed"),
]
TOKEN: Final = new_token().decode()
TRADING: Final = """async ([url, address, market]) => {
  const { Client } = await import('/quorumbook.js');
  const signMessage = ({ message }) => window.signText(message);
  const signer = { address, signMessage, signTypedData: window.signTypedData };
  const terms = { signer, deposit: '25', budget: '100', acceptTerms: '1' };
  const { key } = await new Client({ url }).onboard(terms);
  const rightTime = Date.now;
  Date.now = () => rightTime() - 3_600_000;
  const client = new Client({ url, key });
  const [ended, seen] = [Promise.withResolvers(), Promise.withResolvers()];
  const stream = await client.stream({ onError: ({ code }) => ended.resolve(code) });
  await stream.subscribe({ channel: 'account' }, ({ events }) => events && seen.resolve(events));
  const body = { market, side: 'buy', outcome: 'yes', price: '0.10', shares: '20' };
  const placed = await client.post('/v1/orders', { body });
  const [event] = await seen.promise;
  const open = await client.get('/v1/orders');
  const cancelled = await client.delete('/v1/orders');
  await client.delete('/v1/api-keys/{key}', { path: { key: key.id } });
  const again = await new Client({ url, key }).stream().catch(({ code }) => code);
  const ids = new Set([placed.order_id, event.order_id, open.data[0].order_id]);
  return [ids.size, cancelled.cancelled, cancelled.is_ordered, await ended.promise, again];
}"""
REFUSED: Final = """async (url) => {
  const client = new (await import('/quorumbook.js')).Client({ url, retries: 0 });
  const attempts = [client.get('/v1/status'), client.stream()];
  return Promise.all(attempts.map((one) => one.then(() => 'allowed', ({ code }) => code)));
}"""


@pytest.fixture(scope="module")
def port(project: Path) -> Iterator[int]:
    """Serve the installed package's files, as another product's site would."""
    folder = project / "node_modules/quorumbook/dist"
    handler = partial(SimpleHTTPRequestHandler, directory=str(folder))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


def apply(venue: Venue, settings: str) -> None:
    file = venue.terminal.data.with_name("changed.toml")
    file.write_text(f"{file.with_name('first.toml').read_text()}\n{settings}")
    with ThreadPoolExecutor(1) as thread:  # Playwright's event loop may run in this one.
        thread.submit(venue.terminal, "apply", str(file), "--yes").result()


@pytest.fixture(scope="module", autouse=True)
def venue(tmp_path_factory: pytest.TempPathFactory, port: int) -> Iterator[Venue]:
    """Return a real exchange with a relayer. It starts before the browser's event loop."""
    data = tmp_path_factory.mktemp("own") / "cluster"
    try:
        started = Venue(data, "--claimer", "--kind=real")
        (data / "exchange.toml").copy(data.with_name("first.toml"))
        data.with_name("terms.txt").write_text("You are of age.")
        data.with_name("blocked.csv").write_text("192.0.2.0/24\n")
        apply(
            started,
            f'[web]\ncors_origins = ["http://127.0.0.1:{port}"]\n'
            f'backends.shop = "{hash_of(TOKEN.encode())}"\n'
            '[access]\nterms = "terms.txt"\nterms_version = "1"\n'
            'block_list = "blocked.csv"\n',
        )
        yield started
    finally:
        if data.exists():
            stop_all(Terminal(data).deployment)


def new_wallet(venue: Venue) -> Wallet:
    wallet = Wallet(secrets.token_bytes(32))
    Chain(venue).pay(wallet.address, 100)
    return wallet


def test_backend_onboards_wallets_of_viem_and_no_failure_deposits_twice(
    venue: Venue, package: Path, project: Path
) -> None:
    (project / "node_modules/viem").symlink_to(package / "node_modules/viem")
    text, wallets = (PROGRAMS / "onboarding.ts").read_text(), [new_wallet(venue) for _ in range(3)]
    keys = ["0x" + one.secret.hex() for one in wallets]
    program = compile_program(package, project, text, "--skipLibCheck")
    run(project, "node", program, venue.url, TOKEN, *keys)
    assert [Chain(venue).holds(one.address) / USDC for one in wallets] == [59.5, 75, 75]


def test_page_of_an_allowed_origin_onboards_and_trades_with_a_wrong_clock_and_no_cookie(
    venue: Venue, chromium: Chromium, port: int
) -> None:
    wallet = new_wallet(venue)
    with chromium.new_context() as context:
        page = context.new_page()
        page.expose_function("signTypedData", wallet.sign_typed_data)
        page.expose_function("signText", wallet.sign)
        page.goto(f"http://127.0.0.1:{port}/")
        result = page.evaluate(TRADING, [venue.url, wallet.address, venue.market])
        assert result == [1, 1, True, "key_invalid", "key_invalid"]
        assert context.cookies() == []

        page.goto(f"http://localhost:{port}/")
        assert page.evaluate(REFUSED, venue.url) == ["connection_lost", "not_connected"]


def test_apply_removes_a_backend(venue: Venue) -> None:
    assert Browser(venue.url)("GET", "/v1/time", X_Backend_Token=TOKEN).status == 200
    apply(venue, "")
    assert Browser(venue.url)("GET", "/v1/time", X_Backend_Token=TOKEN).status == 401
