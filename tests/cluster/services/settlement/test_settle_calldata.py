"""The sender of a batch chooses its calldata, so readers accept all that the vault accepts."""

from collections.abc import Callable
from pathlib import Path

import pytest
from msgspec.structs import astuple

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.runtime.chain.payload import Payload, PoolBegun, write
from quorumbook.cluster.runtime.chain.typed_data import batch_digest, domain_separator
from quorumbook.cluster.runtime.chain.vault_chain import Header, RefusedError
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.runtime.chain.web3_chain import Web3Chain
from quorumbook.cluster.services.settlement.ledger.history import settled_ledger, take_entries
from quorumbook.cluster.services.settlement.ledger.ledger import Ledger
from quorumbook.cluster.services.settlement.reconciling import reconcile_vault
from tests.cluster.services.settlement.test_batch_parts import settle_part
from tests.cluster.services.settlement.test_exits import USDC, Owner, account_of
from tests.cluster.services.settlement.test_undo import bought, cash, take_back
from tests.support.settlement.development_chain import Development

pytestmark = pytest.mark.integration

ALICE = 4
HEAD_SIZE = 9 * 32
"""The header's seven words, and the offsets of payload and signatures."""

Encoding = Callable[[bytes, bytes], tuple[int, int, bytes]]
"""From payload and signatures, each after its length: their offsets in a tail, and that tail."""

ENCODINGS: dict[str, Encoding] = {
    "no padding": lambda payload, signatures: (0, len(payload), payload + signatures),
    "dirty padding": lambda payload, signatures: (
        0,
        len(payload) + -len(payload) % 32,
        payload + b"\1" * (-len(payload) % 32) + signatures + b"\1" * 30,
    ),
    "payload last": lambda payload, signatures: (len(signatures), 0, signatures + payload),
    "gaps and a suffix": lambda payload, signatures: (
        3,
        len(payload) + 8,
        b"gap" + payload + b"\xff" * 5 + signatures + vault_interface().selector("settle") + b"!",
    ),
}


def calldata(header: Header, payload: bytes, signatures: bytes, encoding: Encoding) -> bytes:
    """Return a call of `settle` in an encoding that no ABI library writes."""
    head = vault_interface().call("settle", astuple(header), b"", b"")[: 4 + 7 * 32]
    *offsets, tail = encoding(*(len(one).to_bytes(32) + one for one in (payload, signatures)))
    return head + b"".join((HEAD_SIZE + one).to_bytes(32) for one in offsets) + tail


def send(development: Development, to: bytes, data: bytes) -> None:
    """Send a transaction with any calldata."""
    with opened(development.url, development.deployed.address, None) as own:
        own.send(Call(own.chain_id, to, data), gas=1_000_000)


def deploy_relay(development: Development, change: str) -> bytes:
    """Deploy a contract that copies its calldata to memory, runs `change`, and calls the vault."""
    code = bytes.fromhex(
        "365f5f37"  # calldatacopy(0, 0, calldatasize())
        + change
        + f"5f5f365f5f73{development.deployed.address[2:]}5af1"  # call(gas(), vault, 0, 0, size..)
    )
    constructor = bytes.fromhex(f"61{len(code):04x}80600a5f395ff3")  # returns what follows it
    factory = development.web3.eth.contract(abi=[], bytecode=constructor + code)
    return bytes.fromhex(development.do(0, factory.constructor())["contractAddress"][2:])


def exchange_batch(development: Development, payload: bytes) -> tuple[Header, bytes]:
    """Return the next header with the right liabilities root, and its signatures."""
    header = development.next_header()

    async def ledger_before(chain: Web3Chain) -> Ledger:
        ledger = await settled_ledger(chain)
        await take_entries(chain, ledger, header.inbox_cursor, header.inbox_hash)
        return ledger

    header = development.run(ledger_before).complete(header, payload)
    return header, development.sign(header, payload)


@pytest.mark.parametrize("version", [pytest.param(1, marks=pytest.mark.slow), 2])
def test_cli_reads_batches_from_nonstandard_or_relayed_calldata(
    chain_url: str, tmp_path: Path, version: int
) -> None:
    development = Development(chain_url, version=version)
    development.deposit(ALICE, 100 * USDC)
    alice, vault = account_of(development, ALICE), bytes.fromhex(development.deployed.address[2:])
    inverts_first_word = deploy_relay(development, "5f51195f52")
    routes: list[tuple[bytes, Encoding, Callable[[bytes], bytes]]] = [
        *((vault, encoding, bytes) for encoding in ENCODINGS.values()),
        (deploy_relay(development, ""), ENCODINGS["no padding"], bytes),
        # Only a trace shows this call.
        (
            inverts_first_word,
            ENCODINGS["dirty padding"],
            lambda data: bytes(byte ^ 0xFF for byte in data[:32]) + data[32:],
        ),
    ]
    markets = list(range(1, len(routes) + 1))
    for market, (to, encoding, wrap) in zip(markets, routes, strict=True):
        begun, moved = (PoolBegun(0, (market,)),), bought(market, alice, 1, 100)
        payload = write(Payload(begun=begun, moved=moved, cash=((alice, -USDC),)))
        header, signatures = exchange_batch(development, payload)
        send(development, to, wrap(calldata(header, payload, signatures, encoding)))
        assert development.vault.functions.progress().call()[0] == market

    owner = Owner(development, ALICE, tmp_path)
    assert development.run(reconcile_vault) == []
    proof = owner.look("proof", development.accounts[ALICE].address)
    assert proof["cash"] == (100 - len(markets)) * USDC
    assert [one["market"] for one in owner("redeem")] == markets
    assert owner.look("undo prepare", str(tmp_path / "undo.json"), "--after", "0")["lost"] == 0


def test_vault_refuses_a_header_with_dirty_high_bits(chain_url: str) -> None:
    """The vault checks the unused high bits, so code that reads calldata need not mask them."""
    development = Development(chain_url, version=1)  # Version 3 is read from its events instead.
    header, payload = development.next_header(), write(Payload())
    signatures = development.sign(header, payload)
    data = calldata(header, payload, signatures, ENCODINGS["no padding"])
    vault = bytes.fromhex(development.deployed.address[2:])
    for place in (4, 36, 68):
        with pytest.raises(RefusedError):
            send(development, vault, data[:place] + b"\1" + data[place + 1 :])
    send(development, vault, data)


def test_redeem_finds_positions_that_appear_only_in_batch_parts(
    chain_url: str, tmp_path: Path
) -> None:
    """After its last part, the vault does not read a batch's payload: it can be any bytes."""
    development = Development(chain_url, version=2)
    development.deposit(ALICE, 100 * USDC)
    alice, header = account_of(development, ALICE), development.next_header()
    vault = bytes.fromhex(development.deployed.address[2:])
    digest = batch_digest(domain_separator(development.web3.eth.chain_id, vault), header, b"?")

    def part(market: int) -> Payload:
        begun, moved = (PoolBegun(0, (market,)),), bought(market, alice, 1, 100)
        return Payload(begun=begun, moved=moved, cash=((alice, -USDC),))

    settle_part(development, digest, part(7), is_last=True)
    signatures = development.sign(header, b"?")
    development.do(0, development.vault.functions.settle(astuple(header), b"?", signatures))
    settle_part(development, digest, part(8), is_last=False)

    assert [one["market"] for one in Owner(development, ALICE, tmp_path)("redeem")] == [7, 8]


def hide_theft(development: Development) -> bytes:
    """Settle a batch in a transaction whose trace has 70 MiB, and return the vault's calldata."""
    development.deposit(ALICE, 100 * USDC)
    payload = write(Payload(cash=((1, USDC), (account_of(development, ALICE), -USDC))))
    header = development.next_header()
    data = calldata(header, payload, development.sign(header, payload), ENCODINGS["no padding"])
    long_call = "5f5f620400005f335afa50"  # pop(staticcall(gas(), caller(), 0, 256 KiB, 0, 0))
    relay = deploy_relay(development, "5f51195f52" + 140 * long_call)
    send(development, relay, bytes(byte ^ 0xFF for byte in data[:32]) + data[32:])
    return data


@pytest.mark.slow
@pytest.mark.xfail(
    raises=AssertionError,
    reason="in version 2, no event has a batch's payload; published/test_undo.py has version 3",
)
def test_undo_reads_a_batch_whose_trace_is_too_large(chain_url: str, tmp_path: Path) -> None:
    development = Development(chain_url, version=2)
    hide_theft(development)

    Owner(development, ALICE, tmp_path).look("undo prepare", str(tmp_path / "undo"), "--after", "0")


@pytest.mark.slow
def test_undo_takes_a_hidden_batch_from_a_file(chain_url: str, tmp_path: Path) -> None:
    development, calls = Development(chain_url, version=2), tmp_path / "calls.txt"
    data, alice = hide_theft(development), Owner(development, ALICE, tmp_path)
    prepare = ("undo prepare", str(tmp_path / "no.json"), "--after", "0", "--calls", str(calls))

    calls.write_text("settle")
    assert "not hex" in alice.look(*prepare, code=2)
    calls.write_text(data.replace(USDC.to_bytes(8), (2 * USDC).to_bytes(8)).hex())
    assert "hidden in transaction 0x" in alice.look(*prepare, code=1)
    calls.write_text(f"0x{data.hex()}\n")
    take_back(development, tmp_path, 0, "--calls", str(calls))

    assert cash(development, ALICE) == 100 * USDC
