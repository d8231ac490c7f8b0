"""Outages and lagging providers must not raise tips. A simulated clock keeps the real periods."""

from contextlib import suppress
from typing import Any

import pytest
from eth_account import Account
from eth_account.typed_transactions.typed_transaction import TypedTransaction
from hexbytes import HexBytes
from web3 import Web3

from quorumbook.cluster.runtime.chain import sender
from quorumbook.cluster.runtime.chain.sender import Sender, Transaction, UnknownOutcomeError
from quorumbook.cluster.runtime.chain.sending.gas_price import GWEI, URGENT_TIPS
from quorumbook.cluster.runtime.chain.steps import Answer, Concurrent, Pause, Steps
from quorumbook.contracts.json_rpc import NodeError

PAYER = Account.from_key(bytes([1]) * 32)
CALL = Transaction(PAYER.address, b"x")
CONSTANT = {
    "eth_getBalance": hex(10**18),
    "eth_maxPriorityFeePerGas": "0x0",
    "eth_getBlockByNumber": {"baseFeePerGas": hex(GWEI // 50)},
    "eth_estimateGas": hex(60_000),
}
RECEIPT = {"gasUsed": "0x1", "status": "0x1", "effectiveGasPrice": "0x1", "blockNumber": "0x1"}


class Chain:
    """A clock, and a sequencer behind a provider whose reads are `lag` seconds old."""

    def __init__(self) -> None:
        self.now, self.down_until, self.lag = 1_000.0, 0.0, 0
        self.is_unreachable = False
        """Whether a send in an outage gets no answer at all."""
        self.others_tip = -1
        self.drop_error = ""
        """What an outbid transaction ends in after 12 seconds, instead of its hash."""
        self.mined: list[tuple[float, str, int]] = []
        self.sends = 0

    @property
    def paid(self) -> list[int]:
        return [tip for _, _, tip in self.mined]

    def monotonic(self) -> float:
        return self.now

    def run[Result](self, steps: Steps[Result]) -> Result:
        try:
            step = next(steps)
            while True:
                if isinstance(step, Pause):
                    self.now += step.seconds
                    step = steps.send([])
                    continue
                calls = step.calls if isinstance(step, Concurrent) else step
                try:
                    answers = [self._answer(*one) for one in calls]
                except NodeError as error:
                    step = steps.throw(error)
                else:
                    step = steps.send(answers)
        except StopIteration as end:
            result: Result = end.value
            return result

    def transact(self, own: Sender, count: int = 1) -> None:
        with suppress(UnknownOutcomeError):
            self.run(own.send(1, [CALL] * count))
        assert len(self.run(own.receipts(list(own.pending), 1_200))) == count

    def _answer(self, method: str, values: Any) -> Answer:
        seen = [name for at, name, _ in self.mined if at + self.lag <= self.now]
        if method == "eth_sendRawTransaction":
            return self._sequence(HexBytes(values[0]))
        if method == "eth_getTransactionReceipt":
            return {"result": RECEIPT | {"logs": []} if values[0] in seen else None}
        return {"result": CONSTANT.get(method, hex(len(seen)))}

    def _sequence(self, raw: HexBytes) -> Answer:
        fields, name = TypedTransaction.from_bytes(raw).as_dict(), Web3.keccak(raw).to_0x_hex()
        self.sends += 1
        if self.now < self.down_until:
            if self.is_unreachable:
                raise NodeError("refuses the connection")
            return {"error": {"message": "sequencer is down"}}
        if fields["nonce"] != len(self.mined):
            side = "low" if fields["nonce"] < len(self.mined) else "high"
            return {"error": {"message": f"nonce too {side}"}}
        if (tip := fields["maxPriorityFeePerGas"]) > self.others_tip:
            self.mined.append((self.now, name, tip))
        elif self.drop_error:
            self.now += 12
            return {"error": {"message": self.drop_error}}
        return {"result": name}


@pytest.fixture
def chain(monkeypatch: pytest.MonkeyPatch) -> Chain:
    found = Chain()
    monkeypatch.setattr(sender, "time", found)
    return found


@pytest.mark.parametrize("is_unreachable", [False, True])
def test_outage_does_not_raise_the_guardians_tip(chain: Chain, *, is_unreachable: bool) -> None:
    chain.down_until, chain.is_unreachable = chain.now + 60, is_unreachable
    chain.transact(Sender(PAYER, tips=URGENT_TIPS))

    assert chain.paid == [GWEI]


@pytest.mark.parametrize("count", [1, 3])
def test_outage_does_not_raise_tips_from_one_time_slot_to_the_next(
    chain: Chain, count: int
) -> None:
    own, chain.down_until = Sender(PAYER), chain.now + 170
    while not chain.mined:
        with suppress(UnknownOutcomeError):
            chain.run(own.send(1, [CALL] * count))
        chain.now += 45

    assert chain.paid == [1] * count


@pytest.mark.parametrize("drop_error", ["", "internal error"])
def test_guardian_bids_if_blocks_are_full_after_an_outage(chain: Chain, drop_error: str) -> None:
    chain.down_until, chain.others_tip, chain.drop_error = chain.now + 20, 50 * GWEI, drop_error
    chain.transact(Sender(PAYER, tips=URGENT_TIPS))

    assert chain.paid == [100 * GWEI]


def test_later_nonces_bid_with_the_first_although_they_are_refused(chain: Chain) -> None:
    own, chain.others_tip = Sender(PAYER), GWEI // 2
    chain.transact(own, 3)

    assert chain.paid == [GWEI] * 3
    assert chain.sends == 4 * 3 + 1  # Four steps, and the second is tried alone at first.


@pytest.mark.parametrize("lag", [3, 7])
def test_tip_falls_again_behind_a_lagging_provider(chain: Chain, lag: int) -> None:
    own, chain.lag, chain.others_tip = Sender(PAYER), lag, GWEI // 2
    for _ in range(4):
        chain.transact(own)
        chain.now, chain.others_tip = chain.now + 60, -1

    assert chain.paid == [GWEI, GWEI // 10, GWEI // 100, GWEI // 1_000]
