"""Settlers with version 3 of the vault, between the real engine and a real chain."""

import asyncio
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from msgspec.structs import astuple, replace
from structlog.testing import capture_logs

from quorumbook.client.record_types.confirmation_records import ConfirmationRecord
from quorumbook.cluster.runtime.chain.wallet import pass_time
from quorumbook.cluster.services.settlement.procedures import rotation
from quorumbook.cluster.services.settlement.settler import (
    batch_signer,
    chain_watcher,
    root_verifier,
)
from quorumbook.cluster.services.settlement.settler.batch_files import BatchFiles
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner, make_key
from quorumbook.cluster.services.settlement.signers.signers import Signer
from quorumbook.cluster.services.settlement.state_tree import chunks, root_ledger, root_payload
from quorumbook.cluster.services.settlement.state_tree.leaves import AccountLeaf
from quorumbook.cluster.services.settlement.state_tree.tree import Proof, StateTree
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.node.engine.records.vault_batch import encode_piece
from tests.cluster.services.settlement.test_exits import DAY
from tests.cluster.services.settlement.test_theft_runbook import Responders, runbook
from tests.support.commands.accounts import WithdrawRequest
from tests.support.settlement import signer_process
from tests.support.settlement.root_settlers import OWNERS, RootSettlers, quiet_chain
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration

GUARDIAN = 8


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with quiet_chain() as found:
        yield found


@pytest.fixture
def world(url: str, tmp_path: Path) -> RootSettlers:
    return RootSettlers(url, tmp_path)


def alarms(world: RootSettlers, number: int) -> set[str]:
    return {alarm.name for alarm in world.settlers[number].alarms.values()}


def test_fills_payouts_withdrawals_and_exits_settle(world: RootSettlers) -> None:
    vault = world.chain.vault.functions

    async def main() -> None:
        async with world.running(0, 1):
            world.driver.execute(WithdrawRequest(3, 1_000_000))
            await world.settle(1, 1, 2)
            assert world.vault.piece_bytes == 0
            world.resolve(1, 10_000)
            world.chain.do(OWNERS[0], vault.requestExit())
            await eventually(lambda: world.vault.inbox_cursor == 3, every=0.02)
            await world.settle()
            await world.check()

    asyncio.run(main())
    assert vault.withdrawals(1).call()[:2] == [3, 1_000_000]
    assert vault.withdrawals(2).call()[:2] == [2, 10**7 - 15 * 6_000 + 10 * 10_000]
    assert not vault.isLeaving(2).call()


def test_batch_is_signed_after_the_node_has_replayed_its_log(world: RootSettlers) -> None:
    """The settler has verified the batch, and its node restarts before it can sign."""
    node, asked = world.exchanges[0], []

    async def unconfirmed() -> ConfirmationRecord:
        return (await world.exchanges[1].confirmation())._replace(required=True)

    async def not_replayed(sequence: int) -> None:
        asked.append(sequence)

    async def main() -> None:
        async with world.running(0, 1):
            with pytest.MonkeyPatch.context() as patch:
                patch.setattr(node, "confirmation", unconfirmed)
                world.trade(1)
                sequence = world.close_batch()
                await eventually(
                    lambda: world.settlers[0].verifier.sequence == sequence, every=0.02
                )
                patch.setattr(node, "batch", not_replayed)
                await eventually(lambda: len(asked) > 12, every=0.02)
                assert world.settlers[0].signer.signed < sequence
            await eventually(lambda: world.vault.posted == sequence, every=0.02)

    asyncio.run(main())


def test_signature_that_a_leader_has_dropped_is_sent_again(
    world: RootSettlers, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(batch_signer, "RESEND_S", 0.5)

    async def drop(*_signature: object) -> None:
        """Answer that it was added."""

    async def main() -> None:
        async with world.running(0, 1):
            with monkeypatch.context() as patch:
                patch.setattr(world.exchanges[0], "sign_batch", drop)
                world.trade(1)
                sequence = world.close_batch()
                await eventually(lambda: world.settlers[0].signer.signed == sequence, every=0.02)
            assert world.vault.posted < sequence
            await eventually(lambda: world.vault.posted == sequence, every=0.02)

    asyncio.run(main())


@pytest.mark.parametrize("report", ["report_inbox_entry", "report_progress"])
def test_report_that_a_leader_has_dropped_is_sent_again(
    world: RootSettlers, monkeypatch: pytest.MonkeyPatch, report: str
) -> None:
    monkeypatch.setattr(chain_watcher, "RESEND_S", 0.5)
    dropped = []

    async def drop(*values: object) -> None:
        dropped.append(values)

    async def main() -> None:
        async with world.running(0, 1):
            with monkeypatch.context() as patch:
                patch.setattr(world.exchanges[0], report, drop)
                world.trade(1)
                sequence = world.close_batch()
                world.chain.do(OWNERS[0], world.chain.vault.functions.requestExit())
                await eventually(lambda: len(dropped) > len(set(dropped)), every=0.02)
            await eventually(
                lambda: world.vault.inbox_cursor == 3 and world.vault.posted >= sequence, every=0.02
            )

    asyncio.run(main())


def test_dropped_batch_is_sent_again_from_the_files_of_killed_settlers(world: RootSettlers) -> None:
    """Its pieces are deleted. A settler without the file alarms until the batch is back."""

    async def main() -> None:
        async with world.running(0, 1):
            block = world.chain.web3.eth.block_number
            await world.settle(1, 2)
            await world.kill(0, 1)
            world.drop_blocks_after(block)
            shutil.rmtree(world.files(1))
            world.start(1, 2)
            await eventually(
                lambda: alarms(world, 1) == alarms(world, 2) == {"batch_lost"}, every=0.02
            )
            world.start(0)
            await eventually(lambda: world.vault.posted == 1, every=0.02)
            await world.kill(0)
            await world.settle(1, 3)
            await world.check()

    asyncio.run(main())


@pytest.mark.slow
def test_settler_with_an_empty_folder_continues_from_the_last_whole_state(
    world: RootSettlers, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(root_ledger, "_DIFFERENCES_A_STATE", 2)  # Every second batch is whole.

    async def main() -> None:
        async with world.running(0, 1):
            for market in (1, 2, 3):
                await world.settle(market)
            world.finalize()
            await eventually(lambda: world.vault.final == 3, every=0.02)
            await eventually(lambda: len(list(world.files(0).iterdir())) == 2, every=0.02)
            await world.kill(0, 1)
            (world.files(1) / "0000000003.batch").write_bytes(b"damaged")
            world.resolve(1, 0)
            world.start(1, 2)
            await world.settle(2)
            await world.check()
            assert min(world.files(2).iterdir()).name == "0000000002.batch"

    asyncio.run(main())


@pytest.mark.slow
def test_settler_starts_with_its_saved_state_unless_that_is_wrong(
    world: RootSettlers, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(root_verifier, "STATE_EVERY", 2)

    async def main() -> None:
        async with world.running(0, 1):
            for market in (1, 2, 3):
                await world.settle(market)
            world.finalize()
            for folder in (world.files(0), world.files(1)):
                await eventually(
                    lambda one=folder: not (one / "0000000001.batch").exists(),  # type: ignore[misc]
                    every=0.02,
                )
            await world.kill(0, 1)
            files = BatchFiles(world.files(1))
            saved = files.load(2)
            assert saved is not None
            files.save(replace(saved, state=b"wrong"))
            log.clear()
            world.start(0, 1)
            await world.settle(2)
            await world.check()
            assert files.load(2) != replace(saved, state=b"wrong")

    with capture_logs() as log:
        asyncio.run(main())
    starts = [one["first_batch"] for one in log if one["event"] == "state_rebuild_started"]
    assert sorted(starts) == [1, 2, 2]
    assert [one["batch"] for one in log if one["event"] == "saved_state_wrong"] == [2]


@pytest.mark.slow
def test_another_settler_publishes_the_chunks_that_the_chain_has_lost(
    world: RootSettlers, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(chunks, "_ROOM", 15)
    monkeypatch.setattr(chunks, "CHUNK_MAX", 15 + chunks._HEADER.size)

    async def main() -> None:
        async with world.running(0, 1, 2):
            block = world.chain.web3.eth.block_number
            await world.settle(1, 2, 3)
            await world.check()
            assert len(world.settlers[0].verifier.verified[1].chunks) >= 3
            await world.kill(1)  # The batch is this one's turn.
            world.drop_blocks_after(block + 1)
            await eventually(
                lambda: world.chain.vault.functions.progress().call()[0] == 1, every=0.02
            )
            await eventually(lambda: world.vault.posted == 1, every=0.02)
            await world.settle(1)
            await world.check()

    asyncio.run(main())


@pytest.mark.slow
def test_nothing_is_signed_that_is_not_saved_or_creates_money(world: RootSettlers) -> None:
    world.files(0).touch()  # A file in the place of the folder.

    async def main() -> None:
        async with world.running(0, 1):
            world.trade(1)
            world.close_batch()
            await eventually(lambda: alarms(world, 0) == {"batch_not_saved"}, every=0.02)
            await eventually(lambda: world.vault.batches[1].signatures, every=0.02)
            assert len(world.vault.batches[1].signatures) == 1
            world.files(0).unlink()
            await eventually(lambda: world.vault.posted == 1, every=0.02)
            world.trade(1)
            (piece,) = world.vault.pieces[2].stored
            price = (-30_000).to_bytes(8, "big", signed=True)
            piece.content = encode_piece(piece.payload().replace(price, (1).to_bytes(8, "big")))
            world.close_batch()
            await eventually(
                lambda: alarms(world, 0) == alarms(world, 1) == {"batch_refused"}, every=0.02
            )
            assert world.vault.batches[2].signatures == []

    asyncio.run(main())


@pytest.mark.slow
def test_proof_that_the_vault_rejects_raises_an_alarm(
    world: RootSettlers, monkeypatch: pytest.MonkeyPatch
) -> None:
    wrong = [Proof(AccountLeaf(bytes(16)), ())]
    monkeypatch.setattr(StateTree, "prove_account", lambda *_: wrong)

    async def main() -> None:
        async with world.running(0, 1):
            await world.settle(1)
            await eventually(lambda: alarms(world, 0) == {"bad_data"}, every=0.02)

    asyncio.run(main())


@pytest.mark.slow
@pytest.mark.parametrize("rules", [1, 2, 3])
def test_vault_of_version_3_settles_under_older_rules(url: str, tmp_path: Path, rules: int) -> None:
    world = RootSettlers(url, tmp_path, rules=rules)

    async def main() -> None:
        async with world.running(0, 1):
            await world.settle(1, 2)
            await world.check()
            known = 3 if rules >= 2 else 0  # Rules 1 do not record the vault's version.
            batches = 1 if rules >= 3 else 2  # Rules 3 keep both pieces in one batch.
            assert (world.vault.sequence, world.vault.version) == (batches, known)

    asyncio.run(main())


@pytest.mark.slow
def test_batches_settle_during_and_after_a_change_to_other_signers(
    world: RootSettlers, url: str, tmp_path: Path
) -> None:
    """No settler restarts. One of the new keys is in a process of its own."""
    chain, vault = world.chain, world.chain.vault.functions
    new = [make_key(tmp_path / name) for name in ("key", "second", "third")]
    addresses = [f"0x{KeySigner(key).address.hex()}" for key in new]
    proposal = rotation.prepare(url, chain.deployed.address, addresses, None)
    signatures = [proposal.sign(key) for key in (*development_keys()[1:3], *new)]

    async def main(remote: Signer) -> None:
        async with world.running(0, 1, next_keys=[remote, KeySigner(new[1])]):
            await asyncio.to_thread(
                rotation.propose, url, proposal, signatures, development_keys()[0]
            )
            await eventually(lambda: alarms(world, 0) == {"unannounced_keys"}, every=0.02)
            await world.settle(1)
            chain.do(GUARDIAN, vault.approveRotation(vault.rotationWaiting().call()))
            pass_time(chain.web3, DAY)
            chain.do(GUARDIAN, vault.rotate())
            await world.settle(2)
            await world.check()

    with signer_process.process(tmp_path) as remote:
        asyncio.run(main(remote))
    assert vault.keySet().call() == 2


@pytest.mark.slow
def test_settlers_continue_after_a_theft_is_undone(
    world: RootSettlers, url: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The batch that was closed meanwhile settles with the new keys."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("QUORUMBOOK_RPC", url)
    chain, responders = world.chain, Responders(world.chain, tmp_path)

    def steal(payload: bytes) -> None:
        payments = (root_payload.Payment(3, 10**6, ends_exit=False),)
        payload = root_payload.write(root_payload.read(payload)._replace(payments=payments))
        header = chain.next_header()
        chain.do(
            0, chain.vault.functions.settle(astuple(header), payload, chain.sign(header, payload))
        )

    def undo() -> None:
        for line in runbook():
            if "rotate finish" in line:
                pass_time(chain.web3, DAY)
            responders.run(line)

    async def main() -> None:
        async with world.running(0, 1, next_keys=responders.signers):
            await world.settle(1)
            payload = world.settlers[0].verifier.verified[1].payload
            assert payload is not None
            for _ in range(2):
                await asyncio.to_thread(steal, payload)
            world.finalize()
            await eventually(
                lambda: alarms(world, 0) == alarms(world, 1) == {"foreign_batch"}, every=0.02
            )
            world.trade(2)
            world.close_batch()
            await asyncio.to_thread(undo)
            await eventually(lambda: world.vault.posted == 2, every=0.02)
            assert world.vault.safe < 2  # Final blocks still show the thief's batch 3.
            world.finalize()
            await eventually(lambda: world.vault.final == 2, every=0.02)
            world.start(2, next_keys=responders.signers)  # It begins with the undo's whole state.
            await world.kill(0)
            await world.settle(3)
            await world.check()

    with capture_logs():  # Settlers would log into the output of the commands.
        asyncio.run(main())
