"""The calls that check a contract wallet's signature (ERC-1271, ERC-6492).

Each call is an `eth_call` without a recipient, so the node runs its data as a program and keeps
nothing. The program deploys the wallet if needed, asks it, and returns the answer. It succeeds
whatever the wallet does. An error of the node therefore never means a wrong signature.
"""

from collections.abc import Sequence
from typing import Final

from eth_abi.abi import decode, encode
from eth_abi.exceptions import DecodingError

from quorumbook.node.wallet.keccak import keccak

SIGNATURE_BYTES_MAX: Final = 40_000
"""A program can have 49,152 bytes (EIP-3860). Signatures of real wallets have a few thousand."""
OUTPUT_SIZE: Final = 33
"""A zero byte and the wallet's answer. A program's output must not begin with 0xEF (EIP-3541)."""
_IS_VALID: Final = keccak(b"isValidSignature(bytes32,bytes)")[:4]
"""The selector of the function, which is also its result for a valid signature."""
_NO_FUNCTION: Final = keccak(b"quorumbookEchoProbe()")[:4]
_WRAPPED: Final = bytes.fromhex("6492" * 16)
_FACTORY_GAS: Final = 6_000_000
_WALLET_GAS: Final = 2_000_000
_GAS: Final = 10_000_000
"""Leaves enough for the program if the factory and the wallet use all of theirs."""
_INPUTS_AT: Final = 64
"""In the program's memory. The wallet's answer is in the 32 bytes before."""
_CODE_SIZE: Final = 256
_OPCODES: Final = {
    "MUL": 0x02,
    "GT": 0x11,
    "ISZERO": 0x15,
    "AND": 0x16,
    "CODECOPY": 0x39,
    "EXTCODESIZE": 0x3B,
    "RETURNDATASIZE": 0x3D,
    "POP": 0x50,
    "MLOAD": 0x51,
    "MSTORE": 0x52,
    "CALL": 0xF1,
    "RETURN": 0xF3,
    "STATICCALL": 0xFA,
}
_PUSH0: Final = 0x5F

Check = list[dict[str, str]]
"""Two calls: the question, and the same with a selector that no wallet has."""


def checks(wallet: bytes, digest: bytes, signature: bytes) -> list[Check]:
    """Return the checks to try in order. The signature is valid if one is accepted."""
    if len(signature) > SIGNATURE_BYTES_MAX:
        return []
    if not signature.endswith(_WRAPPED):
        return [_check(wallet, digest, signature, b"", b"")]
    try:
        factory, factory_input, inner = decode(
            ("address", "bytes", "bytes"), signature.removesuffix(_WRAPPED)
        )
    except DecodingError, OverflowError:
        return []
    if len(factory_input) + len(inner) > SIGNATURE_BYTES_MAX:
        return []  # The two can overlap in the encoding.
    return [
        _check(wallet, digest, inner, b"", b""),  # The wallet may be deployed by now.
        _check(wallet, digest, inner, bytes.fromhex(factory[2:]), factory_input),
    ]


def is_accepted(outputs: Sequence[bytes]) -> bool:
    """Return whether the outputs of a check mean a valid signature.

    A contract that returns the selector it is called with would accept everybody.
    """
    answer, probe = (one[1:] for one in outputs)
    return answer == _IS_VALID.ljust(32, b"\0") and not probe.startswith(_NO_FUNCTION)


def _check(
    wallet: bytes, digest: bytes, signature: bytes, factory: bytes, factory_input: bytes
) -> Check:
    arguments = encode(("bytes32", "bytes"), (digest, signature))
    programs = [
        _program(wallet, selector + arguments, factory, factory_input)
        for selector in (_IS_VALID, _NO_FUNCTION)
    ]
    return [{"data": "0x" + one.hex(), "gas": hex(_GAS)} for one in programs]


def _program(wallet: bytes, question: bytes, factory: bytes, factory_input: bytes) -> bytes:
    """Return code that outputs the first word of the wallet's answer, or zeros if it has none."""
    inputs = question + factory_input
    factory_input_at = _INPUTS_AT + len(question)
    deploy = _assemble(
        0, 0, len(factory_input), factory_input_at, 0, factory, _FACTORY_GAS, "CALL", "POP"
    )
    code = (
        _assemble(len(inputs), _CODE_SIZE, _INPUTS_AT, "CODECOPY")
        + (deploy if factory else b"")
        + _assemble(32, 32, len(question), _INPUTS_AT, wallet, _WALLET_GAS, "STATICCALL")
        + _assemble(31, "RETURNDATASIZE", "GT", "AND")  # It returned a whole word,
        + _assemble(wallet, "EXTCODESIZE", "ISZERO", "ISZERO", "AND")  # and it is no precompile.
        + _assemble(32, "MLOAD", "MUL", 32, "MSTORE")
        + _assemble(OUTPUT_SIZE, 31, "RETURN")
    )
    return code.ljust(_CODE_SIZE, b"\0") + inputs


def _assemble(*items: str | int | bytes) -> bytes:
    """Return EVM code. A text is an opcode; a number or an address is pushed."""
    code = bytearray()
    for item in items:
        if isinstance(item, str):
            code.append(_OPCODES[item])
        else:
            value = item.to_bytes(4, "big") if isinstance(item, int) else item
            code += bytes([_PUSH0 + len(value)]) + value
    return bytes(code)
