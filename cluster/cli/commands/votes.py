"""`quorumbook votes`: the commands that wait for more operators of a protected exchange."""

import sys
from functools import partial
from pathlib import Path
from typing import Final

import click

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.office_work import at_office, office_of
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.options.titles import publish_voted_rules
from quorumbook.cluster.cli.commands.reporting.currency import currency
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.resuming import (
    ends_halt,
    note_resumed,
    providers_option,
    require_agreement,
)
from quorumbook.cluster.cli.commands.upgrade_rules import await_readiness
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.replica_keys import save_replica_keys
from quorumbook.cluster.runtime.venue.roles import await_complete, protection_of
from quorumbook.cluster.runtime.venue.votes import (
    WaitingCommand,
    fields_of,
    number_in,
    waiting_commands,
)
from quorumbook.cluster.services.markets.life.actions import Action, Command
from quorumbook.cluster.services.markets.life.reviews import Review, Reviewer
from quorumbook.cluster.services.markets.life.signing import publish_start, require_still_right
from quorumbook.cluster.services.markets.life.waiting import end_signature
from quorumbook.node.domain import commands
from quorumbook.node.domain.entries import NEWEST_RULES

_STAYS: Final = "What it has halted or disputed stays so: `quorumbook todo` shows that"


@click.group("votes", short_help="show and join the votes of operators")
def command() -> None:
    """Show and join the commands that wait for more operators.

    In a protected exchange, operators vote by sending the same command. A vote waits for an hour. A
    command whose vote was counted, and that has changed nothing yet, ends with exit code 3.

    Example: quorumbook votes list
    """


@command.command("list", short_help="show the commands that wait")
@data_option
@prints_result
def list_votes(*, data: Path) -> Result:
    """Show whether the exchange is protected, and the commands that wait for votes.

    `quorumbook keys roles` shows whose keys have voted.

    Example: quorumbook votes list
    """
    protection, waiting = read(data, protection_of), read(data, partial(_waiting, data))
    status = "the exchange is not protected"
    if protection.operators:
        state = "protected" if protection.complete else "being protected"
        status = f"the exchange is {state}; {protection.operators} operators must agree"
    rows = [
        {
            "id": one.id,
            "command": one.text,
            "about": [*words.summary(currency()), *words.rules],
            "keys": [vote.key for vote in one.votes],
            "missing": one.missing,
            "expiry_ns": one.votes[0].expiry_ns,
        }
        for one, words in waiting
    ]
    # Lines and no table, which would cut a long command short.
    lines = [
        line
        for one, words in waiting
        for line in ("", *_lines(one, words.summary(currency())), f"  {_join(one)}")
    ]
    return Result(
        {"protected": protection.complete, "operators": protection.operators, "votes": rows},
        status,
        *(lines or ["no command waits for votes"]),
    )


@command.command("join", short_help="vote for a command that waits")
@click.argument("name", metavar="ID")
@click.option("--yes", is_flag=True, help="Do not ask before sending the command.")
@providers_option
@data_option
@prints_result
def join(name: str, *, yes: bool, rpc: str | None = None, data: Path) -> Result:
    """Show the waiting command ID, ask, and send it with your own key.

    Questions, answers, evidence and rules are checked against the log, and any difference is shown.
    A thief can cast votes too. Join only what you have agreed on with the other operator. A
    restored exchange is compared with its vault before a vote to end its halt. A switch to this
    release's rules has the checks of `upgrade`, and its question about the other programs, which
    --yes answers too.

    Example: quorumbook votes join 3f2a9c0d5e7b1846
    """
    waiting = read(data, partial(_waiting, data, only=name.strip().lower()))
    if not waiting:
        raise click.ClickException(
            f"no command {name} waits: it was executed, or its votes have ended; `quorumbook votes "
            "list` shows those that wait"
        )
    ((found, words),) = waiting
    if not yes:
        print_lines(*_lines(found, [*words.summary(currency()), *words.rules]), err=True)
        if not sys.stdin.isatty():
            raise click.ClickException("nobody can be asked here; check the command, and add --yes")
        require_yes("Vote for it?")
    kind, fields = found.votes[0].command, fields_of(found.votes[0].command, found.votes[0].body)
    if kind == commands.RULES_SET and number_in(fields["version"]) == NEWEST_RULES:
        with failures_explained():  # A server may have gone back since the first vote.
            await_readiness(open_deployment(data), yes=yes)
    agrees = ends_halt(found.votes[0]) and require_agreement(data, rpc)
    action = Action((Command.voted(found.votes[0]),))
    at_office(
        data, lambda office: require_still_right(office, Reviewer(office), action), sends=False
    )
    index = trade(data, lambda client: client.admin.join_vote(found.votes[0])).log_index
    if agrees:
        note_resumed(data)
    if kind == commands.MARKET_TERMS:
        market, digest = number_in(fields["market"]), fields["rules_hash"]
        if not trade(data, lambda client: publish_voted_rules(data, client, market, digest)):
            print_lines(
                f"warning: the log has the hash of market {market}'s rules, but their text is not "
                f"published. Before the market opens, run `quorumbook market terms {market} "
                "--rules TEXT` with the text that was voted for. That may need another vote",
                err=True,
            )
    for part in action.parts:
        if part.kind == commands.EVENT_TIMES:
            at_office(data, partial(publish_start, command=part))
    protects = kind in {commands.PROTECT, commands.SIGNATURES_REQUIRE}
    next_steps = read(data, partial(_finish_protection, data)) if protects else []
    return Result(
        {"id": found.id, "command": found.text, "log_index": index},
        *(["the restored exchange has every batch of the vault"] * agrees),
        f"executed at log index {index}: {found.text}",
        *(f"  {line}" for line in words.summary(currency())),
        *next_steps,
    )


@command.command("withdraw", short_help="withdraw one of your votes, or all")
@click.argument("name", metavar="[ID]", required=False)
@data_option
@prints_result
def withdraw(name: str | None, *, data: Path) -> Result:
    """Withdraw your signature of the step ID, or all your votes, so that nobody can complete them.

    The markets that a signature has halted stay so, until `quorumbook event open`.

    Example: quorumbook votes withdraw
    """
    if name:
        at_office(data, partial(end_signature, action_id=name, is_own=True))
        return Result({"id": name}, f"your signature of {name} is withdrawn. {_STAYS}")
    index = trade(data, lambda client: client.admin.withdraw_votes()).log_index
    return Result({"log_index": index}, f"no vote of this key waits, as of log index {index}")


@command.command("refuse", short_help="refuse a result or a note that another person has signed")
@click.argument("name", metavar="ID")
@data_option
@prints_result
def refuse(name: str, *, data: Path) -> Result:
    """Refuse the result or note ID, so that nobody can confirm it. `quorumbook todo` shows the ID.

    You can refuse what you could confirm, but staff cannot end an operator's vote. Its markets
    stay halted.

    Example: quorumbook votes refuse 3f2a9c0d5e7b1846
    """
    at_office(data, partial(end_signature, action_id=name, is_own=False))
    return Result({"id": name}, f"{name} is refused. {_STAYS}")


async def _waiting(
    data: Path, client: Client, only: str | None = None
) -> list[tuple[WaitingCommand, Review]]:
    """Return the commands that wait, or the one with an id, and what each is about."""
    found = await waiting_commands(client)
    with office_of(data, client, writes=False) as office:
        reviewer = Reviewer(office)
        return [
            (waiting, await reviewer.review(Action((Command.voted(waiting.votes[0]),))))
            for waiting in found
            if only in {None, waiting.id}
        ]


async def _finish_protection(data: Path, client: Client) -> list[str]:
    """Do what `quorumbook protect` does after its votes, and return what is left to do."""
    await await_complete(client)
    await save_replica_keys(client, data)
    if (await client.queries.signing()).required:
        return [f"every command must be signed. Copy {data} into the safe now"]
    return ["commands are not signed yet: `quorumbook protect --signed-commands` is the next vote"]


def _lines(waiting: WaitingCommand, words: list[str]) -> list[str]:
    keys = ", ".join(str(vote.key) for vote in waiting.votes)
    until = at_text(waiting.votes[0].expiry_ns)
    voters = f"voted by key {keys}; needs {waiting.missing} more until {until}"
    return [waiting.text, *(f"  {line}" for line in (*words, voters))]


def _join(waiting: WaitingCommand) -> str:
    return f"quorumbook votes join {waiting.id}"
