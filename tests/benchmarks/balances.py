"""An import of balances into the reference exchange, which is killed three times.

It checks that each wallet is credited its amount once, and prints the rate of each fifth of the
file. `ROWS=200` sets the size, which is 5,000 by default.
"""

import json
import os
import secrets
import signal
import subprocess
import sys
import time
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from nacl.signing import SigningKey

from quorumbook.client.wallet import Wallet
from quorumbook.cluster.runtime.local.deployment import write_key
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.contracts import deploy
from quorumbook.contracts.addresses import checksummed
from tests.benchmarks.process_usage import seconds_of
from tests.support.reference.exchange import ReferenceExchange, reference_exchange

_KILLS = 3
_PARTS = 5
_FIRST_PAYMENT = 2
_PAUSE_SECONDS = 0.2


class Mark(NamedTuple):
    """What a run has taken since the previous look."""

    nonces: range
    seconds: float
    processor_seconds: float


class Import:
    """A file, a funded wallet, and the command that pays the one from the other."""

    def __init__(self, exchange: ReferenceExchange, rows: int) -> None:
        self.exchange = exchange
        self.amounts = {secrets.token_bytes(20): 10**6 + 10_001 * n for n in range(rows)}
        self.file, self.key = exchange.folder / "balances.csv", exchange.folder / "treasury.key"
        lines = (f"{checksummed(a)},{n // 10**6}.{n % 10**6:06d}" for a, n in self.amounts.items())
        self.file.write_text("\n".join(["wallet,amount", *lines]))
        write_key(self.key, SigningKey.generate())
        self.wallet = deploy.address(checksummed(Wallet.load(self.key).address))
        exchange.give(self.wallet, sum(self.amounts.values()) + 10**8, 10**18)
        self.marks: list[Mark] = []
        """One for each look that has found more nonces used."""

    def run(self, kill_at: int | None = None) -> Any:
        """Return the command's result, or kill it when the wallet has used so many nonces."""
        exchange, eth = self.exchange, self.exchange.chain.web3.eth
        words = ["account", "import", self.file, "--wallet", self.key, "--data", exchange.data]
        with subprocess.Popen(
            [sys.executable, "-m", "quorumbook.cluster", *map(str, words), "--json"],
            stdout=subprocess.PIPE,
            env=os.environ | {"QUORUMBOOK_RPC": " ".join(exchange.chain.providers)},
        ) as process:
            used, last = eth.get_transaction_count(self.wallet), None
            while process.poll() is None:
                nonce = eth.get_transaction_count(self.wallet)
                if nonce > used:
                    now = time.monotonic(), seconds_of(process.pid)
                    # Starts do not count, nor the approval and the announcement with their wait.
                    if last and used > _FIRST_PAYMENT:
                        self.marks.append(
                            Mark(range(used, nonce), now[0] - last[0], now[1] - last[1])
                        )
                    used, last = nonce, now
                if kill_at is not None and nonce >= kill_at:
                    process.kill()
                    assert process.wait() == -signal.SIGKILL
                    return None
                time.sleep(_PAUSE_SECONDS)
            assert process.stdout is not None
            output = process.stdout.read()
            assert (process.returncode, kill_at) == (0, None), output
            return json.loads(output)

    def credited(self) -> dict[bytes, int]:
        """Return the cash that the exchange has for each wallet of the file."""
        accounts = self.exchange.read(lambda client: client.queries.accounts())
        return {one.address: one.cash_free for one in accounts if one.address in self.amounts}

    def gas(self, first_block: int) -> tuple[int, int]:
        """Return the number of the wallet's transactions, and their gas."""
        eth = self.exchange.chain.web3.eth
        used = [
            one["gasUsed"]
            for block in range(first_block, eth.block_number + 1)
            for one in eth.get_block_receipts(block)
            if one["from"] == self.wallet
        ]
        return len(used), sum(used)


def main() -> None:
    """Measure on a launched exchange, with three providers that are compared."""
    rows = int(os.environ.get("ROWS") or 5_000)
    with TemporaryDirectory() as folder, reference_exchange(Path(folder)) as exchange:
        work, block = Import(exchange, rows), exchange.chain.web3.eth.block_number
        began = time.monotonic()
        for kill in range(_KILLS):
            work.run(kill_at=rows * (kill + 1) // (_KILLS + 1) - 10)
        result = work.run()
        seconds = time.monotonic() - began
        assert work.credited() == work.amounts
        assert (result["credited"]["count"], result["open"]) == (rows, [])
        parts: list[list[Mark]] = [[] for _ in range(_PARTS)]
        for mark in work.marks:
            parts[min(_PARTS - 1, mark.nonces.start * _PARTS // rows)].append(mark)
        sums = [
            (
                sum(len(m.nonces) for m in one),
                sum(m.seconds for m in one),
                sum(m.processor_seconds for m in one),
            )
            for one in parts
            if one
        ]
        transactions, gas = work.gas(block)
        print_lines(
            f"{rows:,} balances, each credited once, in {seconds:.0f} s with {_KILLS} kills: "
            f"{rows / seconds:.1f} a second",
            *(
                f"part {number}: {count / wall:.1f} a second, and {1_000 * own / count:.1f} ms "
                "of the command's processor time for each"
                for number, (count, wall, own) in enumerate(sums, 1)
            ),
            f"{transactions:,} transactions, {gas:,} gas, {gas // rows:,} for each balance",
        )
