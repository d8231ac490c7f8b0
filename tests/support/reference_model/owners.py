"""Model of owners: subaccounts, transfers between them, and withdrawals."""

from blake3 import blake3

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import AccountMode, Role, WithdrawalState
from quorumbook.node.domain.units import MAX_SUPPLY
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import rules as r
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.reference_model.ledger import ModelLedger
from tests.support.reference_model.records import ModelAccount, Outcome, RejectedError, require

DAY_NS = 86_400 * SECOND_NS
OF_VAULTS = (c.Deposit, a.WithdrawConfirm, r.FeeAccountName)
"""Once a vault is bound, only it can do that."""


class ModelOwners(ModelLedger):
    """Which key may act for which account, and money that moves without a trade."""

    def _permit(self, command: c.Command, role: int, own_account: int) -> None:
        if role == Role.OPERATOR:
            require(not self.is_bound or type(command) not in OF_VAULTS, Code.VAULT_BOUND)
            return
        require(command.kind < c.AccountOpen.kind, Code.NOT_PERMITTED)
        if role == Role.BROKER:
            of_outcomes = isinstance(command, (life.Convert, life.MergeOutcomes))
            of_orders = command.kind < a.SubaccountOpen.kind
            require(of_orders or of_outcomes, Code.NOT_PERMITTED)
            return
        named = [getattr(command, "account", 0)]
        if isinstance(command, a.Transfer):
            named.append(command.to)
        for number in named:
            account = self.accounts.get(number)
            mine = number == own_account or (account is not None and account.owner == own_account)
            require(mine, Code.NOT_PERMITTED)

    def _holder(self, number: int) -> ModelAccount:
        require(number in self.accounts, Code.UNKNOWN_ACCOUNT)
        return self.accounts[number]

    def _require_leaving(self, account: ModelAccount) -> None:
        """Reject if money may not leave the account."""

    def keeps_money(self, number: int) -> bool:
        """Return whether money may not leave the account."""
        try:
            self._require_leaving(self.accounts[number])
        except RejectedError:
            return True
        return False

    def _subaccountopen(self, command: a.SubaccountOpen) -> Outcome:
        owner = self._holder(command.account)
        self._require_leaving(owner)
        siblings = [one for one in self.accounts.values() if one.owner == owner.number]
        ordinal = len(siblings) + 1
        require(len(self.accounts) < self.limits[Limit.ACCOUNTS], Code.TOO_MANY_ACCOUNTS)
        require(command.mode in (AccountMode.NET, AccountMode.HOLD), Code.MODE_INVALID)
        require(owner.owner == 0, Code.SUBACCOUNT_OF_SUBACCOUNT)
        room = ordinal <= self.limits[Limit.SUBACCOUNTS_PER_OWNER]
        require(room, Code.TOO_MANY_SUBACCOUNTS)
        seed = b"quorumbook subaccount" + owner.address + ordinal.to_bytes(8, "little")
        address = blake3(seed).digest()[:20]
        addresses = [account.address for account in self.accounts.values()]
        require(address not in addresses, Code.ACCOUNT_EXISTS)
        number = len(self.accounts) + 1
        self.accounts[number] = ModelAccount(number, command.mode, address, owner=owner.number)
        return Outcome(Code.OK, number)

    def _transfer(self, command: a.Transfer) -> Outcome:
        giver, taker = self._holder(command.account), self._holder(command.to)
        self._require_leaving(giver)
        require(1 <= command.amount <= MAX_SUPPLY, Code.AMOUNT_OUT_OF_RANGE)
        owner = giver.owner or giver.number
        require(owner == (taker.owner or taker.number), Code.OWNERS_DIFFER)
        done = self.last_transfers.get(owner, 0)
        most = self.now_ns + 3_600 * SECOND_NS
        require(1 <= command.number <= most, Code.TRANSFER_ID_INVALID)
        require(command.number > done, Code.TRANSFER_ALREADY_DONE)
        require(giver is not taker, Code.TRANSFER_TO_ITSELF)
        require(giver.cash_free >= command.amount, Code.INSUFFICIENT_FUNDS)
        self.last_transfers[owner] = command.number
        giver.cash_free -= command.amount
        taker.cash_free += command.amount
        for one, other, amount in ((giver, taker, -command.amount), (taker, giver, command.amount)):
            ids = (other.number, 0, amount)
            self._fact(one.number, "transferred", *ids, detail=command.number)
        return Outcome(Code.OK, command.number)

    def _withdrawrequest(self, command: a.WithdrawRequest) -> Outcome:
        account = self._holder(command.account)
        self._require_leaving(account)
        require(1 <= command.amount <= MAX_SUPPLY, Code.AMOUNT_OUT_OF_RANGE)
        mine = [one for one, _, _ in self.withdrawals.values() if one == account.number]
        room = len(mine) < self.limits[Limit.WITHDRAWALS_PER_ACCOUNT]
        require(room, Code.TOO_MANY_WITHDRAWALS)
        terms = self.withdrawal_terms if self.rules >= 4 else a.WithdrawalTermsSet(0, 0, 0)
        owner = account.owner or account.number
        family = [one for one in self.accounts.values() if owner in (one.owner, one.number)]
        cash = sum(one.cash_free + one.cash_locked for one in family)
        if command.amount <= terms.fee or command.amount < min(terms.minimum, cash):
            return Outcome(Code.WITHDRAWAL_TOO_SMALL, max(terms.fee + 1, min(terms.minimum, cash)))
        day = self.now_ns // DAY_NS
        if terms.per_day and self.withdrawal_days.count((owner, day)) >= terms.per_day:
            return Outcome(Code.WITHDRAWAL_RATE_EXCEEDED, (day + 1) * DAY_NS - self.now_ns)
        require(account.cash_free >= command.amount, Code.INSUFFICIENT_FUNDS)
        if terms.per_day:
            self.withdrawal_days.append((owner, day))
        self.withdrawals_made += 1
        account.cash_free -= command.amount
        request = (account.number, command.amount - terms.fee, terms.fee)
        self.withdrawals[self.withdrawals_made] = request
        return self._tell_withdrawal(self.withdrawals_made, request, WithdrawalState.REQUESTED)

    def _withdrawaltermsset(self, command: a.WithdrawalTermsSet) -> Outcome:
        require(0 <= command.minimum <= 100 * 10**6, Code.LIMIT_OUT_OF_RANGE)
        require(0 <= command.fee <= 10 * 10**6, Code.LIMIT_OUT_OF_RANGE)
        require(0 <= command.per_day <= 100_000, Code.LIMIT_OUT_OF_RANGE)
        self.withdrawal_terms = command
        return Outcome(Code.OK, 0)

    def _withdrawconfirm(self, command: a.WithdrawConfirm) -> Outcome:
        require(command.withdrawal in self.withdrawals, Code.UNKNOWN_WITHDRAWAL)
        request = _, amount, fee = self.withdrawals.pop(command.withdrawal)
        self.withdrawn += amount
        self.keep_withdrawal_fee(fee)
        return self._tell_withdrawal(command.withdrawal, request, WithdrawalState.CONFIRMED)

    def keep_withdrawal_fee(self, fee: int) -> None:
        """Credit the fee of a withdrawal that is paid."""
        if not self.fee_account:
            self.fees += fee
        elif fee:
            self.accounts[self.fee_account].cash_free += fee
            self._fact(self.fee_account, "received", fee=fee)

    def _withdrawreject(self, command: a.WithdrawReject) -> Outcome:
        require(command.withdrawal in self.withdrawals, Code.UNKNOWN_WITHDRAWAL)
        return self.give_back(command.withdrawal)

    def give_back(self, number: int) -> Outcome:
        """Reject a withdrawal request."""
        request = account, amount, fee = self.withdrawals.pop(number)
        self.accounts[account].cash_free += amount + fee
        return self._tell_withdrawal(number, request, WithdrawalState.REJECTED)

    def _tell_withdrawal(
        self, number: int, request: tuple[int, int, int], state: WithdrawalState
    ) -> Outcome:
        account, amount, fee = request
        self._fact(account, "withdrawal", number, lots=amount, fee=fee, detail=state)
        return Outcome(Code.OK, number)
