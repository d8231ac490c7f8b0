"""Scenario statements about approvals. Only the gateway checks their signatures."""

import re
import struct
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.events import EventType
from tests.support.commands import approvals as p
from tests.support.commands import basic as c
from tests.support.scenarios.amounts import MICRO_DIGITS, TIME_DIGITS, parse, usdc
from tests.support.scenarios.outcome_text import OutcomeText
from tests.support.scenarios.risk_statements import entry_of
from tests.support.scenarios.statements import Meaning, Names, meaning, sentence
from tests.support.scenarios.vault_questions import owner_of

if TYPE_CHECKING:
    from tests.support.engine.venue_driver import Applied
    from tests.support.scenarios.transcript import Transcript

APPROVES = re.compile(
    r"(\w+)('s wallet)?(?: for (\w+))? approves (\w+) as (\w+) number (-?\d+)(?: with (.+))?"
)
FIELDS = {
    "spend": ("spend", MICRO_DIGITS),
    "order": ("order_value", MICRO_DIGITS),
    "deposit": ("amount", MICRO_DIGITS),
    "window": ("window_ns", TIME_DIGITS),
    "until": ("expiry_ns", TIME_DIGITS),
    "slot": ("slot", 0),
    "rights": ("rights", 0),
    "subaccount": ("own_account", 0),
}
FLAGS: dict[str, dict[str, int]] = {
    "a subaccount": {"own_account": 1},
    "withdrawals": {"rights": 3},
    **{one: {} for one in ("no signature", "a hash on chain", "another chain")},
}


def fields_of(names: Names, text: str | None) -> dict[str, Any]:
    """Return the terms in a list such as "slot 1, spend 5, in rain"."""
    fields: dict[str, Any] = {}
    for term in text.split(", ") if text else []:
        word, _, value = term.partition(" ")
        if term in FLAGS:
            fields |= FLAGS[term]
        elif word == "in":
            fields["allowed"] = tuple(entry_of(names, one) for one in value.split())
        else:
            name, digits = FIELDS[word]
            fields[name] = parse(value, digits) if digits else int(value)
    return fields


def approve(
    transcript: Transcript,
    speaker: str,
    wallet: str | None,
    account: str | None,
    broker: str,
    name: str,
    number: str,
    text: str | None,
) -> str:
    """Set an approval. Its key gets the name, and so does its own subaccount."""
    names, driver = transcript.names, transcript.driver
    terms = p.Terms(names.key(broker), int(number), **fields_of(names, text))
    if wallet:
        command = signed(transcript, speaker, terms, text or "")
        command = replace(command, account=names.account(account) if account else 0)
        code, key, applied = log_signed(transcript, command)
    else:
        setting = p.ApprovalSet(names.account(account or speaker), terms)
        reply, applied = driver.try_execute(setting, transcript.session_of(speaker))
        code, key = reply.code, reply.result
    if code != Code.OK:
        return f"{'refused' if wallet else 'rejected'} {code.name}"
    known: Any = driver.venue.state.key(key)
    names.approvals[name] = known.public_key
    if terms.own_account:
        names.accounts[name] = known.account
    numbers = {number: one for one, number in names.accounts.items()}
    return ", ".join(OutcomeText(numbers, 0, applied).phrases()) or "ok"


def signed(transcript: Transcript, owner: str, terms: p.Terms, text: str) -> p.BrokerApprove:
    """Return a wallet's approval, after binding its hash if the text says so."""
    driver = transcript.driver
    vault = driver.venue.state.vault
    chain_id, address = (0, bytes(20)) if vault is None else (vault.chain_id, vault.address)
    chain_id += "another chain" in text
    command = p.BrokerApprove(owner_of(transcript, owner), terms, 0, chain_id, address)
    if "a hash on chain" in text:
        assert driver.vault is not None
        driver.report_entry(driver.vault.bind_key(command.owner, command.commitment()))
    is_unsigned = "a hash on chain" in text or "no signature" in text
    return replace(command, signature=b"") if is_unsigned else command


def log_signed(transcript: Transcript, command: p.BrokerApprove) -> tuple[Code, int, Applied]:
    """Log a wallet's approval; return its code and key. The preview must agree with the reply."""
    venue, frame = transcript.driver.venue, command.frame(0)
    foreseen = venue.preview_registration(frame)
    applied = transcript.driver.apply_records([c.record(0, frame)])
    code, key = applied.replies[0].code, 0
    assert code in (foreseen, Code.RATE_EXCEEDED)  # The preview has no rate limit.
    if code != Code.UNKNOWN_COMMAND:
        (answer,) = [one for one in applied.events if one.kind == EventType.APPROVAL_ANSWERED]
        key, answered = struct.unpack_from("<ii", answer.body)
        assert (answered, answer.body[8:]) == (code, command.body()[:80])
    done = venue.approval_key(frame)
    if code != Code.NONCE_USED:
        assert key == (0 if done is None else done.number)
    return code, key, applied


def budget_of(transcript: Transcript, name: str) -> str:
    """Describe what an approval has spent, and what its open orders count."""
    key = transcript.driver.venue.key_by_public(transcript.names.key(name))
    if key is None or key.agent is None:
        return "unknown"
    spent = key.agent.spending.total(transcript.driver.venue.stamp_ns)
    return f"{usdc(spent)} spent, {usdc(key.exposure + key.agent.offered)} reserved"


@sentence(r"in slot (?P<slot>-?\d+) (?P<rest>.+)")
def _in_slot(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    inner = meaning(names, speaker, match["rest"])
    return Meaning(p.InSlot(int(match["slot"]), inner.command), inner.register, inner.name)


@sentence(r"(?:for (?P<owner>\w+) )?ends approval (?P<name>\w+)")
def _end(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    key = names.key_number(names.key(match["name"]))
    return Meaning(p.ApprovalEnd(names.account(match["owner"] or speaker), key))


@sentence(r"(?:for (?P<owner>\w+) )?tightens approval (?P<name>\w+) to (?P<terms>.+)")
def _tighten(names: Names, speaker: str, match: re.Match[str]) -> Meaning:
    key = names.key_number(names.key(match["name"]))
    account = names.account(match["owner"] or speaker)
    return Meaning(p.ApprovalTighten(account, key, **fields_of(names, match["terms"])))
