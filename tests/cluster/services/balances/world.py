"""A real EVM behind a provider that a test controls: it executes, drops and undoes transactions.

Every transaction that was ever signed stays known, and may be executed whenever its nonce is next.
"""

import asyncio
import json
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from itertools import count
from random import Random
from typing import Any, Final
from urllib.parse import urlsplit

import pytest
import rlp
from eth_account import Account
from eth_utils.crypto import keccak

from quorumbook.cluster.runtime.chain import paying_wallet, sender
from quorumbook.cluster.runtime.chain.http_provider import HttpProvider
from quorumbook.cluster.runtime.chain.paying_wallet import PayingWallet
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface
from quorumbook.cluster.services.balances import importer
from quorumbook.cluster.services.balances.file import Row
from quorumbook.cluster.services.balances.importer import Importer
from quorumbook.cluster.services.balances.plan import Exchange, Plan, make_plan
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.contracts.json_rpc import NodeError
from tests.support.settlement.development_chain import Development, running

FIRST, SECOND, OWNER, GUARDIAN = 4, 5, 7, 8
"""Development accounts."""
USDC: Final = 10**6
ROOMY: Final = Exchange(0, 10**6, 0, frozenset())


class Killed(BaseException):
    """Nothing of the import catches it, so nothing of it runs any more."""


def rows_of(amounts: dict[bytes, int]) -> dict[bytes, Row]:
    return {one: Row(line, one, amounts[one]) for line, one in enumerate(amounts, 2)}


class World:
    """Without a `fault`, each request first executes what waits, and makes it final."""

    def __init__(self, chain: Development) -> None:
        self.chain = chain
        self._connection = HTTPConnection(urlsplit(chain.url).netloc)
        self._start = self.rpc("evm_snapshot")
        self.reset(0)

    def close(self) -> None:
        self._connection.close()

    def reset(self, seed: int) -> None:
        assert self.rpc("evm_revert", self._start)
        self._start = self.rpc("evm_snapshot")
        self.random = Random(seed)
        self.signed: dict[tuple[str, int], list[str]] = defaultdict(list)
        self.fault: Callable[[list[Any]], None] | None = None
        self.lag = 0
        self.loses_answer = False
        self.finalize()

    def _answers(self, calls: list[Any]) -> list[Any]:
        asked = [{"jsonrpc": "2.0", "id": 1, "method": m, "params": p} for m, p in calls]
        self._connection.request(
            "POST", "/", json.dumps(asked), {"Content-Type": "application/json"}
        )
        return list(json.load(self._connection.getresponse()))

    def rpc(self, method: str, *parameters: Any) -> Any:
        (answer,) = self._answers([(method, parameters)])
        assert "error" not in answer, answer
        return answer["result"]

    def head(self) -> int:
        return int(self.rpc("eth_blockNumber"), 16)

    def nonce(self, address: str) -> int:
        return int(self.rpc("eth_getTransactionCount", address, "latest"), 16)

    def finalize(self) -> None:
        self.final = self.head()
        self._undoable: list[str] = []

    def reorganise(self) -> bool:
        """Undo some blocks that are not final."""
        if not self._undoable:
            return False
        keep = self.random.randrange(len(self._undoable))
        assert self.rpc("evm_revert", self._undoable[keep])
        del self._undoable[keep:]
        return True

    def _mine(self, raw: str) -> None:
        self._undoable.append(self.rpc("evm_snapshot"))
        self.rpc("eth_sendRawTransaction", raw)
        self.rpc("evm_mine")

    def execute(self, account: int) -> bool:
        """Execute any of the transactions that were signed for a wallet's next nonce."""
        address = self.chain.accounts[account].address
        if waiting := self.signed.get((address, self.nonce(address))):
            self._mine(self.random.choice(waiting))
        return bool(waiting)

    def settle(self) -> None:
        """Execute all that can be, and make it final."""
        while self.execute(FIRST) | self.execute(SECOND):
            pass
        self.finalize()

    def transact(self, account: int, to: str, data: bytes = b"") -> None:
        """Let another program use a wallet's next nonce."""
        wallet = self.chain.accounts[account]
        nonce = self.nonce(wallet.address)
        terms: Any = {"to": to, "data": data, "nonce": nonce, "gas": 400_000, "gasPrice": 10**9}
        raw = wallet.sign_transaction(terms | {"chainId": 31_337}).raw_transaction.to_0x_hex()
        self.signed[wallet.address, nonce].append(raw)
        self._mine(raw)

    def call_vault(self, account: int, function: str, *arguments: Any, mark: bytes = b"") -> None:
        data = vault_interface(3).call(function, *arguments) + mark
        self.transact(account, self.chain.deployed.address, data)

    def call_token(self, account: int, function: str, *arguments: Any) -> None:
        self.transact(
            account, self.chain.usdc.address, Interface("MockUsdc").call(function, *arguments)
        )

    def credited(self, owners: Any) -> dict[bytes, int]:
        """Return the sum of each owner's deposits, by the vault's events."""
        topic = "0x" + vault_interface().topic("Entered").hex()
        where = {"address": self.chain.deployed.address, "fromBlock": "0x0", "topics": [topic]}
        sums = dict.fromkeys(owners, 0)
        for log in self.rpc("eth_getLogs", where):
            data = bytes.fromhex(log["data"][2:])
            if data[12:32] in sums:
                sums[data[12:32]] += int.from_bytes(data[32:])
        return sums

    async def ask(self, calls: Any) -> list[Any]:
        """Answer as a provider."""
        for _ in range(self.random.randrange(3)):
            await asyncio.sleep(0)  # Runs take turns at random.
        if self.fault:
            self.fault(calls)
        elif calls[0][0] == "eth_getTransactionCount":
            self.settle()
        answers = []
        for method, parameters in calls:
            if method == "eth_sendRawTransaction":
                answers.append(self._receive(parameters[0]))
            else:
                answers += self._answers([(method, [*map(self._block, parameters)])])
        if self.loses_answer:
            self.loses_answer = False
            raise NodeError("does not answer")
        return answers

    def _block(self, parameter: Any) -> Any:
        if parameter == "safe":
            return hex(max(self.final - self.lag, self.chain.deployed.block))
        if parameter == "latest" and self.lag:
            return hex(max(self.head() - self.lag, self.chain.deployed.block))
        return parameter

    def _receive(self, raw: str) -> dict[str, Any]:
        content = bytes.fromhex(raw[2:])
        nonce = int.from_bytes(rlp.decode(content[1:])[1])
        self.signed[Account.recover_transaction(raw), nonce].append(raw)
        return {"jsonrpc": "2.0", "id": 1, "result": "0x" + keccak(content).hex()}

    async def run(
        self,
        amounts: dict[bytes, int],
        account: int = FIRST,
        exchange: Exchange = ROOMY,
        **options: Any,
    ) -> Plan:
        """Do what the command does on the chain, with nothing kept from earlier runs."""
        wallet = PayingWallet(
            self.chain.url, self.chain.deployed.address, development_keys()[account]
        )
        allows_contracts = options.pop("allows_contracts", False)
        try:
            run = Importer(wallet, rows_of(amounts), lambda _: None, **options)
            plan = await make_plan(run, exchange, allows_contracts=allows_contracts)
            if not plan.problems and not plan.obstacles:
                await run.pay()
                plan.problems.extend(run.problems())
            plan.notes.extend(run.extra_payments())
            return plan
        finally:
            await wallet.close()

    def kill_after(self, sent: int) -> None:
        """Kill the next run after so many transactions, of which the last ones wait."""
        signed = count(1)

        def fault(calls: list[Any]) -> None:
            if calls[0][0] == "eth_sendRawTransaction" and next(signed) > sent:
                self.fault = None
                raise Killed
            if calls[0][0] == "eth_getTransactionCount":
                self.settle()

        self.fault = fault


@contextmanager
def running_world() -> Iterator[World]:
    """Run anvil with a vault and two funded wallets. Imports use small rounds, and never wait."""
    with (
        running("anvil", "--mixed-mining", block_ms=10**8) as url,
        pytest.MonkeyPatch.context() as patch,
    ):
        chain = Development(url, version=3)
        for account in (FIRST, SECOND, OWNER):
            chain.do(0, chain.usdc.functions.mint(chain.accounts[account].address, 10**5 * USDC))
        chain.ask("evm_setAutomine", False)
        chain.ask("evm_setIntervalMining", 0)
        with closing(World(chain)) as world:
            patch.setattr(HttpProvider, "ask", lambda _, calls: world.ask(calls))
            patch.setattr(importer, "ROUND_MAX", 5)
            patch.setattr(importer, "IN_FLIGHT_MAX", 3)
            patch.setattr(importer, "_DEVELOPMENT_PAUSE_SECONDS", 0)
            patch.setattr(paying_wallet, "_RECEIPT_SECONDS", 0)
            patch.setattr(sender, "_PAUSE_MAX_S", 0)
            # The sender's offers would otherwise depend on the clock, and a seed would not repeat.
            patch.setattr(sender, "_REMEMBERED_S", 0)
            yield world
