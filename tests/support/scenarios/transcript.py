"""Runs a transcript: each line has a command, `->` and the expected result.

The syntax is described in tests/node/engine/scenarios/README.md.
"""

import re
from collections.abc import Callable
from typing import Any

import tests.support.scenarios.order_statements  # noqa: F401 - its sentences join the others
from quorumbook.contracts.artefacts import DEFAULT_VERSION
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.terms import MarketState, Side
from tests.support.commands import accounts as a
from tests.support.commands import basic as c
from tests.support.engine.comparison import check_book, check_conserved, check_keys
from tests.support.engine.vault_venue import BoundVenue
from tests.support.engine.venue_driver import OPERATOR_KEY, Applied, Reply, genesis
from tests.support.scenarios import (  # noqa: F401  (more sentences)
    account_statements,
    group_statements,
    risk_statements,
    rule_statements,
    staff_statements,
    vault_statements,
)
from tests.support.scenarios.amounts import TIME_DIGITS, parse, price, shares, usdc
from tests.support.scenarios.approval_statements import APPROVES, approve, budget_of
from tests.support.scenarios.lifecycle_questions import (
    archive_of,
    clearing_of,
    number_of,
    pause_of,
    resolution_of,
    terms_of,
    times_of,
)
from tests.support.scenarios.outcome_text import OutcomeText
from tests.support.scenarios.parlay_statements import describe_parlay
from tests.support.scenarios.preview_questions import preview_of
from tests.support.scenarios.protection_statements import cast_votes, protect
from tests.support.scenarios.signing_questions import SIGNED, send_signed
from tests.support.scenarios.statements import NOBODY, Meaning, Names, meaning
from tests.support.scenarios.vault_questions import (
    batch_of,
    bind_key,
    bind_vault,
    deposit_on_chain,
    give_back,
    has_left,
    leave,
    vault_of,
)
from tests.support.scenarios.wallet_questions import let_key

PREFIX = re.compile(r"(at sequence|in session|under rules) (-?\d+): (.*)")
REPEATED = re.compile(r"(\d+) times: (.*)")
ACCOUNT = re.compile(r"(\w+) opens a (NET|HOLD) account(?: with (\S+) USDC)?")
MARKET = re.compile(r"(exclusive )?market (\w+)( .*)?")


class Transcript:
    """One scenario while it is played."""

    def __init__(self, rules: int = NEWEST_RULES, vault: int = DEFAULT_VERSION) -> None:
        """Start before the first line. The venue is created on first use, with these rules.

        `vault` is the version of a vault whose statement names none.
        """
        self.rules, self.vault_version = rules, vault
        self.names = Names()
        self.names.state = lambda: self.driver.venue.state
        self.limits: dict[str, int] = {}
        self._driver: BoundVenue | None = None
        self.sessions: dict[str, int] = {}
        self.sent: dict[tuple[int, int], tuple[bytes, Reply]] = {}
        self.waiting: list[tuple[str, Meaning]] | None = None
        self.records: list[bytes] = []
        self.last = Applied([], [])

    @property
    def driver(self) -> BoundVenue:
        """The venue."""
        if self._driver is None:
            start = genesis(**{"rules_version": self.rules, **self.limits})
            self._driver = BoundVenue(start, window=64, step_ns=1)
            self.sessions["operator"] = self._driver.operator
            self.names.key_number = self.key_number
        return self._driver

    def play(self, text: str) -> str:
        """Run one statement, check that money is conserved, and return its outcome."""
        outcome = self.play_unchecked(text)
        if self._driver is not None:
            check_conserved(self._driver)
            for market in filter(self._driver.venue.market, self.names.markets.values()):
                check_book(self._driver, market)
            self._driver.checkpoint()
        return outcome

    def play_unchecked(self, text: str) -> str:
        """Run one statement, and return its outcome."""
        for pattern, method in QUESTIONS:
            if match := pattern.fullmatch(text):
                return method(self, *match.groups())
        if match := REPEATED.fullmatch(text):
            return [self.speak(match[2]) for _ in range(int(match[1]))][-1]
        if match := ACCOUNT.fullmatch(text):
            return self.open_account(*match.groups())
        if match := MARKET.fullmatch(text):
            return self.make_market(*match.groups())
        return self.speak(text)

    def finish(self) -> None:
        """Check that the checkpoints after every line add up to one taken at the end.

        A venue restored from them must have the same state.
        """
        assert self.waiting is None, "a group has no end"
        assert self.driver.checkpoint() == self.driver.replayed().checkpoint()
        restored = self.driver.restored()
        check_conserved(restored)
        check_keys(restored)

    def speak(self, text: str) -> str:
        """Send a command. Prefixes can override its session, sequence or rules version."""
        session, sequence, rules = 0, None, c.RULES_VERSION
        while match := PREFIX.fullmatch(text):
            kind, number, text = match[1], int(match[2]), match[3]
            if kind == "in session":
                session = number
            elif kind == "at sequence":
                sequence = number
            else:
                rules = number
        speaker, _, rest = text.partition(" ")
        parsed = meaning(self.names, speaker, rest)
        session = session or self.session_of(speaker)
        if sequence is None and session in self.driver.next_sequence:
            record = self.driver.record(parsed.command, session)
        else:
            record = c.record(session, parsed.command.frame(sequence or 1))
        if self.waiting is not None:
            self.waiting.append((speaker, parsed))
            self.records.append(record)
            return "waits"
        group = c.group(
            [record],
            self.driver.venue.stamp_ns + 1,
            rules_version=rules,
            shard=self.driver.venue.genesis.shard,
        )
        applied = self.driver.apply_group(group)
        (reply,) = applied.replies
        if applied.events or (session, reply.sequence) not in self.sent:
            self.sent[session, reply.sequence] = (record, reply)
        return self.describe(speaker, parsed, reply, applied)

    def describe(self, speaker: str, parsed: Meaning, reply: Reply, applied: Applied) -> str:
        """Return the outcome of a command, and register the name of what it created."""
        if reply.code == Code.OK and parsed.register is not None:
            parsed.register[parsed.name] = reply.result
        numbers = {number: name for name, number in self.names.accounts.items()}
        account = getattr(parsed.command, "account", 0) if speaker != "operator" else 0
        return OutcomeText(numbers, account, applied).outcome(reply)

    def session_of(self, speaker: str) -> int:
        """Return a speaker's session, opening it on first use."""
        driver = self.driver
        if speaker not in self.sessions:
            self.sessions[speaker] = driver.open_session(self.names.key(speaker), window=16)
        return self.sessions[speaker]

    def key_number(self, public_key: bytes) -> int:
        """Return the number of a key, or an unused number if the key is unknown."""
        key = self.driver.venue.key_by_public(public_key)
        return key.number if key is not None else NOBODY

    def lose(self, name: str, before: str | None) -> str:
        """Log a client's disconnect. With `before`, it predates the client's last command."""
        session = self.session_of(name)
        waits_for = self.driver.next_sequence[session] - bool(before)
        frame = a.SessionGone(session, waits_for).frame(0)
        applied = self.driver.apply_records([c.record(0, frame)])
        if applied.replies[0].code != Code.OK:
            return f"refused {applied.replies[0].code.name}"
        numbers = {number: name for name, number in self.names.accounts.items()}
        return ", ".join(OutcomeText(numbers, 0, applied).phrases()) or "nothing"

    def change_leader(self) -> str:
        """Log a leader change."""
        applied = self.driver.apply_records([c.record(0, a.Resume().frame(0))])
        numbers = {number: name for name, number in self.names.accounts.items()}
        return ", ".join(OutcomeText(numbers, 0, applied).phrases()) or "nothing"

    def set_limits(self, text: str) -> str:
        """Set limits of the genesis."""
        assert self._driver is None, "limits come first"
        self.limits = {name: int(value) for name, value in re.findall(r"(\w+) (\d+)", text)}
        return "ok"

    def open_account(self, name: str, mode: str, cash: str | None) -> str:
        """Open an account and fund it."""
        outcome = self.speak(f"operator opens account {name} mode {mode}")
        if cash:
            cursor = self.driver.venue.state.treasury.deposit_cursor + 1
            self.speak(f"operator deposits {cash} to {name} at cursor {cursor}")
        return outcome

    def make_market(self, exclusive: str | None, name: str, rest: str | None) -> str:
        """Create a market, in the first event if it is one of an exclusive one, and open it."""
        event = "all" if exclusive else name
        if event not in self.names.events:
            self.speak(f"operator creates {exclusive or ''}event {event}")
        outcome = self.speak(f"operator creates market {name} in {event}{rest or ''}")
        self.speak(f"operator opens {name}") if not exclusive else None
        return outcome

    def begin_group(self) -> str:
        """Start collecting commands for one log entry."""
        self.waiting, self.records = [], []
        return "ok"

    def end_group(self) -> str:
        """Apply the collected commands. Return their replies, then all events."""
        assert self.waiting is not None
        self.last = self.driver.apply_records(self.records)
        words = []
        for (speaker, parsed), reply in zip(self.waiting, self.last.replies, strict=True):
            words.append(self.describe(speaker, parsed, reply, Applied([], [])))
        self.waiting = None
        numbers = {number: name for name, number in self.names.accounts.items()}
        return ", ".join(words + OutcomeText(numbers, 0, self.last).phrases())

    def again(self, name: str, sequence: str) -> str:
        """Resend an old record. It must get its original reply."""
        record, first = self.sent[self.session_of(name), int(sequence)]
        applied = self.driver.apply_records([record])
        assert not applied.events
        if applied.replies == [first]:
            return "the same reply"
        return f"rejected {applied.replies[0].code.name}"

    def log_in(self, name: str, window: str | None) -> str:
        """Open a new session for the speaker, and use it from now on."""
        key = OPERATOR_KEY if name == "operator" else self.names.key(name)
        code, number = self.driver.try_session(key, int(window or 16))
        if code != Code.OK:
            return f"refused {code.name}"
        self.sessions[name] = number
        return f"session {number}"

    def holdings(self, name: str, market: str | None) -> str:
        """Describe what an account has: cash, and shares of one market."""
        account = self.names.account(name)
        free, locked = self.driver.cash(account)
        parts = [f"{usdc(free)} USDC"] + ([f"{usdc(locked)} locked"] if locked else [])
        held = self.driver.shares(account, self.names.market(market))
        words = ("YES", "YES locked", "NO", "NO locked")
        parts += [f"{shares(lots)} {word}" for lots, word in zip(held, words, strict=True) if lots]
        return ", ".join(parts)

    def depth(self, market: str | None) -> str:
        """Describe the depth, bids from the best down, then asks from the best up."""
        levels = self.driver.depth(self.names.market(market))
        words = [
            f"{Side(side).name.lower()} {price(at)} x {shares(lots)}"
            for (side, at), lots in levels.items()
        ]
        return ", ".join(words) or "empty"

    def fees(self) -> str:
        """Describe all fees so far."""
        return usdc(self.driver.venue.state.treasury.fees)

    def count_schedules(self) -> str:
        """Describe how many fee schedules there are."""
        return str(self.driver.venue.state.treasury.schedules)

    def sets(self, market: str | None) -> str:
        """Describe how many complete sets a market, or its exclusive event, has outstanding."""
        record: Any = self.driver.venue.market(self.names.market(market))
        collateral = record.event.collateral if record.event.is_exclusive else record.collateral
        assert collateral % 10_000 == 0
        return shares(collateral // 10_000)

    def state_of(self, market: str) -> str:
        """Describe a market's state, and its price once it has one."""
        record: Any = self.driver.venue.market(self.names.market(market))
        name = MarketState(record.state).name
        return f"{name} at {price(record.price)}" if record.is_settled else name

    def pass_time(self) -> str:
        """Apply an empty log entry. Describe what background jobs did."""
        applied = self.driver.apply_records([])
        numbers = {number: name for name, number in self.names.accounts.items()}
        return ", ".join(OutcomeText(numbers, 0, applied).phrases()) or "nothing"

    def set_clock(self, seconds: str) -> str:
        """Set the log's time in seconds. Describe what timers did."""
        stamp_ns = parse(seconds, TIME_DIGITS)
        assert stamp_ns >= self.driver.venue.stamp_ns, "time does not go back"
        applied = self.driver.run_until(stamp_ns)
        numbers = {number: name for name, number in self.names.accounts.items()}
        return ", ".join(OutcomeText(numbers, 0, applied).phrases()) or "nothing"

    def end_outage(self, seconds: str) -> str:
        """Log the first entry after an outage. Describe what timers did."""
        group = c.group([], parse(seconds, TIME_DIGITS), shard=self.driver.venue.genesis.shard)
        numbers = {number: name for name, number in self.names.accounts.items()}
        outcome = OutcomeText(numbers, 0, self.driver.apply_group(group))
        return ", ".join(outcome.phrases()) or "nothing"

    def pending(self) -> str:
        """Describe whether background jobs are pending."""
        return "yes" if self.driver.venue.work_pending else "no"

    def revoked(self, name: str) -> str:
        """Describe whether somebody's key is revoked."""
        key = self.driver.venue.key_by_public(self.names.key(name))
        if key is None:
            return "unknown"
        return "revoked" if key.revoked else "valid"


QUESTIONS: list[tuple[re.Pattern[str], Callable[..., str]]] = [
    (re.compile(r"venue: (.*)"), Transcript.set_limits),
    (re.compile(r"group"), Transcript.begin_group),
    (re.compile(r"end"), Transcript.end_group),
    (re.compile(r"(\w+) repeats sequence (\d+)"), Transcript.again),
    (re.compile(r"(\w+) logs in(?: with window (\d+))?"), Transcript.log_in),
    (re.compile(r"(\w+) has(?: in (\w+))?"), Transcript.holdings),
    (re.compile(r"if (\w+) (.*)"), preview_of),
    (re.compile(r"depth(?: of (\w+))?"), Transcript.depth),
    (re.compile(r"fees"), Transcript.fees),
    (re.compile(r"venue has schedules"), Transcript.count_schedules),
    (re.compile(r"sets(?: of (\w+))?"), Transcript.sets),
    (re.compile(r"state of (\w+)"), Transcript.state_of),
    (re.compile(r"an empty group"), Transcript.pass_time),
    (re.compile(r"at (\S+) seconds"), Transcript.set_clock),
    (re.compile(r"an outage lasts until (\S+) seconds"), Transcript.end_outage),
    (re.compile(r"work pending"), Transcript.pending),
    (re.compile(r"(\w+)'s client is gone( before it spoke)?"), Transcript.lose),
    (re.compile(r"another node leads"), Transcript.change_leader),
    (re.compile(r"key of (\w+)"), Transcript.revoked),
    (
        re.compile(
            r"(\w+)'s wallet lets (\w+) (read|trade|withdraw|do nothing|do anything)"
            r"(?: for (\w+))?(?: until (\S+))? as number (-?\d+)(?: at another (\w+))?"
        ),
        let_key,
    ),
    (re.compile(r"a vault(?: of version (\d))? is bound"), bind_vault),
    (APPROVES, approve),
    (re.compile(r"budget of (\w+)"), budget_of),
    (re.compile(SIGNED), send_signed),
    (re.compile(r"the exchange is protected"), protect),
    (re.compile(r"(\w+) has cast (\d+) votes"), cast_votes),
    (re.compile(r"(\w+) deposits (\S+) on chain"), deposit_on_chain),
    (re.compile(r"(\w+) binds (?:its key|the key of (\w+)) on chain"), bind_key),
    (re.compile(r"(\w+) asks to leave on chain"), leave),
    (re.compile(r"(\w+) has left"), has_left),
    (re.compile(r"the guardian returns payment (\d+)"), give_back),
    (re.compile(r"vault"), vault_of),
    (re.compile(r"batch (\d+)"), batch_of),
    (re.compile(r"times of (\w+)"), times_of),
    (re.compile(r"terms of (\w+)"), terms_of),
    (re.compile(r"parlay (\w+)"), lambda transcript, name: describe_parlay(transcript.names, name)),
    (re.compile(r"archive"), archive_of),
    (re.compile(r"number of (event|market) (\w+)"), number_of),
    (re.compile(r"clearing of (\w+)"), clearing_of),
    (re.compile(r"resolution of (\w+)"), resolution_of),
    (re.compile(r"pause of (venue|event|market|account)(?: (\w+))?"), pause_of),
]
