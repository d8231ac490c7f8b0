"""A wallet for people without one, on a development chain only.

It speaks as a browser's wallet does (EIP-1193), so that a page needs one way for both.
"""

import asyncio
import re
from collections.abc import Callable
from typing import Annotated, Any, Final

import msgspec
from msgspec import Meta

from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations, Weight
from quorumbook.cluster.services.web.exchange.venue.chain import Chain
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.problems import (
    Problem,
    invalid,
    not_found,
    refused,
)
from quorumbook.node.wallet.keccak import keccak

operations: Final = Operations("Test wallet")
GIFT_USDC: Final = 10_000
_GIFT_WEI: Final = 10**18
_FAUCET: Final = 7
"""The development account that gives: no other part of an exchange uses it."""
_GAS: Final = 400_000
_BLOCK_SECONDS: Final = 8.0
_READS: Final = re.compile(
    r"eth_(blockNumber|call|estimateGas|gasPrice|get[A-Z]\w+|maxPriorityFeePerGas)|net_version"
)


class WalletRequest(msgspec.Struct, forbid_unknown_fields=True):
    """A request as for a browser's wallet. Whoever knows the 32 digits of `wallet` owns it."""

    wallet: Annotated[str, Meta(pattern="^[0-9a-f]{32}$")]
    method: str
    params: list[Any] = msgspec.field(default_factory=list)


class WalletAnswer(msgspec.Struct, frozen=True):
    """What a browser's wallet would return."""

    result: Any


@operations.post("/v1/test-wallet", Access.PUBLIC, Weight.READ, for_play_money=True)
async def use_test_wallet(call: Call, body: WalletRequest) -> WalletAnswer:
    """Use a wallet for tests, as in EIP-1193. Only on a development chain.

    `eth_requestAccounts` gives a new wallet ETH and 10,000 test USDC.
    """
    chain = call.services.chain
    if chain is None or not chain.settings.is_development:
        raise not_found("test wallet: this is no development chain")
    wallet = DevelopmentWallet(chain, body.wallet)
    return WalletAnswer(await wallet.request(body.method, body.params))


class DevelopmentWallet:
    """One wallet, whose key is derived from a text that only its owner knows."""

    def __init__(self, chain: Chain, secret: str) -> None:
        """Make the key."""
        from eth_account import Account

        self._chain = chain
        self._account: Any = Account.from_key(keccak(f"quorumbook test wallet {secret}".encode()))

    async def request(self, method: str, params: list[Any]) -> Any:  # noqa: ANN401 - whatever the method returns
        """Return the answer to one request. Raises Problem, ChainError."""
        known: dict[str, Callable[..., Any]] = {
            "eth_requestAccounts": self._connect,
            "eth_accounts": self._accounts,
            "eth_chainId": lambda: self._chain.ask("eth_chainId"),
            "personal_sign": self._sign_text,
            "eth_signTypedData_v4": self._sign_data,
            "eth_sendTransaction": self._send,
        }
        try:
            if method in known:
                return await known[method](*params)
        except (TypeError, ValueError, KeyError) as error:
            raise invalid("params", f"{method} does not take these: {error}") from error
        if _READS.fullmatch(method):
            return await self._chain.ask(method, *params)
        raise Problem(422, "method_unknown", f"the test wallet does not know {method[:100]}")

    async def _accounts(self) -> list[str]:
        address: str = self._account.address
        return [address]

    async def _connect(self) -> list[str]:
        """Return the address, after its first gift."""
        from eth_account import Account

        from quorumbook.contracts.devchain.accounts import development_keys

        if not await self._balance():
            faucet = Account.from_key(development_keys()[_FAUCET])
            mint = _mint(self._account.address, GIFT_USDC * 1_000_000)
            async with _giving:  # Each transaction needs the next number of the faucet.
                await self._transact(faucet, self._chain.settings.usdc, mint, 0)
                await self._transact(faucet, self._account.address, "0x", _GIFT_WEI)
            if not await self._balance():
                raise refused("chain_unavailable", "the development chain makes no blocks")
        return await self._accounts()

    async def _balance(self) -> int:
        return int(await self._chain.ask("eth_getBalance", self._account.address, "latest"), 16)

    async def _sign_text(self, text: str, _address: str = "") -> str:
        from eth_account.messages import encode_defunct

        is_hex = re.fullmatch("0x([0-9a-fA-F]{2})*", text)
        message = encode_defunct(hexstr=text) if is_hex else encode_defunct(text=text)
        return _hex(self._account.sign_message(message).signature)

    async def _sign_data(self, _address: str, data: Any) -> str:  # noqa: ANN401 - text or an object
        said = JsonDecoder(dict[str, Any]).decode(data) if isinstance(data, str) else data
        return _hex(self._account.sign_typed_data(full_message=said).signature)

    async def _send(self, transaction: dict[str, str]) -> str:
        value = int(transaction.get("value", "0x0"), 16)
        data = transaction.get("data", "0x")
        return await self._transact(self._account, transaction["to"], data, value)

    async def _transact(self, account: Any, to: str, data: str, value: int) -> str:  # noqa: ANN401 - eth_account has no types for it
        """Return a transaction's hash. Wait for its block first, which gives the next nonce."""
        from eth_utils.address import to_checksum_address
        from hexbytes import HexBytes

        from quorumbook.cluster.runtime.chain.sender import Sender, Transaction
        from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError

        transaction = Transaction(to_checksum_address(to), bytes(HexBytes(data)), _GAS, value)
        sender, chain = Sender(account, replaces=False), self._chain
        chain_id = int(await chain.ask("eth_chainId"), 16)
        try:
            sent = await chain.run(sender.send(chain_id, [transaction]))
        except (ChainError, RefusedError) as error:
            raise invalid("params", f"the transaction cannot be sent: {error}") from error
        receipts = await chain.run(sender.receipts(list(sent), _BLOCK_SECONDS))
        (name,) = [one.transaction for one in receipts] or sender.pending.values()
        return name


def _hex(content: bytes) -> str:
    return "0x" + bytes(content).hex()


def _mint(address: str, amount: int) -> str:
    """Return the data that makes test USDC."""
    words = bytes.fromhex(address[2:]).rjust(32, b"\0") + amount.to_bytes(32, "big")
    return "0x" + (keccak(b"mint(address,uint256)")[:4] + words).hex()


_giving: Final = asyncio.Lock()
