"""Scenario statements about the chain, and questions about batches.

Two of three replicas, r1 and r2, report the chain to the venue. r3 reports nothing.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING

from tests.support.engine.venue_driver import Applied, key_of
from tests.support.reference_model.vault_contract import Reader
from tests.support.scenarios.amounts import MICRO_DIGITS, parse, price, shares, usdc
from tests.support.scenarios.outcome_text import OutcomeText

if TYPE_CHECKING:
    from tests.support.scenarios.transcript import Transcript


def bind_vault(transcript: Transcript, version: str | None) -> str:
    """Bind a vault; house gets the fees, and r1, r2 and r3 are replicas."""
    number = int(version or transcript.vault_version)
    transcript.names.accounts["house"] = transcript.driver.bind(version=number)
    for replica, session in enumerate(transcript.driver.replicas, start=1):
        transcript.sessions[f"r{replica}"] = session
    return "ok"


def owner_of(transcript: Transcript, name: str) -> bytes:
    """Return the address of the named account, or one derived from the name."""
    account = transcript.driver.venue.account(transcript.names.account(name))
    return name.encode().ljust(20, b".") if account is None else account.address


def describe(transcript: Transcript, applied: Applied) -> str:
    """Describe the events of a log entry."""
    numbers = {number: name for name, number in transcript.names.accounts.items()}
    return ", ".join(OutcomeText(numbers, 0, applied).phrases()) or "nothing"


def deposit_on_chain(transcript: Transcript, name: str, amount: str) -> str:
    """Deposit USDC to the vault; the first deposit opens the account."""
    owner = owner_of(transcript, name)
    applied = transcript.driver.deposit(owner, parse(amount, MICRO_DIGITS))
    account = transcript.driver.venue.state.accounts_by_address.get(owner)
    assert account is not None
    transcript.names.accounts[name] = account.number
    return describe(transcript, applied)


def bind_key(transcript: Transcript, name: str, key: str | None) -> str:
    """Bind an owner's trading key, by default the account's standard test key."""
    public_key = transcript.names.key(key) if key else key_of(transcript.names.account(name))
    vault = transcript.driver.vault
    assert vault is not None
    entry = vault.bind_key(owner_of(transcript, name), public_key)
    return describe(transcript, transcript.driver.report_entry(entry))


def leave(transcript: Transcript, name: str) -> str:
    """Request an exit from the vault."""
    vault = transcript.driver.vault
    assert vault is not None
    return describe(
        transcript, transcript.driver.report_entry(vault.request_exit(owner_of(transcript, name)))
    )


def has_left(transcript: Transcript, name: str) -> str:
    """Describe whether the vault has completed an owner's exit."""
    vault = transcript.driver.vault
    assert vault is not None
    return "no" if vault.owners.index(owner_of(transcript, name)) + 1 in vault.exits else "yes"


def give_back(transcript: Transcript, place: str) -> str:
    """Let the vault's guardian put a queued withdrawal back."""
    vault = transcript.driver.vault
    assert vault is not None
    return describe(
        transcript, transcript.driver.report_entry(vault.return_withdrawal(int(place) - 1))
    )


def vault_of(transcript: Transcript) -> str:
    """Describe the settlement progress of the venue and the vault."""
    vault = transcript.driver.venue.state.vault
    assert vault is not None
    parts = [f"entry {vault.inbox_cursor}", f"batch {vault.sequence}"]
    parts += [f"{vault.posted} posted", f"{vault.safe} safe", f"{vault.final} final"]
    return ", ".join(parts + ([f"{vault.disputes} disputes"] if vault.disputes else []))


def batch_of(transcript: Transcript, sequence: str) -> str:
    """Describe what a batch carries, section by section."""
    vault = transcript.driver.venue.state.vault
    assert vault is not None
    batch = vault.batches.get(int(sequence))
    if batch is None:
        return "none"
    payloads = [*transcript.driver.pieces(batch.sequence), batch.payload.payload]
    return "; ".join(read_batch(transcript, payload) for payload in payloads)


def read_batch(transcript: Transcript, payload: bytes) -> str:
    """Return a payload in words; the driver has had the vault check it."""
    reader = Reader(payload)
    markets = {number: name for name, number in transcript.names.markets.items()}
    owners = holders_of(transcript)
    parts = []
    for _ in range(reader.take(2)):
        reader.take(5)
        parts.append("begins " + " ".join(markets[reader.take(4)] for _ in range(reader.take(2))))
    for _ in range(reader.take(2)):
        reader.take(4)
        sets = reader.take(8, signed=True)
        parts += [f"{shares(sets)} sets"] if sets else []
        for _ in range(reader.take(2)):
            parts.append(markets[reader.take(4)] + changes(reader, owners, shares))
    for _ in range(reader.take(2)):
        parts.append(f"{markets[reader.take(4)]} at {price(reader.take(2))}")
    for _ in range(reader.take(2)):
        market = markets[reader.take(4)]
        paid = [owners[reader.take(4)] for _ in range(reader.take(2))]
        parts.append(f"{market} pays {' '.join(paid)}")
    cash = changes(reader, owners, usdc)
    parts += [f"cash{cash}"] if cash else []
    for _ in range(reader.take(2)):
        parts.append(f"{owners[reader.take(4)]} withdraws {usdc(reader.take(8))}")
    return ", ".join(parts) or "nothing"


def changes(reader: Reader, owners: dict[int, str], show: Callable[[int], str]) -> str:
    """Return who has gained or lost how much."""
    found = [(reader.take(4), reader.take(8, signed=True)) for _ in range(reader.take(2))]
    return "".join(f" {owners[who]} {show(change)}" for who, change in found)


def holders_of(transcript: Transcript) -> dict[int, str]:
    """Return names by the vault's numbers."""
    names = {number: name for name, number in transcript.names.accounts.items()}
    vault = transcript.driver.venue.state.vault
    assert vault is not None
    return {
        holder.number: names[holder.account.number]
        for holder in vault.accounts[1:]
        if holder is not None
    }
