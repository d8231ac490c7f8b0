"""Makes a rehearsal's public file from a founder's. No real host, key or address stays in it."""

from collections.abc import Mapping
from ipaddress import IPv4Address
from pathlib import Path
from typing import Final

from quorumbook.cluster.launch.messages import Proposal
from quorumbook.cluster.launch.proposing import markets_beside
from quorumbook.cluster.launch.settings import markets_of, scratch_in
from quorumbook.cluster.load.demonstration import free_base_port
from quorumbook.cluster.machines.exchange_file import ExchangeFile, Hosts, VaultTerms
from quorumbook.cluster.output.failure import DeploymentError
from quorumbook.cluster.releases.installed import own_release
from quorumbook.config.text_files import read_text
from quorumbook.contracts.devchain.accounts import CHAIN_ID

_FIRST_HOST: Final = IPv4Address("127.0.74.1")
_BATCH_SECONDS: Final = 3


def check_file(path: Path, file: ExchangeFile, folder: Path) -> None:
    """Raise DeploymentError for what a launch would refuse in the parts that are left out."""
    if file.kind != "real":
        raise DeploymentError(f"`quorumbook up --kind {file.kind}` runs this kind on one machine")
    if file.vault.address:  # Its markets run already, and some may have closed.
        return
    markets = markets_beside(path, file, None)
    proposal = Proposal(
        id="",
        first_operator="",
        text=read_text(path),
        markets=markets,
        genesis=b"",
        authorities=b"",
        store="",
        backup_key="",
    )
    with scratch_in(folder) as scratch:
        markets_of(proposal, scratch)


def local_hosts(file: ExchangeFile) -> dict[str, str]:
    """Return a loopback address for each host."""
    return {host: str(_FIRST_HOST + number) for number, host in enumerate(file.hosts.all)}


def local_file(
    file: ExchangeFile, bucket: Path, operators: Mapping[str, str], addresses: Mapping[str, str]
) -> ExchangeFile:
    """Return the file. It copies fields by name, so that a new one is never copied by mistake.

    Markets are left out, because their sources are real chains and services.
    """
    hosts, vault, local = file.hosts, file.vault, {"": "", **local_hosts(file)}
    return ExchangeFile(
        url="https://rehearsal.invalid",
        release=own_release() or file.release,
        backups=str(bucket),
        encrypt_backups=file.encrypt_backups,
        base_port=free_base_port(),
        profile=file.profile,
        operators=dict(operators),
        hosts=Hosts(
            nodes=tuple(local[one] for one in hosts.nodes),
            web=tuple(local[one] for one in hosts.web),
            proxy=local[hosts.proxy],
            database=local[hosts.database],
            recorder=local[hosts.recorder],
            prometheus=local[hosts.prometheus],
            claimer=local[hosts.claimer],
            payer=local[hosts.payer],
            audit=local[hosts.audit],
        ),
        vault=VaultTerms(
            chain_id=CHAIN_ID,
            guardian=addresses["guardian"],
            fee_owner=addresses["fee_owner"],
            usdc=addresses["usdc"],
            threshold=vault.threshold,
            least_amount=vault.least_amount,
            least_cap=vault.least_cap,
            withdrawal_delay=vault.withdrawal_delay,
            providers=1,
        ),
        limits=file.limits | {"batch_seconds": _BATCH_SECONDS},
    )
