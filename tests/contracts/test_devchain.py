"""The development chain behaves like a real chain wherever settlers and wallets depend on it."""

import signal
import socket
import subprocess
import sys

import pytest
import requests
from eth_account.types import TransactionDictType
from web3 import HTTPProvider, Web3
from web3.exceptions import Web3RPCError

from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import WEI, development_keys
from quorumbook.contracts.devchain.machine import Call, Machine, Surroundings
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration


def pay(development: Development, fee: int, nonce: int) -> bytes:
    """Have account 7 send itself a wei, and offer `fee` for gas."""
    payer = development.accounts[7]
    transaction: TransactionDictType = {
        "type": 2,
        "chainId": development.web3.eth.chain_id,
        "nonce": nonce,
        "to": payer.address,
        "value": 1,
        "gas": 21_000,
        "maxFeePerGas": fee,
        "maxPriorityFeePerGas": fee // 100,
    }
    signed = payer.sign_transaction(transaction)
    return bytes(development.web3.eth.send_raw_transaction(signed.raw_transaction))


def test_finalized_and_safe_blocks_trail_the_latest(development: Development) -> None:
    eth = development.web3.eth
    numbers = [eth.get_block(tag)["number"] for tag in ("finalized", "safe", "latest")]

    assert numbers == sorted(numbers)
    assert numbers[0] < numbers[2]


def test_evm_revert_restores_the_state_of_a_snapshot(development: Development) -> None:
    owner = development.accounts[6].address
    kept = development.ask("evm_snapshot")
    before = development.usdc.functions.balanceOf(owner).call()
    development.do(6, development.usdc.functions.mint(owner, 5))
    assert development.usdc.functions.balanceOf(owner).call() == before + 5

    assert development.ask("evm_revert", kept) is True
    assert development.usdc.functions.balanceOf(owner).call() == before


def test_evm_increase_time_advances_block_timestamps(development: Development) -> None:
    before = development.web3.eth.get_block("latest")["timestamp"]
    development.ask("evm_increaseTime", 600)
    development.ask("evm_mine")

    assert development.web3.eth.get_block("latest")["timestamp"] >= before + 600


def test_pending_transaction_is_replaced_only_at_a_higher_fee(development: Development) -> None:
    nonce = development.web3.eth.get_transaction_count(development.accounts[7].address)
    development.ask("evm_setIntervalMining", 0)
    try:
        pay(development, 2_000_000_000, nonce)
        with pytest.raises(Web3RPCError, match="underpriced"):
            pay(development, 1_900_000_000, nonce)
        pay(development, 3_000_000_000, nonce)
        development.ask("evm_mine")
        with pytest.raises(Web3RPCError, match="nonce too low"):
            pay(development, 4_000_000_000, nonce)
    finally:
        development.ask("evm_setIntervalMining", 1)


def test_devchain_starts_with_funded_accounts_and_exits_on_sigterm() -> None:
    command = [
        sys.executable,
        "-m",
        "quorumbook.contracts",
        "devchain",
        "--port",
        "0",
        "--block-ms",
        "0",
    ]
    process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
    assert process.stdout is not None
    url = process.stdout.readline().split()[-1]
    web3 = Web3(HTTPProvider(url))
    assert web3.eth.block_number == 0
    assert web3.eth.get_balance(deploy.local_account(development_keys()[0]).address) == WEI

    process.send_signal(signal.SIGTERM)

    assert process.wait(30) == 0
    process.communicate()


def test_devchain_reports_a_port_in_use_in_one_line() -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        words = ["-m", "quorumbook.contracts", "devchain", "--port", str(other.getsockname()[1])]
        ended = subprocess.run(
            [sys.executable, *words], capture_output=True, text=True, check=False, timeout=60
        )

    assert (ended.returncode, ended.stderr.count("\n")) == (1, 1)
    assert "in use" in ended.stderr


def test_invalid_json_rpc_request_gets_an_error_response(development: Development) -> None:
    for asked in ("5", "null", "{}", '{"method": "eth_chainId", "params": {"a": 1}}'):
        answer = requests.post(development.url, data=asked, timeout=30).json()
        assert answer["error"]["code"] == -32600
    assert requests.post(development.url, data="[5]", timeout=30).json()[0]["error"]


def test_devchain_allows_cross_origin_requests(development: Development) -> None:
    asked = '{"id": 1, "method": "eth_chainId"}'
    for answer in (
        requests.options(development.url, timeout=30),
        requests.post(development.url, data=asked, timeout=30),
    ):
        assert answer.ok
        assert answer.headers["Access-Control-Allow-Origin"] == "*"


@pytest.mark.parametrize("opcode", ["42", "43", "48", "46"], ids=["time", "block", "fee", "chain"])
def test_repeated_call_is_remembered_unless_it_reads_its_block(opcode: str) -> None:
    machine = Machine(1)
    root = machine.begin({})
    call = Call(bytes(20), b"", bytes.fromhex(f"{opcode}5f5260205ff3"), 0, 100_000)
    first, second = (machine.call(root, Surroundings(n, n, n), call) for n in (1, 2))
    assert (first is second) == (first.output == second.output) == (opcode == "46")
