"""One class for each version of the vault: what it can do, and how to ask it.

Other modules ask these classes, and compare no version numbers. Each class has only what differs
from the version before.
"""

from collections.abc import Iterable
from typing import Any, ClassVar, Final, Protocol

LEFT: Final = (1 << 40) - 1
"""In place of the time of a request: the owner has left a vault of version 2 or 3."""
FALLBACK_REVISION: Final = 3
"""The first revision of version 3 that has fallback prices, and stores the signers' proposals."""


class Vault(Protocol):
    """A deployed vault that answers questions, such as a `VaultReader`."""

    def call(self, function: str, *arguments: object) -> Any:  # noqa: ANN401 - as the contract has it
        """Return what a function with one result returns."""

    def call_each(self, function: str, numbers: Iterable[int]) -> list[tuple[Any, ...]]:
        """Return what a function returns for each of some numbers."""


class VaultV1:
    """The first vault. It stores every position, and checks every batch itself."""

    number: ClassVar[int] = 1
    weakness: ClassVar[str] = (
        "has known security flaws, and its balances cannot move to a new vault"
    )
    """Why nobody should choose this version for real money; "" for the current one."""
    has_root: ClassVar[bool] = False
    """Whether it stores a root instead of positions. Balances then need proofs."""
    batch_unit: ClassVar[str] = "gas"
    """What limits the size of a batch."""
    settles_parts: ClassVar[bool] = False
    """Whether it accepts a batch in signed parts."""
    changes_dates: ClassVar[bool] = False
    """Whether a batch can give a pool a new date."""
    cancels_withdrawals: ClassVar[bool] = False
    """Whether the guardian can cancel all withdrawals after one with a single call."""
    delays_prices: ClassVar[bool] = False
    """Whether final prices are first a proposal with a deadline, which the guardian can veto."""
    names_proposers: ClassVar[bool] = False
    """Whether a proposal of keys names who may send it, and has a deadline."""
    needs_consent: ClassVar[bool] = False
    """Whether new keys need the guardian's consent."""
    moves_balances: ClassVar[bool] = False
    """Whether it can move balances to another vault."""
    names_last_batch: ClassVar[bool] = False
    """Whether the guardian names the last batch when a move begins."""

    def cancelled(self, vault: Vault) -> range:
        """Return the numbers of withdrawals that are cancelled: anybody may return them."""
        del vault
        return range(0)

    def never_paid(self, vault: Vault) -> range:
        """Return the numbers of cancelled withdrawals that even a frozen vault does not pay."""
        del vault
        return range(0)

    def may_return(self, vault: Vault, *, is_frozen: bool) -> bool:
        """Return whether cancelled withdrawals go back into cash now. A frozen vault pays them."""
        del vault
        return not is_frozen

    def is_recovering(self, vault: Vault) -> bool:
        """Return whether the guardian has proposed keys after a theft, and they settled nothing."""
        del vault
        return False

    def freezable_at(self, vault: Vault, account: int) -> int:
        """Return from when an account's exit request lets anybody freeze the vault, in seconds."""
        return exit_requested_at(vault, account) + int(vault.call("EXIT_DELAY"))

    def prices_vetoed_at(self, vault: Vault) -> int:
        """Return when the guardian last vetoed final prices, in seconds; 0 for never."""
        del vault
        return 0

    def next_move(self, vault: Vault) -> int:
        """Return the number that the next announcement of a move needs; 0 if they have none."""
        del vault
        return 0


class VaultV2(VaultV1):
    """Adds batches in parts, moves to another vault, and more that the guardian can stop."""

    number = 2
    weakness = "has known security flaws"
    settles_parts = True
    changes_dates = True
    cancels_withdrawals = True
    delays_prices = True
    names_proposers = True
    moves_balances = True

    def cancelled(self, vault: Vault) -> range:
        """Return the range that the guardian has cancelled."""
        return range(vault.call("cancelledAfter") + 1, vault.call("cancelledUpTo") + 1)

    def prices_vetoed_at(self, vault: Vault) -> int:
        """Return the time of the last veto."""
        return int(vault.call("pricesVetoedAt"))


class VaultV3(VaultV2):
    """Stores a root instead of positions, and undoes a theft by going back to an older root."""

    number = 3
    weakness = ""
    has_root = True
    batch_unit = "bytes"
    settles_parts = False
    needs_consent = True
    names_last_batch = True

    def never_paid(self, vault: Vault) -> range:
        """Return all cancelled withdrawals. They can only become their owners' cash again."""
        return self.cancelled(vault)

    def may_return(self, vault: Vault, *, is_frozen: bool) -> bool:
        """Return False only while a theft is undone."""
        return is_frozen or not self.is_recovering(vault)

    def is_recovering(self, vault: Vault) -> bool:
        """Ask the vault."""
        return bool(vault.call("recovering"))

    def freezable_at(self, vault: Vault, account: int) -> int:
        """Ask the vault, which computes the time itself."""
        return int(vault.call("freezableAt", account))

    def next_move(self, vault: Vault) -> int:
        """Count announcements, so that signatures work once."""
        return int(vault.call("moves")) + 1


Contract = VaultV1
"""Any version."""
_CONTRACTS: Final = (VaultV1(), VaultV2(), VaultV3())


def contract_of(version: int) -> Contract:
    """Return what a version can do. A venue that was not told its vault's version says 0."""
    return _CONTRACTS[min(max(version, 1), len(_CONTRACTS)) - 1]


def exit_requested_at(vault: Vault, account: int) -> int:
    """Return when an account asked to exit, in seconds; 0 if no request waits."""
    _, exit_at = vault.call("accounts", account)
    return 0 if exit_at == LEFT else int(exit_at)
