"""What an owner signs to approve a broker (EIP-712): a layout that never changes.

The same bytes stand in an APPROVE message and in the log's BROKER_APPROVE, at the same offsets.
"""

from struct import Struct
from typing import Any, Final, NamedTuple

from blake3 import blake3

from quorumbook.node.domain.commands import APPROVE_SLOT, REGISTER_SIGNATURE
from quorumbook.node.domain.rights import Rights
from quorumbook.node.wallet.keccak import keccak
from quorumbook.node.wallet.registration import (
    Registration,
    digest_of,
    hex_text,
    read_registration,
    right_name,
    type_hash,
    typed_data_of,
    word,
)

ENTRIES: Final = 8
_TYPE: Final = (
    ("owner", "address"),
    ("account", "uint32"),
    ("broker", "bytes32"),
    ("slot", "uint32"),
    ("budgetUsdc", "string"),
    ("periodSeconds", "string"),
    ("largestOrderUsdc", "string"),
    ("markets", "uint32[]"),
    ("rights", "string"),
    ("ownSubaccount", "bool"),
    ("moveToSubaccountUsdc", "string"),
    ("expiry", "uint64"),
    ("nonce", "uint64"),
)
"""Amounts are decimal text, so that the owner can read them in the wallet."""
_TERMS: Final = Struct("<ii4q8i")
_COMMITMENT_DOMAIN: Final = b"quorumbook approval"


class Approval(NamedTuple):
    """An owner's approval of a broker. Money is in micro-USDC."""

    grant: Registration
    """Its `public_key` is the broker's, and its `rights` are TRADE or WITHDRAW."""
    slot: int
    own_account: int
    amount: int
    window_ns: int
    order_value: int
    spend: int
    allowed: tuple[int, ...]

    def body(self, signature: bytes = b"") -> bytes:
        """Return the fields of an APPROVE from the owner on."""
        entries = (*self.allowed, *(0,) * (ENTRIES - len(self.allowed)))
        padded = signature.ljust(APPROVE_SLOT - REGISTER_SIGNATURE, b"\0")
        return self.grant.said() + padded + _TERMS.pack(*self[1:-1], *entries)

    def commitment(self) -> bytes:
        """Return what a contract wallet, which cannot sign for the nodes, binds on the chain."""
        return blake3(_COMMITMENT_DOMAIN + self.body()).digest()

    def typed_data(self) -> dict[str, Any]:
        """Return the argument of a wallet's `eth_signTypedData_v4`."""
        grant = self.grant
        message = {
            "owner": hex_text(grant.owner),
            "account": grant.account,
            "broker": hex_text(grant.public_key),
            "slot": self.slot,
            "budgetUsdc": _decimal(self.spend, 6),
            "periodSeconds": _decimal(self.window_ns, 9),
            "largestOrderUsdc": _decimal(self.order_value, 6),
            "markets": list(self.allowed),
            "rights": right_name(grant.rights),
            "ownSubaccount": bool(self.own_account),
            "moveToSubaccountUsdc": _decimal(self.amount, 6),
            "expiry": str(grant.expiry_ns),
            "nonce": str(grant.nonce),
        }
        return typed_data_of(grant.domain, "Approval", _TYPE, message)

    def digest(self) -> bytes:
        """Return the 32 bytes that the owner's key signs."""
        grant = self.grant
        content = (
            type_hash("Approval", _TYPE),
            grant.owner.rjust(32, b"\0"),
            word(grant.account),
            grant.public_key,
            word(self.slot),
            keccak(_decimal(self.spend, 6).encode()),
            keccak(_decimal(self.window_ns, 9).encode()),
            keccak(_decimal(self.order_value, 6).encode()),
            keccak(b"".join(map(word, self.allowed))),
            keccak(right_name(grant.rights).encode()),
            word(self.own_account),
            keccak(_decimal(self.amount, 6).encode()),
            word(grant.expiry_ns),
            word(grant.nonce),
        )
        return digest_of(grant.domain, content)

    @property
    def may_withdraw(self) -> bool:
        """Return whether the broker may ask for withdrawals."""
        return self.grant.rights == Rights.WITHDRAW


def read_approval(frame: bytes) -> Approval:
    """Return the approval in an APPROVE or a BROKER_APPROVE."""
    slot, own_account, amount, window_ns, order_value, spend, *entries = _TERMS.unpack_from(
        frame, APPROVE_SLOT
    )
    allowed = tuple(one for one in entries if one)
    grant = read_registration(frame)
    return Approval(grant, slot, own_account, amount, window_ns, order_value, spend, allowed)


def _decimal(units: int, places: int) -> str:
    """Return a number as text that no other number has, without trailing zeros."""
    whole, rest = divmod(abs(units), 10**places)
    text = f"{whole}.{rest:0{places}}".rstrip("0").rstrip(".")
    return f"-{text}" if units < 0 else text
