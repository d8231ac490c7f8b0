"""Checks a public file and the files that it names, without a network, a key or a variable."""

from collections.abc import Mapping
from pathlib import Path

from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.proposing import markets_beside
from quorumbook.cluster.operations.launch.settings import markets_of, needs_of
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    Mistake,
    located,
    mistakes_error,
    parse_exchange,
)
from quorumbook.cluster.operations.public_file.file_checks import errors_of, warnings_of
from quorumbook.cluster.operations.public_file.named_files import (
    mistakes_in_files,
    read_named_files,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.venue.real_markets import NEEDS_CLOSING
from quorumbook.cluster.services.markets.sports.parlay_settings import NO_ODDS
from quorumbook.config.text_files import TextFileError, parse_toml


def check_new_file(path: Path, text: str) -> list[str]:
    """Return the warnings about a new exchange. Raises DeploymentError with all its mistakes."""
    file = parse_exchange(text, str(path))
    files = read_named_files(path.parent, file, {})
    mistakes = [*errors_of(file), *mistakes_in_files(file, files), *of_markets(path, text, file)]
    if not file.vault.address and file.has_real_money:
        mistakes += _omitted_delay(text)
        mistakes = mistakes or _omitted_closing(path, text, file)
    if mistakes:
        raise mistakes_error(text, str(path), mistakes)
    return located(text, str(path), list(warnings_of(file)))


def check_running_file(path: Path, text: str, files: Mapping[str, bytes]) -> list[str]:
    """Do the same for a restore or a replacement, which no earlier unsafe choice may prevent."""
    file = parse_exchange(text, str(path))
    if mistakes := list(mistakes_in_files(file, files)):
        raise mistakes_error(text, str(path), mistakes)
    return located(text, str(path), [*errors_of(file), *warnings_of(file)])


def of_markets(path: Path, text: str, file: ExchangeFile) -> list[Mistake]:
    """Return the mistakes in the markets file that a public file names."""
    if file.vault.address:  # Its markets run already, and some may have closed.
        return []
    try:
        proposal = Proposal("", "", text, markets_beside(path, file, None), b"", b"", "", "")
        has_legs = offers_legs(proposal)
    except (DeploymentError, OSError, TextFileError) as error:
        return [("markets", reason_of(error))]
    return (
        [("parlays", f"{NO_ODDS} in the file `markets`")] if file.parlays and not has_legs else []
    )


def _omitted_delay(text: str) -> list[Mistake]:
    """Return the mistake of leaving a permanent term to the default, which old files rely on."""
    if "withdrawal_delay" in parse_toml(text)["vault"]:
        return []
    reason = (
        "it is permanent, and the guardian is sure of only half of it to stop a theft. "
        'Write "20m", or more if your guardian needs over ten minutes'
    )
    return [("vault.withdrawal_delay", reason)]


def _omitted_closing(path: Path, text: str, file: ExchangeFile) -> list[Mistake]:
    """Return the first market without a closing time, for a file that has no other mistakes."""
    proposal = Proposal("", "", text, markets_beside(path, file, None), b"", b"", "", "")
    events = markets.events if (markets := markets_of(proposal)) else ()
    return [
        ("markets", f"{market.title!r}: {NEEDS_CLOSING}")
        for event in events
        for market in event.markets
        if "closes" in market.omitted
    ][:1]


def offers_legs(proposal: Proposal) -> bool:
    """Return whether its markets can be legs of parlays. Raises DeploymentError for a mistake."""
    needs_of(proposal)
    return (markets := markets_of(proposal)) is not None and markets.has_legs
