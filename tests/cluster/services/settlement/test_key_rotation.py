"""Rotating the vault's signing keys by command while settlers send batches."""

import asyncio
import json
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from structlog.testing import capture_logs

from quorumbook.client import Client, LoginRefusedError
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner, make_key, read_key
from quorumbook.contracts.devchain.accounts import development_keys
from tests.cluster.services.settlement.test_exits import Owner
from tests.cluster.services.settlement.test_settlers_on_chain import DEADLINE_S, PACE
from tests.support.reference_model.settlement import ModelExchange, ModelVenue
from tests.support.settlement.development_chain import Development
from tests.support.settlement.plain_settler import plain_settler
from tests.support.terminal import running_cluster
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration

GUARDIAN = 8
REPLICAS = 3
CONFIG = """\
node = "node.toml"
key = "settler.key"
signer = "file:signer.key"
sender = "file:gas.key"
[chain]
urls = ["{}"]
chain_id = {}
vault = "{}"
"""


class Operators:
    """Runs the rotation commands for three operators, each with a new key."""

    def __init__(self, development: Development, folder: Path) -> None:
        """Create the new keys and the settler configuration that the commands read."""
        self.folder = folder
        self.old = development_keys()[1 : 1 + REPLICAS]
        self.new = [make_key(folder / f"next-{number}.key") for number in range(REPLICAS)]
        self.signers = [KeySigner(key) for key in self.new]
        vault = development.deployed.address
        chain_id = development.web3.eth.chain_id
        (folder / "settler.toml").write_text(CONFIG.format(development.url, chain_id, vault))
        self._keep("gas", development_keys()[5])

    def _keep(self, name: str, key: bytes) -> Path:
        file = self.folder / f"{name}.key"
        file.touch(mode=0o600)
        file.write_text(key.hex())
        return file

    def type(
        self, *words: str, code: int = 0, configured: bool = True, group: str = "rotate"
    ) -> Any:
        """Run a command of `group`; return its JSON, or its error output."""
        config = ("--config", str(self.folder / "settler.toml")) if configured else ()
        with capture_logs():  # Settlers of this process would log into the command's output.
            result = CliRunner().invoke(app, ["settlement", group, *words, *config, "--json"])
        assert result.exit_code == code, (words, result.output)
        return result.output if code else json.loads(result.stdout)

    def sign(self, keys: list[bytes]) -> list[str]:
        """Return the options with signatures of the proposal."""
        options = []
        for key in keys:
            file = self._keep("mine", key)
            words = ("sign", self.proposal, "--signer-key", f"file:{file}")
            options += ["--signature", self.type(*words, configured=False)["signature"]]
        return options

    @property
    def proposal(self) -> str:
        """Return where the proposal is."""
        return str(self.folder / "keys.json")

    def prepare(self) -> Any:
        """Prepare a proposal of the new keys."""
        named = [f"--signer=0x{signer.address.hex()}" for signer in self.signers]
        return self.type("prepare", self.proposal, *named)


def test_batches_settle_before_during_and_after_a_key_rotation(
    development: Development, tmp_path: Path
) -> None:
    """A batch sealed under the old keys settles under the new ones. No settler restarts."""
    operators = Operators(development, tmp_path)
    development.deposit(4, 5_000_000)

    async def work() -> None:
        async with AsyncExitStack() as ending, asyncio.timeout(2 * DEADLINE_S):
            chains = []
            for number in range(2):
                chains.append(Web3Chain(development.settings(), development_keys()[number]))
                ending.push_async_callback(chains[-1].close)
            venue = ModelVenue(3, await chains[0].terms())
            settlers = [
                plain_settler(
                    chains[number],
                    ModelExchange(venue, number),
                    [development.signers[number], operators.signers[number]],
                    pace=PACE,
                    announcements=tmp_path / "announced-keys.txt",
                )
                for number in range(2)
            ]
            tasks = [asyncio.create_task(settler.run()) for settler in settlers]

            async def settle_next() -> None:
                venue.seal_batch()
                sequence = venue.ledger.sequence
                await eventually(lambda: venue.settled()[0] == sequence, every=0.02)

            await eventually(lambda: venue.ledger.inbox_count == 1, every=0.02)
            await settle_next()
            assert operators.prepare()["number"] == 1
            signatures = operators.sign([*operators.old[:2], *operators.new])
            operators.type("announce", operators.proposal)
            waiting = await asyncio.to_thread(
                operators.type, "propose", operators.proposal, *signatures
            )
            assert waiting["ready_at"] - waiting["now"] >= 86_000
            await settle_next()
            assert [settler.alarms for settler in settlers] == [{}, {}]
            early = await asyncio.to_thread(operators.type, "finish", code=1)
            assert "can be installed in" in early
            venue.seal_batch()  # Only old keys can have signed this one at the rotation.
            done = await asyncio.to_thread(operators.type, "finish", "--now")
            assert done["ready_at"] == 0
            await settle_next()

            terms = await chains[0].terms()
            assert set(terms.signers) == {signer.address for signer in operators.signers}
            assert [settler.alarms for settler in settlers] == [{}, {}]
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    asyncio.run(work())


def test_key_proposal_needs_a_quorum_and_a_signature_from_every_new_key(
    chain_url: str, tmp_path: Path
) -> None:
    development = Development(chain_url)
    operators = Operators(development, tmp_path)
    operators.prepare()

    one = operators.sign([operators.old[0], *operators.new])
    assert "only 1 current keys have signed; 2 are required" in operators.type(
        "propose", operators.proposal, *one, code=1
    )
    silent = operators.sign([*operators.old, *operators.new[1:]])
    assert "have not signed" in operators.type("propose", operators.proposal, *silent, code=1)
    assert operators.type("status")["proposed"] == 0
    assert "no new keys are waiting" in operators.type("finish", code=1)


def test_rotation_commands_fall_back_to_the_next_rpc_provider(
    chain_url: str, tmp_path: Path
) -> None:
    operators = Operators(Development(chain_url), tmp_path)
    file = tmp_path / "settler.toml"
    file.write_text(file.read_text().replace("urls = [", 'urls = ["http://127.0.0.1:1/key", '))

    assert operators.prepare()["number"] == 1
    assert operators.type("status")["proposed"] == 0


def test_rotation_gas_is_estimated_unless_given(chain_url: str, tmp_path: Path) -> None:
    """On Arbitrum the gas depends on the price of data on the parent chain."""
    development = Development(chain_url)
    operators = Operators(development, tmp_path)
    operators.prepare()
    propose = ("propose", operators.proposal, *operators.sign([*operators.old[:2], *operators.new]))

    def transaction(event: str) -> Any:
        (log,) = getattr(development.vault.events, event)().get_logs(
            from_block=development.deployed.block + 1
        )
        return development.web3.eth.get_transaction(log["transactionHash"])

    assert "the vault rejected" in operators.type(*propose, "--gas", "60000", code=1)
    operators.type(*propose, "--gas", "7000000")
    assert transaction("RotationProposed")["gas"] == 7_000_000

    operators.type("finish", "--now")
    sent = transaction("KeysInstalled")
    used = development.web3.eth.get_transaction_receipt(sent["hash"])["gasUsed"]
    assert used < sent["gas"] < 2 * used


def test_vetoed_rotation_must_be_prepared_and_signed_again(chain_url: str, tmp_path: Path) -> None:
    development = Development(chain_url)
    operators = Operators(development, tmp_path)
    operators.prepare()
    signatures = operators.sign([*operators.old[:2], *operators.new])
    assert operators.type("propose", operators.proposal, *signatures)["threshold"] == 2

    watch = Owner(development, GUARDIAN, tmp_path)("guardian veto")
    assert (watch["rotation"]["proposed"], watch["rotation"]["ready_at"]) == (1, 0)

    assert "no new keys are waiting" in operators.type("finish", "--now", code=1)
    assert "`prepare` again" in operators.type("propose", operators.proposal, *signatures, code=1)
    assert operators.prepare()["number"] == 2
    assert read_key(tmp_path / "next-0.key") == operators.new[0]


def test_rotation_grants_and_revokes_replica_login_keys(chain_url: str, tmp_path: Path) -> None:
    """`propose --grant` admits the new settler, and `finish --revoke` removes one."""
    operators = Operators(Development(chain_url), tmp_path)
    operators.prepare()
    propose = ("propose", operators.proposal, *operators.sign([*operators.old[:2], *operators.new]))
    with running_cluster(tmp_path / "cluster") as quorumbook:
        place = ("--data", str(quorumbook.data))
        newcomer = quorumbook("keys", "init", "newcomer")["public_key"]

        wrong = operators.type(*propose, *place, "--grant", "4", code=1)
        assert "neither a key file nor 64 hexadecimal digits" in wrong
        assert operators.type("status")["proposed"] == 0

        with pytest.raises(LoginRefusedError):
            asyncio.run(log_in(quorumbook.data, "newcomer"))
        file = quorumbook.deployment.key_file("newcomer")
        operators.type(*propose, *place, "--grant", str(file))
        asyncio.run(log_in(quorumbook.data, "newcomer"))

        operators.type("finish", "--now", *place, "--revoke", newcomer)
        with pytest.raises(LoginRefusedError):
            asyncio.run(log_in(quorumbook.data, "newcomer"))


async def log_in(data: Path, key: str) -> None:
    """Open a session with a key, and close it."""
    async with Client.local(data, key):
        pass
