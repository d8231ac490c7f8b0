"""Settlers raise an alarm for a key proposal that the operators have not announced."""

import asyncio
from pathlib import Path

import pytest

from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.alarms import UnannouncedKeysAlarm
from quorumbook.cluster.services.settlement.settler.metrics import SettlerMetrics
from quorumbook.cluster.services.settlement.settler.rotation_watcher import RotationWatcher
from quorumbook.config import load_settler
from tests.cluster.services.settlement.test_exits import Owner, settle
from tests.cluster.services.settlement.test_key_rotation import GUARDIAN, Operators
from tests.cluster.services.settlement.test_settlers_on_chain import DEADLINE_S, PACE
from tests.support.reference_model.settlement import ModelExchange, ModelVenue
from tests.support.settlement.development_chain import Development
from tests.support.settlement.plain_settler import plain_settler
from tests.support.waiting import eventually

pytestmark = pytest.mark.integration


def propose(operators: Operators) -> None:
    """Propose the new keys of some operators."""
    operators.prepare()
    signatures = operators.sign([*operators.old[:2], *operators.new])
    operators.type("propose", operators.proposal, *signatures)


def check(development: Development, operators: Operators) -> None:
    """Check once, as the settler of these operators does."""
    file = Path(load_settler(operators.folder / "settler.toml").announcements)
    development.run(lambda chain: RotationWatcher(chain, file).step())


def test_unannounced_signer_key_proposal_raises_an_alarm_until_it_is_vetoed(
    chain_url: str, tmp_path: Path
) -> None:
    development = Development(chain_url, version=2)
    guardian = Owner(development, GUARDIAN, tmp_path)

    async def watch(chain: Web3Chain) -> None:
        exchange = ModelExchange(ModelVenue(3, await chain.terms()), 0)
        settler = plain_settler(chain, exchange, development.signers[:1], pace=PACE)

        def alarms() -> set[str]:
            samples = next(SettlerMetrics(settler).collect()).samples
            return {sample.labels["alarm"] for sample in samples if sample.value}

        task = asyncio.create_task(settler.run())
        async with asyncio.timeout(DEADLINE_S):
            propose(Operators(development, tmp_path))
            await eventually(lambda: alarms() == {"unannounced_keys"}, every=0.02)
            await asyncio.to_thread(settle, development, Payload())
            await eventually(lambda: alarms() == {"unannounced_keys", "foreign_batch"}, every=0.02)
            guardian("guardian veto")
            await eventually(lambda: alarms() == {"foreign_batch"}, every=0.02)
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)

    development.run(watch)


@pytest.mark.parametrize("version", [pytest.param(1, marks=pytest.mark.slow), 2])
def test_key_rotation_announcement_covers_only_one_key_proposal(
    chain_url: str, tmp_path: Path, version: int
) -> None:
    """A thief could otherwise restart the one-day delay by proposing the same keys again."""
    development = Development(chain_url, version=version)
    operators = Operators(development, tmp_path)
    check(development, operators)

    propose(operators)
    with pytest.raises(UnannouncedKeysAlarm, match=operators.signers[0].address.hex()):
        check(development, operators)
    operators.type("announce", operators.proposal)
    check(development, operators)

    propose(operators)
    with pytest.raises(UnannouncedKeysAlarm):
        check(development, operators)

    file = Path(operators.type("announce", operators.proposal)["file"])
    file.unlink()
    file.mkdir()
    with pytest.raises(UnannouncedKeysAlarm, match="cannot be read"):
        check(development, operators)
