"""Owners leave a frozen vault through any chain node, whatever strangers have done."""

import json
from itertools import count
from pathlib import Path
from typing import Any, Final

import pytest

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import Payload
from tests.cluster.services.settlement.published.vaults import ALICE, THIEF, A, Exchange, trade
from tests.cluster.services.settlement.test_exits import DAY, USDC
from tests.cluster.services.settlement.test_vault_version_2 import balance
from tests.support.settlement.rpc_provider import CannedResponse, refused

pytestmark = [pytest.mark.integration, pytest.mark.slow]

CASH: Final = 100 * USDC - 400_000
STRANGERS, BATCHES = 30, 10
CALLS_MAX: Final = 100


def test_escape_pays_although_strangers_have_left_many_withdrawals_unclaimed(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.give(THIEF, STRANGERS * USDC)
    deposits = [
        vault.vault.encode_abi("deposit", [bytes([number]) * 20, USDC])
        for number in range(1, STRANGERS + 1)
    ]
    calls = [bytes.fromhex(one[2:]) for one in deposits]
    wallet.send(vault.web3, vault.accounts[THIEF], vault.deployed.address, calls)
    vault.settle(Payload(withdrawals=((A, USDC),)))
    for _ in range(BATCHES):
        vault.settle(Payload(withdrawals=tuple((5 + place, 1) for place in range(STRANGERS))))
    vault.freeze()
    asked = count(1)

    def small_plan(method: str, _parameters: Any) -> Any:
        is_over = method == "eth_call" and next(asked) > CALLS_MAX
        return refused(-32000, "this plan has no more calls today") if is_over else None

    with vault.through(small_plan):
        assert vault.owner(ALICE)("escape") == {"paid": 100 * USDC}


def test_escape_pays_cash_before_it_looks_for_withdrawals(chain_url: str, tmp_path: Path) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(Payload(withdrawals=((A, USDC),)))
    vault.freeze()
    counting = vault.vault.encode_abi("withdrawalCount")

    def failing(method: str, parameters: Any) -> Any:
        fails = method == "eth_call" and parameters[0]["data"] == counting
        return refused(-32000, "no more calls today") if fails else None

    with vault.through(failing):
        assert "99000000 micro-USDC were paid" in vault.owner(ALICE)("escape", code=1)
    assert balance(vault, ALICE) == 99 * USDC
    assert vault.owner(ALICE)("escape") == {"paid": USDC}


def three_calls_at_most(calls: list[dict[str, Any]]) -> CannedResponse | None:
    if len(calls) <= 3:
        return None
    error = refused(31, "at most 3 calls may come together")
    answers = [{"jsonrpc": "2.0", "id": call["id"], **error} for call in calls]
    return CannedResponse(json.dumps(answers), 500)


def test_escape_asks_for_less_if_the_node_refuses_each_call_of_a_long_request(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(trade(1))
    for _ in range(4):
        vault.settle()
    vault.freeze()

    with vault.through(lambda *_: None) as provider:
        provider.before = three_calls_at_most
        assert vault.owner(ALICE)("escape")["paid"] == CASH


def test_owner_who_has_escaped_once_needs_no_old_events_to_redeem_later(
    chain_url: str, tmp_path: Path
) -> None:
    vault = Exchange(chain_url, tmp_path)
    vault.settle(trade(1))
    vault.freeze()
    assert vault.owner(ALICE)("escape")["paid"] == CASH
    wallet.pass_time(vault.web3, 31 * DAY)
    (file,) = tmp_path.glob("proofs-*.json")
    saved = file.read_text()

    def without_old_events(method: str, _parameters: Any) -> Any:
        return refused(-32000, "these blocks are deleted") if method == "eth_getLogs" else None

    with vault.through(without_old_events):
        file.write_text(saved.replace('"markets":[1]', '"markets":[]'))
        assert f"{file} is damaged" in vault.owner(ALICE)("redeem", code=1)
        file.write_text(saved)
        assert [one["paid"] for one in vault.owner(ALICE)("redeem")] == [500_000]
        assert vault.owner(ALICE)("escape") == {"paid": 500_000}
