"""The runbook for stolen keys, run as written against an active thief."""

import json
import re
import shlex
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.services.settlement.procedures import rotation
from quorumbook.cluster.services.settlement.procedures.multisig_message import MessageFileError
from quorumbook.cluster.services.settlement.settler.rotation_watcher import RotationWatcher
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement.test_exits import DAY, USDC, Owner, account_of, settle
from tests.cluster.services.settlement.test_guardian import rob
from tests.cluster.services.settlement.test_key_rotation import Operators
from tests.cluster.services.settlement.test_undo import ALICE, BOB, GUARDIAN, THIEF, cash
from tests.cluster.services.settlement.test_vault_version_2 import balance
from tests.support.paths import ROOT
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

HEADING = "## When settlers alarm `foreign_batch`"
OF_THE_EXCHANGE = {"settlement status", "pause halted"}
"""These need a cluster, and do not concern the vault."""


def runbook(page: str = "docs/on-call/stolen-keys.md", heading: str = HEADING) -> list[str]:
    """Return the commands of the section's steps, in order. Subsections are for other cases."""
    section = (ROOT / page).read_text().split(heading)[1].split("\n##")[0]
    lines = re.findall(r"^ *quorumbook ([^#\n]+)", section, re.MULTILINE)
    return [line.strip() for line in lines if line.strip() not in OF_THE_EXCHANGE]


class Thief:
    """Holds the old keys, and proposes a new key at every opportunity."""

    def __init__(self, development: Development) -> None:
        self._development = development
        self.proposals = 0

    def propose_keys(self) -> None:
        url, vault = self._development.url, self._development.deployed.address
        proposal = rotation.prepare(url, vault, [self._development.accounts[THIEF].address], None)
        keys = [development_keys()[number] for number in (1, 2, THIEF)]
        with suppress(RefusedError, MessageFileError):
            rotation.propose(url, proposal, [proposal.sign(key) for key in keys], keys[-1])
            self.proposals += 1


class Responders:
    """The operators and the guardian. They fill in the runbook's placeholders."""

    def __init__(self, development: Development, folder: Path) -> None:
        self._operators = Operators(development, folder)
        self.signers = self._operators.signers
        self._place = ["--vault", development.deployed.address]
        self._signatures: list[str] = []
        self._write_key("guardian.key", development_keys()[GUARDIAN])
        self._write_key("wallet.key", development_keys()[BOB])

    def _write_key(self, name: str, key: bytes) -> None:
        Path(name).touch(mode=0o600)
        Path(name).write_text(key.hex())

    def run(self, line: str) -> Any:
        """Run a line; one that signs, once for each key that must sign."""
        if " sign " in line:
            is_old = "file:signer.key" in line
            for key in self._operators.old[:2] if is_old else self._operators.new:
                self._write_key("signer.key" if is_old else "next.key", key)
                self._signatures.append(self._invoke(line)["signature"])
            return None
        signers = [f"0x{one.address.hex()}" for one in self._operators.signers]
        for option, values in (("--signer", signers), ("--signature", self._signatures)):
            given = "".join(f" {option} {value}" for value in values)
            line = re.sub(rf"( {option} 0x\.\.\.)+", given, line)
        if "--signature" in line:
            self._signatures = []
        place = [] if " rotate " in line else self._place
        return self._invoke(line.replace("NUMBER", "1"), *place)

    def _invoke(self, line: str, *more: str) -> Any:
        result = CliRunner().invoke(app, [*shlex.split(line), *more, "--json"])
        assert result.exit_code == 0, (line, result.output)
        return json.loads(result.stdout)


@pytest.mark.slow
def test_runbook_of_version_2_recovers_the_funds_while_the_thief_keeps_proposing_keys(
    chain_url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("QUORUMBOOK_RPC", chain_url)
    development = Development(chain_url, version=2)
    development.deposit(ALICE, 100 * USDC)
    development.deposit(THIEF, USDC)
    alice, account = account_of(development, ALICE), account_of(development, THIEF)
    settle(development, Payload())
    rob(development, alice, account, 60 * USDC)
    thief, thiefs_wallet = Thief(development), Owner(development, THIEF, tmp_path)
    thiefs_wallet("exit")
    responders = Responders(development, tmp_path)

    for line in [runbook()[0], *runbook("docs/operate/old-vaults.md", "## Stolen keys")]:
        thief.propose_keys()
        if "rotate finish" in line:
            announced = tmp_path / "announced-keys.txt"
            development.run(lambda chain, file=announced: RotationWatcher(chain, file).step())  # type: ignore[misc]
            wallet.pass_time(development.web3, DAY)
            rob(development, alice, account, 40 * USDC)  # The old keys' last batch.
            thief.propose_keys()
        responders.run(line)

    assert thief.proposals > 3
    assert cash(development, ALICE) == 100 * USDC
    wallet.pass_time(development.web3, 7 * DAY)
    assert "there is no exit request" in thiefs_wallet("freeze", code=1)
    thiefs_wallet("claim", development.accounts[THIEF].address)
    assert balance(development, THIEF) == USDC
