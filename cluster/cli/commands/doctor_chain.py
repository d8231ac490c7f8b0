"""Finds the vault and the chain providers that a folder's programs use, for `doctor`."""

import os
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.service.finding import Finding
from quorumbook.cluster.services.markets.programs import remembered_file
from quorumbook.cluster.services.markets.resolvers.sources import CHAINS_VARIABLE, chain_urls
from quorumbook.cluster.services.markets.source import is_test_money
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.config import ConfigError, load_settler
from quorumbook.config.chain_providers import AGREE_VARIABLE, provider_urls
from quorumbook.config.text_files import parse_toml, read_text


class _User(NamedTuple):
    name: str
    urls: tuple[str, ...]
    agree: bool
    vault: str = ""
    sender: str = ""


def check_chain(root: Path) -> Iterator[Finding]:
    """Yield the findings about the vault, its token and the providers."""
    bound, users = bound_vault(root), list(_users(root))
    is_real = not is_test_money(bound.chain_id if bound else None)
    yield from _check_feed_providers(root, is_real=is_real)
    places = [(provider_urls(bound.url), bound.vault)] if bound else []
    places += [(one.urls, one.vault) for one in users if one.vault]
    if not users and not places:
        return
    # web3 is slow to import.
    from quorumbook.cluster.operations.monitoring import vault_checks
    from quorumbook.cluster.services.settlement.procedures import chain_findings

    own_chain = (bound.url,) if bound and bound.usdc else ()
    for one in users:
        if one.urls != own_chain:
            yield from chain_findings.check_count(one.name, one.urls, agree=one.agree)
    yield from chain_findings.check_needs([one.urls for one in users if one.urls != own_chain])
    if not places:
        return
    urls, vault = places[-1]
    yield from (code := vault_checks.check_vault(urls, vault))
    if len(every := list(dict.fromkeys(url for one in users for url in one.urls))) > 1:
        yield from chain_findings.check_each(every, vault)
    if not any(vault_checks.NOT_CHECKED in one.found for one in code):
        yield from chain_findings.check_payments(urls, vault, dict(_senders(users)))


def _check_feed_providers(root: Path, *, is_real: bool) -> Iterator[Finding]:
    for urls in dict.fromkeys(filter(None, map(provider_urls, _feed_providers(root)))):
        from quorumbook.cluster.services.settlement.procedures.chain_findings import (
            check_feed_providers,
        )

        yield from check_feed_providers(urls, is_real=is_real)


def _feed_providers(root: Path) -> list[str]:
    """Return the lists through which programs read Chainlink. Variables replace a file's list."""
    found = [os.environ.get(CHAINS_VARIABLE, "")]
    for file in sorted(root.glob("env/*.env")):
        with suppress(OSError, ValueError):
            found.append(_variables(file).get(CHAINS_VARIABLE, ""))
    if not any(found):
        with suppress(OSError, ValueError, DeploymentError):
            file = remembered_file(root) or root / "markets" / "markets.toml"
            table = parse_toml(read_text(file)).get("resolvers")
            found.append(" ".join(chain_urls(table)) if isinstance(table, dict) else "")
    return found


def _variables(file: Path) -> dict[str, str]:
    return dict(re.findall(r"(?m)^(\w+)=(.*)$", read_text(file)))


def _users(root: Path) -> Iterator[_User]:
    """Yield each program with providers. One with wrong settings reports that itself."""
    for file in sorted(root.glob("env/*.env")):
        with suppress(OSError, ValueError):
            values = _variables(file)
            if urls := provider_urls(values.get("QUORUMBOOK_RPC", "")):
                agree = values.get(AGREE_VARIABLE) == "1"
                yield _User(file.stem, urls, agree, values.get("VAULT", ""))
    for file in sorted(root.glob("web-*/web.toml")):
        with suppress(ConfigError):
            if web := load_settings(file).chain:
                yield _User(file.parent.name, provider_urls(web.url), web.agree)
    for file in sorted(root.glob("settler-*/settler.toml")):
        with suppress(ConfigError):
            config = load_settler(file)
            chain, urls = config.chain, provider_urls(" ".join(config.chain.urls))
            yield _User(file.parent.name, urls, chain.agree, chain.vault, config.sender)


def _senders(users: list[_User]) -> Iterator[tuple[str, str]]:
    from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner, private_key
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    for one in users:
        with suppress(SignerError):  # The key may be another user's.
            if one.sender:
                yield one.name, "0x" + KeySigner(private_key(one.sender)).address.hex()
