"""What a vault's guardian does by command when a quorum's keys are stolen."""

import json
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from msgspec.structs import astuple

from quorumbook.cluster.app import app
from quorumbook.cluster.settlement.chain import wallet
from quorumbook.cluster.settlement.chain.vault_interface import vault_interface
from quorumbook.cluster.settlement.ledger.payload import Payload, write
from tests.cluster.settlement.test_exits import DAY, USDC, Owner, account_of, settle
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

VICTIM, THIEF, GUARDIAN = 4, 5, 8
MINUTE = 60


def told(development: Development, *words: str) -> str:
    """Return what a command of the guardian's says to people, without a key."""
    place = ("--rpc", development.url, "--vault", development.deployed.address)
    result = CliRunner().invoke(app, ["settlement", "guardian", *words, *place])
    assert result.exit_code == 0, result.output
    return result.stdout


def show(development: Development) -> Any:
    """Return what anybody can see."""
    return json.loads(told(development, "show", "--json"))


def numbers(watch: Any) -> list[int]:
    """Return which withdrawals are queued."""
    return [one["number"] for one in watch["queued"]]


@pytest.fixture
def robbed(chain_url: str) -> Development:
    """Return a vault whose third batch, by stolen keys, pays a victim's cash to a thief."""
    development = Development(chain_url)
    development.deposit(VICTIM, 100 * USDC)
    development.deposit(THIEF, USDC)
    victim, thief = account_of(development, VICTIM), account_of(development, THIEF)
    settle(development, Payload())
    settle(development, Payload(withdrawals=((victim, 10 * USDC),)))
    rob(development, victim, thief, 60 * USDC)
    return development


def rob(development: Development, victim: int, thief: int, amount: int) -> None:
    """Settle a batch that no venue has cut."""
    moved = tuple(sorted(((victim, -amount), (thief, amount))))
    settle(development, Payload(cash=moved, withdrawals=((thief, amount),)))


def test_a_thief_with_a_quorum_s_keys_is_not_paid(robbed: Development, tmp_path: Path) -> None:
    """The guardian pauses, returns what stolen keys have queued, and does so again."""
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


def test_what_a_thief_hides_is_returned_as_well(robbed: Development, tmp_path: Path) -> None:
    """The vault's own state tells what a batch has queued, whichever way the batch came."""
    guardian, robber = Owner(robbed, GUARDIAN, tmp_path), account_of(robbed, THIEF)
    header, payload = robbed.next_header(), write(Payload(withdrawals=((robber, USDC),)))
    signatures = robbed.sign(header, payload)
    fields = astuple(header), payload, signatures
    passed_on(robbed, vault_interface().call("settle", *fields))

    guardian("guardian pause")
    assert numbers(guardian("guardian return", "--after", "3")) == [1, 2]
    assert numbers(guardian("guardian return", "--after", "1")) == []


def test_a_batch_gives_back_what_a_thief_has_on_the_ledger(
    robbed: Development, tmp_path: Path
) -> None:
    """What was returned is the thief's cash there, and a freeze would pay it: a batch is first."""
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


def test_a_wallet_of_several_people_sends_what_is_printed(
    robbed: Development, tmp_path: Path
) -> None:
    """Nothing is sent by the command, which needs no key; what it prints does the same."""
    guardian = Owner(robbed, GUARDIAN, tmp_path)

    def send(*words: str) -> None:
        for one in guardian(*words, "--print"):
            assert (one["value"], one["chain_id"]) == (0, robbed.web3.eth.chain_id)
            data = bytes.fromhex(one["data"][2:])
            wallet.send(robbed.web3, robbed.accounts[GUARDIAN], one["to"], [data])

    printed = told(robbed, "return", "1", "2", "--print")
    assert printed.count(f"to        {robbed.deployed.address}\nvalue     0\ndata      0x") == 2
    assert len(numbers(show(robbed))) == 2
    send("guardian pause", "--hours", "2")
    send("guardian return", "1", "2")
    watch = show(robbed)
    assert numbers(watch) == []
    assert watch["pause_from"] - watch["paused_until"] == 7 * DAY
    send("guardian resume")
    assert show(robbed)["paused_until"] == 0


def test_a_guardian_is_told_why_something_cannot_be(robbed: Development, tmp_path: Path) -> None:
    """Each refusal names what helps, and nothing was sent."""
    guardian, thief = Owner(robbed, GUARDIAN, tmp_path), Owner(robbed, THIEF, tmp_path)

    assert "guardian show` shows the guardian" in thief("guardian pause", code=1)
    assert "returned only during a pause" in guardian("guardian return", "2", code=1)
    assert "was paid or returned already" in guardian("guardian return", "7", code=1)
    assert "no new keys are waiting" in guardian("guardian veto", code=1)
    assert "give the numbers of withdrawals" in guardian("guardian return", code=2)
    guardian("guardian pause", "--hours", "1")
    guardian("guardian resume")
    assert "there must be seven days between" in guardian("guardian pause", code=1)


def test_everybody_sees_what_there_is_to_guard(robbed: Development, tmp_path: Path) -> None:
    """In words, too: pauses, what can be returned and by when, and keys that wait."""
    guardian, thief = Owner(robbed, GUARDIAN, tmp_path), Owner(robbed, THIEF, tmp_path)

    before = told(robbed, "show")
    assert "a pause may begin now" in before
    assert "60.000000" in before
    assert "no new keys are waiting" in before
    guardian("guardian pause")
    assert "deposits and payments are paused until" in told(robbed, "show")
    guardian("guardian resume")
    assert "not paused; the next pause may begin at" in told(robbed, "show")
    Owner(robbed, VICTIM, tmp_path)("exit")
    wallet.pass_time(robbed.web3, 3 * DAY)
    thief("freeze", "--owner", robbed.accounts[VICTIM].address)
    assert "the vault is frozen" in told(robbed, "show")
