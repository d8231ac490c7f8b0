"""Turns an agreement into the plan of its servers, and into the files that name its cluster.

Everybody does this alone. So the first operator chooses no setting that the public file does not
show.
"""

import re
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from quorumbook.cluster.operations.deploy.plan import Facts, Markets
from quorumbook.cluster.operations.deploy.programs import MAKER
from quorumbook.cluster.operations.launch.messages import Agreement, Proposal, Secrets, digest_of
from quorumbook.cluster.operations.launch.safes import AUTHORITIES, write_files
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.markets import name_on_machines, place_markets
from quorumbook.cluster.operations.machines.plan import Needs, plan_exchange
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.deployment import BASE_PORT, genesis_limits
from quorumbook.cluster.runtime.local.node_settings import node_toml
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.output.console import CURRENCY_FILE
from quorumbook.cluster.services.backups.backup_key import BackupKey, parse_key
from quorumbook.cluster.services.backups.files import is_address
from quorumbook.cluster.services.backups.s3_settings import S3Settings
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.cluster.services.markets.maker_settings import maker_settings
from quorumbook.cluster.services.markets.sports.parlay_settings import IN_MARKETS_FILE
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.membership.member_list import Address, ListedMember, Membership
from quorumbook.node.membership.members_file import MEMBERS_FILE, members_text

MARKETS: Final = ("markets.toml", "markets.csv")
_PICTURE: Final = re.compile(r".+\.(png|jpe?g|gif|webp|svg)", re.IGNORECASE)


def genesis_of(file: ExchangeFile, cluster_id: bytes, first_operator: str) -> Genesis:
    """Return the genesis of a new exchange."""
    key = bytes.fromhex(file.operators[first_operator])
    return Genesis(cluster_id, 0, key, limits_of(file), NEWEST_RULES)


def limits_of(file: ExchangeFile) -> tuple[int, ...]:
    """Return all limits of a new exchange."""
    return genesis_limits(file.profile, file.limits)


@contextmanager
def scratch_in(folder: Path, name: str = "scratch") -> Iterator[Path]:
    """Yield an empty folder. It may get secrets, so one that a killed command left is deleted."""
    scratch = folder / name
    shutil.rmtree(scratch, ignore_errors=True)
    make_folder(scratch)
    try:
        yield scratch
    finally:
        shutil.rmtree(scratch)


def needs_of(proposal: Proposal, vault: str = "") -> dict[str, Needs]:
    """Return the plan of each server. Raises DeploymentError for a wrong markets file."""
    file = proposal.file
    markets = Markets(hosts={MAKER.name: file.hosts.of(MAKER.host_key)})
    if found := markets_of(proposal):
        name = name_on_machines(found)
        follows = maker_settings(found.maker).follow or found.follows_prices
        markets = Markets(name, proposal.markets, place_markets(found, file), follows)
    return plan_exchange(Facts(file, proposal.nodes, proposal.store, markets, vault))


def markets_of(proposal: Proposal, folder: Path | None = None) -> MarketsFile | None:
    """Return its markets file, which stays in `folder` if one is given. Raises DeploymentError."""
    name = next((name for name in MARKETS if name in proposal.markets), None)
    if name is None or not proposal.file.markets:
        return None
    for other in proposal.markets.keys() - {name}:
        if not _PICTURE.fullmatch(other):  # It is installed beside the programs' variables.
            raise RefusedError(f"the name of the picture {other!r} must end like .png or .jpg")
    with TemporaryDirectory() as scratch:
        write_files(place := folder or Path(scratch), proposal.markets)
        markets = read_markets_file(place / name, is_in_use=True)
    if markets.parlays:
        raise RefusedError(IN_MARKETS_FILE)
    return markets


def node_files(proposal: Proposal, number: int) -> dict[str, bytes]:
    """Return the public files of a node, by which programs and commands find the cluster."""
    members = tuple(node.member for node in proposal.nodes)
    settings = node_toml(number, members, proposal.file.profile, peer_tls=True, client_tls=True)
    return {
        f"node-{number}/node.toml": ("joins = true\n" * bool(proposal.members) + settings).encode(),
        f"node-{number}/genesis.bin": proposal.genesis,
    }


def cluster_files(proposal: Proposal) -> dict[str, bytes]:
    """Return what the data folder of every server and operator has."""
    currency = {CURRENCY_FILE: name.encode()} if (name := proposal.file.currency) else {}
    return {AUTHORITIES: proposal.authorities, **currency, **member_files(proposal)}


def member_files(proposal: Proposal) -> dict[str, bytes]:
    """Return the files from which programs take the nodes' addresses, once those have changed."""
    if not (members := proposal.members):
        return {}
    voters = sorted(ListedMember(one.number, Address.of(one.member)) for one in members.nodes)
    listed = Membership(members.version, tuple(voters), voters[-1].number + 1, len(voters) + 1)
    port = f"{proposal.file.base_port}\n"
    return {MEMBERS_FILE: members_text(listed).encode(), BASE_PORT: port.encode()}


def replicas_of(agreement: Agreement) -> bytes:
    """Return the content of replicas.txt; nothing for play money, which has no settlers."""
    if not agreement.proposal.file.has_vault:
        return b""
    numbers = (node.number for node in agreement.proposal.nodes)
    keys = [bytes.fromhex(agreement.keys[f"settler-{number}"]) for number in numbers]
    return replica_keys.encode_replica_keys(keys, agreement.proposal.restore_number)


def require_approved(proposal: Proposal, secrets: Secrets) -> None:
    """Raise RefusedError if a letter has another backup key or bucket than the proposal names."""
    key = parse_key(secrets.backup_key, "the letter") if secrets.backup_key else None
    approved = (proposal.backup_key, proposal.backup_key_hash)
    if key and (key.public.hex(), hash_of_key(key)) != approved:
        raise RefusedError("the first operator has sent another backup key than was approved")
    if secrets.bucket and bucket_url(proposal.store, secrets.bucket) != proposal.bucket_url:
        raise RefusedError("the first operator has sent another server of S3 than was approved")


def hash_of_key(key: BackupKey) -> bytes:
    """Return the same for a whole backup key, and for its part that reads."""
    return digest_of(key.for_reading().line)


def bucket_url(store: str, variables: Mapping[str, str]) -> str:
    """Return the server that has a store; "" for a folder. Raises DeploymentError."""
    for name in filter(variables.get, ("AWS_SSE_CUSTOMER_KEY_BASE64", "AWS_SSE_KMS_KEY_ID")):
        raise RefusedError(
            f"with {name}, other operators might not be able to restore. Unset it, and use "
            "`encrypt_backups` or the bucket's default encryption"
        )
    return S3Settings(store, variables).url if is_address(store) else ""


def bucket_variables(store: str, secrets: Secrets) -> dict[str, str]:
    """Return only variables of S3. With others, their sender could run code on this machine."""
    if not secrets.bucket or not is_address(store):
        return {}
    return S3Settings(store, secrets.bucket).portable_variables()
