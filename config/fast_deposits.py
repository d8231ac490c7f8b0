"""Where an exchange may credit deposits before they are final."""

from typing import Final

CHOICES: Final = ("final", "fast")
USUAL_SECONDS: Final = 10
"""What users are told to expect."""
RISK: Final = (
    "if the chain ever removes the block of a credited deposit, the exchange halts, and the trades "
    "since then are undone"
)
_CHAINS: Final = frozenset({42_161, 421_614, 1_337, 31_337})
"""Arbitrum One, where no depositor can remove a block, and chains whose money has no value."""


def require_possible(chain_id: int, providers: int) -> None:
    """Raise ValueError unless deposits can be fast with so many compared providers."""
    if chain_id not in _CHAINS:
        raise ValueError(
            f"fast deposits are only for Arbitrum One and test chains, not for chain {chain_id}"
        )
    if providers <= 1:
        raise ValueError(
            "fast deposits need two or three providers that must agree, each of another company"
        )
