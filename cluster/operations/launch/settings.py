"""Writes the folders of `create` from an agreement.

Everybody does this alone, and keeps one folder. So the first operator chooses no setting that the
public file does not show.
"""

import re
import shutil
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Final, NamedTuple

from quorumbook.cluster.operations.deploy.programs import PROGRAMS, WEB
from quorumbook.cluster.operations.launch.messages import Agreement, Proposal, Secrets, digest_of
from quorumbook.cluster.operations.launch.safes import files_in, write_files
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.database_roles import OPTIONAL_ROLES, ROLES, STANDBY
from quorumbook.cluster.operations.machines.folders import DATABASE_CLIENT, Folders
from quorumbook.cluster.operations.machines.kept_keys import KeptKeys
from quorumbook.cluster.operations.machines.markets import place_markets
from quorumbook.cluster.operations.machines.own_keys import OwnKey, read_own_keys
from quorumbook.cluster.operations.machines.placement import MarketsPlacement, Placement, Vault
from quorumbook.cluster.operations.machines.roles import Roles
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile
from quorumbook.cluster.runtime.local.deployment import (
    BASE_PORT,
    Plan,
    create_deployment,
    genesis_limits,
)
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.services.backups.backup_key import VARIABLE as BACKUP_KEY_VARIABLE
from quorumbook.cluster.services.backups.backup_key import BackupKey, parse_key
from quorumbook.cluster.services.backups.files import is_address
from quorumbook.cluster.services.backups.s3_settings import S3Settings
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.domain.genesis import Genesis
from quorumbook.node.domain.limits import Limit
from quorumbook.node.membership.member_list import Address, ListedMember, Membership
from quorumbook.node.membership.members_file import MEMBERS_FILE, members_text
from quorumbook.node.tls.files import AUTHORITIES

NO_PROVIDER: Final = "https://provider.invalid"
_NO_VAULT: Final = "0x" + "00" * 20
NO_PASSWORD: Final = "no-password-of-"  # noqa: S105 - how each placeholder begins
_SETTINGS: Final = (
    *("units", "env/*.env", "markets/**/*", "caddy/Caddyfile", "prometheus/prometheus.yml"),
    *("data/web-*/web.toml", "data/settler-*/settler.toml", "data/history/address"),
    *(f"data/{MEMBERS_FILE}", "data/own-keys.json"),
)
MARKETS: Final = ("markets.toml", "markets.csv")
_PICTURE: Final = re.compile(r".+\.(png|jpe?g|gif|webp|svg)", re.IGNORECASE)


class Local(NamedTuple):
    """What an administrator chooses for one machine."""

    providers: tuple[str, ...] = ()
    certificate: bytes = b""


class Needs(NamedTuple):
    """What one machine runs, and what it needs for that."""

    parts: list[str]
    keys: list[OwnKey]
    passwords: list[str]
    """The roles in the database."""
    has_chain: bool
    settings: Mapping[str, str]
    """Its settings files by their paths in its folder, with placeholders for all secrets."""

    def missing_passwords(self, passwords: Mapping[str, str]) -> list[str]:
        """Return the roles without which it cannot run, and whose passwords are not given."""
        return sorted({*self.passwords} - OPTIONAL_ROLES - passwords.keys())

    @property
    def has_database(self) -> bool:
        """Whether it runs PostgreSQL, or looks after an existing database."""
        return self.runs("postgresql") or self.runs(DATABASE_CLIENT)

    def runs(self, program: str) -> bool:
        """Return whether it has a process of a program."""
        return any(part.partition("@")[0] == program for part in self.parts)


NO_NEEDS: Final = Needs([], [], [], has_chain=False, settings={})
"""Of a server that the public file does not name."""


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


def needs_of(proposal: Proposal, folder: Path) -> dict[str, Needs]:
    """Return the needs of each host. They are read from its settings, so no list can differ."""
    with scratch_in(folder) as scratch:
        folders = write_folders(scratch, Agreement(proposal), Secrets(), Local())
        needs = {}
        for host, parts in folders.parts.items():
            text = b"".join(
                files_in(folders.folder(host), "data/**/*", "env/*", "*/*.sql").values()
            )
            roles = [role for role in ROLES if _no_password(role).encode() in text]
            if DATABASE_CLIENT in parts:  # The web machines make their own password.
                roles = [role for role in ROLES if role != WEB.name]
            if "postgresql" in parts and proposal.file.hosts.standby:
                roles.append(STANDBY)
            needs[host] = Needs(
                parts,
                list({one.name: one for one in _own_keys(folders, host)}.values()),
                roles,
                NO_PROVIDER.encode() in text,
                _settings_in(folders.folder(host)),
            )
        return needs


def _settings_in(folder: Path) -> dict[str, str]:
    """Return the files that are the same whenever they are written from the same proposal."""
    found = {}
    for name, content in files_in(folder, *_SETTINGS).items():
        is_of_markets = name.startswith("markets/")  # They may be pictures.
        text = digest_of(content).hex() if is_of_markets else content.decode()
        found[name] = re.sub(rf"(?m)^{BACKUP_KEY_VARIABLE}=.*\n", "", text)
    return found


def _own_keys(folders: Folders, host: str) -> list[OwnKey]:
    return read_own_keys(folders.folder(host) / "data").keys


def _no_password(role: str) -> str:
    return f"{NO_PASSWORD}{role}-here"


def write_folders(scratch: Path, agreement: Agreement, secrets: Secrets, local: Local) -> Folders:
    """Write all folders. Only the one whose secrets are given can be used."""
    proposal, root = agreement.proposal, scratch / "exchange"
    file = proposal.file
    nodes = tuple(file.hosts.nodes)
    members = tuple(node.member for node in proposal.nodes)
    plan = Plan(
        len(nodes), file.base_port, file.profile, client_tls=True, hosts=nodes, members=members
    )
    deployment = create_deployment(root, plan)
    for settings in root.glob("node-*/node.toml") if proposal.members else ():
        replace(settings, b"joins = true\n" + settings.read_bytes())
    for name, content in (("genesis.bin", proposal.genesis), (AUTHORITIES, proposal.authorities)):
        for copy in list(root.rglob(name)):
            replace(copy, content)
    key = parse_key(secrets.backup_key, "the letter") if secrets.backup_key else None
    approved = (proposal.backup_key, proposal.backup_key_hash)
    if key and (key.public.hex(), hash_of_key(key)) != approved:
        raise RefusedError("the first operator has sent another backup key than was approved")
    if secrets.bucket and bucket_url(proposal.store, secrets.bucket) != proposal.bucket_url:
        raise RefusedError("the first operator has sent another server of S3 than was approved")
    kept = KeptKeys(roles=Roles(own_keys=True, others=agreement.keys), backup_key=key)
    passwords = {role: secrets.passwords.get(role, _no_password(role)) for role in ROLES}
    if secrets.passwords:  # A real database must never get a placeholder as a password.
        passwords |= dict.fromkeys(OPTIONAL_ROLES - secrets.passwords.keys(), "")
    folders = Folders(deployment, _placement(scratch, agreement, secrets, local), kept, passwords)
    folders.write_all(has_tls=True)
    for folder in (root, *(folders.folder(host) / "data" for host in folders.parts)):
        write_files(folder, member_files(proposal))
    return folders


def member_files(proposal: Proposal) -> dict[str, bytes]:
    """Return the files from which programs take the nodes' addresses, once those have changed."""
    if not (members := proposal.members):
        return {}
    voters = sorted(ListedMember(one.number, Address.of(one.member)) for one in members.nodes)
    listed = Membership(members.version, tuple(voters), voters[-1].number + 1, len(voters) + 1)
    port = f"{proposal.file.base_port}\n"
    return {MEMBERS_FILE: members_text(listed).encode(), BASE_PORT: port.encode()}


def _placement(scratch: Path, agreement: Agreement, secrets: Secrets, local: Local) -> Placement:
    proposal = agreement.proposal
    file = proposal.file
    hosts, providers = file.hosts, local.providers or (NO_PROVIDER,)
    vault = Vault(
        agreement.vault or _NO_VAULT, file.vault.chain_id, providers, file.vault.deposits == "fast"
    )
    backups = {"QUORUMBOOK_BACKUPS": proposal.store, **bucket_variables(proposal.store, secrets)}
    placement = Placement(
        url=file.url,
        web=tuple(hosts.web),
        proxy=hosts.proxy,
        proxy_address=hosts.proxy,
        database=hosts.database,
        recorder=hosts.recorder,
        publisher=hosts.recorder,
        prometheus=hosts.prometheus,
        base_port=file.base_port,
        certificate=local.certificate,
        vault=vault,
        backups=backups,
        backup_authorities=secrets.bucket_authorities,
        markets=markets_of(proposal, scratch / "markets"),
        others={one: host for one in PROGRAMS if (host := getattr(hosts, one.option, ""))},
        encrypts_backups=file.encrypt_backups,
        own_keys=True,
        signed_commands=True,
        standby=hosts.standby,
        database_url=hosts.database_url,
    )
    if secrets.bucket_authorities:
        backups["AWS_CA_BUNDLE"] = placement.backup_authorities_file
    return placement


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


def markets_of(proposal: Proposal, folder: Path) -> MarketsPlacement | None:
    """Write the markets file into a folder, and return its programs. Raises DeploymentError."""
    file = proposal.file
    name = next((one for one in MARKETS if one in proposal.markets), None)
    if name is None or not file.markets:
        return None
    for other in proposal.markets.keys() - {name}:
        if not _PICTURE.fullmatch(other):  # It is installed beside the programs' variables.
            raise RefusedError(f"the name of the picture {other!r} must end like .png or .jpg")
    write_files(folder, proposal.markets)
    hosts = file.hosts
    markets = place_markets(
        read_markets_file(folder / name, is_in_use=True),
        (hosts.scheduler, hosts.maker, tuple(hosts.resolvers)),
        lambda _: hosts.recorder,
        Vault(_NO_VAULT, file.vault.chain_id, ()),
        reads_here=False,
    )
    if markets.file.parlays:
        raise RefusedError("move [parlays] into the public file, where `apply` can change it")
    for host, count in Counter(markets.resolvers).items():
        if count >= limits_of(file)[Limit.RESOLVER_QUORUM]:
            raise RefusedError(
                f"{host} would have a quorum of resolvers, and could decide results alone. Name "
                "three different machines as `resolvers` under [hosts]"
            )
    return markets
