"""What `launch`, `join` and `approve` share: their options, their questions and their waiting."""

import os
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click

from quorumbook.cluster.cli.commands.options.backup_options import backup_failures_explained
from quorumbook.cluster.cli.commands.options.questions import ask_hidden, ask_text
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result
from quorumbook.cluster.operations.launch.people import Operator, Person
from quorumbook.cluster.operations.launch.waiting import Waits
from quorumbook.cluster.runtime.local.passphrases import ask_passphrase
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError, wants_json
from quorumbook.config.text_files import TextFileError

if TYPE_CHECKING:
    from quorumbook.cluster.operations.launch.messages import Agreement

_PAUSE_SECONDS: Final = 2.0
safe_option: Final = click.option(
    "--safe",
    type=click.Path(exists=True, path_type=Path),
    help="After a loss: the newest file from your safe.",
)
fingerprint_option: Final = click.option(
    "--fingerprint", help="What the administrators have read out. Default: ask for it."
)
older_settings_option: Final = click.option(
    "--allow-older-settings",
    is_flag=True,
    help="Go on if the bucket cannot be searched for applied settings, or has newer ones that too "
    "few have signed. That may undo a change.",
)


def ask_invitation() -> str:
    """Return the invitation that the person pastes."""
    return ask_text("Paste your invitation:", "give it as an argument")


def person_here(safe: Path | None) -> Person:
    """Return the person at this terminal. New files for the safe go into the home folder."""
    from quorumbook.cluster.operations.releases.installed import require_release

    is_new = safe is None or safe.is_dir()
    return Person(
        os.environ,
        lambda line: print_lines(line, err=True),
        cache(lambda: ask_passphrase("the file for your safe", is_new=is_new)),
        Path.home(),
        safe,
        require_release,
        _ask_for,
    )


def _ask_for(name: str, meaning: str) -> None:
    """Ask for a missing variable. Unlike `export`, that leaves no secret in the shell's history."""
    if name in os.environ or not sys.stdin.isatty():
        return
    if value := ask_hidden(f"{name}, {meaning}", default="").strip():
        os.environ[name] = value


@contextmanager
def mistakes_listed() -> Iterator[None]:
    """Explain failures, and give each mistake of a public file a line of its own."""
    from quorumbook.cluster.operations.public_file.exchange_file import MistakesError

    with failures_explained(TextFileError):
        try:
            yield
        except MistakesError as error:
            if len(error.lines) == 1 or wants_json():
                raise
            print_lines(*(f"error: {line}" for line in error.lines), err=True)
            raise DeploymentError(f"the file has {len(error.lines)} mistakes") from None


def operator_here(
    data: Path, safe: Path | None, fingerprint: str | None, *, allows_older: bool = False
) -> Operator:
    """Return the operator at this terminal."""

    def ask(_: str) -> str:
        return ask_text("To sign all of the above, type their fingerprint:", "add --fingerprint")

    heard = ask if fingerprint is None else lambda _: fingerprint
    return Operator(data, person_here(safe), heard, allows_older)


def follow(procedure: Waits[Agreement]) -> Agreement:
    """Run a procedure to its end, and say what it waits for whenever that changes."""
    shown = ""
    with backup_failures_explained(), mistakes_listed(), closing(procedure):
        while True:
            try:
                awaited = next(procedure)
            except StopIteration as end:
                agreement: Agreement = end.value
                return agreement
            if awaited != shown:
                print_lines(f"waiting for {awaited}", err=True)
            shown = awaited
            time.sleep(_PAUSE_SECONDS)


def operators_result(agreement: Agreement, left: Mapping[str, str] | None = None) -> Result:
    """Return what an operator must know at the end. Only the leader knows what is `left`."""
    from quorumbook.cluster.operations.launch.changes.plan_text import tasks_of

    proposal, change = agreement.proposal, agreement.proposal.change
    has_more = left is None and change is not None and bool(change.may_rotate or tasks_of(proposal))
    rest = f" on the servers. The command of {proposal.first_operator} names what is left"
    lines = [
        f"{proposal.title} is done" + rest * has_more,
        f"vault: {agreement.vault}, deployed in block {agreement.vault_block}",
        f"backups: {proposal.store}",
    ]
    wallets = {name: one for name, one in agreement.keys.items() if name.endswith("-wallet")}
    lines += [f"{name}: {address}" for name, address in sorted(wallets.items())]
    added = change.new_programs if change else []
    funds = {"claimer": "0.01 ETH", "payer": "ETH and USDC", "maker": "a deposit"}
    lines += [f"{name}-wallet is empty, and needs {funds[name]}" for name in funds if name in added]
    if proposal.restore and not proposal.is_move:
        lines.append(
            "A restored exchange is halted. Repeat lost revocations, stops and disputes. Then "
            f"{proposal.signatures_needed} of the operators run `quorumbook pause none`"
        )
    lines += [
        f"an earlier change is unfinished: {name}: {text}" for name, text in (left or {}).items()
    ]
    vault = {"vault": agreement.vault, "block": agreement.vault_block}
    return Result({**vault, "backups": proposal.store, "wallets": wallets}, *lines)
