"""A venue with a vault, three operators, a key of every role, and owners who have wallets."""

from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.node.domain import since
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import Role
from tests.support.commands import basic as c
from tests.support.commands import rules as r
from tests.support.commands.staff import StaffAppoint
from tests.support.engine.vault_venue import REPLICAS, BoundVenue
from tests.support.engine.venue_driver import OPERATOR_KEY, address_of, genesis, key_of

CASH = 1_000 * 10**6
OPERATORS = (OPERATOR_KEY, b"second".ljust(32, b"."), b"third".ljust(32, b"."))
KEYS = {
    Role.TRADER: key_of(2),
    Role.OPERATOR: OPERATOR_KEY,
    Role.REPLICA: REPLICAS[2],
    **{
        role: role.name.encode().ljust(32, b".")
        for role in (Role.BROKER, Role.RESOLVER, Role.READER, Role.STOPPER, Role.CREATOR)
    },
    Role.STAFF: b"sam".ljust(32, b"."),
}
"""A key of each role. The trader's is that of account 2, and the replica reports nothing."""


class ProtectedVenue(BoundVenue):
    """A venue with the open market 1. Account 1 gets the fees; each account has CASH.

    It is protected once `protect` was called.
    """

    def __init__(
        self,
        accounts: int = 3,
        rules: int = NEWEST_RULES,
        version: int = DEFAULT_VERSION,
        **limits: int,
    ) -> None:
        """Bind the vault, let the owners deposit and bind their keys, and grant the roles."""
        super().__init__(genesis(rules_version=rules, **limits), step_ns=10**6)
        self.bind(address_of(1), version=version)
        assert self.vault is not None
        for number in range(1, accounts + 1):
            self.deposit(address_of(number), CASH)
            self.report_entry(self.vault.bind_key(address_of(number), key_of(number)))
        for key in OPERATORS[1:]:
            self.execute(c.KeyGrant(key, Role.OPERATOR))
        for role, key in KEYS.items():
            if self.venue.key_by_public(key) is None and role is not Role.STAFF:
                self.execute(c.KeyGrant(key, role))
        if rules >= since.STAFF:
            self.execute(StaffAppoint(KEYS[Role.STAFF]))
        self.operators = [self.operator, *map(self.open_session, OPERATORS[1:])]
        for command in (c.EventCreate(), c.MarketCreate(1), c.MarketOpen(1)):
            self.execute(command)

    def protect(self) -> ProtectedVenue:
        """Protect the venue with a quorum of two operators."""
        assert self.agree(r.Protect(2)) == Code.OK
        return self

    def agree(self, command: c.Command) -> Code:
        """Let the second and the third operator send a command. Return the last reply's code."""
        assert self.code_of(command, self.operators[1]) == Code.VOTES_MISSING
        return self.code_of(command, self.operators[2])

    def code_of(self, command: c.Command, session: int | None = None) -> Code:
        """Send a command and return its reply's code."""
        return self.try_execute(command, session)[0].code

    def number_of(self, public_key: bytes) -> int:
        """Return the number of a key."""
        key = self.venue.key_by_public(public_key)
        assert key is not None
        return key.number


def protected(accounts: int = 3, **limits: int) -> ProtectedVenue:
    """Return a venue that is protected."""
    return ProtectedVenue(accounts, **limits).protect()
