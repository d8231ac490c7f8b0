"""Signed payments of USDC (EIP-3009), and what web processes and the relayer say about them.

USDC executes an authorization at most once, whoever sends it. So the chain, and no file of ours,
says whether one is done.
"""

from functools import cache
from typing import Annotated, Any, Final, Literal, NamedTuple

from msgspec import Meta, Struct

from quorumbook.cluster.runtime.chain.steps import Call, Steps, result_of
from quorumbook.cluster.runtime.chain.vault_interface import Interface, vault_interface
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.wallet.keccak import keccak
from quorumbook.node.wallet.signature import SignatureError, signer

TERMS_PATH: Final = "/relay/terms"
SEND_PATH: Final = "/relay/send"
_DOMAIN: Final = (
    *(("name", "string"), ("version", "string")),
    *(("chainId", "uint256"), ("verifyingContract", "address")),
)
_FIELDS: Final = (
    *(("from", "address"), ("to", "address"), ("value", "uint256")),
    *(("validAfter", "uint256"), ("validBefore", "uint256"), ("nonce", "bytes32")),
)
Address = Annotated[bytes, Meta(min_length=20, max_length=20)]
Network = Annotated[str, Meta(max_length=64)]
"""The same text for all requests from one IP network."""


class Token(Struct, frozen=True):
    """USDC's domain for signatures (EIP-712)."""

    name: str
    version: str
    chain_id: int
    address: Address

    def separator(self) -> bytes:
        """Return what the contract's `DOMAIN_SEPARATOR` must be."""
        texts = (keccak(self.name.encode()), keccak(self.version.encode()))
        return _hashed("EIP712Domain", _DOMAIN, *texts, self.chain_id, self.address)


class Authorization(Struct, frozen=True, forbid_unknown_fields=True):
    """One payment from a wallet. A deposit goes `to` the vault, which alone can use it."""

    is_deposit: bool
    wallet: Address
    to: Address
    amount: Annotated[int, Meta(ge=1, le=(1 << 63) - 1)]
    """Micro-USDC."""
    valid_before: Annotated[int, Meta(ge=0, le=1 << 40)]
    nonce: Annotated[bytes, Meta(min_length=32, max_length=32)]

    @property
    def _type(self) -> str:
        return "ReceiveWithAuthorization" if self.is_deposit else "TransferWithAuthorization"

    def digest(self, token: Token) -> bytes:
        """Return the 32 bytes that the wallet signs."""
        values = (self.wallet, self.to, self.amount, 0, self.valid_before, self.nonce)
        return keccak(b"\x19\x01" + token.separator() + _hashed(self._type, _FIELDS, *values))

    def is_signed(self, token: Token, signature: bytes) -> bool:
        """Return whether the wallet's own key has signed it."""
        try:
            return signer(self.digest(token), signature) == self.wallet
        except SignatureError:
            return False

    def typed_data(self, token: Token) -> dict[str, Any]:
        """Return the argument of a wallet's `eth_signTypedData_v4`."""
        domain = (token.name, token.version, token.chain_id, checksummed(token.address))
        message = (
            *(checksummed(self.wallet), checksummed(self.to), str(self.amount)),
            *("0", str(self.valid_before), "0x" + self.nonce.hex()),
        )
        return {
            "types": {
                title: [{"name": name, "type": kind} for name, kind in fields]
                for title, fields in (("EIP712Domain", _DOMAIN), (self._type, _FIELDS))
            },
            "primaryType": self._type,
            "domain": dict(zip(dict(_DOMAIN), domain, strict=True)),
            "message": dict(zip(dict(_FIELDS), message, strict=True)),
        }


class Obstacle(NamedTuple):
    """Why a payment is not sent."""

    code: str
    message: str


EXPIRED: Final = Obstacle("authorization_expired", "the signature has expired unused: sign again")


class TermsRequest(Struct, frozen=True, forbid_unknown_fields=True):
    """Asks what the relayer would do for a wallet."""

    wallet: Address
    network: Network


class Terms(Struct, frozen=True):
    """What the relayer would do for a wallet now."""

    token: Token
    vault: Address
    time: int
    """The chain's, in seconds."""
    least: int
    """Micro-USDC."""
    obstacle: Obstacle | None
    """What stops all payments of this wallet."""


class SendRequest(Struct, frozen=True, forbid_unknown_fields=True):
    """Asks the relayer to send a payment. The same request again asks how far it is."""

    authorization: Authorization
    signature: bytes
    network: Network


class Progress(Struct, frozen=True):
    """How far a payment is. One that has `failed` was in no transaction, or has expired.

    USDC does not tell a used authorization from one that its wallet has cancelled: both are `done`.
    """

    state: Literal["waiting", "sent", "done", "failed"]
    obstacle: Obstacle | None = None
    transaction: str | None = None
    entry: int | None = None
    """Of a deposit that is done: it is booked once the exchange has read the inbox so far."""


class ChainState(NamedTuple):
    """What one block says about an authorization and its wallet."""

    time: int
    is_used: bool
    balance: int
    has_code: bool
    has_account: bool
    entries: int
    """In the vault's inbox."""

    def outcome(self, one: Authorization, transaction: str | None = None) -> Progress | None:
        """Return the end of a payment; None while it can still be executed."""
        if self.is_used:
            return Progress("done", None, transaction, self.entries if one.is_deposit else None)
        return Progress("failed", EXPIRED) if self.time >= one.valid_before else None

    def obstacle(self, one: Authorization, terms: Terms) -> Obstacle | None:
        """Return why the relayer does not send a payment."""
        is_all = one.amount == self.balance and not one.is_deposit
        wrong = {terms.vault, terms.token.address, one.wallet, bytes(20)}
        least = f"{terms.least / 1e6:,.6f}".rstrip("0").rstrip(".")
        checks = (
            (
                one.to != terms.vault if one.is_deposit else one.to in wrong,
                "recipient_invalid",
                "that is the address of the vault, of USDC, of this wallet, or of nobody",
            ),
            # Its code would check the signature, and could use any amount of our gas.
            (self.has_code, "contract_wallet_unsupported", "a wallet with code pays its own gas"),
            (one.amount > self.balance, "wallet_holds_less", "the wallet holds less USDC"),
            (
                one.amount < terms.least and not is_all,
                "below_relay_minimum",
                f"the exchange pays the gas from {least} USDC on",
            ),
            # Or a few USDC could pass through any number of new wallets at our cost.
            (
                not (one.is_deposit or self.has_account),
                "account_missing",
                (
                    "the exchange pays the gas of a transfer only after a first deposit. "
                    "Until then, use a wallet app with some ETH, and a passkey's recovery words"
                ),
            ),
        )
        found = (Obstacle(code, message) for applies, code, message in checks if applies)
        return next(found, terms.obstacle)


@cache
def usdc_interface() -> Interface:
    """Return the calls of USDC. That of development chains has the same ones."""
    return Interface("MockUsdc")


def read_state(
    usdc: bytes, vault: bytes, one: Authorization, tag: str = "latest"
) -> Steps[ChainState]:
    """Read a block. All answers are of that one, or a payment could seem expired."""
    (answer,) = yield [("eth_getBlockByNumber", [tag, False])]
    block, token, bank = result_of(answer), usdc_interface(), vault_interface()
    at = block["number"]
    answers = yield [
        contract_call(usdc, token.call("authorizationState", one.wallet, one.nonce), at),
        contract_call(usdc, token.call("balanceOf", one.wallet), at),
        ("eth_getCode", [checksummed(one.wallet), at]),
        contract_call(vault, bank.call("accountOf", one.wallet), at),
        contract_call(vault, bank.call("progress"), at),
    ]
    used, balance, code, account, progress = (bytes.fromhex(result_of(x)[2:]) for x in answers)
    return ChainState(
        time=int(block["timestamp"], 16),
        is_used=token.result("authorizationState", used)[0],
        balance=token.result("balanceOf", balance)[0],
        has_code=bool(code),
        has_account=bool(bank.result("accountOf", account)[0]),
        entries=bank.result("progress", progress)[0][3],
    )


def contract_call(to: bytes, data: bytes, block: str = "latest") -> Call:
    """Return the request that reads from a contract."""
    return "eth_call", [{"to": checksummed(to), "data": "0x" + data.hex()}, block]


def _hashed(title: str, fields: tuple[tuple[str, str], ...], *values: bytes | int) -> bytes:
    described = f"{title}({','.join(f'{kind} {name}' for name, kind in fields)})"
    words = (one.to_bytes(32) if isinstance(one, int) else one.rjust(32, b"\0") for one in values)
    return keccak(keccak(described.encode()) + b"".join(words))
