"""Every cell of the table of roles and commands, as the engine answers it.

The table is written out again here. Each command is sent with a body of zeros after its first
number, so most fail later for another reason than their sender.
"""

import pytest

from quorumbook.node.domain import records, role_table
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.command_sizes import CLIENT_COMMAND_SIZES
from quorumbook.node.domain.command_types import CommandType
from quorumbook.node.domain.commands import COMMAND_BODY
from quorumbook.node.domain.terms import EventKind, PauseLevel, PauseScope, Role, Scope
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.commands import lifecycle as life
from tests.support.commands import rules as r
from tests.support.commands import staff
from tests.support.commands.lifecycle import Attest
from tests.support.commands.parlays import HouseSet
from tests.support.engine.protected_venue import KEYS, ProtectedVenue
from tests.support.engine.venue_driver import address_of

EXPECTED = """
PLACE                trader broker operator     | trader
PLACE_WITH_TERMS     trader broker operator     | trader
AMEND                trader broker operator     | trader
AMEND_WITH_EXPIRY    trader broker operator     | trader
REPLACE              trader broker operator     | trader
QUOTE                trader broker operator     | trader
SPLIT                trader broker operator     | trader
MERGE                trader broker operator     | trader
REDEEM               trader broker operator     | trader
CONVERT              trader broker operator     | trader
MERGE_OUTCOMES       trader broker operator     | trader
ORDER_GROUP_SET      trader broker operator     | trader
ORDER_GROUP_RESET    trader broker operator     | trader
ORDER_GROUP_TRIGGER  trader broker operator     | trader
CANCEL               trader broker operator     | trader broker operator
CANCEL_ALL           trader broker operator     | trader broker operator
REDUCE               trader broker operator     | trader broker operator
ON_DISCONNECT        trader broker operator     | trader broker operator
KEEP_ALIVE           trader broker operator     | trader
PARLAY_PLACE         broker operator            |
PARLAY_CASH_OUT      broker operator            |
PARLAY_ACCEPT        trader operator            | trader
PARLAY_DECLINE       trader operator            | trader
HOUSE_SET            operator                   | votes
RATE_SET             operator                   | votes
SUBACCOUNT_OPEN      trader operator            | trader
TRANSFER             trader operator            | trader
WITHDRAW_REQUEST     trader operator            | trader
APPROVAL_SET         trader                     | trader
APPROVAL_TIGHTEN     trader broker              | trader broker
APPROVAL_END         trader broker operator     | trader broker operator
AGENT_SET            trader operator            | trader
DEADLINE_SET         trader operator            | trader
AGENT_REVOKE         trader operator            | trader operator
STOP                 trader operator stopper    | trader operator stopper
STOP_LIFT            trader operator            | trader votes
PAUSE                operator stopper           | operator stopper
MARKET_HALT          operator stopper staff     | operator stopper staff
EVENT_HALT           operator stopper staff     | operator stopper staff
EVENT_CREATE         operator creator           | operator creator
MARKET_CREATE        operator creator           | operator creator
EVENT_CREATE_ONCE    operator creator staff     | operator creator staff
MARKET_CREATE_ONCE   operator creator staff     | operator creator staff
MARKET_TERMS         operator creator staff     | operator creator staff
SCHEDULE_CREATE      operator creator           | operator creator
SCHEDULE_ASSIGN      operator creator           | operator creator
GRID_SET             operator creator staff     | operator creator staff
TAKER_DELAY_SET      operator creator staff     | operator creator staff
GUARDS_SET           operator creator           | operator creator
AUCTION_CALL         operator creator           | operator creator
MARKET_TIMES         operator creator staff     | operator creator staff
MARKET_OPEN          operator creator staff     | operator creator staff
ATTEST_WITH_TERMS    operator resolver          | operator resolver
ATTEST               operator resolver          | operator resolver
DISPUTE              operator resolver stopper staff | operator resolver stopper staff
OUTCOME_NAME         operator                   | votes
MARKET_CLOSE         operator staff             | votes staff
MARKET_RESOLVE       operator                   | votes
MARKET_VOID          operator                   | votes
EVENT_RESOLVE        operator                   | votes
EVENT_CLOSE          operator staff             | votes staff
EVENT_PROPOSE        operator staff             | votes staff
PROPOSE              operator                   | votes
DECIDE               operator                   | votes
MARKETS_PROPOSE      operator staff             | votes staff
RESULTS_WITHDRAW     operator staff             | votes staff
EVENT_STEP           operator staff             | votes staff
EVENT_CLARIFY        operator staff             | votes staff
EVENT_REOPEN         operator staff             | votes staff
EVENT_TIMES          operator staff             | votes staff
OUTCOME_ADD          operator staff             | votes staff
MAKER_FUND           operator creator staff     | operator creator staff
MAKER_PAUSE          operator staff             | operator staff
MAKER_SET            operator                   | votes
STAFF_APPOINT        operator                   | votes
STAFF_LIMITS_SET     operator                   | votes
KEY_GRANT            operator                   | votes
KEY_REVOKE           operator                   | votes
CONFIGURE            operator                   | votes
BOUNDS_SET           operator                   | votes
RULES_SET            operator                   | votes
WITHDRAW_REJECT      operator                   | votes
LATE_LIMIT_SET       operator                   | votes
WITHDRAWAL_TERMS_SET operator                   | votes
PROTECT              votes                      | votes
SIGNATURES_REQUIRE   operator                   | votes
VOTES_WITHDRAW       operator staff             | operator staff
VOTE_END             operator staff             | operator staff
CHECKPOINT           operator                   | operator
ACCOUNT_OPEN         operator                   |
DEPOSIT              operator                   |
WITHDRAW_CONFIRM     operator                   |
FEE_ACCOUNT_NAME     operator                   |
VAULT_BIND           operator                   |
INBOX_SEEN           replica                    | replica
BATCH_SIGN           replica                    | replica
VAULT_SEEN           replica                    | replica
"""
"""Who may send each command: without protection | with it. No owner has approved the broker."""

ROWS = {line.split()[0]: line.split(maxsplit=1)[1] for line in EXPECTED.strip().splitlines()}
COMMANDS = {kind.name: kind for kind in CommandType if CLIENT_COMMAND_SIZES[kind]}
OWN = 2
"""The trader's account. It is also the number of a market that has not opened."""
VALID: dict[str, c.Command] = {
    "TRANSFER": a.Transfer(OWN, OWN, 1, 1),
    "STOP": a.Stop(OWN, Scope.ACCOUNT, OWN),
    "PAUSE": life.Pause(PauseScope.MARKET, 1, PauseLevel.POST_ONLY),
    "KEY_REVOKE": c.KeyRevoke(KEYS[Role.BROKER]),
    "PROTECT": r.Protect(2),
    "EVENT_CLOSE": life.EventClose(2, 3),
    "EVENT_PROPOSE": life.EventPropose(2, 3, 1, voids=1),
    "MARKETS_PROPOSE": staff.MarketsPropose(3, (4,)),
    "RESULTS_WITHDRAW": staff.ResultsWithdraw(5),
    "EVENT_STEP": staff.EventStep((staff.EventClarify(1), staff.EventClarify(3))),
    "EVENT_CLARIFY": staff.EventClarify(1),
    "EVENT_REOPEN": staff.EventReopen(3),
    "EVENT_TIMES": staff.EventTimes(3, 4),
    "OUTCOME_ADD": staff.OutcomeAdd(6, b"late"),
    "STAFF_APPOINT": staff.StaffAppoint(bytes(32)),
}
"""Commands whose sender is judged by more than their first number."""
SET_UP = (
    "SCHEDULE_ASSIGN",
    "GRID_SET",
    "GUARDS_SET",
    "TAKER_DELAY_SET",
    "AUCTION_CALL",
    "MARKET_TIMES",
    "MARKET_TERMS",
    "MARKET_OPEN",
)


@pytest.fixture(scope="module", params=[False, True], ids=["unprotected", "protected"])
def venue(request: pytest.FixtureRequest) -> ProtectedVenue:
    made = ProtectedVenue()
    made.execute(c.MarketCreate(1))
    made.apply_commands([c.EventCreate(), c.MarketCreate(2), c.MarketClose(3)])
    made.apply_commands(
        [c.EventCreate(exclusive=EventKind.INDEPENDENT), c.MarketCreate(3), c.MarketOpen(4)]
    )
    made.apply_commands(
        [c.MarketHalt(4), c.EventCreate(exclusive=EventKind.AUGMENTED), c.MarketCreate(4)]
    )
    made.execute(c.MarketCreate(4, name=b""))
    made.apply_commands(
        [c.EventCreate(), c.MarketCreate(5), life.MarketTerms(7, challenge_seconds=3_600)]
    )
    made.execute(life.EventPropose(5, 7, 1, voids=1))
    made.execute(HouseSet(address_of(3)))
    made.execute(a.Stop(0, Scope.MARKET, 1))
    return made.protect() if request.param else made


def answer(venue: ProtectedVenue, role: Role, command: c.Command) -> Code:
    """Return the code that a command gets from a copy of the venue."""
    copy = venue.restored()
    return copy.try_execute(command, copy.open_session(KEYS[role], window=16))[0].code


def sample(name: str, role: Role, first: int = OWN) -> c.Command:
    if name == "STOP_LIFT":
        own = role is Role.TRADER
        return a.StopLift(OWN, Scope.ACCOUNT, OWN) if own else a.StopLift(0, Scope.MARKET, 1)
    if name == "ATTEST":
        return Attest(first, 0, KEYS[role])
    kind = COMMANDS[name]
    return VALID.get(name) or c.Shaped(kind, CLIENT_COMMAND_SIZES[kind], first)


def test_every_command_of_clients_has_a_row() -> None:
    assert set(role_table.ROWS) == set(COMMANDS.values())
    assert set(ROWS) == set(COMMANDS)


def test_every_role_has_a_column() -> None:
    assert set(KEYS) == set(Role)
    assert max(Role) < 1 << role_table.ROLE_BITS


@pytest.mark.parametrize("name", ROWS)
def test_only_the_roles_in_its_row_may_send_a_command(venue: ProtectedVenue, name: str) -> None:
    allowed = set()
    for role in Role:
        code = answer(venue, role, sample(name, role))
        assert code not in {Code.MALFORMED, Code.UNKNOWN_COMMAND}
        if code == Code.VOTES_MISSING:
            assert role is Role.OPERATOR
            allowed.add("votes")
        elif code == Code.APPROVAL_MISSING and not name.startswith("APPROVAL"):
            assert role is Role.BROKER
        elif code != Code.NOT_PERMITTED:
            allowed.add(role.name.lower())
    assert allowed == set(ROWS[name].split("|")[venue.venue.state.is_protected].split())


@pytest.mark.parametrize("name", SET_UP)
def test_market_that_has_opened_is_not_set_up_by_one_key(name: str) -> None:
    venue = ProtectedVenue().protect()
    venue.execute(c.MarketHalt(1))
    command = sample(name, Role.CREATOR, first=1)
    assert answer(venue, Role.CREATOR, command) == Code.NOT_PERMITTED
    assert answer(venue, Role.OPERATOR, command) == Code.VOTES_MISSING


def test_every_command_that_needs_votes_fits_into_a_vote() -> None:
    for kind, row in role_table.ROWS.items():
        if {role_table.VOTE, role_table.LIMITED_OR_VOTE} & {*(row.cells | row.protected).values()}:
            assert CLIENT_COMMAND_SIZES[kind] - COMMAND_BODY <= records.LONG_VOTE_BODY_MOST
