"""The guardian's commands, for use when a quorum of signing keys is stolen."""

import json
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from msgspec.structs import astuple

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import Payload, write
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from tests.cluster.services.settlement.test_exits import DAY, USDC, Owner, account_of, settle
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

VICTIM, THIEF, GUARDIAN = 4, 5, 8
MINUTE = 60


def guardian_output(development: Development, *words: str) -> str:
    """Run a guardian command without a key, and return its output."""
    place = ("--rpc", development.url, "--vault", development.deployed.address)
    result = CliRunner().invoke(app, ["settlement", "guardian", *words, *place])
    assert result.exit_code == 0, result.output
    return result.stdout


def show(development: Development) -> Any:
    """Return the JSON of `guardian show`."""
    return json.loads(guardian_output(development, "show", "--json"))


def numbers(watch: Any) -> list[int]:
    """Return which withdrawals are queued."""
    return [one["number"] for one in watch["queued"]]


@pytest.fixture
def robbed(chain_url: str) -> Development:
    """Return a vault whose third batch, by stolen keys, pays a victim's cash to a thief."""
    development = Development(chain_url, version=1)
    development.deposit(VICTIM, 100 * USDC)
    development.deposit(THIEF, USDC)
    victim, thief = account_of(development, VICTIM), account_of(development, THIEF)
    settle(development, Payload())
    settle(development, Payload(withdrawals=((victim, 10 * USDC),)))
    rob(development, victim, thief, 60 * USDC)
    return development


def rob(development: Development, victim: int, thief: int, amount: int) -> None:
    """Settle a forged batch that pays a victim's cash to the thief."""
    moved = tuple(sorted(((victim, -amount), (thief, amount))))
    settle(development, Payload(cash=moved, withdrawals=((thief, amount),)))


def test_guardian_pauses_and_returns_the_withdrawals_of_a_thief(
    robbed: Development, tmp_path: Path
) -> None:
    guardian, thief = Owner(robbed, GUARDIAN, tmp_path), Owner(robbed, THIEF, tmp_path)
    victim, robber = account_of(robbed, VICTIM), account_of(robbed, THIEF)
    claim = ("claim", robbed.accounts[THIEF].address)

    wallet.pass_time(robbed.web3, 5 * MINUTE)
    watch = guardian("guardian pause")
    assert [one["amount"] for one in watch["queued"]] == [10 * USDC, 60 * USDC]
    assert {one["return_before"] for one in watch["queued"]} == {watch["paused_until"]}
    wallet.pass_time(robbed.web3, 6 * MINUTE)
    assert "the guardian has paused it" in thief(*claim, code=1)
    assert numbers(guardian("guardian return", "--after", "2")) == [1]
    rob(robbed, victim, robber, 30 * USDC)
    assert numbers(guardian("guardian return", "2", "3")) == [1]
    wallet.pass_time(robbed.web3, 3 * DAY)

    assert thief(*claim) == {"paid": 0, "left": []}
    assert robbed.usdc.functions.balanceOf(claim[1]).call() == 0


def passed_on(development: Development, call: bytes) -> None:
    """Have the thief create a contract that calls the vault, without the call in any calldata."""
    thief, vault = development.accounts[THIEF], development.deployed.address[2:]
    size, rest = f"61{len(call):04x}", f"61{len(call) - 4:04x}"
    copied = f"63{call[:4].hex()} 60e0 1b 5f 52 {rest} 6040 6004 39"
    called = f"5f 5f {size} 5f 5f 73{vault} 5a f1"
    code = bytes.fromhex(f"{copied} {called} 603a 57 5f 5f fd").ljust(0x3A, b"\0") + b"\x5b\x00"
    transaction: Any = {
        "chainId": development.web3.eth.chain_id,
        "nonce": development.web3.eth.get_transaction_count(thief.address),
        "gas": 1_000_000,
        "gasPrice": 2 * development.web3.eth.gas_price,
        "data": code.ljust(0x40, b"\0") + call[4:],
    }
    raw = thief.sign_transaction(transaction).raw_transaction
    sent = development.web3.eth.send_raw_transaction(raw)
    assert development.web3.eth.wait_for_transaction_receipt(sent)["status"] == 1


def test_withdrawal_queued_by_a_hidden_call_is_also_returned(
    robbed: Development, tmp_path: Path
) -> None:
    """Withdrawals are read from the vault's state, not from calldata."""
    guardian, robber = Owner(robbed, GUARDIAN, tmp_path), account_of(robbed, THIEF)
    header, payload = robbed.next_header(), write(Payload(withdrawals=((robber, USDC),)))
    signatures = robbed.sign(header, payload)
    fields = astuple(header), payload, signatures
    passed_on(robbed, vault_interface().call("settle", *fields))

    guardian("guardian pause")
    assert numbers(guardian("guardian return", "--after", "3")) == [1, 2]
    assert numbers(guardian("guardian return", "--after", "1")) == []


def test_corrective_batch_restores_stolen_cash_and_ends_the_thiefs_exit(
    robbed: Development, tmp_path: Path
) -> None:
    """A returned withdrawal is the thief's cash in the vault, and a freeze would pay it out."""
    guardian, thief = Owner(robbed, GUARDIAN, tmp_path), Owner(robbed, THIEF, tmp_path)
    victim, robber = account_of(robbed, VICTIM), account_of(robbed, THIEF)
    guardian("guardian pause")
    guardian("guardian return", "--after", "2")
    thief("exit")

    back = ((victim, 60 * USDC), (robber, -60 * USDC))
    settle(robbed, Payload(cash=back, withdrawals=((robber, USDC),)))
    wallet.pass_time(robbed.web3, 4 * DAY)

    assert "there is no exit request" in thief("freeze", code=1)
    assert robbed.vault.functions.cashOf(victim).call() == 90 * USDC


def test_print_option_gives_working_transactions_for_a_multisig_wallet(
    robbed: Development, tmp_path: Path
) -> None:
    guardian = Owner(robbed, GUARDIAN, tmp_path)

    def send(*words: str) -> None:
        for one in guardian(*words, "--print"):
            assert (one["value"], one["chain_id"]) == (0, robbed.web3.eth.chain_id)
            data = bytes.fromhex(one["data"][2:])
            wallet.send(robbed.web3, robbed.accounts[GUARDIAN], one["to"], [data])

    printed = guardian_output(robbed, "return", "1", "2", "--print")
    assert printed.count(f"to        {robbed.deployed.address}\nvalue     0\ndata      0x") == 2
    assert len(numbers(show(robbed))) == 2
    send("guardian pause", "--hours", "2")
    send("guardian return", "1", "2")
    watch = show(robbed)
    assert numbers(watch) == []
    assert watch["pause_from"] - watch["paused_until"] == 7 * DAY
    send("guardian resume")
    assert show(robbed)["paused_until"] == 0


def test_refused_guardian_command_explains_the_reason(robbed: Development, tmp_path: Path) -> None:
    guardian, thief = Owner(robbed, GUARDIAN, tmp_path), Owner(robbed, THIEF, tmp_path)

    assert "guardian show` shows the guardian" in thief("guardian pause", code=1)
    assert "returned only during a pause" in guardian("guardian return", "2", code=1)
    assert "was paid or returned already" in guardian("guardian return", "7", code=1)
    assert "no new keys are waiting" in guardian("guardian veto", code=1)
    assert "give the numbers of withdrawals" in guardian("guardian return", code=2)
    guardian("guardian pause", "--hours", "1")
    guardian("guardian resume")
    assert "there must be seven days between" in guardian("guardian pause", code=1)


def test_guardian_show_reports_pauses_withdrawals_proposed_keys_and_freeze(
    robbed: Development, tmp_path: Path
) -> None:
    guardian, thief = Owner(robbed, GUARDIAN, tmp_path), Owner(robbed, THIEF, tmp_path)

    before = guardian_output(robbed, "show")
    assert "a pause may begin now" in before
    assert "60.000000" in before
    assert "no new keys are waiting" in before
    guardian("guardian pause")
    assert "deposits and payments are paused until" in guardian_output(robbed, "show")
    guardian("guardian resume")
    assert "not paused; the next pause may begin at" in guardian_output(robbed, "show")
    Owner(robbed, VICTIM, tmp_path)("exit")
    wallet.pass_time(robbed.web3, 3 * DAY)
    thief("freeze", "--owner", robbed.accounts[VICTIM].address)
    assert "the vault is frozen" in guardian_output(robbed, "show")
