"""The commands of `quorumbook settlement` that set things up: chains, keys, signers, the vault."""

import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

import click

from quorumbook.cluster.cli.commands.options.durations import Seconds
from quorumbook.cluster.cli.commands.options.key_options import wallet_option
from quorumbook.cluster.cli.commands.options.questions import require_yes
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.output_options import json_option
from quorumbook.cluster.cli.commands.reporting.result import Result, Table, prints_result
from quorumbook.cluster.cli.commands.settlement.vault_options import signer_option
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST
from quorumbook.cluster.runtime.output.console import print_json, print_lines
from quorumbook.contracts.artefacts import DEFAULT_VERSION

if TYPE_CHECKING:
    from quorumbook.contracts.deploy import Deployed, Finding, Terms

_MICRO = 1_000_000


@click.command("devchain", short_help="run a development chain")
@click.option(
    "--port",
    type=click.IntRange(0, 65_535),
    default=8545,
    show_default=True,
    help="Port on 127.0.0.1.",
)
@click.option(
    "--block-ms",
    type=click.IntRange(0),
    default=250,
    show_default=True,
    help="Time between blocks; with 0, only evm_mine makes one.",
)
@click.option(
    "--safe",
    type=click.IntRange(0),
    default=4,
    show_default=True,
    help="Blocks after which a block counts as safe.",
)
@click.option(
    "--finalized",
    type=click.IntRange(0),
    default=8,
    show_default=True,
    help="Blocks after which a block is final.",
)
@click.option(
    "--keep",
    type=click.Path(dir_okay=False, path_type=Path),
    help="File for the chain's transactions. The next start executes them again.",
)
@json_option
def devchain(
    *, port: int, block_ms: int, safe: int, finalized: int, keep: Path | None, as_json: bool
) -> None:
    """Run a development chain in memory on this machine, until it is stopped.

    Example: quorumbook settlement devchain --port 8545
    """
    from quorumbook.contracts.devchain.accounts import CHAIN_ID, MNEMONIC
    from quorumbook.contracts.devchain.methods import Depths
    from quorumbook.contracts.devchain.server import Settings, run

    def tell(address: str) -> None:
        if as_json:
            print_json({"rpc": address, "chain_id": CHAIN_ID, "mnemonic": MNEMONIC})
        else:
            print_lines(
                f"chain {CHAIN_ID} at {address}; accounts with ETH: those of the mnemonic "
                f"'{MNEMONIC}'"
            )

    run(Settings(port, CHAIN_ID, block_ms, Depths(safe, finalized), keep), tell)


@click.command("anvil", short_help="run anvil with a chain that survives restarts")
@click.option(
    "--port",
    type=click.IntRange(1, 65_535),
    default=8545,
    show_default=True,
    help="Port on 127.0.0.1.",
)
@click.option(
    "--keep",
    type=click.Path(dir_okay=False, path_type=Path),
    required=True,
    help="File for the chain's state. The next start continues from it.",
)
@json_option
def anvil(*, port: int, keep: Path, as_json: bool) -> None:
    """Run anvil, if it is installed, with a chain that survives restarts.

    Example: quorumbook settlement anvil --port 8545 --keep state.json
    """
    from quorumbook.contracts.anvil import AnvilError, kept_command

    with failures_explained(AnvilError):
        words = kept_command(port, keep)
    address = f"http://{LOCAL_HOST}:{port}"
    if as_json:
        print_json({"rpc": address})
    else:
        print_lines(f"anvil at {address}")
    os.execv(words[0], words)  # noqa: S606 - so that stopping this process stops anvil


@click.command("key", short_help="create a wallet key")
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@prints_result
def key(file: Path) -> Result:
    """Create a wallet key in the new file FILE, readable only by you, and print its address.

    A replica needs one key to sign batches, and another one that pays the gas for sending them.

    Example: quorumbook settlement key /etc/quorumbook/signer.key
    """
    from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner, make_key

    with failures_explained(FileExistsError, FileNotFoundError):
        signer = KeySigner(make_key(file))
    address = "0x" + signer.address.hex()
    return Result({"file": str(file), "address": address}, f"{file}: {address}")


@click.command("signer", short_help="run a signer for a replica's key")
@click.option(
    "--socket",
    type=click.Path(path_type=Path),
    required=True,
    help="Path of the Unix socket to create.",
)
@signer_option
@click.option(
    "--record",
    type=click.Path(dir_okay=False, path_type=Path),
    required=True,
    help="Database of the signed batches. Keep it as long as the key.",
)
@json_option
def signer(*, socket: Path, where: str, record: Path, as_json: bool) -> None:
    """Hold a replica's key and sign batches for the settlers that can open SOCKET.

    It never signs two different batches with the same sequence number, nor a batch that does not
    follow the one signed before it.

    Example: quorumbook settlement signer --socket s --signer-key file:signer.key --record signed.db
    """
    import asyncio
    from contextlib import closing

    from quorumbook.cluster.runtime.service.logs import log_to_output
    from quorumbook.cluster.services.settlement.signers.key_signers import private_key
    from quorumbook.cluster.services.settlement.signers.signer_server import (
        SignedBatches,
        SignerServer,
    )
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    log_to_output(as_json=as_json)
    with failures_explained(SignerError):
        key = private_key(where)
        with closing(SignedBatches(record)) as signed:
            asyncio.run(SignerServer(key, signed).serve(socket))


@click.command("deploy", short_help="deploy or check a vault")
@click.option(
    "--rpc",
    default="http://127.0.0.1:8545",
    envvar="QUORUMBOOK_RPC",
    help="URLs of chain providers, with spaces between them. Put URLs with API keys in "
    "QUORUMBOOK_RPC.",
)
@wallet_option(
    help="File with the key that pays the gas. On a development chain, its first account pays.",
)
@click.option(
    "--signer",
    "signers",
    multiple=True,
    required=True,
    help="Address of a replica's signing key. Repeat it for each replica.",
)
@click.option(
    "--threshold", type=int, help="How many replicas must sign a batch. Default: a majority."
)
@click.option(
    "--guardian",
    required=True,
    help="Address that may pause payments, return withdrawals and veto new keys.",
)
@click.option("--fee-owner", required=True, help="Address that receives the venue's fees.")
@click.option("--usdc", help="Address of USDC on this chain. A development chain gets its own.")
@click.option("--check", "existing", help="Do not deploy: check the vault at this address.")
@click.option(
    "--block",
    type=click.IntRange(0),
    default=0,
    help="With --check: the block in which it was deployed.",
)
@click.option(
    "--least-amount",
    type=click.IntRange(1),
    default=1,
    show_default=True,
    help="Smallest deposit, in USDC. Before version 3, an exit needs this balance, too.",
)
@click.option(
    "--least-cap",
    type=click.IntRange(1),
    default=10_000,
    show_default=True,
    help="Amount that can always be withdrawn within a day, in USDC.",
)
@click.option(
    "--vault-version",
    type=click.IntRange(1, 3),
    help="With --check: the version that the contract must have. By default, any is accepted.",
)
@click.option(
    "--withdrawal-delay",
    type=Seconds(),
    default=600,
    show_default=True,
    help="Seconds that a withdrawal waits, so that the guardian can stop a theft. "
    "Less than 600 is only for a development chain.",
)
@click.option(
    "--explorer",
    type=click.Path(file_okay=False, path_type=Path),
    help="Also write into this folder what a block explorer needs to verify both contracts.",
)
@json_option
def deploy(  # noqa: PLR0913 - each option is an argument
    *,
    rpc: str,
    key: Path | None,
    signers: tuple[str, ...],
    threshold: int | None,
    guardian: str,
    fee_owner: str,
    usdc: str | None,
    existing: str | None,
    block: int,
    least_amount: int,
    least_cap: int,
    vault_version: int | None,
    withdrawal_delay: int,
    explorer: Path | None = None,
    as_json: bool,
) -> None:
    """Deploy the vault and check that its code and settings are the expected ones.

    Only the signers and the guardian can be changed later.

    Example: quorumbook settlement deploy --signer 0x... --guardian 0x... --fee-owner 0x...
    """
    from quorumbook.cluster.runtime.chain.deployment import (
        deploy_and_compare,
        usdc_of,
        write_explorer_input,
    )
    from quorumbook.cluster.services.settlement.signers.key_signers import read_key
    from quorumbook.cluster.services.settlement.signers.signers import SignerError
    from quorumbook.contracts import deploy as deployment

    if not existing and vault_version not in {None, DEFAULT_VERSION}:
        raise click.UsageError(
            f"version {vault_version} of the vault has known security flaws, and is no longer "
            "deployed: leave --vault-version out"
        )
    with (
        failures_explained(SignerError, *deployment.FAILURES),
        deployment.connect(rpc, needs_two=True) as chain,
    ):
        payer = None if existing else deployment.payer(chain, read_key(key) if key else None)
        terms = deployment.Terms(
            usdc=usdc_of(chain, payer, usdc),
            guardian=deployment.address(guardian),
            fee_owner=deployment.address(fee_owner),
            least_amount=least_amount * _MICRO,
            least_cap=least_cap * _MICRO,
            threshold=len(signers) // 2 + 1 if threshold is None else threshold,
            signers=deployment.ascending(signers),
            version=vault_version or deployment.version_at(chain, existing),
            withdrawal_delay=withdrawal_delay,
        )
        chain_id = chain.eth.chain_id
        wrong, warnings = _check_terms(chain, terms, is_new=payer is not None)
        if payer is None:
            vault = deployment.Deployed(deployment.address(existing or ""), block)
            findings = _check_vault(chain, vault, terms, warnings)
        else:
            vault, findings = deploy_and_compare(chain, payer, terms)
    findings += [deployment.Finding("terms", one, holds=False) for one in wrong]
    is_verified = all(finding.holds for finding in findings)
    Result(
        {
            "chain_id": chain_id,
            "vault": vault.address,
            "usdc": terms.usdc,
            "block": vault.block,
            "verified": is_verified,
            **({"warnings": warnings} if warnings else {}),
        },
        *_checklist(vault.address, vault.block, findings),
    ).show(as_json=as_json)
    if not is_verified:
        raise click.ClickException("this is not the vault that you described: do not use it")
    if explorer:  # Last, so that no failure hides the address of a new vault.
        with failures_explained(OSError, *deployment.FAILURES), deployment.connect(rpc) as chain:
            write_explorer_input(chain, vault.address, terms, explorer)


def _check_terms(chain: Any, terms: Terms, *, is_new: bool) -> tuple[list[str], list[str]]:  # noqa: ANN401 - commands do not import web3
    """Refuse mistakes before anything is sent. Print doubts. Return both."""
    from quorumbook.cluster.services.settlement.procedures.lasting_terms import (
        doubts,
        mistakes,
        version_doubts,
    )

    wrong = list(mistakes(chain, terms))
    if wrong and is_new:
        raise click.ClickException(f"no vault is deployed: {'; '.join(wrong)}")
    warnings = list(doubts(chain, terms.guardian, terms.fee_owner))
    warnings += version_doubts(chain, terms.version)
    for one in warnings:
        print_lines(f"warning: {one}", err=True)
    if warnings and is_new and sys.stdin.isatty():
        require_yes("A vault keeps these terms permanently. Deploy it?")
    return wrong, warnings


def _check_vault(
    chain: Any,  # noqa: ANN401 - commands do not import web3
    vault: Deployed,
    terms: Terms,
    warnings: list[str],
) -> list[Finding]:
    """Compare a vault that somebody else may have deployed. Add to `warnings` what is unknown."""
    from quorumbook.cluster.runtime.chain.deployment import has_plain_creation
    from quorumbook.contracts.deploy import Finding, compare

    findings = list(compare(chain, vault, terms))
    if not all(one.holds for one in findings):
        return findings
    is_plain = has_plain_creation(chain, vault, terms, any_guardian=True)
    if is_plain is None:
        warnings.append(
            "the providers do not show the transaction that created the vault, so it may have "
            "hidden signers. Repeat this with providers that keep old transactions"
        )
        print_lines(f"warning: {warnings[-1]}", err=True)
        return findings
    found = "that in contracts/artifacts" if is_plain else "another one, which could hide signers"
    return [*findings, Finding("constructor", found, is_plain)]


def _checklist(vault: str, block: int, findings: list[Finding]) -> list[str | Table]:
    rows = [("ok" if one.holds else "WRONG", one.what, one.found) for one in findings]
    return [
        Table(("", "checked", "found"), rows, f"vault {vault}, deployed in block {block}"),
        "before the first deposit, check that:",
        "  every operator has compared these values, and the code, through their own chain node",
        "  the guardian's keys are held by other people, on other machines",
        "  every signer's key has signed once, and no machine has two of them",
        "  settlers are configured with the vault's address and its block",
    ]


COMMANDS: Final = (devchain, anvil, key, signer, deploy)
