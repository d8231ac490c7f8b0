"""Subaccounts, transfers, withdrawals, agents and safeguards of one owner."""

from typing import NamedTuple

from quorumbook.client.approvals import ApprovalTerms
from quorumbook.client.arguments import check_fields, checked
from quorumbook.client.commands.order_entry import CommandSender
from quorumbook.client.replies import Reply
from quorumbook.config import clocks
from quorumbook.node.domain import commands
from quorumbook.node.domain.terms import AccountMode, Scope, StopReason
from quorumbook.node.domain.units import MAX_SUPPLY


class Budget(NamedTuple):
    """What an agent may do: money in micro-USDC (`spend=usdc("20")`), times in ns of the log.

    `spend` is the most that it may pay within any `window_ns`, `exposure` the most that its open
    orders may lock, and `rate` its orders per second. Bit n of `times_in_force` allows time in
    force n. `allowed` has up to eight markets, or events with EVENT_ENTRY added; empty means all.
    """

    order_value: int = MAX_SUPPLY
    spend: int = MAX_SUPPLY
    window_ns: int = 86_400_000_000_000
    exposure: int = MAX_SUPPLY
    expiry_ns: int = 1 << 62
    rate: int = 1_000
    times_in_force: int = 0b111110
    allowed: tuple[int, ...] = ()


@checked
class Accounts:
    """Commands of an owner about its accounts. Replies and errors are as for `OrderEntry`."""

    def __init__(self, sender: CommandSender) -> None:
        """Send with `sender`."""
        self._sender = sender

    async def open_subaccount(
        self, mode: AccountMode = AccountMode.NET, *, account: int | None = None
    ) -> Reply:
        """Open another account of the same owner; `result` is its number."""
        owner = self._sender.owner(account)
        return await self._sender.execute(lambda frames: frames.subaccount_open(owner, mode))

    async def transfer(
        self, to: int, micro_usdc: int, number: int, *, account: int | None = None
    ) -> Reply:
        """Move free cash to another account of the same owner.

        `number` must be higher than that of the owner's last transfer. So you can repeat a transfer
        without a reply: if it was executed, the second one is rejected with TRANSFER_ALREADY_DONE.
        """
        giver = self._sender.owner(account)
        return await self._sender.execute(
            lambda frames: frames.transfer(giver, to, micro_usdc, number)
        )

    async def request_withdrawal(self, micro_usdc: int, *, account: int | None = None) -> Reply:
        """Request a withdrawal. The cash is locked until it is paid; `result` is its number.

        The amount includes the fee. `queries.withdrawal_terms` has it, the minimum and the daily
        limit.
        """
        owner = self._sender.owner(account)
        return await self._sender.execute(lambda frames: frames.withdraw_request(owner, micro_usdc))

    async def set_agent(
        self, public_key: bytes, budget: Budget, *, account: int | None = None
    ) -> Reply:
        """Let a key trade within a budget, or change the budget; `result` is the key's number.

        The agent itself may do this if the new budget allows nothing more than the old one.
        """
        check_fields(budget, Budget, "budget")
        owner = self._sender.owner(account)
        return await self._sender.execute(
            lambda frames: frames.agent_set(owner, public_key, *budget)
        )

    async def revoke_agent(self, public_key: bytes, *, account: int | None = None) -> Reply:
        """Revoke an agent's key permanently. Its orders stay open."""
        owner = self._sender.owner(account)
        return await self._sender.execute(lambda frames: frames.agent_revoke(owner, public_key))

    async def approve(
        self, terms: ApprovalTerms, *, nonce: int = 0, account: int | None = None
    ) -> Reply:
        """Approve a broker, or replace the approval in that slot; `result` is its key's number.

        It ends with this client's key at the latest. `nonce` is the current time in nanoseconds by
        default. Repeat a call without a reply with the same one: if it was executed, the second is
        rejected with NONCE_USED, and no money moves.
        """
        check_fields(terms, ApprovalTerms, "terms")
        budget = terms.budget_fields()
        grant = (self._sender.owner(account), terms.rights, terms.broker, terms.expiry_ns)
        fields = (*grant, nonce or clocks.time_ns(), *budget)
        return await self._sender.execute(lambda frames: frames.approval_set(*fields))

    async def end_approval(self, key: int, *, account: int | None = None) -> Reply:
        """End the approval with this key number, cancel its orders, and return its cash."""
        owner = self._sender.owner(account)
        return await self._sender.execute(lambda frames: frames.approval_end(owner, key))

    async def tighten_approval(
        self,
        key: int,
        *,
        expiry_ns: int,
        order_value: int,
        spend: int,
        allowed: tuple[int, ...],
        account: int | None = None,
    ) -> Reply:
        """Give an approval other limits. Rejected with AGENT_MAY_ONLY_TIGHTEN if one is higher."""
        what = (self._sender.owner(account), key, expiry_ns, order_value, spend, allowed)
        return await self._sender.execute(lambda frames: frames.approval_tighten(*what))

    async def activate_kill_switch(
        self,
        scope: Scope,
        subject: int,
        reason: StopReason = StopReason.REQUEST,
        *,
        reference: int = 0,
        account: int | None = None,
    ) -> Reply:
        """Cancel all orders of a key, account or market, and reject new ones that add risk.

        An owner may do this to its accounts and their keys. For another account than the key's own,
        set both `subject` and `account`. An operator may do it to anything; the venue is subject 0.
        """
        what = (self._sender.account if account is None else account, scope, subject)
        return await self._sender.execute(
            lambda frames: frames.stop(commands.STOP, *what, reason, reference)
        )

    async def lift_kill_switch(
        self,
        scope: Scope,
        subject: int,
        reason: StopReason = StopReason.REQUEST,
        *,
        reference: int = 0,
        account: int | None = None,
    ) -> Reply:
        """Allow new orders again. Rejected with STOP_SWEEPING while the old ones are cancelled."""
        what = (self._sender.account if account is None else account, scope, subject)
        return await self._sender.execute(
            lambda frames: frames.stop(commands.STOP_LIFT, *what, reason, reference)
        )

    async def set_dead_mans_switch(self, deadline_ns: int, *, account: int | None = None) -> Reply:
        """Cancel all orders of the account at a log timestamp; 0 turns the switch off.

        Set a later time again and again: the orders are cancelled if your program stops doing so.
        """
        owner = self._sender.owner(account)
        return await self._sender.execute(lambda frames: frames.deadline_set(owner, deadline_ns))

    async def cancel_on_disconnect(
        self, scope: Scope | None, *, account: int | None = None
    ) -> Reply:
        """Cancel the orders of the key or of the account when this client disconnects.

        They are also cancelled when the session is evicted. This applies to this session only. With
        `scope` None, no orders are cancelled.
        """
        owner = self._sender.account if account is None else account
        return await self._sender.execute(lambda frames: frames.on_disconnect(owner, scope or 0))
