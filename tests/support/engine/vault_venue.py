"""A venue driver with a model of the vault, and replicas that report the chain to the venue.

The model settles every sealed batch at once. The two ledgers are compared after every log entry.
"""

from typing import Any

from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.terms import Role
from tests.support.commands import basic as c
from tests.support.commands.vault import BatchSign, InboxSeen, VaultBind, VaultSeen
from tests.support.engine.venue_driver import SECOND_NS, Applied, VenueDriver, all_markets
from tests.support.reference_model.vault_contract import SCALE, Entry, VaultModel

REPLICAS = tuple(b"replica".ljust(31, b".") + bytes([number]) for number in range(3))


class BoundVenue(VenueDriver):
    """A venue driver that has a vault once `bind` was called."""

    def __init__(
        self, start: Genesis | None = None, window: int = 1024, step_ns: int = SECOND_NS
    ) -> None:
        """Make the venue; nothing is bound yet."""
        self.vault: VaultModel | None = None
        self.replicas: list[int] = []
        self.pieces_applied = 0  # of the open batch
        super().__init__(start, window, step_ns)

    def bind(
        self,
        fee_owner: bytes = VaultBind().fee_owner,
        version: int = DEFAULT_VERSION,
        revision: int = 3,
    ) -> int:
        """Bind a new vault and grant three replica keys. Return the fee owner's account."""
        named = version if version >= 3 else 0
        account = self.execute(
            VaultBind(fee_owner=fee_owner, version=named, revision=revision)
        ).result
        self.vault = VaultModel(version=version)
        assert self.vault.open(fee_owner) == 1
        for key in REPLICAS:
            self.execute(c.KeyGrant(key, Role.REPLICA))
            self.replicas.append(self.open_session(key))
        return account

    def apply_group(self, group: bytes) -> Applied:
        """Apply a log entry, settle the batches that it sealed, and compare the ledgers."""
        applied = super().apply_group(group)
        if self.vault is not None:
            for event in applied.events:
                if event.kind == EventType.BATCH_CUT:
                    self.settle(int.from_bytes(event.body[:8], "little"))
            self.apply_pieces(self.vault.sequence + 1)
            check_ledgers(self.venue.state, self.vault)
        return applied

    def settle(self, sequence: int) -> None:
        """Have the vault settle a batch."""
        assert self.vault is not None
        state: Any = self.venue.state
        batch = state.vault.batches[sequence]
        payload = batch.payload.payload
        self.apply_pieces(sequence)
        self.pieces_applied = 0
        self.vault.settle(sequence, batch.log_index, batch.inbox_cursor, payload)
        self.vault.check_pools()

    def pieces(self, sequence: int) -> list[bytes]:
        """Return the stored pieces of a batch."""
        state: Any = self.venue.state
        found = state.vault.pieces.get(sequence)
        return [] if found is None else [page.payload() for page in found.stored]

    def apply_pieces(self, sequence: int) -> None:
        """Have the model check a batch's new pieces, as a settler's ledger does."""
        assert self.vault is not None
        for payload in self.pieces(sequence)[self.pieces_applied :]:
            self.vault.apply(payload)
            self.vault.check_pools()
            self.pieces_applied += 1

    def report_entry(self, entry: Entry, replicas: int = 2) -> Applied:
        """Let some replicas report an inbox entry; return the result of the last report."""
        applied = Applied([], [])
        for session in self.replicas[:replicas]:
            reply, applied = self.try_execute(InboxSeen(*entry), session)
            assert reply.code == Code.OK, reply
        return applied

    def deposit(self, owner: bytes, amount: int) -> Applied:
        """Deposit on the chain, and let a majority of replicas report it."""
        assert self.vault is not None
        return self.report_entry(self.vault.deposit(owner, amount))

    def report(self, posted: int | None = None) -> None:
        """Let a majority of replicas sign the last batch and report batches as final."""
        assert self.vault is not None
        last = self.vault.sequence if posted is None else posted
        for session in self.replicas[:2]:
            self.try_execute(BatchSign(last, vault_version=self.vault.version), session)
            self.execute(VaultSeen(last, last, last), session)

    def flush(self) -> None:
        """Advance time until the vault has received every change."""
        state: Any = self.venue.state
        for _ in range(200):
            self.report()
            if state.next_due_ns() == 0 and not self.venue.work_pending:
                return
            due_ns = max(state.next_due_ns(), state.stamp_ns + 1)
            self.apply_group(c.group([], due_ns, shard=self.genesis.shard))
        raise AssertionError("the venue never comes to rest")


def subaccounts_by_owner(state: Any) -> dict[int, list[Any]]:
    """Return the subaccounts of each owner that has any."""
    found: dict[int, list[Any]] = {}
    for account in state.accounts[1:]:
        if account.subaccount_link is not None:
            found.setdefault(account.subaccount_link.owner, []).append(account)
    return found


def settled_value(market: Any, yes: int, no: int) -> int:
    """Return what the vault owes for shares: their final price, or 1 USDC for each pair."""
    if market.is_settled:
        return int(market.price * yes + (SCALE - market.price) * no)
    return SCALE * min(yes, no)


def check_ledgers(state: Any, vault: VaultModel) -> None:
    """Check that the vault's ledger plus the unsealed changes equals the venue's.

    For the vault, cash is free and locked cash, open withdrawals and complete sets. A position in a
    settled market counts at its final price on both sides, whether or not it has been paid.
    """
    bound = state.vault
    assert [holder.owner for holder in bound.accounts[1:]] == vault.owners[
        : len(bound.accounts) - 1
    ]
    markets = all_markets(state)
    subaccounts = subaccounts_by_owner(state)
    requested: dict[Any, int] = {}
    for request in state.registers.withdrawals.open.values():
        locked = request.amount + request.fee
        requested[request.account] = requested.get(request.account, 0) + locked
    ahead = [0] * (len(vault.owners) + 1)
    for (account, _), (_, paid) in vault.early.items():
        ahead[account] += paid
    for entry in vault.inbox[bound.inbox_cursor :]:
        if entry.kind in (1, 4):
            ahead[entry.account] += int.from_bytes(entry.value, "big")
    for holder in bound.accounts[1:]:
        assert holder.cash == vault.balances[0][holder.number] - ahead[holder.number]
        family = [holder.account, *subaccounts.get(holder.account.number, [])]
        theirs = sum(account.cash_free + account.cash_locked for account in family)
        theirs += sum(requested.get(account, 0) for account in family)
        ours = holder.cash + (bound.fees if holder.number == 1 else 0)
        for market in markets:
            held = [account.positions.get(market.number) for account in family]
            yes = sum(one.yes_free + one.yes_locked for one in held if one is not None)
            no = sum(one.no_free + one.no_locked for one in held if one is not None)
            lane = holder.lanes.get(market.number)
            before = vault.balances[market.number][holder.number]
            before += vault.early.get((holder.number, market.number), (0, 0))[0]
            change = 0 if lane is None else lane.change
            assert before == (0 if lane is None else lane.before)
            theirs += settled_value(market, yes, no)
            if lane is not None:
                ours += lane.value - SCALE * (max(0, -before - change) - max(0, -before))
            if market.is_settled:
                ours += settled_value(market, max(before + change, 0), max(-before - change, 0))
            else:
                assert yes - no == before + change
        assert ours == theirs, holder.number
