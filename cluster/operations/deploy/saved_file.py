"""The public file of an exchange on this machine. Nothing else says which programs it runs.

DATA/exchange.toml   what `up` and `apply` have last been given
DATA/files/          copies of the terms, the block list and the pictures that it names
"""

import json
import threading
from collections.abc import Mapping
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import Any, Final

import tomlkit
from msgspec import structs, to_builtins

from quorumbook.client.history.location import history_address
from quorumbook.cluster.operations.deploy.kinds import Kind
from quorumbook.cluster.operations.deploy.plan import (
    Folder,
    Table,
    processes_of_folder,
    settings_of_folder,
)
from quorumbook.cluster.operations.deploy.programs import (
    BACKUP,
    PROGRAMS,
    ProgramKind,
)
from quorumbook.cluster.operations.public_file.exchange_file import (
    CHAIN_VARIABLE,
    FILE,
    ExchangeFile,
    Hosts,
    VaultTerms,
    read_exchange,
)
from quorumbook.cluster.operations.public_file.named_files import names_of_copies
from quorumbook.cluster.operations.public_file.placement import checked_url
from quorumbook.cluster.runtime.local.deployment import (
    LOCAL_HOST,
    Deployment,
    Plan,
    genesis_limits,
    node_folders,
    open_deployment,
)
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.local.settings_files import dotted, merged, read_values
from quorumbook.cluster.runtime.local.side_processes import found
from quorumbook.cluster.runtime.output.console import CURRENCY_FILE, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.markets.programs import remembered_file
from quorumbook.cluster.services.settlement.bound_vault import BoundVault, bound_vault
from quorumbook.config import ConfigError
from quorumbook.config.text_files import parse_toml
from quorumbook.node.confirmation import replica_keys
from quorumbook.node.domain.limits import Limit

UNFINISHED: Final = "unfinished-restore"
"""Only in a folder with this file may a restore replace keys and settings."""
FILES: Final = "files"
BLOCK_LIST: Final = "access.block_list"
BLOCK_LIST_HASH: Final = f"{FILES}/applied-block-list.sha256"
"""It tells a list that was applied from one that was edited in an emergency."""
RELEASED_FILE: Final = "programs.json"
"""Releases up to 0.8.0 keep the programs there."""
OPTIONAL: Final = tuple(kind for kind in PROGRAMS if kind.starter and kind.money != "play")
"""The programs that run only while the file has an entry for them."""
_HEAD: Final = (
    "# What runs in this folder. To change it, edit a copy, and `quorumbook apply` that.\n"
)
_changing: Final = threading.Lock()
"""Against other threads. `up` locks the folder against other processes."""


def wants(file: ExchangeFile, kind: ProgramKind) -> bool:
    """Return whether the plan of a file has a program."""
    return any(process.kind is kind for process in processes_of_folder(file))


def planned_settings(deployment: Deployment, file: ExchangeFile) -> dict[str, Table]:
    """Return the programs' settings by file, with a cluster's members, database and vault."""
    root, authorities = deployment.root, deployment.client_authorities()
    address = history_address(root)
    folder = Folder(
        [deployment.member(number) for number in deployment.voters],
        address if "://" in address else str(Path(address).resolve()),
        str(authorities.resolve()) if authorities else "",
        bound_vault(root),
    )
    return settings_of_folder(structs.replace(file, base_port=deployment.base_port), folder)


def with_program(file: ExchangeFile, kind: ProgramKind, count: int = 1) -> ExchangeFile:
    """Return a file with an entry for so many processes of a program."""
    is_list = isinstance(getattr(file.hosts, kind.host_key), tuple)
    entry = {kind.host_key: (LOCAL_HOST,) * count if is_list else LOCAL_HOST}
    return structs.replace(file, hosts=structs.replace(file.hosts, **entry))


def want(root: Path, kind: ProgramKind) -> None:
    """Give a cluster's file an entry for a program that another one needs."""
    if kind in OPTIONAL and kind.host_key:
        with _changing:
            if not wants(file := read_saved(root), kind):
                save(root, with_program(file, kind))


def note_markets(root: Path, markets: Path) -> None:
    """Name the markets file that was accepted."""
    with _changing:
        save(root, structs.replace(read_saved(root), markets=str(markets)))


def read_saved(root: Path) -> ExchangeFile:
    """Return a cluster's file. That of a launch describes other machines, and counts as empty."""
    if not (root / FILE).exists():
        return _from_folder(root)
    if "release" in read_values(root / FILE):
        return ExchangeFile(kind=Kind.TRIAL.value)
    return read_exchange(root / FILE, is_local=True)


def saved_text(file: ExchangeFile) -> str:
    """Return a file as it is saved: it names the copies, and leaves out what is usual."""
    document, usual = to_builtins(file), to_builtins(ExchangeFile(vault=VaultTerms()))
    for setting, name in names_of_copies(file).items():
        table, _, key = setting.partition(".")
        document[table][key] = f"{FILES}/{name}"
    if not file.has_vault:
        del document["vault"], usual["vault"]
    return _HEAD + tomlkit.dumps({"kind": file.kind} | merged({}, usual, document))


def changed_values(before: ExchangeFile, after: ExchangeFile) -> list[str]:
    """Return a line for each value that a file has lost or gained."""
    old, new = (
        [f"{name} = {value}" for name, value in dotted(parse_toml(saved_text(file))).items()]
        for file in (before, after)
    )
    lost = [f"- {line}" for line in old if line not in new]
    return lost + [f"+ {line}" for line in new if line not in old]


def save(root: Path, file: ExchangeFile) -> None:
    """Write a cluster's file."""
    text, path = saved_text(file).encode(), root / FILE
    if not path.exists() or path.read_bytes() != text:
        replace(path, text)


def keep_named_files(root: Path, file: ExchangeFile, files: Mapping[str, bytes]) -> bool:
    """Copy these of the files that `file` names; return whether a web process must restart."""
    changed = []
    for setting, content in files.items():
        copy = root / FILES / names_of_copies(file)[setting]
        if not copy.exists() or copy.read_bytes() != content:
            if setting == BLOCK_LIST and has_edited_block_list(root, file):
                print_lines(f"warning: {copy} stays as it was edited by hand", err=True)
                continue
            make_folder(copy.parent)
            replace(copy, content)
            changed.append(setting)
        if setting == BLOCK_LIST:
            replace(root / BLOCK_LIST_HASH, sha256(content).hexdigest().encode())
    return bool({*changed} - {BLOCK_LIST})  # It follows that list by itself.


def has_edited_block_list(root: Path, file: ExchangeFile) -> bool:
    """Return whether somebody has changed the copy that web processes follow."""
    name, applied = names_of_copies(file).get(BLOCK_LIST), root / BLOCK_LIST_HASH
    if not (name and (root / FILES / name).exists() and applied.exists()):
        return False
    return sha256((root / FILES / name).read_bytes()).hexdigest() != applied.read_text()


def new_file(plan: Plan) -> ExchangeFile:
    """Return the file of a cluster that has only its nodes."""
    usual = genesis_limits(plan.profile)
    limits = zip(Limit, plan.limits, usual, strict=False)
    return ExchangeFile(
        kind=Kind.TRIAL.value,
        base_port=plan.base_port,
        profile=plan.profile,
        client_tls=plan.client_tls or None,
        hosts=Hosts(nodes=(LOCAL_HOST,) * plan.nodes),
        limits={limit.name.lower(): value for limit, value, default in limits if value != default},
        named_outcomes=True,
    )


def _from_folder(root: Path) -> ExchangeFile:
    """Return the file of a cluster that has none, because an earlier release has made it.

    Its site, and all else that `web.toml` has, stays there as if it had been set by hand.
    """
    deployment, vault = open_deployment(root), bound_vault(root)
    configs = (read_values(folder / "node.toml") for folder in node_folders(root))
    node: dict[str, Any] = {}
    released: dict[str, Any] = {
        "programs": [kind.name for kind in OPTIONAL if found(root, [kind.pattern])]
    }
    with suppress(ConfigError):  # `up` reports that node, and starts the others.
        node = next(filter(None, configs), {})
    if (root / RELEASED_FILE).exists():
        released = json.loads((root / RELEASED_FILE).read_bytes())
    nodes, tls = 5 if len(deployment.voters) > 3 else 3, node.get("tls", {}).get("clients", False)
    file = new_file(
        Plan(nodes, deployment.base_port, node.get("profile", "default"), client_tls=tls)
    )
    for kind in (kind for kind in OPTIONAL if kind.host_key and kind.name in released["programs"]):
        file = with_program(file, kind, released.get("web_processes", 1))
    web = read_values(root / "web-1/web.toml")
    changes: dict[str, Any] = {
        "backups": released.get("backups", "") * (BACKUP.name in released["programs"]),
        "markets": str(remembered_file(root) or ""),
        "named_outcomes": not web or web.get("named_outcomes", False),
    }
    with suppress(DeploymentError, LookupError):
        changes["url"] = url if (url := web["urls"][0]) == checked_url(url) else ""
    if (root / CURRENCY_FILE).exists():
        changes |= {"kind": Kind.PLAY.value, "currency": (root / CURRENCY_FILE).read_text()}
    elif vault:
        changes["vault"] = vault_terms(vault)
        changes["kind"] = (Kind.REAL if (root / replica_keys.FILE).exists() else Kind.TRIAL).value
    return structs.replace(file, **changes)


def vault_terms(vault: BoundVault) -> VaultTerms:
    """Return what the file says about a cluster's vault."""
    if vault.usdc:
        return VaultTerms(chain=vault.chain)
    deposits = "fast" if vault.deposits == "fast" else ""
    return VaultTerms(chain=CHAIN_VARIABLE, address=vault.vault, deposits=deposits)
