"""Exits: an owner has asked the vault to withdraw everything, and the venue has to answer.

For the vault an owner is paid once a withdrawal leaves no cash there. If an owner is not paid in
time, anybody may freeze the vault. To the vault a pair of YES and NO is cash, whichever of the
owner's accounts hold them. So shares are gathered in the owner's account, pairs are merged, and all
free money is withdrawn, again and again until the owner makes a new deposit.
"""

from typing import Final

from mypy_extensions import i64

from quorumbook.node.domain import commands as layout
from quorumbook.node.domain import since, terms
from quorumbook.node.domain.codes import Code
from quorumbook.node.engine.records.account import PASSED_PER_ITEM, Account
from quorumbook.node.engine.records.background_job import ANSWER_EXITS, EXIT_VAULT, BackgroundJob
from quorumbook.node.engine.records.position import Position
from quorumbook.node.engine.records.vault import Vault
from quorumbook.node.engine.records.vault_account import (
    EXIT_PENDING,
    EXITING,
    NOT_EXITING,
    VaultAccount,
    accounts_of,
    mark_exiting,
    vault_account_of,
)
from quorumbook.node.engine.risk.command_kinds import may_add_risk
from quorumbook.node.engine.risk.order_purge import purge_account
from quorumbook.node.engine.settlement.silence import are_settlers_silent
from quorumbook.node.engine.settlement.withdrawals import open_withdrawal
from quorumbook.node.engine.state import ledger
from quorumbook.node.engine.state.state import State
from quorumbook.node.engine.state.transfers import move_cash

MEMBER_SHIFT: Final = 32
NEXT_MEMBER: Final[i64] = 1 << MEMBER_SHIFT
PLACES_MASK: Final[i64] = NEXT_MEMBER - 1


def check_vault_permission(state: State, vault: Vault, account: Account | None, kind: i64) -> Code:
    """Return why a command is not allowed now, with a vault bound; OK if it is.

    An exiting owner may still take money out of the market. The venue withdraws it, in one request
    at a time: if the owner could send requests too, one could always be open when a batch is
    sealed.
    """
    if account is not None and account.is_exiting:
        asks = kind == layout.TRANSFER or kind == layout.WITHDRAW_REQUEST
        if asks or may_add_risk(kind):
            return Code.ACCOUNT_LEAVING
        vault_account = vault_account_of(account)
        assert vault_account is not None
        schedule_exit_job(state, vault_account)
    if are_settlers_silent(state) and may_add_risk(kind):
        return Code.SETTLERS_SILENT
    if not vault.is_behind:
        return Code.OK
    if may_add_risk(kind) or kind == layout.REDEEM or kind == layout.MERGE_OUTCOMES:
        return Code.SETTLEMENT_BEHIND
    return Code.OK


def start_exit(state: State, vault_account: VaultAccount) -> None:
    """Start an owner's exit: its orders are cancelled at once, and a job collects its positions."""
    state.touch(vault_account.page)
    vault_account.exit_state = EXIT_PENDING
    mark_exiting(vault_account)
    for account in accounts_of(vault_account):
        if account.has_orders:
            purge_account(state, account, terms.CLOSE_BY_LEAVING)
    schedule_exit_job(state, vault_account)


def withdraw_if_exiting(state: State, account: Account) -> None:
    """Withdraw what an account has just received, if its owner is exiting."""
    vault_account = vault_account_of(account)
    if vault_account is not None and vault_account.exit_state != NOT_EXITING:
        schedule_exit_job(state, vault_account)


def answer_exit_again(state: State, vault_account: VaultAccount) -> None:
    """Ensure that another payment follows one that has left an exiting owner's cash in the vault.

    Only a payment can end the exit. The remaining cash may never become free, for example if a
    delayed order spends it. The next payment is then 0.
    """
    if state.rules_version < since.EXITS_ARE_ANSWERED_AGAIN:
        return
    if vault_account.exit_state == EXITING and vault_account.cash > 0:
        require_answer(state, vault_account)


def answer_all_exits_again(state: State) -> None:
    """Queue a job that gives every exiting owner another payment, if only of 0.

    Rules 5 to 7 could leave an exit open in the vault, and the state does not show which.
    """
    if state.vault is not None:
        state.jobs.add(ANSWER_EXITS, 0, 0)


def process_old_exits(state: State, job: BackgroundJob, budget: i64) -> i64:
    """Answer the exits of the vault accounts after the cursor; return the rest of the budget."""
    vault = state.vault
    assert vault is not None
    while budget > 0:
        vault_account = vault.vault_account(job.cursor + 1)
        if vault_account is None:
            return budget
        if vault_account.exit_state == EXITING:
            require_answer(state, vault_account)
        job.cursor += 1
        budget -= 1
    return 0


def require_answer(state: State, vault_account: VaultAccount) -> None:
    """Have an exiting owner paid once more, also if it has no free cash."""
    state.touch(vault_account.page)
    vault_account.exit_state = EXIT_PENDING
    schedule_exit_job(state, vault_account)


def schedule_exit_job(state: State, vault_account: VaultAccount) -> None:
    """Queue a job that collects what an exiting owner has.

    If one is queued that has not begun, it is used.
    """
    if state.jobs.waiting(vault_account.job) is None:
        vault_account.job = state.jobs.add(EXIT_VAULT, vault_account.account.number, 0).number


def process_exit(state: State, job: BackgroundJob, budget: i64) -> i64:
    """Collect what an exiting owner has, account by account; return the rest of the budget.

    The cursor is the index of the account among the owner's and, plus 1, the number of positions
    left. It goes from the last position down, because one that moves meanwhile moves to an index
    that is still to come.
    """
    owner = state.account(job.account)
    assert owner is not None
    vault_account = owner.vault_account
    assert vault_account is not None
    if vault_account.exit_state == NOT_EXITING:
        return budget
    family = accounts_of(vault_account)
    passed: i64 = 0
    while budget > 0 and job.cursor >> MEMBER_SHIFT < len(family):
        member = family[job.cursor >> MEMBER_SHIFT]
        begins = job.cursor & ~PLACES_MASK
        left = job.cursor & PLACES_MASK
        most: i64 = len(member.position_list) + 1
        if left == 0 or left > most:
            left = most
        if left == 1:
            withdraw_all(state, vault_account, member)
            job.cursor = begins + NEXT_MEMBER
            budget -= 1
            continue
        position = member.position_list[left - 2]
        job.cursor = begins | (left - 1)
        if position.yes_free + position.no_free > 0:
            gather(state, position, owner)
            budget -= 1
        else:
            passed += 1
        if passed == PASSED_PER_ITEM:
            passed = 0
            budget -= 1
    return budget


def gather(state: State, position: Position, owner: Account) -> None:
    """Move the free shares of a position to the owner's parent account, and merge its pairs."""
    market = position.market
    if market.is_settled or market.is_parlay:  # No owner has both sides of a parlay.
        return
    yes = position.yes_free
    no = position.no_free
    account = position.account
    if account is not owner and yes + no > 0:
        to = state.position(owner, market)
        state.touch_owner(position)
        state.touch_owner(to)
        ledger.transfer_shares(position, to)
        state.writer.shares_moved(account, market, owner.number, -yes, -no)
        state.writer.shares_moved(owner, market, account.number, yes, no)
        position = to
    pairs = min(position.yes_free, position.no_free)
    if pairs > 0:
        state.touch_all(position)
        ledger.merge(position, pairs, state.treasury)
        state.writer.sets_changed(owner, market, -pairs)


def withdraw_all(state: State, vault_account: VaultAccount, account: Account) -> None:
    """Lock all free cash of an account for withdrawal.

    The first answer to an owner may be an amount of 0.

    While the account has an open request, the remainder waits until that is paid. So an owner that
    frees its money lot by lot does not fill the queue that everybody shares. For the same reason,
    rules 2 have one request for all accounts of an owner.
    """
    owner = vault_account.account
    if state.rules_version >= since.ONE_EXIT_PER_OWNER and account is not owner:
        move_cash(state, account, owner, account.cash_free)
        return
    is_answer = account is owner and vault_account.exit_state == EXIT_PENDING
    if is_answer or (account.cash_free > 0 and account.withdrawal_count == 0):
        open_withdrawal(state, account, account.cash_free)
    if is_answer:
        state.touch(vault_account.page)
        vault_account.exit_state = EXITING


def withdraw_fees(state: State, house: VaultAccount) -> None:
    """Withdraw the fee account's cash in the same batch that credits it, if its owner is exiting.

    Fees arrive all the time: if they were withdrawn a batch later, some cash would always be left
    in the vault.
    """
    account = house.account
    if house.exit_state != NOT_EXITING and account.cash_free > 0 and account.withdrawal_count == 0:
        open_withdrawal(state, house.account, house.account.cash_free)
