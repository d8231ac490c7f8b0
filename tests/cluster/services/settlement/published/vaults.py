"""A vault of version 3 with owners, trades, and a thief who has a quorum's keys."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from copy import deepcopy
from pathlib import Path
from typing import Any, Final
from unittest.mock import patch

from msgspec.structs import astuple, replace

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.chain.payload import MarketMoved, Payload, PoolBegun, PoolMoved
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.services.settlement.state_tree.difference import Difference
from quorumbook.cluster.services.settlement.state_tree.encoding import encode
from quorumbook.cluster.services.settlement.state_tree.root_payload import (
    Payment,
    RootPayload,
    write,
)
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.node.wallet.keccak import keccak
from tests.cluster.services.settlement.test_exits import DAY, USDC, Owner, account_of
from tests.cluster.services.settlement.test_vault_version_2 import signed
from tests.support.settlement.root_vault import RootVault
from tests.support.settlement.rpc_provider import Provider

ALICE, BOB, THIEF, LATE, GUARDIAN = 4, 5, 6, 7, 8
"""Accounts of the development chain."""
A, B, T = 2, 3, 4
"""The vault's numbers for Alice, Bob and the thief."""
LOTS: Final = 100
"""One share, which locks 1 USDC."""


def trade(*markets: int) -> Payload:
    """Return new markets, in each of which Alice buys a share of YES from Bob at 0.4."""
    lots = ((A, LOTS), (B, -LOTS))
    return Payload(
        begun=tuple(PoolBegun(0, (market,)) for market in markets),
        moved=tuple(PoolMoved(market, 0, (MarketMoved(market, lots),)) for market in markets),
        cash=((A, -400_000 * len(markets)), (B, -600_000 * len(markets))),
    )


class Exchange(RootVault):
    """A vault in which Alice and Bob have 100 USDC each, and the thief has 1."""

    def __init__(self, url: str, folder: Path, revision: int | None = None) -> None:
        """Deploy the vault, by default the newest, and make the deposits. `folder` gets keys."""
        with patch.dict(deploy._CODES, {3: deploy._CODES[3][:revision]}):
            super().__init__(url)
        self.folder = folder
        for owner, amount in ((ALICE, 100), (BOB, 100), (THIEF, 1)):
            self.deposit(owner, amount * USDC)
        assert [account_of(self, owner) for owner in (ALICE, BOB, THIEF)] == [A, B, T]

    def owner(self, number: int) -> Owner:
        """Return the commands of a development account."""
        return Owner(self, number, self.folder)

    def call(self, function: str, *arguments: object) -> Any:
        """Return what a function of the vault returns."""
        with opened(self.url, self.deployed.address, None) as own:
            return own.call(function, *arguments)

    def freeze(self, wait_days: int = 14) -> None:
        """Freeze the vault. After 14 days it has no daily limit."""
        self.owner(ALICE)("exit")
        wallet.pass_time(self.web3, wait_days * DAY)
        self.owner(ALICE)("freeze")

    def propose(self, prices: dict[int, str]) -> None:
        """Let a quorum sign prices of YES, by market, and propose them to the frozen vault."""
        file = str(self.folder / f"prices-{self.web3.eth.block_number}.json")
        named = [
            word for market, price in prices.items() for word in ("--price", str(market), price)
        ]
        self.owner(BOB).look("prices prepare", file, *named)
        self.owner(BOB)("prices settle", file, *signed(file, "prices", self.folder))

    def forged(
        self,
        cash: dict[int, int],
        withdrawals: dict[int, int] | None = None,
        **wrong: Any,
    ) -> tuple[Header, bytes]:
        """Return a batch that changes cash without any check, and publish its chunks.

        It follows the honest ledger, which does not learn of it. `wrong` replaces the `root`, the
        `chunks`, the number of `accounts` or the mark `ends_exit`.
        """
        header, tree = self.next_header(), deepcopy(self.ledger.tree)
        accounts = len(tree.state.accounts)
        amounts = {0: cash} if cash else {}
        changes = Difference(
            sequence=tree.state.sequence + 1, accounts_before=accounts, amounts=amounts
        )
        tree.apply(encode(changes))
        chunks = wrong.get("chunks") or encode(replace(changes, sequence=header.sequence))
        with opened(self.url, self.deployed.address, development_keys()[THIEF]) as own:
            for chunk in chunks:
                own.transact("publish", chunk)
        ends_exit = wrong.get("ends_exit", False)
        payments = tuple(Payment(*one, ends_exit) for one in (withdrawals or {}).items())
        hashes = tuple(map(keccak, chunks))
        payload = RootPayload(False, wrong.get("accounts", accounts), hashes, payments)
        header = replace(header, liabilities_root=wrong.get("root", tree.root()), log_index=2**40)
        return header, write(payload)

    def steal(
        self, cash: dict[int, int], withdrawals: dict[int, int] | None = None, **wrong: Any
    ) -> None:
        """Settle such a batch with the keys of a quorum."""
        header, payload = self.forged(cash, withdrawals, **wrong)
        signatures = self.sign(header, payload)
        self.do(THIEF, self.vault.functions.settle(astuple(header), payload, signatures))

    @contextmanager
    def through(self, change: Callable[[str, Any], Any]) -> Iterator[Provider]:
        """Let new owners use a node whose answers `change` replaces, unless it returns None."""

        def answer(method: str, parameters: Any) -> Any:
            if (changed := change(method, parameters)) is not None:
                return changed
            found = self.web3.provider.make_request(method, parameters)  # type: ignore[arg-type]
            return found if "error" in found else found["result"]

        url = self.url
        with Provider(answer).running() as provider:
            self.url = provider.url
            try:
                yield provider
            finally:
                self.url = url

    def gas_since(self, block: int) -> int:
        """Return the gas of all transactions after a block."""
        blocks = range(block + 1, self.web3.eth.block_number + 1)
        return sum(self.web3.eth.get_block(number)["gasUsed"] for number in blocks)
