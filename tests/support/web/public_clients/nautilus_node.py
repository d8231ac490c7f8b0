"""A live node of NautilusTrader that places an order, cancels it, and buys ten shares.

The arguments are the URL, the wallet's key file, a file with the API key, and the instrument.
"""

# mypy: disable-error-code="import-not-found,misc"

import json
import os
import signal
import sys
from pathlib import Path
from typing import Any

from nautilus_trader import model
from nautilus_trader.adapters import polymarket
from nautilus_trader.common import Environment
from nautilus_trader.live import LiveNode
from nautilus_trader.trading import Strategy

URL, KEY_FILE, LOGIN_FILE, NAME = sys.argv[1:]
INSTRUMENT = model.InstrumentId.from_str(NAME)
SOCKETS = URL.replace("http", "ws", 1)
LOGIN = json.loads(Path(LOGIN_FILE).read_text())


class Steps(Strategy):
    """Each event starts the next step."""

    def on_start(self) -> None:
        """Wait for the book."""
        self.subscribe_quotes(INSTRUMENT)

    def on_quote(self, _: Any) -> None:
        """Bid far from the price."""
        if not self.cache.orders():
            self._buy(0.2, model.TimeInForce.GTC)

    def on_order_accepted(self, event: Any) -> None:
        """Cancel that bid."""
        if len(self.cache.orders()) == 1:
            self.cancel_order(event.client_order_id)

    def on_order_canceled(self, _: Any) -> None:
        """Take the best offer."""
        self._buy(0.6, model.TimeInForce.FOK)

    def on_position_opened(self, event: Any) -> None:
        """Print what the node believes, and end."""
        states = sorted(one.status.name for one in self.cache.orders())
        print(f"orders: {' '.join(states)}; position: {float(event.quantity)}", flush=True)  # noqa: T201
        os._exit(0)

    def _buy(self, price: float, force: Any) -> None:
        instrument = self.cache.instrument(INSTRUMENT)
        terms = (model.OrderSide.BUY, instrument.make_qty(10), instrument.make_price(price), force)
        self.submit_order(self.order_factory.limit(INSTRUMENT, *terms))


data = polymarket.PolymarketDataClientConfig(
    instrument_config=polymarket.PolymarketInstrumentProviderConfig(load_ids=[INSTRUMENT]),
    base_url_http=URL,
    base_url_ws=f"{SOCKETS}/ws/market",
    base_url_gamma=f"{URL}/gamma",
    base_url_data_api=f"{URL}/data-api",
    base_url_rtds=f"{SOCKETS}/missing",
)
private_url = URL.replace("://", f"://{LOGIN['apiKey']}:{LOGIN['passphrase']}@")
execution = polymarket.PolymarketExecutionClientConfig(
    private_key="0x" + Path(KEY_FILE).read_text().strip(),
    api_key=LOGIN["apiKey"],
    api_secret=LOGIN["secret"],
    passphrase=LOGIN["passphrase"],
    funder=LOGIN["funder"],
    base_url_http=URL,
    base_url_ws=f"{SOCKETS}/ws/user",
    base_url_data_api=f"{private_url}/data-api",
    heartbeat_enabled=True,
)
builder = LiveNode.builder("BOT", model.TraderId.from_str("BOT-001"), Environment.LIVE)
builder = builder.add_data_client(None, polymarket.PolymarketDataClientFactory(), data)
builder = builder.add_exec_client(None, polymarket.PolymarketExecutionClientFactory(), execution)
node = builder.build()
node.add_strategy(Steps())
signal.alarm(60)  # A node that misses an event would wait for ever.
node.run()
