"""Arbitrum One fills its blocks in the order of tips, so a sender that waits must bid."""

import asyncio
import json
import os
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result
from eth_account.typed_transactions.typed_transaction import TypedTransaction
from hexbytes import HexBytes
from web3 import Web3

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.chain import sender, wallet
from quorumbook.cluster.runtime.chain.executing import execute
from quorumbook.cluster.runtime.chain.payload import Payload
from quorumbook.cluster.runtime.chain.sender import Reserve, Sender, Transaction
from quorumbook.cluster.runtime.chain.sending.gas_price import GWEI, URGENT_TIPS
from quorumbook.cluster.runtime.chain.steps import run
from quorumbook.cluster.runtime.chain.vault_chain import GasTooExpensiveError
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.claimer.budget import Budget
from quorumbook.cluster.services.settlement.claimer.sender import ClaimSender
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import CHAIN_ID, development_keys
from tests.cluster.services.settlement.test_exits import USDC, account_of, settle
from tests.support.arbitrum.provider import ArbitrumProvider
from tests.support.settlement.development_chain import Development
from tests.support.settlement.root_settlers import quiet_chain
from tests.support.settlement.rpc_provider import refused

pytestmark = pytest.mark.integration
PAYER = deploy.local_account(development_keys()[7])
USUAL = [1, GWEI // 100, GWEI // 10, GWEI]
URGENT = [GWEI, 10 * GWEI, 100 * GWEI, 1_000 * GWEI]
NEVER = 10**30
OWNER = 4


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with quiet_chain() as found:
        yield found


@pytest.fixture
def busy(url: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[ArbitrumProvider]:
    """Run a provider that suggests no tip, although others pay half a gwei."""
    monkeypatch.setattr(sender, "RESEND_S", 0)
    monkeypatch.setattr(sender, "_RESEND_MAX_S", 0.01)
    provider = ArbitrumProvider(url)
    provider.others_tip = GWEI // 2
    with provider.running():
        yield provider


@pytest.fixture
def web3(busy: ArbitrumProvider) -> Iterator[Web3]:
    with deploy.connect(busy.url) as found:
        yield found


def payment() -> Transaction:
    return Transaction(deploy.local_account(os.urandom(32)).address, b"", None, 1)


def command(provider: ArbitrumProvider, vault: Development, *words: str) -> Result:
    place = ("--rpc", provider.url, "--vault", vault.deployed.address)
    return CliRunner().invoke(app, ["settlement", *words, *place, "--json"])


def tips_in_vain(
    provider: ArbitrumProvider, web3: Web3, own: Sender, reserve: Reserve = len
) -> list[int]:
    """Return the different tips of a transaction that is sent eight times, and always outbid."""
    provider.others_tip = NEVER
    (name,) = run(own.send(CHAIN_ID, [payment()], reserve), web3).values()
    while len(provider.tips) < 8:
        assert run(own.succeeded(name), web3) is None
    return list(dict.fromkeys(provider.tips))


@pytest.mark.parametrize("reports_drops", [False, True])
@pytest.mark.parametrize(("others", "tries"), [(GWEI // 1_000, 1), (GWEI, 2), (999 * GWEI, 4)])
def test_pause_gets_in_while_others_outbid_the_suggested_tip(
    url: str, busy: ArbitrumProvider, others: int, tries: int, *, reports_drops: bool
) -> None:
    busy.reports_drops = reports_drops
    vault, busy.others_tip = Development(url, version=3), others
    result = command(busy, vault, "guardian", "pause")

    assert result.exit_code == 0, result.output
    assert vault.vault.functions.paused().call()
    assert busy.tips == URGENT[:tries]


def test_repeated_pause_outbids_the_one_that_still_waits(url: str, busy: ArbitrumProvider) -> None:
    vault, busy.pending_tip = Development(url, version=3), 10 * GWEI

    assert command(busy, vault, "guardian", "pause").exit_code == 0
    assert busy.tips == URGENT[:3]


def test_restarted_sender_outbids_its_own_pending_transaction(
    busy: ArbitrumProvider, web3: Web3
) -> None:
    own, busy.others_tip, busy.pending_tip = Sender(PAYER, 100 * GWEI), -1, GWEI // 100

    assert run(own.receipts(list(run(own.send(CHAIN_ID, [payment()]), web3)), 120), web3)
    assert busy.tips[-2:] == USUAL[1:3]


def test_pause_is_sent_again_when_another_command_has_taken_its_nonce(
    url: str, busy: ArbitrumProvider, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sender, "_URGENT_OVERTAKEN_S", 0.5)
    vault, true_answer = Development(url, version=3), busy.answer
    guardian = vault.vault.functions.guardian().call()
    accounts = map(deploy.local_account, development_keys())
    account = next(one for one in accounts if one.address == guardian)
    nonce, busy.others_tip = vault.web3.eth.get_transaction_count(guardian), NEVER

    def answer(method: str, values: Any) -> Any:
        found = true_answer(method, values)
        if method == "eth_sendRawTransaction" and busy.others_tip == NEVER:
            busy.others_tip = -1
            execute(vault.web3, account, [payment()], tips=URGENT_TIPS)
        return found

    busy.answer = answer
    result = command(busy, vault, "guardian", "pause")

    assert result.exit_code == 0, result.output
    assert vault.vault.functions.paused().call()
    assert vault.web3.eth.get_transaction_count(guardian) == nonce + 2


def test_resume_does_not_replace_a_pause_that_waits(url: str, busy: ArbitrumProvider) -> None:
    vault, busy.pending_tip = Development(url, version=3), GWEI

    assert command(busy, vault, "guardian", "resume").exit_code == 1
    assert busy.tips == USUAL[:1]


def test_wait_ends_when_another_transaction_has_used_the_nonce(
    url: str, busy: ArbitrumProvider, web3: Web3, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sender, "_OVERTAKEN_S", 0)
    own, busy.others_tip = Sender(PAYER), NEVER
    sent = run(own.send(CHAIN_ID, [payment()]), web3)
    with deploy.connect(url) as direct:
        execute(direct, PAYER, [payment()])

    assert run(own.receipts(list(sent), float("inf")), web3) == []


@pytest.mark.parametrize("message", ["transaction underpriced", "sequencer is down"])
def test_quick_refusals_raise_no_real_tip(
    busy: ArbitrumProvider, web3: Web3, monkeypatch: pytest.MonkeyPatch, message: str
) -> None:
    monkeypatch.setattr(sender, "_LATE_S", 3_600)
    own, true_answer, tips = Sender(PAYER, 100 * GWEI), busy.answer, list[int]()

    def answer(method: str, values: Any) -> Any:
        if method != "eth_sendRawTransaction":
            return true_answer(method, values)
        fields = TypedTransaction.from_bytes(HexBytes(values[0])).as_dict()
        tips.append(fields["maxPriorityFeePerGas"])
        return refused(-32000, message)

    busy.answer = answer
    for _ in range(5):
        with pytest.raises((GasTooExpensiveError, sender.UnknownOutcomeError)):
            run(own.send(CHAIN_ID, [payment()]), web3)
    assert max(tips) <= 100_000


def test_wallet_for_cheap_work_ends_at_its_own_limit(url: str, busy: ArbitrumProvider) -> None:
    vault, busy.others_tip = Development(url, version=3), GWEI // 100
    with opened(busy.url, vault.deployed.address, None) as own:
        own.with_tips_up_to(GWEI // 50).transact("publish", b"a chunk")

    assert busy.tips == [*USUAL[:2], GWEI // 50]


def test_signed_pause_is_not_sent_and_works_when_it_is_posted(
    url: str, busy: ArbitrumProvider
) -> None:
    vault = Development(url, version=3)
    (signed,) = json.loads(command(busy, vault, "guardian", "pause", "--sign").stdout)
    assert (busy.tips, vault.vault.functions.paused().call()) == ([], False)
    assert signed["inbox_message"] == "0x04" + signed["raw"][2:]
    fields = TypedTransaction.from_bytes(HexBytes(signed["raw"])).as_dict()
    assert fields["maxFeePerGas"] >= URGENT_TIPS.most  # The base fee may soar after an outage.

    assert vault.web3.eth.send_raw_transaction(signed["raw"]).to_0x_hex() == signed["hash"]
    assert vault.vault.functions.paused().call()
    assert "seven days" in command(busy, vault, "guardian", "pause", "--sign").stderr
    assert command(busy, vault, "guardian", "pause", "--sign", "--print").exit_code == 2


def test_exit_gets_in(url: str, busy: ArbitrumProvider, tmp_path: Path) -> None:
    vault, key = Development(url, version=3), tmp_path / "wallet.key"
    vault.deposit(OWNER, USDC)
    key.touch(0o600)
    key.write_text(development_keys()[OWNER].hex())
    result = command(busy, vault, "exit", "--wallet", str(key))

    assert result.exit_code == 0, result.output
    assert busy.tips == USUAL


def test_claim_gets_in_and_counts_with_its_tip(
    url: str, busy: ArbitrumProvider, tmp_path: Path
) -> None:
    vault, budget = Development(url, version=1), Budget(tmp_path / "budget", 10**18)
    vault.deposit(OWNER, 10 * USDC)
    settle(vault, Payload(withdrawals=((account_of(vault, OWNER), USDC),)))
    wallet.pass_time(vault.web3, 601)
    claims = ClaimSender(development_keys()[7], budget)
    with open_vault(busy.url, vault.deployed.address) as reader:
        (sent,) = claims.outcomes(reader, list(claims.send(reader, [1])))

    assert (sent.paid, busy.tips) == (USDC, USUAL)
    assert budget.spent(0) == sent.cost


@pytest.mark.parametrize("begins_again", [False, True])
def test_settler_bids_in_its_time_slot_and_from_one_to_the_next(
    url: str, busy: ArbitrumProvider, *, begins_again: bool
) -> None:
    settings = Development(url, version=3).settings(busy.url)

    async def publish() -> None:
        chain = Web3Chain(settings, development_keys()[1])
        try:
            name = await chain.publish(b"a chunk")
            while not await chain.succeeded(name):
                if begins_again and busy.tips[-1] <= busy.others_tip:
                    name = await chain.publish(b"a chunk")
        finally:
            await chain.close()

    asyncio.run(asyncio.wait_for(publish(), 120))
    assert list(dict.fromkeys(busy.tips)) == USUAL


def test_next_transaction_begins_one_step_lower_or_after_a_while_at_the_least(
    busy: ArbitrumProvider, web3: Web3, monkeypatch: pytest.MonkeyPatch
) -> None:
    own = Sender(PAYER)
    for busy.others_tip, seconds in ((GWEI // 2, 600), (-1, 600), (-1, 600), (-1, 0)):
        monkeypatch.setattr(sender, "_REMEMBERED_S", seconds)
        assert run(own.receipts(list(run(own.send(CHAIN_ID, [payment()]), web3)), 120), web3)

    assert busy.tips == [*USUAL, GWEI // 10, GWEI // 100, 1]


def test_several_payments_get_in_and_each_is_made_once(web3: Web3) -> None:
    one = payment()
    assert len(execute(web3, PAYER, [one] * 2)) == 2
    assert one.to
    assert web3.eth.get_balance(one.to) == 2


@pytest.mark.parametrize(
    ("own", "tips"),
    [
        (Sender(PAYER), USUAL),
        (Sender(PAYER, 100 * GWEI), USUAL),
        (Sender(PAYER, 500 * GWEI), [*USUAL, 5 * GWEI]),
        (Sender(PAYER, tips=URGENT_TIPS), URGENT),
    ],
)
def test_tip_ends_at_its_limit(
    busy: ArbitrumProvider, web3: Web3, own: Sender, tips: list[int]
) -> None:
    assert tips_in_vain(busy, web3, own) == tips


def test_tip_stays_within_the_limit_on_fees(busy: ArbitrumProvider, web3: Web3) -> None:
    base_fee = web3.eth.get_block("latest")["baseFeePerGas"]

    assert tips_in_vain(busy, web3, Sender(PAYER, base_fee + GWEI // 20))[-1] == GWEI // 20


def test_guardian_with_little_ether_bids_half_of_it(
    url: str, busy: ArbitrumProvider, web3: Web3
) -> None:
    poor, ether = deploy.local_account(os.urandom(32)), 10**15
    with deploy.connect(url) as direct:
        wallet.send(direct, PAYER, poor.address, [b""], value=ether)
    highest = tips_in_vain(busy, web3, Sender(poor, tips=URGENT_TIPS))[-1]

    assert ether // 3 < highest * sender.with_spare(21_000) <= ether // 2


def test_budget_that_refuses_a_bid_stops_neither_resending_nor_later_transactions(
    busy: ArbitrumProvider, web3: Web3
) -> None:
    allowed: list[int] = []

    def reserve(costs: Mapping[int, int]) -> int:
        if len(allowed) > 1 and max(costs.values()) > allowed[1]:
            raise GasTooExpensiveError
        allowed.extend(costs.values())
        return len(costs)

    own = Sender(PAYER)
    assert tips_in_vain(busy, web3, own, reserve) == USUAL[:2]
    busy.others_tip = -1
    assert run(own.receipts(list(run(own.send(CHAIN_ID, [payment()], reserve), web3)), 120), web3)
