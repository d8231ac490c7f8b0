"""Asks the chain about what an exchange needs: providers, the token, the guardian and gas."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from quorumbook.cluster.runtime.chain.conditions import read_conditions
from quorumbook.cluster.runtime.chain.gas_reserve import GasReserve
from quorumbook.cluster.runtime.chain.lookups import provider_needs
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader, open_vault
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.cluster.services.settlement.procedures.lasting_terms import (
    doubts,
    token_mistakes,
    version_doubts,
)
from quorumbook.config.chain_providers import (
    ADVISED,
    company,
    exposes_key,
    independent,
    must_agree,
    provider_name,
)
from quorumbook.contracts import deploy
from quorumbook.contracts.providers.comparison import BEHIND_MAX

_PROVIDERS: Final = "providers"
_PAGE: Final = "docs/operate/settlement.md"
_NAME_THREE: Final = f"name three providers of different companies: {_PAGE}"
_DAYS_LEAST: Final = 3


def check_count(who: str, urls: Sequence[str], *, agree: bool) -> Iterator[Finding]:
    """Ask for three providers of different hosts. This makes no call."""
    yield from _exposed_keys(who, urls)
    urls = independent(urls)
    if not must_agree(len(urls), is_wanted=agree):
        yield Finding(_PROVIDERS, "warning", f"{who} believes one chain provider", _NAME_THREE)
    elif len(urls) < ADVISED:
        yield Finding(_PROVIDERS, "warning", f"{who} needs both of its two providers", _NAME_THREE)
    elif len(set(map(provider_name, urls))) < len(urls):
        yield Finding(_PROVIDERS, "warning", f"{who} counts one host as two providers", _NAME_THREE)


def check_feed_providers(urls: Sequence[str], *, is_real: bool) -> Iterator[Finding]:
    """Ask each provider of Chainlink's feeds for its chain, and ask for three of each chain."""
    yield from _exposed_keys("a reader of Chainlink", urls)
    by_chain: dict[int, dict[str, str]] = {}
    for url in urls:
        try:
            with deploy.connect(url) as web3:
                by_chain.setdefault(web3.eth.chain_id, {})[company(url)] = provider_name(url)
        except deploy.FAILURES as error:
            text = f"{provider_name(url)}, for Chainlink: {error}"
            yield Finding(_PROVIDERS, "warning", text, f"repair or replace it: {_PAGE}")
    for chain, names in by_chain.items():
        if len(names) < ADVISED:
            text = f"Chainlink on chain {chain} is read only through {' and '.join(names.values())}"
            yield Finding(_PROVIDERS, "error" if is_real else "warning", text, _NAME_THREE)


def _exposed_keys(who: str, urls: Sequence[str]) -> Iterator[Finding]:
    for url in filter(exposes_key, urls):
        text = f"{who} sends its key to {provider_name(url)} without TLS"
        yield Finding(_PROVIDERS, "error", text, f"get a new key, and use https://: {_PAGE}")


def check_each(urls: Sequence[str], vault: str) -> Iterator[Finding]:
    """Ask every provider alone, because a list hides the one that fails."""
    heights: dict[str, int] = {}
    hashes: dict[str, bytes] = {}
    advice = f"repair or replace it: {_PAGE}"
    for url in urls:
        try:
            with open_vault(url, vault) as found:
                heights[url] = found.web3.eth.get_block("latest")["number"]
        except deploy.FAILURES as error:
            yield Finding(_PROVIDERS, "warning", f"{provider_name(url)}: {error}", advice)
    for url, height in heights.items():
        name = provider_name(url)
        if (behind := max(heights.values()) - height) > BEHIND_MAX["latest"]:
            yield Finding(_PROVIDERS, "warning", f"{name} is {behind} blocks behind", advice)
        try:
            with deploy.connect(url) as web3:
                hashes[name] = bytes(web3.eth.get_block(min(heights.values()))["hash"])
        except deploy.FAILURES as error:
            yield Finding(_PROVIDERS, "warning", f"{name}: {error}", advice)
    for name, own in hashes.items():
        if len(hashes) > 1 and list(hashes.values()).count(own) == 1:
            yield Finding(_PROVIDERS, "error", f"{name} has a block that no other has", advice)


def check_needs(lists: Sequence[Sequence[str]]) -> Iterator[Finding]:
    """Name each provider that lacks what programs need. `lists` has each program's providers."""
    lacking = provider_needs.shortcomings(list(dict.fromkeys(url for one in lists for url in one)))
    for url, text in lacking.items():
        works = all(provider_needs.are_enough(one, lacking) for one in lists if url in one)
        yield Finding(_PROVIDERS, "warning" if works else "error", text, provider_needs.ADVICE)


def check_payments(
    urls: Sequence[str], vault: str, senders: Mapping[str, str]
) -> Iterator[Finding]:
    """Check the token, the guardian, and the ETH of `senders`, which are addresses by name."""
    try:
        with open_vault(" ".join(urls), vault) as found:
            yield from _token(found)
            yield from _guardian(found)
            for text in version_doubts(found.web3, found.version):
                yield Finding("vault's version", "warning", text, "see docs/operate/old-vaults.md")
            for name, address in senders.items():
                reserve, eth = GasReserve(), found.web3.eth
                reserve.note(wei := eth.get_balance(deploy.address(address)), eth.gas_price)
                if reserve.days < _DAYS_LEAST:
                    text = f"{name} has only {wei / 10**18:.6f} ETH"
                    yield Finding("gas", "warning", text, f"send ETH to {address}")
    except (ChainError, *deploy.FAILURES) as error:
        yield Finding("USDC", "warning", f"not checked: {error}", f"see {_PAGE}")


def _token(vault: VaultReader) -> Iterator[Finding]:
    for mistake in token_mistakes(vault.web3, vault.call("usdc")):
        yield Finding("USDC", "warning", mistake, "move to a vault with Circle's token")
    if refusal := run(read_conditions(vault.vault, None), vault.web3).refusal:
        advice = "see usdc_refuses in docs/on-call/settlement.md"
        yield Finding("USDC", "error", f"the vault cannot pay: {refusal}", advice)
    else:
        yield Finding("USDC", "ok", "the vault can pay")
    funds = vault.read_history(lambda chain: chain.funds(), 0)
    if funds.held > funds.owed and not funds.frozen:
        text = f"{usdc(funds.held - funds.owed)} USDC were sent straight to the vault, and are lost"
        yield Finding("USDC", "warning", text, "never show its address as a place to send money")


def _guardian(vault: VaultReader) -> Iterator[Finding]:
    guardian = vault.call("guardian")
    found = list(doubts(vault.web3, guardian, vault.call("accounts", 1)[0]))
    if vault.call("keySetOf", guardian) == vault.call("keySet"):
        found.append(f"the guardian {guardian} is also a signer")
    for text in found:
        yield Finding("vault's roles", "warning", text, "use Safes on this chain")
