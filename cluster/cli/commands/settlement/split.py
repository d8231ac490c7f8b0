"""What helps if a batch is too large for a transaction: `settlement payouts` and `split`."""

import asyncio
from pathlib import Path
from typing import TYPE_CHECKING, Final

import click
import msgspec

from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result
from quorumbook.cluster.cli.commands.settlement.settler_options import (
    config_option,
    opened_by_settler,
    with_chain,
)
from quorumbook.cluster.cli.commands.settlement.signed_files import (
    file_errors_explained,
    series_signature_options,
    sign_file,
)
from quorumbook.cluster.cli.commands.settlement.vault_options import signer_option
from quorumbook.config import load_settler

if TYPE_CHECKING:
    from quorumbook.cluster.runtime.chain.payload import Payout
    from quorumbook.cluster.runtime.chain.vault_chain import Chain, VaultSettings
    from quorumbook.cluster.services.settlement.settler.venue_client import VenueClient

_PART_GAS: Final = 8_000_000
"""A quarter of what Arbitrum allows for a transaction."""
_NOT_NEEDED: Final = "not needed: with version 3 of the vault, every batch fits into a transaction"
_parts = click.argument("parts", type=click.Path(dir_okay=False, path_type=Path))


def _root_vault(file: Path) -> VaultSettings | None:
    """Return a settler's vault if it stores a root, and so has no parts. The node is not asked."""
    from quorumbook.cluster.runtime.chain.vault_chain import ChainError
    from quorumbook.cluster.services.settlement.settler.running import open_chain
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    async def ask() -> VaultSettings:
        chain = open_chain(load_settler(file))
        try:
            return await chain.terms()
        finally:
            await chain.close()

    with failures_explained(ChainError, SignerError):
        terms = asyncio.run(ask())
    return terms if terms.contract.has_root else None


@click.command("payouts", short_help="make a batch smaller by its payouts")
@config_option
@prints_result
def payouts(*, file: Path) -> Result:
    """Pay out the positions of the next batch now, each with a transaction of its own.

    The batch then needs less gas. Use it if the batch is too large for a transaction; its owners
    get the same.

    Example: quorumbook settlement payouts --config settler.toml
    """

    async def work(chain: Chain, exchange: VenueClient) -> tuple[Payout, ...]:
        from quorumbook.cluster.services.settlement.old_vaults import splitting

        return await splitting.payouts_of_next(chain, exchange)

    if _root_vault(file):
        return Result({"paid": 0}, _NOT_NEEDED)
    with file_errors_explained():
        found = with_chain(file, work)
    with opened_by_settler(file) as own:
        from quorumbook.cluster.services.settlement.old_vaults import splitting

        paid = splitting.pay_out(own, found)
    return Result({"paid": paid}, f"{paid} positions of the next batch are paid out")


@click.group("split", short_help="settle a batch in parts")
def split() -> None:
    """Settle a batch in parts, if it needs more gas than a transaction may have.

    Run the commands in this order: prepare and sign (each operator), send. Settlers then send the
    batch itself. Version 1 of the vault cannot do this, and version 3 does not need it. See "A
    batch that is too large" in docs/operate/old-vaults.md.

    Example: quorumbook settlement split prepare parts.json --config settler.toml
    """


@split.command("prepare", short_help="write the parts of the next batch")
@_parts
@click.option(
    "--gas",
    type=click.IntRange(min=1_000_000),
    default=_PART_GAS,
    show_default=True,
    help="Most gas for a part. What cannot be divided may need more.",
)
@config_option
@prints_result
def prepare(*, parts: Path, gas: int, file: Path) -> Result:
    """Write the PARTS of the next batch to a file. This changes nothing on the chain.

    Each operator runs this with the settler's own node, and gets the same file. If some parts have
    settled and the next one is too large, run it again with less --gas: it divides the rest.

    Example: quorumbook settlement split prepare parts.json --config settler.toml
    """
    from quorumbook.cluster.services.settlement.old_vaults.splitting import Split

    async def work(chain: Chain, exchange: VenueClient) -> Split:
        from quorumbook.cluster.services.settlement.old_vaults import splitting

        return await splitting.prepare(chain, exchange, gas)

    from quorumbook.cluster.services.settlement.procedures.multisig_message import write_message

    terms = _root_vault(file)
    with file_errors_explained():
        if terms:  # A file without parts, which `sign` and `send` take.
            made = Split(terms.chain_id, f"0x{terms.vault.hex()}", 0, "0x", "0x", ())
        else:
            made = with_chain(file, work)
        write_message(parts, made)
    if terms:
        return Result(msgspec.structs.asdict(made), _NOT_NEEDED)
    return Result(
        msgspec.structs.asdict(made),
        f"{parts}: batch {made.sequence}, parts: {len(made.payloads)}",
        f"digest of the last part: {made.messages[-1].digest.hex()}",
    )


@split.command("sign", short_help="sign the parts")
@_parts
@signer_option
@prints_result
def sign(*, parts: Path, where: str) -> Result:
    """Sign the PARTS that you have prepared, with a replica's key. This needs no network.

    Example: quorumbook settlement split sign parts.json --signer-key file:signer.key
    """
    from quorumbook.cluster.services.settlement.old_vaults.splitting import Split

    signature = sign_file(parts, Split, where)
    return Result({"signature": signature}, signature)


@split.command("send", short_help="send the signed parts")
@_parts
@series_signature_options
@config_option
@prints_result
def send(*, parts: Path, signatures: tuple[str, ...], file: Path) -> Result:
    """Send the PARTS that have not settled yet, one after the other.

    Repeat it after a failure: no part settles twice.

    Example: quorumbook settlement split send parts.json --signature 0x... --config settler.toml
    """
    from quorumbook.cluster.services.settlement.old_vaults import splitting
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message

    if _root_vault(file):
        return Result({"sent": 0}, _NOT_NEEDED)
    with file_errors_explained(), opened_by_settler(file) as own:
        found = read_message(parts, splitting.Split)
        sent = splitting.send(own, found, signatures)
    return Result(
        {"sent": sent},
        f"parts sent: {sent}; all have settled, and settlers send batch {found.sequence} itself",
    )
