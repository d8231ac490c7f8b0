"""Moving all balances from one vault to another, which a change of the contract takes."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.settlement.chain.typed_data import move_digest
from quorumbook.cluster.settlement.chain.vault_chain import RefusedError
from quorumbook.cluster.settlement.chain.vault_reader import VaultReader
from quorumbook.cluster.settlement.chain.vault_wallet import VaultWallet
from quorumbook.cluster.settlement.chain.wallet import call_vault, pass_time
from quorumbook.cluster.settlement.chain.withdrawal_queue import queued
from quorumbook.cluster.settlement.procedures.multisig_message import (
    MessageFileError,
    MultisigMessage,
    from_hex,
    quorum,
)
from quorumbook.contracts import deploy

_NOBODY: Final = "0x" + 40 * "0"
_SECONDS_PER_DAY: Final = 86_400


class Move(MultisigMessage, frozen=True, forbid_unknown_fields=True):
    """What a quorum of the keys in force signs, and the guardian announces."""

    successor: str
    """The vault to which balances move."""
    deadline: int
    """Until when the move can begin, in seconds since 1970."""

    @property
    def digest(self) -> bytes:
        """Return the 32 bytes to sign."""
        return move_digest(self.domain, from_hex(self.successor), self.deadline)


class MoveStatus(NamedTuple):
    """How far a move is. Amounts are in micro-USDC, times in seconds since 1970."""

    version: int
    """Of the vault. Version 1 cannot move balances: it pays owners, who deposit again."""
    successor: str
    """Where balances move, or are to move; empty if no move was announced."""
    ready_at: int
    """When the move can begin, if one was announced."""
    deadline: int
    frozen: bool
    """No batch settles any more."""
    cash: int
    """Still in the vault, of all accounts."""
    locked: int
    """The collateral of positions."""
    pending: int
    """Withdrawn, and not yet claimed."""


class Carried(NamedTuple):
    """What was done for the accounts of a vault that has ended, in micro-USDC."""

    moved: int
    """Deposited in the next vault."""
    paid: int
    """Sent to owners."""
    failed: list[str]
    """Accounts that were refused, with the reason."""


def prepare(vault: VaultReader, successor: str, days: int) -> Move:
    """Return the announcement of a move, to be signed. Raises MessageFileError."""
    if vault.version == 1:
        raise MessageFileError(
            "version 1 of the vault cannot move balances: `quorumbook settlement move status` says "
            "what to do"
        )
    to = deploy.address(successor)
    if not vault.web3.eth.get_code(to):
        raise MessageFileError(f"there is no contract at {to}")
    if to == vault.vault:
        raise MessageFileError("this is the vault that balances are to leave")
    (usdc,) = call_vault(vault.web3, to, "usdc")
    if usdc != vault.call("usdc"):
        raise MessageFileError(
            f"the vault at {to} holds another USDC, {usdc}: deploy one with --usdc "
            f"{vault.call('usdc')}"
        )
    return Move(vault.chain_id, vault.vault, to, vault.now() + days * _SECONDS_PER_DAY)


def announce(vault: VaultReader, move: Move, signatures: Sequence[str]) -> Call:
    """Return the guardian's call that announces a move. Raises MessageFileError."""
    if (move.chain_id, move.vault) != (vault.chain_id, vault.vault):
        raise MessageFileError(f"this move is of {move.vault} on chain {move.chain_id}")
    together = quorum(vault.web3, vault.vault, move.signed(signatures))
    return vault.build_transaction("announceMove", move.successor, move.deadline, together)


def begin(vault: VaultReader, *, with_positions: bool, wait: bool) -> Call:
    """Return the guardian's call that ends the vault. Fails while markets are open.

    Without `wait`, the clock of a development chain is moved forward. Raises MessageFileError.
    """
    status = read_status(vault)
    if not wait and vault.chain_id not in deploy.DEVELOPMENT_CHAINS:
        raise MessageFileError("--now works only on a development chain")
    if status.locked and not with_positions:
        raise MessageFileError(
            f"positions have {status.locked} micro-USDC of collateral: settle their markets first. "
            "With --with-positions, owners redeem them afterwards, as after a freeze"
        )
    ahead = status.ready_at - vault.now()
    if ahead > 0 and not wait:
        pass_time(vault.web3, ahead)
    return vault.build_transaction("beginMove")


def read_status(vault: VaultReader) -> MoveStatus:
    """Return how far a move is."""
    cash, locked, pending, _ = vault.call("totals")
    successor, ready_at, deadline = _NOBODY, 0, 0
    if vault.version > 1:
        successor = vault.call("moveTo")
        if successor != _NOBODY:
            ready_at, deadline = vault.call("moveAt"), vault.call("moveDeadline")
    return MoveStatus(
        version=vault.version,
        successor="" if successor == _NOBODY else deploy.address(successor),
        ready_at=ready_at,
        deadline=deadline,
        frozen=vault.call("frozenAt") != 0,
        cash=cash,
        locked=locked,
        pending=pending,
    )


def carry(own: VaultWallet) -> Carried:
    """Empty a vault that has ended: pay what was withdrawn, and move or pay every account's cash.

    Whoever has the account pays the gas. It can be repeated after a failure. Raises RefusedError
    before the end, SenderBrokeError.
    """
    if own.call("frozenAt") == 0:
        raise RefusedError("NotFrozen")
    moves = own.version > 1 and own.call("successor") != _NOBODY
    moved = paid = 0
    failed = []
    for one in queued(own):
        reason = _try(own, "claim", one.number)
        paid += 0 if reason else one.amount
        failed += [f"withdrawal {one.number}: {reason}"] if reason else []
    _, _, _, count = own.call("totals")
    accounts = range(1, count + 1)
    held = [amount for (amount,) in own.call_each("cashOf", accounts)]
    for account, amount in zip(accounts, held, strict=True):
        if not amount:
            continue
        _, exit_at = own.call("accounts", account)
        stays = moves and exit_at == 0
        reason = _try(own, "move" if stays else "escape", account)
        if reason:
            failed.append(f"account {account}: {reason}")
        elif stays:
            moved += amount
        else:
            paid += amount
    return Carried(moved, paid, failed)


def _try(own: VaultWallet, function: str, number: int) -> str:
    """Have the vault do something for one owner; return why it did not, so that others go on."""
    try:
        own.transact(function, number)
    except RefusedError as error:
        return error.name
    return ""
