"""When a removed deposit counts as proven, for a settler's alarm and for a signer's record."""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock, patch

import pytest
from msgspec.structs import replace

from quorumbook.cluster.runtime.chain.lookups.inbox_reader import FAST_BLOCKS, InboxReader
from quorumbook.cluster.runtime.chain.vault_chain import ChainError
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.alarms import RemovedEntryAlarm, UncheckedCreditAlarm
from quorumbook.cluster.services.settlement.procedures.removed_deposits import (
    Forgotten,
    forget_dead_batches,
)
from quorumbook.cluster.services.settlement.settler import credit_check
from quorumbook.cluster.services.settlement.settler.chain_watcher import ChainWatcher
from quorumbook.cluster.services.settlement.settler.credit_check import CreditCheck
from quorumbook.cluster.services.settlement.settler.fast_deposits import (
    UNPOSTED_MAX_S,
    FastDeposits,
)
from quorumbook.cluster.services.settlement.signers.remote_signer import Request
from quorumbook.cluster.services.settlement.signers.signed_batches import (
    ConflictError,
    SignedBatches,
)
from quorumbook.cluster.services.settlement.signers.signers import Vault
from quorumbook.config.chain_providers import opinions
from quorumbook.contracts.deploy import DeploymentRefusedError
from tests.support.arbitrum.provider import DOWN, ArbitrumProvider, three_providers, urls_of
from tests.support.settlement.development_chain import Development
from tests.support.settlement.plain_settler import plain_settler
from tests.support.settlement.root_settlers import FINAL_DEPTH, quiet_chain
from tests.support.settlement.signer_process import FIRST, digest

pytestmark = pytest.mark.integration


class Credited:
    """A real vault behind three providers, whose newest deposit counts as credited."""

    def __init__(
        self, chain: Development, providers: list[ArbitrumProvider], runner: asyncio.Runner
    ) -> None:
        self.chain, self.providers, self.run = chain, providers, runner.run
        self.vault = Vault(chain.settings().chain_id, chain.settings().vault)
        self.opened: list[Web3Chain] = []
        self.before = chain.web3.eth.block_number
        chain.deposit(4, 100)
        self.index = chain.vault.functions.progress().call()[3]
        self.hash = chain.vault.functions.inboxHash(self.index).call()

    async def state(self) -> Any:
        return SimpleNamespace(
            **self.vault._asdict(), inbox_cursor=self.index, inbox_hash=self.hash
        )

    def inbox(self, count: int = 3) -> InboxReader:
        urls = tuple(one.url for one in self.providers[:count])
        self.opened.append(Web3Chain(replace(self.chain.settings(), urls=urls)))
        return self.opened[-1].inbox

    def check(self, count: int = 3) -> CreditCheck:
        return CreditCheck(self.inbox(count), self)  # type: ignore[arg-type]

    def remove(self) -> None:
        self.chain.ask("anvil_reorg", self.chain.web3.eth.block_number - self.before, [])

    def mine(self, blocks: int = FINAL_DEPTH) -> None:
        for _ in range(blocks):
            self.chain.ask("evm_mine")

    def let_first_provider_lie(self) -> None:
        true_answer = self.providers[0].answer

        def answer(method: str, parameters: Any) -> Any:
            found = true_answer(method, parameters)
            return "0x" + "66" * 32 if found == "0x" + self.hash.hex() else found

        self.providers[0].answer = answer

    def sign(self, record: SignedBatches, sequence: int, **changes: Any) -> str:
        fields = {"inbox_cursor": self.index, "inbox_hash": self.hash, **changes}
        header = replace(FIRST, sequence=sequence, **fields)
        try:
            record.add(Request(self.vault, header, bytes(32)), digest(header))
        except ConflictError as error:
            return str(error)
        return ""

    def forget(self, file: Path, urls: str = "") -> Forgotten:
        with closing(SignedBatches(file)) as record:
            return forget_dead_batches(
                record, urls or urls_of(self.providers), self.chain.deployed.address
            )


@pytest.fixture(scope="module")
def chain() -> Iterator[Development]:
    with quiet_chain() as url:
        found = Development(url, version=3)
        for _ in range(FAST_BLOCKS):
            found.ask("evm_mine")
        yield found


@pytest.fixture
def credited(chain: Development) -> Iterator[Credited]:
    with three_providers(chain.url) as providers, asyncio.Runner() as runner:
        yield (found := Credited(chain, providers, runner))
        for one in found.opened:
            runner.run(one.close())


@pytest.mark.parametrize("providers", [1, 3])
def test_alarm_comes_at_the_next_look_and_ends_if_the_deposit_returns(
    credited: Credited, providers: int
) -> None:
    check = credited.check(providers)
    credited.run(check.step())
    credited.remove()
    for _ in range(2):
        with pytest.raises(RemovedEntryAlarm) as caught:
            credited.run(check.step())
        assert caught.value.is_confirmed == (providers > 1)
    credited.chain.deposit(4, 100)
    credited.run(check.step())


@pytest.mark.parametrize("is_removed", [True, False], ids=["removed", "providers lag"])
def test_settler_that_has_reported_a_deposit_confirms_its_loss_at_the_first_look(
    credited: Credited, *, is_removed: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("quorumbook.cluster.runtime.chain.lookups.inbox_reader.FAST_BLOCKS", 1)
    inbox = credited.inbox()
    credited.mine(1)
    assert credited.run(inbox.deep_entries(credited.index, credited.index))
    check = CreditCheck(inbox, credited)  # type: ignore[arg-type]
    if is_removed:
        credited.remove()
        with pytest.raises(RemovedEntryAlarm) as caught:
            credited.run(check.step())
        assert caught.value.is_confirmed
    else:
        for one in credited.providers:
            one.last_block = credited.before
        credited.run(check.step())


def test_settler_that_never_saw_the_deposit_notices_its_loss(
    credited: Credited, monkeypatch: pytest.MonkeyPatch
) -> None:
    credited.remove()
    check = credited.check()
    credited.run(check.step())  # So far, the providers may only lag.
    monkeypatch.setattr(credit_check, "CLOCK_MARGIN_S", -3_600)
    monkeypatch.setattr(credit_check, "LAG_BLOCKS_MAX", 2)
    for halts in (False, True):  # This machine's clock alone must not halt the exchange.
        with pytest.raises(RemovedEntryAlarm) as caught:
            credited.run(check.step())
        assert caught.value.is_confirmed == halts
        credited.mine(3)


@pytest.mark.parametrize("fault", ["one provider is left", "the chain goes back and stalls"])
def test_fast_credit_that_no_two_providers_confirm_is_an_alarm(
    credited: Credited, fault: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(credit_check, "UNCHECKED_S_MAX", 0)
    check = CreditCheck(credited.inbox(), credited, is_fast=True)  # type: ignore[arg-type]
    credited.run(check.step())
    monkeypatch.setattr(credit_check, "_CONFIRMING_LOOKS", 1)
    if fault == "one provider is left":
        credited.providers[1].outage = credited.providers[2].outage = DOWN
    else:
        for one in credited.providers:
            one.last_block = credited.before
    with pytest.raises(UncheckedCreditAlarm):
        credited.run(check.step())


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_only_a_confirmed_removal_halts(*, is_confirmed: bool) -> None:
    settler, stopper = plain_settler(AsyncMock(), AsyncMock(), [AsyncMock()]), AsyncMock()
    settler.alarms["credits"] = RemovedEntryAlarm(1, is_confirmed=is_confirmed)
    with patch.object(settler, "_stopper", stopper):
        asyncio.run(settler._halt())
    assert stopper.halt.called == is_confirmed


def test_company_that_could_agree_with_itself_is_one_opinion() -> None:
    assert opinions(["https://a.example", "https://b.example"]) == 2
    assert opinions(["https://x.a.example:443", "https://y.a.example."]) == 1
    assert opinions(["https://a.example", "https://a.example:443/2", "https://b.example"]) == 2
    assert opinions(["http://a.example:8545", "http://a.example.:8545", "http://b.example"]) == 2
    assert opinions(["https://a.example/1", "https://a.example/2"]) == 1
    assert opinions(["https://x.a.example", "https://y.a.example", "https://b.example"]) == 1


def test_settler_with_the_wrong_vault_reports_no_removal(credited: Credited) -> None:
    credited.hash = b"h" * 32
    with pytest.raises(RemovedEntryAlarm):
        credited.run(credited.check().step())
    credited.vault = credited.vault._replace(address=b"v" * 20)
    credited.run(credited.check().step())


def test_lagging_provider_is_no_removal_even_while_another_is_down(credited: Credited) -> None:
    checks = [credited.check(), credited.check()]
    credited.run(checks[0].step())
    credited.providers[0].last_block, credited.providers[1].outage = credited.before, DOWN
    assert not any(credited.run(credited.inbox().hash_at("latest", credited.index)).hash)
    for check in checks:
        credited.run(check.step())


def test_lying_provider_is_no_removal_even_if_it_is_the_last(credited: Credited) -> None:
    check = credited.check()
    credited.let_first_provider_lie()
    credited.run(check.step())
    for one in credited.providers[1:]:
        one.outage = DOWN
        with pytest.raises(ChainError):
            credited.run(check.step())


def test_signer_forgets_only_what_a_final_block_refutes(credited: Credited, tmp_path: Path) -> None:
    file, empty = tmp_path / "signed", {"inbox_cursor": 0, "inbox_hash": bytes(32)}
    with closing(SignedBatches(file)) as running:
        assert credited.sign(running, 3, **empty) == credited.sign(running, 1) == ""
        credited.remove()
        credited.mine()
        assert credited.forget(file) == ([], [1])  # The deposit could still return.
        credited.chain.deposit(5, 1)
        credited.providers[0].final_block = credited.chain.web3.eth.block_number  # This is a lie.
        assert credited.forget(file) == ([], [1])
        credited.mine()
        assert credited.forget(file) == ([1], [])

        assert running.trouble() == ""
        assert "was forgotten" in credited.sign(running, 1)
        assert credited.sign(running, 1, **empty) == ""
        assert credited.sign(running, 3, log_index=9, **empty) == "another batch 3 was signed"


def test_one_provider_makes_no_signer_forget(credited: Credited, tmp_path: Path) -> None:
    file, liar = tmp_path / "signed", credited.providers[0].url
    with closing(SignedBatches(file)) as running:
        credited.sign(running, 1)
        credited.mine()
        credited.let_first_provider_lie()
        assert credited.forget(file) == ([], [])
        for urls in (liar, f"{liar} {liar}-2"):
            with pytest.raises(DeploymentError, match="different companies"):
                credited.forget(file, urls)
        for one in credited.providers[1:]:
            one.outage = DOWN
            with pytest.raises(DeploymentRefusedError):
                credited.forget(file)
        assert credited.sign(running, 1, log_index=9) == "another batch 1 was signed"


def test_fast_deposit_needs_its_depth_two_providers_a_stopper_and_a_posting_sequencer(
    credited: Credited,
) -> None:
    inbox, index, block = credited.inbox(), credited.index, credited.chain.web3.eth.block_number
    credited.chain.deposit(4, 100)
    exchange, before = AsyncMock(), credited.chain.vault.functions.inboxHash(index - 1).call()
    exchange.reported_entries.return_value = []

    def reported(*, has_stopper: bool = True) -> list[int]:
        """Return what a settler reports while the exchange credits nothing."""
        exchange.reset_mock()
        exchange.state.side_effect = [
            SimpleNamespace(inbox_cursor=index - 1, inbox_hash=before),
            None,
        ]
        watcher = ChainWatcher(AsyncMock(), exchange, AsyncMock(), "finalized")
        watcher._contract = contract_of(3)
        credited.run(FastDeposits(inbox, exchange, watcher, AsyncMock(is_ready=has_stopper)).step())
        return [call.args[0] for call in exchange.report_inbox_entry.call_args_list]

    credited.mine(block + FAST_BLOCKS - 1 - credited.chain.web3.eth.block_number)
    assert reported() == []
    credited.mine(1)
    assert reported() == [index]
    credited.mine(5)
    assert reported() == [index]  # The second one is deep enough, and waits for the first.
    assert reported(has_stopper=False) == []
    credited.chain.ask("evm_increaseTime", UNPOSTED_MAX_S + 1)
    credited.mine(1)
    assert reported() == []
    credited.providers[1].outage = credited.providers[2].outage = DOWN
    with pytest.raises(ChainError):
        credited.run(inbox.deep_entries(index, index))
