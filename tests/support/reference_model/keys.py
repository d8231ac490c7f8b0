"""Model of granting and revoking keys, and of client disconnects."""

from collections.abc import Sequence
from functools import partial

from quorumbook.node.domain import rights
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import CloseReason, PauseLevel, PauseScope, Role, Scope
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import orders as o
from tests.support.commands import rules as r
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.reference_model.lifecycle import Due
from tests.support.reference_model.records import Outcome, RejectedError, require
from tests.support.reference_model.risk import ModelRisk


class ModelKeys(ModelRisk):
    """Keys, their expiry, and what is revoked or cancelled with them."""

    def __init__(self, limits: Sequence[int], shard: int, operator_key: bytes) -> None:
        """Start with nothing but limits and the operator's key."""
        super().__init__(limits, shard, operator_key)
        self.log_index = 0
        self.revoked: set[int] = set()
        self.registered: dict[int, int] = {}
        """Until when the keys may speak of which a wallet has spoken."""
        self.nonces: dict[int, int] = {}
        self.given_up: dict[int, int] = {}
        """Which orders go with a key's client, a scope."""
        self.gone: set[int] = set()
        self.resumed_ns = 0

    def apply(
        self, command: c.Command, role: int = Role.OPERATOR, own_account: int = 0, key: int = 1
    ) -> Outcome:
        """Execute one command. A rejection during a timed halt includes the remaining time."""
        outcome = super().apply(command, role, own_account, key)
        if not isinstance(command, c.Place):
            return outcome
        market = self.markets.get(command.market)
        if market is None:
            return outcome
        ends_ns = 0
        if outcome.code == Code.MARKET_NOT_OPEN:
            ends_ns = market.reopens_ns
        elif outcome.code == Code.PAUSED_POST_ONLY:
            _venue, *others = self._scopes_of(command.account, market)
            ends_ns = 0 if any(map(self.pauses.get, others)) else self.resumed_ns
        if 0 < market.closes_at_ns <= ends_ns:
            return outcome
        return outcome._replace(result=ends_ns - self.now_ns) if ends_ns else outcome

    def apply_leader_command(self, command: c.Command, key: int) -> Code:
        """Execute a command of the leader itself, about a key if it names one."""
        self.sender_key, self.facts, self.fills = key, [], []
        try:
            getattr(self, "_" + type(command).__name__.lower())(command)
        except RejectedError as rejection:
            return rejection.code
        return Code.OK

    def _permit(self, command: c.Command, role: int, own_account: int) -> None:
        self.gone.discard(self.sender_key)
        self.waits = 0
        is_known = self.rules >= 2 or not isinstance(command, o.AmendWithExpiry)
        require(is_known, Code.UNKNOWN_COMMAND)
        require(self.rules >= 3 or command.kind < 68, Code.UNKNOWN_COMMAND)
        require(self.rules >= 4 or command.kind < 104, Code.UNKNOWN_COMMAND)
        require(self.rules >= 9 or command.kind < 118, Code.UNKNOWN_COMMAND)
        require(self.sender_key not in self.revoked, Code.KEY_REVOKED)
        super()._permit(command, role, own_account)

    def _checkpoint(self, _: c.Checkpoint) -> Outcome:
        return Outcome(Code.OK, self.log_index)

    def _rulesset(self, command: r.RulesSet) -> Outcome:
        require(self.next_rules < command.version <= NEWEST_RULES, Code.RULES_INVALID)
        self.next_rules = command.version
        return Outcome(Code.OK, self.log_index)

    # Keys.

    def _keygrant(self, command: c.KeyGrant) -> Outcome:
        require(command.public_key not in self.keys, Code.KEY_EXISTS)
        is_exempt = self.rules >= 4 and command.role != Role.TRADER
        require(is_exempt or len(self.keys) < self.limits[Limit.KEYS], Code.TOO_MANY_KEYS)
        last = Role.CREATOR if self.rules >= 3 else Role.REPLICA
        require(Role.TRADER <= command.role <= last, Code.ROLE_INVALID)
        trades = command.role == Role.TRADER
        require(not trades or command.account in self.accounts, Code.UNKNOWN_ACCOUNT)
        number = self.add_key(command.public_key)
        self.accounts_of_keys[number] = command.account if trades else 0
        return Outcome(Code.OK, number)

    def _keyrevoke(self, command: c.KeyRevoke) -> Outcome:
        number = self.keys.get(command.public_key, 0)
        require(number > 0, Code.UNKNOWN_KEY)
        require(not self._is_revoked(number), Code.KEY_REVOKED)
        require(number != 1, Code.LAST_OPERATOR_KEY)
        self._revoke(number)
        return Outcome(Code.OK, number)

    def _is_revoked(self, number: int) -> bool:
        return number in self.revoked or (number in self.agents and self.agents[number].revoked)

    def _revoke(self, number: int) -> None:
        """Revoke a key and the agents that it has granted."""
        self.revoked.add(number)
        self.registered.pop(number, None)
        for key, agent in self.agents.items():
            agent.revoked = agent.revoked or number in (key, agent.granter)

    def _keyregister(self, command: a.KeyRegister) -> None:
        number = self.keys.get(command.public_key, 0)
        owners = [one for one in self.accounts.values() if one.address == command.owner]
        owner = owners[0].number if owners else 0
        account = command.account or owner
        left = [order for order in self.orders.values() if order.key == number]
        # A revoked key can be revoked again if it has orders, or a kill switch set by its owner.
        stopped = self.stops.get((Scope.KEY, number), 1) != 1
        again = command.rights == rights.REVOKED and (len(left) > 0 or stopped)
        require(not number or not self._is_revoked(number) or again, Code.KEY_REVOKED)
        if owner:
            mine = account in self.accounts and (self.accounts[account].owner or account) == owner
            require(mine, Code.NOT_PERMITTED)
            its = self._account_of(number)
            if command.rights == rights.REVOKED:
                known = its > 0 and (self.accounts[its].owner or its) == owner
                require(known, Code.UNKNOWN_KEY)
            else:
                taken = number > 0 and (its != account or number in self.agents)
                require(not taken, Code.KEY_EXISTS)
        require(command.rights in list(rights.Rights), Code.RIGHTS_INVALID)
        require(command.chain_id == 0, Code.DOMAIN_INVALID)
        ends = command.rights == rights.REVOKED
        require(ends or command.expiry_ns > self.now_ns, Code.REGISTRATION_EXPIRED)
        require(owner > 0, Code.UNKNOWN_ACCOUNT)
        last = self.nonces.get(owner, 0)
        require(ends or command.nonce > last, Code.NONCE_USED)
        self.nonces[owner] = max(last, command.nonce)
        if ends:
            if stopped:
                del self.stops[Scope.KEY, number]
            for order in left if self._is_revoked(number) else []:
                self._close(order, CloseReason.KEY_STOPPED)
            self._revoke(number)
            return
        if not number:
            number = self.add_key(command.public_key)
            self.accounts_of_keys[number] = account
        self.registered[number] = command.expiry_ns
        self.may_only_trade.discard(number)
        if command.rights == rights.TRADE:
            self.may_only_trade.add(number)

    # Clients.

    def _ondisconnect(self, command: a.OnDisconnect) -> Outcome:
        outcome = super()._ondisconnect(command)
        self.given_up[self.sender_key] = command.scope
        return outcome

    def _sessiongone(self, _: a.SessionGone) -> None:
        key, scope = self.sender_key, self.given_up.get(self.sender_key, 0)
        if key in self.gone:
            return
        self.gone.add(key)
        trusted = not self._is_lost(key) and not self._is_revoked(key)
        account = self._account_of(key) if scope == Scope.ACCOUNT and trusted else 0
        for order in list(self.orders.values()):
            if order.account == account or (scope and not account and order.key == key):
                self._close(order, CloseReason.DISCONNECTED)

    # Leaders.

    def _resume(self, _: a.Resume) -> None:
        seconds, venue = self.limits[Limit.RESUME_SECONDS], (int(PauseScope.VENUE), 0)
        if seconds and (self.resumed_ns or not self.pauses.get(venue)):
            self.resumed_ns = self.now_ns + seconds * SECOND_NS
            if not self.pauses.get(venue):
                self._doom(*venue)
            self.pauses[venue] = max(self.pauses.get(venue, 0), int(PauseLevel.POST_ONLY))

    def _pause(self, command: life.Pause) -> Outcome:
        outcome = super()._pause(command)
        if command.scope == PauseScope.VENUE:
            self.resumed_ns = 0
        return outcome

    def _trade_again(self) -> None:
        self.resumed_ns = self.pauses[int(PauseScope.VENUE), 0] = 0

    def _due(self) -> list[Due]:
        ends = [(at, 21, key, partial(self._revoke, key)) for key, at in self.registered.items()]
        return [*super()._due(), (self.resumed_ns, 7, 0, self._trade_again), *ends]
