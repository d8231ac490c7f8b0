"""Withdrawals are found by account, and followed, however many others have."""

from collections import Counter
from pathlib import Path
from typing import Any, Final

import pytest
from web3 import Web3

from quorumbook.cluster.runtime.chain import wallet, withdrawal_index, withdrawal_queue
from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.chain.withdrawal_index import WithdrawalIndex
from quorumbook.contracts.node_provider import NodeProvider
from tests.cluster.services.settlement.published.vaults import THIEF, A, B, Exchange, T
from tests.support.settlement.rpc_provider import refused

pytestmark = [pytest.mark.integration, pytest.mark.slow]

LOGS: Final[dict[str, Any]] = {"all": None, "refused": refused(-32000, "deleted"), "left out": []}
"""What a node answers to a request for events."""


@pytest.fixture(scope="module")
def vault(chain_url: str, tmp_path_factory: pytest.TempPathFactory) -> Exchange:
    """Alice has withdrawal 1, Bob 2, 4 and 6, and the thief 3, 5 and 7. All are payable."""
    folder: Path = tmp_path_factory.mktemp("keys")
    found = Exchange(chain_url, folder)
    found.settle(Payload(withdrawals=((A, 50), (B, 7), (T, 1))))
    for _ in range(2):
        found.settle(Payload(withdrawals=((B, 7), (T, 1))))
    wallet.pass_time(found.web3, 601)
    return found


@pytest.fixture(autouse=True)
def _small_pages(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(withdrawal_queue, "PAGE", 2)
    for name, value in (("PAGE", 2), ("_NEWEST", 2), ("_PAGES_MAX", 1)):
        monkeypatch.setattr(withdrawal_index, name, value)


@pytest.mark.parametrize("logs", LOGS)
def test_withdrawals_of_an_account_are_found_with_or_without_events(
    vault: Exchange, logs: str
) -> None:
    asked: Counter[str] = Counter()

    def node(method: str, _parameters: Any) -> Any:
        asked[method] += 1
        return LOGS[logs] if method == "eth_getLogs" else None

    with vault.through(node), open_vault(vault.url, vault.deployed.address) as reader:
        assert reader.version == 3
        asked.clear()
        assert [one[:3] for one in withdrawal_queue.queued(reader, A)] == [(1, A, 50)]
    assert asked["eth_call"] == 3 + 2 * (1 if logs == "all" else 7)


@pytest.mark.parametrize("logs", LOGS)
def test_index_follows_payments_and_reorganisations(vault: Exchange, logs: str) -> None:
    index = WithdrawalIndex()
    with vault.through(lambda method, _: LOGS[logs] if method == "eth_getLogs" else None):
        web3 = Web3(NodeProvider(vault.url, 300))

        def update(times: int) -> list[int]:
            vault.ask("evm_mine")
            for _ in range(times):
                run(index.update(vault.deployed.address, 3), web3)
            return sorted(index.waiting)

        assert (update(1), index.is_complete) == ([6, 7], False)
        assert (update(3), index.is_complete) == ([1, 2, 3, 4, 5, 6, 7], True)

        before = vault.ask("evm_snapshot")
        receipt = vault.do(THIEF, vault.vault.functions.claim(2))
        assert update(1) == [1, 3, 4, 5, 6, 7]
        waiting, paid = index.of_account(B)
        assert [one.number for one in waiting] == [4, 6]
        payment = (2, 7, receipt["transactionHash"].to_0x_hex())
        assert paid == ([payment] if logs == "all" else [])

        head = vault.web3.eth.block_number
        vault.ask("evm_revert", before)
        while vault.web3.eth.block_number <= head:
            vault.ask("evm_mine")
        assert update(4) == [1, 2, 3, 4, 5, 6, 7]
        assert index.of_account(B)[1] == []
