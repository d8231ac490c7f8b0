"""The real vault is frozen at a random moment, and pays what the manual promises, on its day."""

from pathlib import Path
from random import Random

import pytest

from quorumbook.cluster.runtime.chain import payload, wallet
from tests.cluster.services.settlement.published.vaults import ALICE, BOB, THIEF, A, B, Exchange, T
from tests.cluster.services.settlement.test_exits import USDC
from tests.support.engine.frozen_story import Story
from tests.support.settlement.root_settlers import quiet_chain

pytestmark = [pytest.mark.integration, pytest.mark.slow]


@pytest.mark.parametrize("seed", range(3))
def test_each_position_pays_its_promised_amount_from_its_promised_day(
    tmp_path: Path, seed: int
) -> None:
    with quiet_chain() as url:
        vault, random = Exchange(url, tmp_path), Random(seed)
        vault.deposit(THIEF, 99 * USDC)

        def now() -> int:
            return vault.web3.eth.get_block("latest")["timestamp"]

        story, steps = Story(random, now()), random.randint(20, 60)
        while (steps := steps - 1) > 0 or not story.promises.prices:
            story.go_on()
        wallet.pass_time(vault.web3, max(0, story.seconds - now()))
        vault.settle(*map(payload.read, story.payloads))
        vault.freeze()
        promises, frozen_at = story.promises, vault.call("frozenAt")

        for owner, account in ((ALICE, A), (BOB, B), (THIEF, T)):
            held = [one for one in promises.prices if promises.positions.get((account, one))]
            dates = {one["market"]: one["open_until"] for one in vault.owner(owner)("redeem")}
            assert dates == {market: promises.due(market, frozen_at) for market in held}
        for due in sorted({promises.due(market, frozen_at) for market in promises.prices}):
            wallet.pass_time(vault.web3, max(0, due - now()))
            for owner, account in ((ALICE, A), (BOB, B), (THIEF, T)):
                paid = {one["market"]: one["paid"] for one in vault.owner(owner)("redeem")}
                for market in promises.prices:
                    is_due = promises.due(market, frozen_at) == due
                    assert paid.get(market, 0) == is_due * promises.payout(account, market)
