"""A vault on that chain, with a Safe as its guardian, behind three providers."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.deploy import settlement
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.arbitrum.chain import Arbitrum, Safe, running_arbitrum
from tests.support.arbitrum.provider import ArbitrumProvider, three_providers
from tests.support.terminal import Terminal


class Site:
    """Keys 1 to 3 sign batches, and 4 and 5 own the Safes."""

    def __init__(self, chain: Arbitrum, providers: list[ArbitrumProvider], folder: Path) -> None:
        self.chain, self.providers, self.folder = chain, providers, folder
        self.urls = " ".join(one.url for one in providers)
        self.terminal = Terminal(folder / "book")
        self.addresses = [deploy.local_account(key).address for key in development_keys()]
        self.guardian, self.safe = (Safe(chain, development_keys()[4:6]) for _ in range(2))
        self.vault: str = self.deploy()["vault"]

    def key(self, number: int) -> str:
        """Return a file with the key of an account that has ETH."""
        file = self.folder / f"{number}.key"
        if not file.exists():
            file.touch(0o600)
            file.write_text(development_keys()[number].hex())
        return str(file)

    def deploy(self, *changes: str, code: int = 0) -> Any:
        """Run `settlement deploy`."""
        signers = [f"--signer={one}" for one in self.addresses[1:4]]
        roles = ["--guardian", self.guardian.address, "--fee-owner", self.guardian.address]
        words = ["settlement", "deploy", "--wallet", self.key(0), *signers, *roles, *changes]
        result = CliRunner().invoke(app, [*words, "--json"], env={"QUORUMBOOK_RPC": self.urls})
        assert result.exit_code == code, (result.output, result.exception)
        return result.output if code else json.loads(result.stdout)


@contextmanager
def running_site(folder: Path, block_ms: int = 500) -> Iterator[Site]:
    """Run the chain and its providers, which are in QUORUMBOOK_RPC meanwhile."""
    with (
        running_arbitrum(block_ms=block_ms) as chain,
        three_providers(chain.url) as providers,
        pytest.MonkeyPatch.context() as patch,
    ):
        patch.setenv("QUORUMBOOK_RPC", " ".join(one.url for one in providers))
        # Up to 0.8.0, `up` made exchanges on public chains, and those go on running.
        patch.setattr(settlement, "require_development_chain", lambda _: None)
        yield Site(chain, providers, folder)
