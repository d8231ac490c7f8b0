"""`quorumbook settlement rotate`: replaces the keys that sign batches.

Settlement continues meanwhile.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import click
import msgspec

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.settler_options import config_option
from quorumbook.cluster.cli.commands.settlement.vault_options import signer_option
from quorumbook.cluster.cli.commands.venue_access import trade_each
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.runtime.output.error_hints import advised_refusal
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import chain_time
from quorumbook.cluster.services.settlement.procedures.settler_chain import answering, payer
from quorumbook.config import SettlerConfig, load_settler
from quorumbook.node.domain.identifiers import PUBLIC_KEY_SIZE
from quorumbook.node.domain.terms import Role

if TYPE_CHECKING:
    from quorumbook.cluster.services.settlement.procedures.rotation import RotationStatus

_gas_option = click.option(
    "--gas", type=click.IntRange(min=21_000), help="Gas limit. Default: an estimate."
)
_proposal = click.argument("proposal", type=click.Path(dir_okay=False, path_type=Path))


@click.group("rotate", short_help="replace the vault's signers")
def rotate() -> None:
    """Replace the vault's signers, while batches continue.

    Run the commands in this order: prepare, sign and announce (each operator), propose, and after a
    day of delay finish. The guardian may veto the new keys in between, and version 3 of the vault
    needs `guardian approve`. See "Rotating keys" in docs/operate/settlement.md.

    Example: quorumbook settlement rotate status --config settler.toml
    """


@rotate.command("prepare", short_help="write a proposal of new signers")
@_proposal
@click.option(
    "--signer",
    "signers",
    multiple=True,
    required=True,
    help="Address of a new signing key. Repeat it for each replica, also for keys that stay.",
)
@click.option(
    "--threshold", type=int, help="How many replicas must sign a batch. Default: a majority."
)
@click.option(
    "--by-guardian",
    is_flag=True,
    help="For stolen keys: only the guardian can send this proposal, and nobody can replace it. "
    "Version 3 of the vault takes no batch while it waits.",
)
@click.option(
    "--days",
    type=click.IntRange(2, 365),
    default=7,
    show_default=True,
    help="How long the proposal is valid. Version 1 of the vault accepts it for ever.",
)
@config_option
@prints_result
def prepare(
    *,
    proposal: Path,
    signers: tuple[str, ...],
    threshold: int | None,
    by_guardian: bool,
    days: int,
    file: Path,
) -> Result:
    """Write a PROPOSAL of new signers, for every operator to check and sign.

    This changes nothing on the chain.

    Example: quorumbook settlement rotate prepare keys.json --signer 0x... --config settler.toml
    """
    from quorumbook.cluster.services.settlement.procedures import rotation
    from quorumbook.cluster.services.settlement.procedures.multisig_message import write_message

    with _explained():
        chain = load_settler(file).chain
        made = rotation.prepare(
            answering(chain), chain.vault, signers, threshold, by_guardian=by_guardian, days=days
        )
        write_message(proposal, made)
    return Result(
        msgspec.structs.asdict(made),
        f"{proposal}: rotation {made.number}, {made.threshold} of {len(signers)} sign",
    )


@rotate.command("sign")
@_proposal
@signer_option
@prints_result
def sign(*, proposal: Path, where: str) -> Result:
    """Sign a PROPOSAL with a current key or a new one. This needs no network.

    Before you sign, compare its addresses with those that the other operators have told you.

    Example: quorumbook settlement rotate sign keys.json --signer-key file:signer.key
    """
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message
    from quorumbook.cluster.services.settlement.procedures.rotation import Proposal
    from quorumbook.cluster.services.settlement.signers.key_signers import private_key

    with _explained():
        found = read_message(proposal, Proposal)
        signature = found.sign(private_key(where))
    rows = [(one,) for one in found.signers]
    return Result(
        {"signature": signature},
        Table(("signer",), rows, f"{found.threshold} of these would sign for {found.vault}"),
        signature,
    )


@rotate.command("announce", short_help="tell a settler to expect a proposal")
@_proposal
@config_option
@prints_result
def announce(*, proposal: Path, file: Path) -> Result:
    """Tell a settler to expect a PROPOSAL. It raises an alarm for every other one.

    Run this on each settler's machine, as the user that runs the settler. It needs no network and
    no restart. Announce only a proposal whose addresses you have compared.

    Example: quorumbook settlement rotate announce keys.json --config settler.toml
    """
    from quorumbook.cluster.services.settlement.procedures import rotation
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message

    with _explained():
        config, found = load_settler(file), read_message(proposal, rotation.Proposal)
        rotation.announce(config, found)
    rows = [(one,) for one in found.signers]
    return Result(
        {"digest": found.digest.hex(), "file": config.announcements},
        Table(("signer",), rows, f"rotation {found.number} raises no alarm at this settler"),
    )


@rotate.command("propose", short_help="send a signed proposal to the vault")
@_proposal
@click.option(
    "--signature",
    "signatures",
    multiple=True,
    required=True,
    help="A signature that `sign` printed. Repeat it for each one.",
)
@click.option(
    "--grant",
    multiple=True,
    help="Public key of a new replica at the venue: 64 hexadecimal digits, or its key file.",
)
@_gas_option
@config_option
@data_option
@prints_result
def propose(
    *,
    proposal: Path,
    signatures: tuple[str, ...],
    grant: tuple[str, ...],
    gas: int | None,
    file: Path,
    data: Path,
) -> Result:
    """Send a PROPOSAL to the vault, with the signatures of a quorum and of every new key.

    `--grant` then gives a new replica its role at the venue, so that its settler can run before its
    key signs.

    Example: quorumbook settlement rotate propose keys.json --signature 0x... --config settler.toml
    """
    from quorumbook.cluster.services.settlement.procedures import rotation
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message

    with _explained():
        config = load_settler(file)
        newcomers = [_public_key(one) for one in grant]
        found = read_message(proposal, rotation.Proposal)
        rotation.propose(answering(config.chain), found, signatures, payer(config), gas)
    trade_each(data, (partial(_grant, key) for key in newcomers))
    return _standing(config)


@rotate.command("status")
@config_option
@prints_result
def status(*, file: Path) -> Result:
    """Show the pending keys, and from when they can be installed.

    Example: quorumbook settlement rotate status --config settler.toml
    """
    with _explained():
        return _standing(load_settler(file))


@rotate.command("finish")
@click.option(
    "--revoke",
    multiple=True,
    help="Public key at the venue of a replica that leaves, as in --grant.",
)
@click.option("--now", is_flag=True, help="On a development chain: skip the day of delay.")
@_gas_option
@config_option
@data_option
@prints_result
def finish(
    *,
    revoke: tuple[str, ...],
    now: bool,
    gas: int | None,
    file: Path,
    data: Path,
) -> Result:
    """Install the new keys once their delay is over.

    On a development chain, this also gives the guardian's consent that version 3 needs.

    `--revoke` then removes a replica's role at the venue. Do not remove it earlier: until now the
    replica signs batches.

    Example: quorumbook settlement rotate finish --config settler.toml
    """
    from quorumbook.cluster.services.settlement.procedures import rotation

    with _explained():
        config = load_settler(file)
        leaving = [_public_key(one) for one in revoke]
        place = answering(config.chain), config.chain.vault
        rotation.finish(*place, payer(config), now=now, gas=gas)
    trade_each(data, (partial(_revoke, key) for key in leaving))
    return _standing(config)


def _standing(config: SettlerConfig) -> Result:
    from quorumbook.cluster.services.settlement.procedures import rotation

    with _explained():
        standing = rotation.read_status(answering(config.chain), config.chain.vault)
    return Result(standing._asdict(), *pending_keys(standing))


def pending_keys(standing: RotationStatus) -> list[str | Table]:
    """Return the text that names the keys waiting to be installed."""
    if standing.ready_at == 0:
        return ["no new keys are waiting to be installed"]
    when = chain_time(standing.ready_at)
    rows = [(one,) for one in standing.signers]
    text: list[str | Table] = [
        Table(("signer",), rows, f"rotation {standing.proposed}, can be installed from {when}"),
        f"{standing.threshold} of them will sign; the guardian may veto them until then",
    ]
    if standing.needs_consent:
        text.append("they need the guardian's consent: `quorumbook settlement guardian approve`")
    if standing.stops_batches:
        text.append("the guardian has proposed them: no batch settles until they are installed")
    return text


async def _grant(key: bytes, client: Client) -> None:
    await client.admin.grant_key(Role.REPLICA, key)


async def _revoke(key: bytes, client: Client) -> None:
    await client.admin.revoke_key(key)


def _public_key(text: str) -> bytes:
    """Return a settler's public key, given as digits or as the path of its key file."""
    if Path(text).exists():
        return bytes(read_key(Path(text)).verify_key)
    try:
        key = bytes.fromhex(text)
    except ValueError:
        key = b""
    if len(key) != PUBLIC_KEY_SIZE:
        raise DeploymentError(f"{text} is neither a key file nor 64 hexadecimal digits")
    return key


@contextmanager
def _explained() -> Iterator[None]:
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError, RefusedError
    from quorumbook.cluster.services.settlement.procedures.multisig_message import MessageFileError
    from quorumbook.cluster.services.settlement.signers.signers import SignerError
    from quorumbook.contracts.deploy import FAILURES

    with failures_explained(ChainError, MessageFileError, SignerError, *FAILURES):
        try:
            yield
        except RefusedError as error:
            raise DeploymentError(advised_refusal(error.name)) from error
