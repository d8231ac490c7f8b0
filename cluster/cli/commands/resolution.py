"""`quorumbook resolution`: proposals, attestations and disputes about how markets resolve."""

from collections.abc import Awaitable, Callable
from pathlib import Path

import click
from nacl.signing import SigningKey

from quorumbook.client import Client, Reply
from quorumbook.client.commands.resolving import Attestation, attested_terms
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.final_steps import (
    confirm_market,
    is_asking,
    yes_option,
)
from quorumbook.cluster.cli.commands.options.market_names import MARKET
from quorumbook.cluster.cli.commands.options.office_work import at_office
from quorumbook.cluster.cli.commands.options.values import PRICE
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.venue_access import read, trade
from quorumbook.cluster.runtime.local.deployment import open_deployment, read_key
from quorumbook.cluster.runtime.output.console import price
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.cluster.runtime.venue.clients import OPERATOR
from quorumbook.cluster.runtime.venue.settled_markets import for_market
from quorumbook.cluster.services.markets.life.actions import Action, Command
from quorumbook.cluster.services.markets.life.reviews import PAYS_AT_ONCE, review
from quorumbook.node.domain.identifiers import EVIDENCE_SIZE
from quorumbook.node.domain.terms import ResolutionStage


class Evidence(click.ParamType[bytes]):
    """A hash of 32 bytes in hexadecimal digits."""

    name = "hash"

    def convert(
        self,
        value: object,
        param: click.Parameter | None,
        ctx: click.Context | None,
    ) -> bytes:
        """Return the bytes; a usage error if there are not 32."""
        if isinstance(value, bytes):
            return value
        try:
            found = bytes.fromhex(str(value).strip().removeprefix("0x"))
        except ValueError:
            found = b""
        if len(found) != EVIDENCE_SIZE:
            self.fail(f"{value!r} is not {EVIDENCE_SIZE} bytes in hexadecimal", param, ctx)
        return found


evidence_option = click.option(
    "--evidence",
    type=Evidence(),
    default=bytes(EVIDENCE_SIZE),
    help="Hash of the evidence, 64 hexadecimal digits.",
)


@click.group("resolution", short_help="propose, attest, dispute and decide how markets resolve")
def command() -> None:
    """Propose or attest how closed markets resolve, dispute proposals, and decide disputes.

    Example: quorumbook resolution propose 1 1
    """


@command.command("propose", short_help="propose a result")
@click.argument("market", type=MARKET)
@click.argument("outcome", type=PRICE)
@evidence_option
@yes_option
@data_option
@prints_result
def propose(market: int, outcome: int, *, evidence: bytes, yes: bool, data: Path) -> Result:
    """Propose that MARKET resolves to the price OUTCOME of YES.

    The proposal is final if nobody disputes it in time. In an exclusive event, 1 means that MARKET
    has won the event.

    Example: quorumbook resolution propose 1 1
    """
    del yes
    _confirm_if_final(data, Command.of(lambda frames: frames.propose(market, outcome, evidence)))
    return _say(
        data,
        market,
        "proposed",
        lambda client: client.admin.propose_resolution(market, outcome, evidence),
    )


@command.command("attest", short_help="sign a result as a resolver")
@click.argument("market", type=MARKET)
@click.argument("outcome", type=PRICE)
@click.option("--by", "name", required=True, help="Name of a resolver's key.")
@click.option(
    "--round",
    "turn",
    type=click.IntRange(0, 255),
    default=0,
    show_default=True,
    help="How often the resolution of MARKET was disputed before.",
)
@evidence_option
@data_option
@prints_result
def attest(
    market: int,
    outcome: int,
    *,
    name: str,
    turn: int,
    evidence: bytes,
    data: Path,
) -> Result:
    """Sign, as a resolver, that MARKET resolves to the price OUTCOME of YES.

    When as many resolvers as the limit RESOLVER_QUORUM have signed the same outcome and evidence,
    it becomes the proposal, or decides the dispute.

    Example: quorumbook resolution attest 1 1 --by oracle
    """
    key = _resolver(data, name)
    cluster_id = bytes.fromhex(open_deployment(data).cluster_id)

    async def send(client: Client) -> Reply:
        terms = await _terms_to_attest(client, market)
        signed = Attestation(key, cluster_id, market, outcome, evidence, turn, terms=terms)
        return await client.resolving.attest(signed)

    return _say(data, market, "attested", send)


async def _terms_to_attest(client: Client, number: int) -> bytes:
    """Return the digest of a market's terms; nothing without the market."""
    queries = client.queries
    market, terms = await queries.market(number), await queries.market_terms(number)
    event = await queries.event(market.event) if market else None
    return attested_terms(market, terms, event) if market and terms and event else b""


@command.command("dispute", short_help="dispute a proposed result")
@click.argument("market", type=MARKET)
@click.option("--by", "name", help="Name of a resolver's key. Default: the operator's key.")
@evidence_option
@data_option
@prints_result
def dispute(market: int, *, name: str | None, evidence: bytes, data: Path) -> Result:
    """Dispute the proposed resolution of MARKET. It must then be decided.

    After an operator's dispute, resolvers cannot decide it.

    Example: quorumbook resolution dispute 1 --by oracle
    """
    if name is not None:
        _resolver(data, name)
    return _say(
        data,
        market,
        "disputed",
        lambda client: client.resolving.dispute(market, evidence),
        key=name or OPERATOR,
    )


@command.command("decide", short_help="decide a dispute")
@click.argument("market", type=MARKET)
@click.argument("outcome", type=PRICE)
@evidence_option
@yes_option
@data_option
@prints_result
def decide(market: int, outcome: int, *, evidence: bytes, yes: bool, data: Path) -> Result:
    """Decide the dispute about MARKET: it resolves to the price OUTCOME of YES.

    Another price than the proposed one starts a new challenge window. Otherwise the decision is
    final when the running window ends.

    Example: quorumbook resolution decide 1 0
    """
    del yes
    _confirm_if_final(data, Command.of(lambda frames: frames.decide(market, outcome, evidence)))
    return _say(
        data,
        market,
        "decided",
        lambda client: client.admin.decide_resolution(market, outcome, evidence),
    )


@command.command("show", short_help="show a proposed resolution")
@click.argument("market", type=MARKET)
@data_option
@prints_result
def show(market: int, *, data: Path) -> Result:
    """Show the proposed resolution of MARKET, its attestations, and when it is final.

    Example: quorumbook resolution show 1
    """
    found = read(data, lambda client: client.queries.resolution(market))
    if found is None or (found.stage == ResolutionStage.ATTESTING and not found.attestations):
        return Result({}, f"market {market}: no resolution is proposed, or it is final already")
    stage = ResolutionStage(found.stage).name.lower()
    evidence = found.evidence.hex()
    text = [f"market {market}: {stage} in round {found.round}"]
    if found.stage != ResolutionStage.ATTESTING:
        text.append(f"proposed: {price(found.price)}, evidence {evidence}")
    if found.stage == ResolutionStage.PROPOSED:
        text.append(f"final at {at_text(found.final_at_ns)} unless it is disputed")
    if found.held_by:
        text.append(f"only an operator can change it: key {found.held_by} has disputed or decided")
    signed = [(one.key, one.price, one.evidence.hex()) for one in found.attestations]
    rows = [(key, price(units), proof) for key, units, proof in signed]
    return Result(
        {**found._asdict(), "stage": stage, "evidence": evidence, "attestations": signed},
        *text,
        Table(("key", "price", "evidence"), rows, "attestations"),
    )


def _confirm_if_final(data: Path, command: Command) -> None:
    if is_asking():
        found = at_office(data, lambda office: review(office, Action((command,))), sends=False)
        if PAYS_AT_ONCE in found.effects:
            confirm_market(
                data, command.market, "Pay out this result now?", command.number("price")
            )


def _resolver(data: Path, name: str) -> SigningKey:
    """Return a resolver's key. If it does not exist, the error says how to create one."""
    with failures_explained():
        file = open_deployment(data).key_file(name)
        if not file.exists():
            raise DeploymentError(
                f"there is no key {name!r}; `quorumbook keys init {name}` creates one, and "
                f"`quorumbook keys grant {name} resolver` lets it attest"
            )
        return read_key(file)


def _say(
    data: Path,
    market: int,
    step: str,
    work: Callable[[Client], Awaitable[Reply]],
    *,
    key: str = OPERATOR,
) -> Result:
    index = trade(data, lambda client: for_market(client, market, work(client)), key).log_index
    return Result(
        {"market": market, "step": step, "log_index": index},
        f"market {market}: {step} as of log index {index}",
    )
