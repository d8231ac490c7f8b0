"""Queries of who may do what."""

from __future__ import annotations

from quorumbook.client.arguments import checked
from quorumbook.client.query_parts.asking import Asking
from quorumbook.client.record_types import key_records, owner_records
from quorumbook.client.record_types.key_records import KeyRecord, parse_keys
from quorumbook.client.record_types.member_records import MemberRecord, parse_members
from quorumbook.client.units import (
    MarketId,
)
from quorumbook.node.domain import since
from quorumbook.node.domain.signing import SIGNING_RULES
from quorumbook.node.domain.withdrawal_terms import FIRST_RULES
from quorumbook.node.protocol import messages


@checked
class PermissionQueries(Asking):
    """Keys, members, votes, withdrawals, and the limits that owners have set."""

    async def keys(self, account: int = 0, *, linearizable: bool = True) -> list[KeyRecord]:
        """Return the keys of an account, including those of agents and revoked ones."""
        answer = await self._listed(messages.KEYS, account, 0, linearizable)
        return parse_keys(answer.records)

    async def own_key(self) -> int:
        """Return the number of this client's key, as the node that answers queries has it."""
        await self._reader.connected()
        return self._reader.key_number

    async def protection(self, *, linearizable: bool = True) -> key_records.ProtectionRecord:
        """Return how many operators must agree; 0 if the exchange is not protected."""
        answer = await self._reader.ask(messages.PROTECTION, linearizable=linearizable)
        return key_records.parse_protection(answer.records)

    async def signing(self, *, linearizable: bool = True) -> key_records.SigningRecord:
        """Return whether every write must be signed, and since when. The client signs by itself."""
        if (await self.status(linearizable=linearizable)).rules_version < SIGNING_RULES:
            return key_records.SigningRecord(required=False, since_index=0, since_ns=0)
        answer = await self._reader.ask(messages.SIGNING, linearizable=linearizable)
        return key_records.parse_signing(answer.records)

    async def members(self, *, linearizable: bool = True) -> list[MemberRecord]:
        """Return the nodes of the cluster. Only the leader knows how far each one is."""
        answer = await self._reader.ask(messages.MEMBERS, linearizable=linearizable)
        return parse_members(answer.records)

    async def votes(self, *, linearizable: bool = True) -> list[key_records.VoteRecord]:
        """Return the votes of operators that wait for a quorum."""
        if (await self.status(linearizable=linearizable)).rules_version < since.WHOLE_EVENTS:
            answer = await self._reader.ask_all(messages.VOTES, 0, linearizable=linearizable)
            return key_records.parse_votes(answer.records)
        answer = await self._reader.ask_all(messages.VOTES, 1, linearizable=linearizable)
        return list(map(key_records.VoteRecord._make, key_records.parse_long_votes(answer.records)))

    async def withdrawals(
        self, account: int | None = None, *, linearizable: bool = True
    ) -> list[owner_records.WithdrawalRecord]:
        """Return the pending withdrawals of an account; 0 returns all, for operators."""
        owner = await self._own(0) if account is None else account
        answer = await self._reader.ask_all(messages.WITHDRAWALS, owner, linearizable=linearizable)
        return owner_records.parse_withdrawals(answer.records)

    async def withdrawal_terms(
        self, *, linearizable: bool = True
    ) -> owner_records.WithdrawalTermsRecord:
        """Return the minimum, the fee and the daily limit of withdrawals; 0 before rules 4."""
        if (await self.status(linearizable=linearizable)).rules_version < FIRST_RULES:
            return owner_records.WithdrawalTermsRecord(0, 0, 0)  # Older nodes lack the query.
        answer = await self._reader.ask(messages.WITHDRAWAL_TERMS, linearizable=linearizable)
        return owner_records.parse_withdrawal_terms(answer.records)

    async def trading_limits(
        self, account: int | None = None, *, market: MarketId = 0, linearizable: bool = True
    ) -> list[owner_records.TradingLimitsRecord]:
        """Return the trading limits of an account, or of everybody in a market, if any are set.

        Account 0 without a market returns all that are set, for operators.
        """
        market = await self._reader.names.market(market)
        owner = await self._own(0) if account is None else account
        answer = await self._reader.ask_all(
            messages.BOUNDS, owner, market, linearizable=linearizable
        )
        return owner_records.parse_trading_limits(answer.records)

    async def agents(
        self, account: int = 0, *, linearizable: bool = True
    ) -> list[owner_records.AgentRecord]:
        """Return the budgets of an account's agents; `keys` has their public keys."""
        answer = await self._listed(messages.AGENTS, account, 0, linearizable)
        return owner_records.parse_agents(answer.records)

    async def approvals(
        self, account: int = 0, *, linearizable: bool = True
    ) -> list[owner_records.ApprovalRecord]:
        """Return what an account and its subaccounts have allowed brokers, also what has ended."""
        answer = await self._listed(messages.APPROVALS, account, 0, linearizable)
        return owner_records.parse_approvals(answer.records)

    async def subaccounts(
        self, account: int = 0, *, linearizable: bool = True
    ) -> list[owner_records.SubaccountRecord]:
        """Return an owner and its subaccounts, or nothing if it has none."""
        answer = await self._listed(messages.SUBACCOUNTS, account, 0, linearizable)
        return owner_records.parse_subaccounts(answer.records)

    # The name in version 0.1.0.
    bounds = trading_limits
