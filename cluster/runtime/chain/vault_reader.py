"""One vault, as a node of its chain shows it: anybody may ask, and needs no key."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import cached_property
from typing import TYPE_CHECKING, Any, Final

from eth_abi.exceptions import DecodingError
from web3.exceptions import ContractLogicError

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.runtime.chain.vault_versions import FALLBACK_REVISION, Contract, contract_of
from quorumbook.cluster.runtime.chain.wallet import call_vault
from quorumbook.cluster.runtime.chain.web3_chain import Settings, Web3Chain
from quorumbook.contracts import deploy

if TYPE_CHECKING:
    from eth_typing import ChecksumAddress
    from web3 import Web3

_TRIES: Final = 3
ASKED_AT_ONCE: Final = 100
"""Questions in one request. Providers limit them, some to 100."""


class VaultReader:
    """What a vault says now, what its history says, and what to send it."""

    def __init__(self, url: str, web3: Web3, vault: ChecksumAddress) -> None:
        """Use a connection to `url` that is open."""
        self.url: Final = url
        self.web3: Final = web3
        self.vault: Final = vault
        self.chain_id: Final = web3.eth.chain_id

    @cached_property
    def version(self) -> int:
        """Return the contract's version. The first one does not say."""
        try:
            (found,) = call_vault(self.web3, self.vault, "VERSION", version=2)
        except ContractLogicError, DecodingError:
            return 1
        return int(found)

    @cached_property
    def code(self) -> deploy.Code | None:
        """Return which committed code the vault has; None for any other code."""
        return deploy.code_at(self.web3, self.vault)

    @property
    def has_fallback_prices(self) -> bool:
        """Return whether open markets get their fallback prices, instead of an even split."""
        return self.code is not None and self.code.revision >= FALLBACK_REVISION

    @property
    def contract(self) -> Contract:
        """Return what this version can do."""
        return contract_of(self.version)

    def call(self, function: str, *arguments: object, block: int | None = None) -> Any:  # noqa: ANN401 - as the contract has it
        """Return what a function of the vault's with one result returns, now or as of a block."""
        (found,) = call_vault(
            self.web3, self.vault, function, *arguments, block=block, version=self.version
        )
        return found

    def call_each(self, function: str, numbers: Iterable[int]) -> list[tuple[Any, ...]]:
        """Return what a function returns for each of some numbers, in few requests."""
        interface, wanted = vault_interface(self.version), list(numbers)
        outputs: list[Any] = []
        for first in range(0, len(wanted), ASKED_AT_ONCE):
            with self.web3.batch_requests() as request:
                for number in wanted[first : first + ASKED_AT_ONCE]:
                    data = interface.call(function, number)
                    request.add(self.web3.eth.call({"to": self.vault, "data": data}))
                outputs += request.execute()
        return [interface.result(function, bytes(output)) for output in outputs]

    def build_transaction(self, function: str, *arguments: object) -> Call:
        """Return what has the vault do something, for any wallet to sign and send."""
        data = vault_interface(self.version).call(function, *arguments)
        return Call(self.chain_id, bytes.fromhex(self.vault[2:]), data)

    def read_history[T](
        self,
        work: Callable[[Web3Chain], Awaitable[T]],
        first_block: int,
        calls: tuple[bytes, ...] = (),
    ) -> T:
        """Return what `work` makes of the vault's history, which begins in `first_block` or later.

        This is faster if the node knows the state of old blocks. `calls` is the calldata of batches
        that it does not show. Raises ChainError.
        """
        place = Settings(
            urls=(self.url,),
            chain_id=self.chain_id,
            vault=bytes.fromhex(self.vault[2:]),
            first_block=first_block,
            tries=_TRIES,  # A long history takes thousands of answers, and nobody asks again.
            calls=calls,
            may_scan=True,  # There may be no other node to ask.
            needs_two="never",  # An owner must be able to leave through the last provider.
        )

        async def run() -> T:
            chain = Web3Chain(place)
            try:
                return await work(chain)
            finally:
                await chain.close()

        return asyncio.run(run())

    def now(self) -> int:
        """Return the chain's time, in seconds since 1970."""
        return int(self.web3.eth.get_block("latest")["timestamp"])


@contextmanager
def open_vault(
    url: str, vault: str, *, needs_two: bool = False, agree: bool = False
) -> Iterator[VaultReader]:
    """Give the vault at an address. Raises DeploymentRefusedError where there is none."""
    with deploy.connect(url, needs_two=needs_two, agree=agree) as web3:
        found = VaultReader(url, web3, deploy.address(vault))
        if not _is_vault(found):
            raise deploy.DeploymentRefusedError(
                f"chain {found.chain_id} has no vault at {found.vault}: name a node of its chain "
                "with --rpc"
            )
        yield found


def _is_vault(found: VaultReader) -> bool:
    try:
        found.call("progress")
    except ContractLogicError, DecodingError:
        return False
    return True
