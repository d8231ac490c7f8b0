"""Moving all balances from one vault to another, which a change of the contract takes."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from quorumbook.client.commands.depositing import Call
from quorumbook.cluster.runtime.chain.typed_data import move_digest, move_digest_v3
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.runtime.chain.vault_reader import VaultReader
from quorumbook.cluster.runtime.chain.vault_wallet import VaultWallet
from quorumbook.cluster.runtime.chain.wallet import call_vault, pass_time
from quorumbook.cluster.runtime.chain.withdrawal_queue import queued
from quorumbook.cluster.services.settlement.ledger.vault_balances import CASH
from quorumbook.cluster.services.settlement.procedures.loading import Loader, last_tree
from quorumbook.cluster.services.settlement.procedures.multisig_message import (
    MessageFileError,
    MultisigMessage,
    from_hex,
    quorum,
)
from quorumbook.cluster.services.settlement.published.batches import (
    Show,
    progress_bar,
    show_nothing,
)
from quorumbook.contracts import deploy

_NOBODY: Final = "0x" + 40 * "0"
_SECONDS_PER_DAY: Final = 86_400
_VERSION_1: Final = (
    "version 1 of the vault cannot move balances: `quorumbook settlement move status` says what "
    "to do"
)
_LIMITED: Final = "the daily limit allows no more now"


class Move(MultisigMessage, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """What a quorum of the keys in force signs, and the guardian announces."""

    successor: str
    """The vault to which balances move."""
    deadline: int
    """Until when the move can begin, in seconds since 1970."""
    number: int = 0
    """Version 3 of the vault counts announcements, so that signatures work once. Else 0."""

    @property
    def digest(self) -> bytes:
        """Return the 32 bytes to sign."""
        successor = from_hex(self.successor)
        if self.number:
            return move_digest_v3(self.domain, successor, self.number, self.deadline)
        return move_digest(self.domain, successor, self.deadline)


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
    if not vault.contract.moves_balances:
        raise MessageFileError(_VERSION_1)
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
    deadline = vault.now() + days * _SECONDS_PER_DAY
    return Move(vault.chain_id, vault.vault, to, deadline, vault.contract.next_move(vault))


def announce(vault: VaultReader, move: Move, signatures: Sequence[str]) -> Call:
    """Return the guardian's call that announces a move. Raises MessageFileError."""
    if (move.chain_id, move.vault) != (vault.chain_id, vault.vault):
        raise MessageFileError(f"this move is of {move.vault} on chain {move.chain_id}")
    if move.number != vault.contract.next_move(vault):
        raise MessageFileError("a move was announced since this file was made: run `prepare` again")
    together = quorum(vault.web3, vault.vault, move.signed(signatures))
    return vault.build_transaction("announceMove", move.successor, move.deadline, together)


def begin(
    vault: VaultReader,
    *,
    with_positions: bool,
    wait: bool,
    last_batch: int | None = None,
    show: Show = show_nothing,
) -> Call:
    """Return the guardian's call that ends the vault. Fails while markets are open.

    Without `wait`, the clock of a development chain is moved forward. `last_batch` is the number of
    the exchange's last batch. Raises MessageFileError, DataError.
    """
    if not vault.contract.moves_balances:
        raise MessageFileError(_VERSION_1)
    if not wait and vault.chain_id not in deploy.DEVELOPMENT_CHAINS:
        raise MessageFileError("--now works only on a development chain")
    expected = _expected_batch(vault, last_batch)
    locked = 0 if with_positions else read_status(vault, show).locked
    if locked:
        raise MessageFileError(
            f"positions have {locked} micro-USDC of collateral: settle their markets first. "
            "With --with-positions, owners redeem them afterwards, as after a freeze"
        )
    ahead = vault.call("moveAt") - vault.now()
    if ahead > 0 and not wait:
        pass_time(vault.web3, ahead)
    return vault.build_transaction(
        "beginMove", *([expected] if vault.contract.names_last_batch else [])
    )


def _expected_batch(vault: VaultReader, number: int | None) -> bytes:
    """Return the digest of the vault's last batch, if that is the one that the guardian names."""
    is_development = vault.chain_id in deploy.DEVELOPMENT_CHAINS
    if number is None and vault.contract.names_last_batch and not is_development:
        raise MessageFileError(
            "name the exchange's last batch with --last-batch, so that no other can become final: "
            "it is the first number of `posted, safe, final` in `quorumbook settlement status`"
        )
    block = vault.web3.eth.block_number
    sequence, *_ = vault.call("progress", block=block)
    if number not in {None, sequence}:
        raise MessageFileError(
            f"the vault's last batch is {sequence}, not {number}. If the exchange has not made it, "
            "the signers' keys are stolen"
        )
    return bytes(vault.call("lastBatch", block=block))


def _collateral_in_root(vault: VaultReader, show: Show) -> int:
    """Return the collateral of the pools that a vault of version 3 still counts as cash."""
    pools = last_tree(vault, show).tree.state.pools
    numbers = [number for number, pool in pools.items() if pool.locked]
    if vault.call("frozenAt") != 0:
        markets = zip(numbers, vault.call_each("markets", numbers), strict=True)
        numbers = [number for number, ((pool, *_),) in markets if not pool]
    return sum(pools[number].locked for number in numbers)


def read_status(vault: VaultReader, show: Show = show_nothing) -> MoveStatus:
    """Return how far a move is. Raises DataError."""
    cash, locked, pending, _ = vault.call("totals")
    if vault.contract.has_root:
        collateral = _collateral_in_root(vault, show)
        cash, locked = cash - collateral, locked + collateral
    successor, ready_at, deadline = _NOBODY, 0, 0
    if vault.contract.moves_balances:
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


def carry(own: VaultWallet, show: Show = show_nothing) -> Carried:
    """Empty a vault that has ended: pay what was withdrawn, and move or pay every account's cash.

    Whoever has the account pays the gas. It can be repeated after a failure. Raises RefusedError
    before the end, SenderBrokeError, DataError.
    """
    if own.call("frozenAt") == 0:
        raise RefusedError("NotFrozen")
    moves = own.contract.moves_balances and own.call("successor") != _NOBODY
    paid, failed = _pay_withdrawals(own)
    moved = 0
    accounts = _load(own, show) if own.contract.has_root else _all_accounts(own)
    held = [amount for (amount,) in own.call_each("cashOf", accounts)]
    for done, (account, amount) in enumerate(zip(accounts, held, strict=True), 1):
        if not amount:
            continue
        show(progress_bar("moving account", done, len(accounts)))
        _, exit_at = own.call("accounts", account)
        stays = moves and exit_at == 0
        reason = _try(own, "move" if stays else "escape", account)
        left = own.call("cashOf", account)
        if reason or left:
            failed.append(f"account {account}: {reason or _LIMITED}")
        if stays:
            moved += amount - left
        else:
            paid += amount - left
    return Carried(moved, paid, failed)


def _pay_withdrawals(own: VaultWallet) -> tuple[int, list[str]]:
    """Return what was paid, and what was refused."""
    returnable = own.contract.never_paid(own)  # They become cash, and move with that.
    paid, failed = 0, []
    for one in queued(own):
        is_returned = one.number in returnable
        reason = _try(own, "returnWithdrawal" if is_returned else "claim", one.number)
        left = own.call_each("withdrawals", [one.number])[0][1]
        paid += 0 if is_returned else one.amount - left
        if reason or left:
            failed.append(f"withdrawal {one.number}: {reason or _LIMITED}")
    return paid, failed


def _all_accounts(vault: VaultReader) -> Sequence[int]:
    _, _, _, count = vault.call("totals")
    return range(1, count + 1)


def _load(own: VaultWallet, show: Show) -> list[int]:
    """Prove cash and collateral to a vault of version 3; return the accounts whose cash it knows.

    An account without cash needs no proof. Pools are loaded so that the totals tell cash from
    collateral.
    """
    loader, accounts = Loader(own, show), _all_accounts(own)
    loader.load_pools(number for number, pool in loader.state.pools.items() if pool.locked)
    flags = zip(accounts, own.call_each("isCashLoaded", accounts), strict=True)
    known = {account for account, (is_loaded,) in flags if is_loaded}
    unknown = [account for account in accounts if account not in known]
    for account, (credited,) in zip(unknown, own.call_each("creditsOf", unknown), strict=True):
        if credited + loader.state.accounts[account][CASH] > 0:
            loader.load_cash(account)
            known.add(account)
    return sorted(known)


def _try(own: VaultWallet, function: str, number: int) -> str:
    """Have the vault do something for one owner; return why it did not, so that others go on."""
    try:
        own.transact(function, number)
    except RefusedError as error:
        return error.name
    return ""
