"""A wallet app that reads the chain with `fetch` from inside the page, as some on phones do."""

import json
from collections.abc import Callable
from typing import Any, Final

from playwright.sync_api import BrowserContext, Route

_NODE: Final = "https://node.invalid/"
"""The browser answers for it, so no connection is made."""
_ANNOUNCE: Final = """{
  const inApp = /^(wallet_|personal_|eth_(accounts|requestAccounts|chainId|sendTrans|signTyped))/;
  const request = async (call) => {
    const { result, error } = inApp.test(call.method)
      ? await walletApp(call)
      : await (await fetch('NODE', { method: 'POST', body: JSON.stringify(call) })).json();
    if (error) throw error;
    return result;
  };
  const detail = { info: { rdns: 'org.example.phone', name: 'Phone' }, provider: { request } };
  addEventListener('eip6963:requestProvider', () =>
    dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail })));
}""".replace("NODE", _NODE)


def install(context: BrowserContext, request: Callable[[dict[str, Any]], Any]) -> None:
    """Add it to a browser, under the name "Phone". `request` is that of another wallet."""

    def answer(route: Route) -> None:
        found = request(json.loads(route.request.post_data or ""))
        route.fulfill(json=found, headers={"Access-Control-Allow-Origin": "*"})

    context.route(_NODE, answer)
    context.expose_function("walletApp", request)
    context.add_init_script(_ANNOUNCE)
