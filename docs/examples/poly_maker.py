"""Start version 2.0 of warproxxx/poly-maker on this exchange, in place of `polymaker run`.

Settings cannot fix three things: the bot's WebSocket addresses are hard-coded, it resets your
positions to what it finds on Polygon, and it does not know that YES and NO are merged at once.
Do not use its other commands, because they contact Polymarket.

Make your positions public, set URL below, and give the bot these settings:

- .env: PK is the wallet's private key, and BROWSER_ADDRESS its own address.
- config.toml, under [wallet]: chain_id = 80002 and signature_type = 0. clob_host is
  http://HOST/polymarket, and gamma_host and data_api_host add /gamma and /data-api.
- markets.toml: each market's slug. If the exchange has a category Politics, the bot finds only
  the markets in that category.

The bot quotes only if the order book already has both a bid and an ask. Just after the exchange
has merged YES and NO shares into cash, the bot may still try to sell them, and that order is
rejected. It also counts merged shares as a loss, so raise daily_loss_kill_usdc, the daily loss at
which it stops trading.
"""

# ruff: noqa: SLF001 - the bot has no public way to change these

import asyncio
from typing import Any

from polymaker import cli, engine
from py_clob_client_v2 import BalanceAllowanceParams

URL = "ws://127.0.0.1:7500/polymarket/ws"


async def token_balances(self: Any, tokens: list[str]) -> dict[str, float]:
    """Read the shares from the exchange instead of from Polygon."""

    def read(token: str) -> float:
        query = BalanceAllowanceParams(asset_type="CONDITIONAL", token_id=token)
        return int(self._client.get_balance_allowance(query)["balance"]) / 1e6

    return {token: await asyncio.to_thread(read, token) for token in tokens}


async def quote(self: Any, market: str, original: Any = engine.Engine._recompute_locked) -> None:
    """Forget the pairs of YES and NO that the exchange has merged, and then quote as usual."""
    held = [self.state.position(one.token_id) for one in self.metas[market].tokens]
    if pairs := min(one.size for one in held):
        for one in held:
            self.state.set_position(one.token_id, round(one.size - pairs, 2), one.avg_price)
    await original(self, market)


engine.Engine._recompute_locked = quote
engine.MarketDataService.__init__.__defaults__ = (f"{URL}/market",)
engine.UserStream.__init__.__kwdefaults__["url"] = f"{URL}/user"
engine.ExecutionGateway.token_balances = token_balances
engine.Merger.can_merge = False
cli.run("config", paper=False)
