"""`quorumbook settlement prices`: brings the final prices of markets to a frozen vault."""

from functools import partial
from pathlib import Path

import click
import msgspec

from quorumbook.client import Client
from quorumbook.cluster.cli.commands.options.values import NUMBER, PRICE
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.long_reads import rebuilding
from quorumbook.cluster.cli.commands.settlement.parlay_prices import ParlayPrices
from quorumbook.cluster.cli.commands.settlement.vault_options import (
    Access,
    access_options,
    place_options,
    prices_by_market,
    signer_option,
)
from quorumbook.cluster.cli.commands.venue_access import read
from quorumbook.cluster.runtime.output.console import price
from quorumbook.cluster.runtime.output.market_table import RESOLVED
from quorumbook.cluster.runtime.output.times import chain_time

_file = click.argument("file", type=click.Path(dir_okay=False, path_type=Path))


@click.group("prices", short_help="settle the markets of a frozen vault")
def prices() -> None:
    """Settle the open markets of a frozen vault, with their true results.

    Run the commands in this order: prepare, sign (each operator), settle.

    Example: quorumbook settlement prices prepare prices.json
    """


@prices.command("prepare", short_help="write the missing prices to a file")
@_file
@click.option(
    "--price",
    "named",
    type=(NUMBER, PRICE),
    multiple=True,
    help="A market and the final price of YES. Use it if the venue cannot be reached.",
)
@place_options
@prints_result
def prepare(*, file: Path, named: tuple[tuple[int, int], ...], access: Access) -> Result:
    """Write the prices that the vault lacks to FILE, for every operator to check and sign.

    The prices of all resolved markets come from the venue, unless you give them with --price.
    Those of parlays follow from their legs.
    More than 500 go into further files, such as prices-2.json. Sign and settle each of them.

    Example: quorumbook settlement prices prepare prices.json --price 17 1 --price 23 0
    """
    from quorumbook.cluster.services.settlement.procedures import final_prices
    from quorumbook.cluster.services.settlement.procedures.multisig_message import (
        MessageFileError,
        write_message,
    )

    known = prices_by_market(named) or read(access.data, _resolved)
    parlays = ParlayPrices(access.data, known)
    with failures_explained(MessageFileError), access.open_reader() as vault, rebuilding() as show:
        derive = partial(parlays.derive, vault)
        parts = final_prices.split(final_prices.prepare(vault, known, show, derive))
        further = [file.with_stem(f"{file.stem}-{number + 1}") for number in range(1, len(parts))]
        lines = []
        for path, part in zip([file, *further], parts, strict=True):
            write_message(path, part)
            lines.append(f"{path}: prices of {len(part.prices)} markets")
    record = msgspec.structs.asdict(parts[0])
    if further:
        record["further_files"] = [str(path) for path in further]
    return Result(record | parlays.left, *lines)


@prices.command("sign", short_help="sign prices")
@_file
@signer_option
@prints_result
def sign(*, file: Path, where: str) -> Result:
    """Sign the prices in FILE with a replica's key. This needs no network.

    Before you sign, compare the prices with the rules of the markets.

    Example: quorumbook settlement prices sign prices.json --signer-key file:signer.key
    """
    from quorumbook.cluster.services.settlement.procedures.final_prices import Prices
    from quorumbook.cluster.services.settlement.procedures.multisig_message import (
        MessageFileError,
        read_message,
    )
    from quorumbook.cluster.services.settlement.signers.key_signers import private_key
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    with failures_explained(MessageFileError, SignerError):
        found = read_message(file, Prices)
        signature = found.sign(private_key(where))
    rows = [(market, price(units)) for market, units in found.prices]
    return Result(
        {"signature": signature},
        Table(("market", "price"), rows, f"final prices for {found.vault}"),
        signature,
    )


@prices.command("settle", short_help="send signed prices to the vault")
@_file
@click.option(
    "--signature",
    "signatures",
    multiple=True,
    help="A signature that `sign` printed. Repeat it for each one.",
)
@access_options
@prints_result
def settle(*, file: Path, signatures: tuple[str, ...], access: Access) -> Result:
    """Send the prices in FILE to the vault, with the signatures of a quorum. They become final.

    Versions 2 and 3 of the vault wait three days first: then run the command again, without
    signatures. From then on, an owner's `redeem` or `escape` also makes them final.

    Example: quorumbook settlement prices settle prices.json --signature 0x... --signature 0x...
    """
    from quorumbook.cluster.services.settlement.procedures import final_prices
    from quorumbook.cluster.services.settlement.procedures.multisig_message import (
        MessageFileError,
        read_message,
    )

    with failures_explained(MessageFileError), access.opened() as own, rebuilding() as show:
        found = read_message(file, final_prices.Prices)
        ready_at = final_prices.settle(own, found, signatures, show)
        can_expire = not own.has_fallback_prices
        kept = {} if ready_at else final_prices.overruled(own, found)
    if ready_at:
        when = chain_time(ready_at)
        record = {"settled": [], "ready_at": ready_at}
        advice = f"proposed; run this command again from {when} on, to make them final"
        if not can_expire:
            return Result(record, advice)
        return Result(record, advice, "in this older vault, they are lost after their deadline")
    settled = [market for market, _ in found.prices if market not in kept]
    return Result(
        {"settled": settled} | ({"settled_before": list(kept)} if kept else {}),
        f"{len(settled)} markets are settled",
        *(f"market {one} was settled before, and keeps {price(kept[one])}" for one in kept),
    )


async def _resolved(client: Client) -> dict[int, int]:
    """Return the price of each market that the venue has resolved."""
    markets = await client.queries.markets()
    return {one.number: one.price for one in markets if one.state in RESOLVED}
