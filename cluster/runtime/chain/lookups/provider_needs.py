"""Tries on each provider alone the calls that the programs will need."""

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Final

from web3 import Web3

from quorumbook.cluster.runtime.chain.steps import Steps, result_of, run
from quorumbook.config.chain_providers import independent, provider_name
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.contracts.node_provider import NodeProvider
from quorumbook.contracts.providers.answers import BLOCK
from quorumbook.contracts.providers.provider_list import ProviderList

ADVICE: Final = "name archive nodes, as docs/operate/settlement.md explains"
_OLD_BLOCKS: Final = 400_000
"""More than a day on Arbitrum. Settlers find the vault's events through the state of old blocks."""
_ANY_ADDRESS: Final = "0x" + "11" * 20
_SECONDS: Final = 10.0
_TRIES: Final = 2


def shortcomings(urls: Sequence[str]) -> dict[str, str]:
    """Return a sentence for each URL whose provider lacks something. It names only the host."""
    with ThreadPoolExecutor() as threads:
        found = zip(urls, threads.map(_shortcoming, urls), strict=True)
        return {url: f"the provider {provider_name(url)} {text}" for url, text in found if text}


def are_enough(urls: Sequence[str], lacking: dict[str, str]) -> bool:
    """Return whether the remaining providers can credit a deposit."""
    used = independent(urls)
    return sum(url not in lacking for url in used) >= min(2, len(used))


def _shortcoming(url: str) -> str:
    try:
        run(_try_calls(), Web3(NodeProvider(ProviderList(url, tries=_TRIES), _SECONDS)))
    except NodeError as error:
        return str(error)
    return ""


def _try_calls() -> Steps[None]:
    for depth in ("latest", "safe"):
        yield from _require(f"the {depth} block", BLOCK, [depth, False])
    block = yield from _require("the finalized block", BLOCK, ["finalized", False])
    call, number = {"to": _ANY_ADDRESS, "data": "0x"}, block["number"]
    yield from _require("the state of the finalized block", "eth_call", [call, block["hash"]])
    search = {"address": _ANY_ADDRESS, "fromBlock": number, "toBlock": number, "topics": []}
    yield from _require("the events of the finalized block", "eth_getLogs", [search])
    if (old := int(number, 16) - _OLD_BLOCKS) > 0:
        yield from _require("the state of old blocks", "eth_call", [call, hex(old)])
        search |= {"fromBlock": hex(old), "toBlock": hex(old)}
        yield from _require("the events of old blocks", "eth_getLogs", [search])


def _require(what: str, method: str, parameters: list[Any]) -> Steps[Any]:
    try:
        (answer,) = yield [(method, parameters)]
        result = result_of(answer)
    except NodeError as error:
        raise NodeError(f"does not serve {what}: it {error}") from error
    if result is None:
        raise NodeError(f"does not serve {what}")
    return result
