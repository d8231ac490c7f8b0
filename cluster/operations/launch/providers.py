"""Each operator and administrator names chain providers of their own."""

import json
from typing import Final

from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.settings_files import require_plain
from quorumbook.config import fast_deposits
from quorumbook.config.chain_providers import (
    are_providers,
    company,
    exposes_key,
    opinions,
    provider_name,
    provider_urls,
)
from quorumbook.config.outgoing.blocking import fetch
from quorumbook.config.outgoing.messages import Request

VARIABLE: Final = "QUORUMBOOK_RPC"
_QUESTION: Final = b'{"jsonrpc":"2.0","id":1,"method":"eth_chainId","params":[]}'
_SECONDS: Final = 30.0


def checked_providers(file: ExchangeFile, person: Person) -> tuple[str, ...]:
    """Return a person's providers. One of three may be down. Raises DeploymentError."""
    meaning = f"the addresses of {file.vault.providers} chain providers, with spaces between them"
    person.ask_for(VARIABLE, meaning)
    text, vault = person.environment.get(VARIABLE, ""), file.vault
    urls = provider_urls(text)
    if not are_providers(text) or len(set(map(company, urls))) < vault.providers:
        raise RefusedError(
            f"set {VARIABLE} to the https:// addresses of {vault.providers} different providers of "
            f"chain {vault.chain_id}, with spaces between them. Choose them yourself"
        )
    for url in filter(exposes_key, urls):
        raise RefusedError(f"{provider_name(url)} would get its key without TLS: use https://")
    if vault.deposits:
        try:
            fast_deposits.require_possible(vault.chain_id, opinions(urls))
        except ValueError as error:
            raise RefusedError(f"{VARIABLE}: {error}") from None
    require_plain({VARIABLE: " ".join(urls)})  # Units must be able to read it.
    chains = {url: _chain_of(url) for url in urls}
    for url, chain in chains.items():
        if chain is None:
            person.warn(f"the provider {provider_name(url)} does not answer, or refuses its key")
        elif chain != vault.chain_id:
            raise RefusedError(f"{provider_name(url)} serves chain {chain}, not {vault.chain_id}")
    if sum(chain is not None for chain in chains.values()) < min(2, len(urls)):
        raise RefusedError(f"too few providers in {VARIABLE} answer")
    _check_needs([url for url in urls if chains[url] is not None], person)
    return urls


def _check_needs(urls: list[str], person: Person) -> None:
    from quorumbook.cluster.runtime.chain.lookups import (
        provider_needs,  # It imports web3, which is slow.
    )

    lacking = provider_needs.shortcomings(urls)
    if not provider_needs.are_enough(urls, lacking):
        raise RefusedError(f"{'; '.join(lacking.values())}. In {VARIABLE}, {provider_needs.ADVICE}")
    for text in lacking.values():
        person.warn(text)


def _chain_of(url: str) -> int | None:
    headers = {"Content-Type": "application/json"}
    try:
        answer = fetch(Request(url, "POST", _QUESTION, headers, _SECONDS, is_idempotent=True))
        return int(json.loads(answer.content)["result"], 16)
    except OSError, ValueError, LookupError, TypeError:
        return None
