"""What a settler's TOML may say: which node it serves, where the vault is, and where keys lie."""

from pathlib import Path
from typing import Annotated, Final, Literal
from urllib.parse import urlsplit

from msgspec import Meta, Struct

from quorumbook.config.loading import ConfigError, convert, read
from quorumbook.config.schema import Milliseconds, Name, Port

Address = Annotated[str, Meta(pattern="^0x[0-9a-fA-F]{40}$")]
Deposits = Literal["final", "fast"]

FEE_MAX: Final = 100_000_000_000
"""A hundred gwei: gas on Arbitrum has cost 35 on its busiest days, and twice that is offered."""
TIMEOUT_MS: Final = 10_000
LOGS_RANGE: Final = 10_000
EVERY_MS: Final = 5_000
ANNOUNCEMENTS: Final = "announced-keys.txt"
BATCHES: Final = "batches"
STOPPER_KEY: Final = "../keys/stopper.key"
BACKUP_WAIT_MINUTES: Final = 360
"""Of new deployments. An exit freezes the vault after three days."""


class ChainConfig(Struct, frozen=True, forbid_unknown_fields=True):
    """The vault, and nodes of its chain; an address may hold a provider's key: keep it private."""

    urls: Annotated[tuple[Name, ...], Meta(min_length=1, max_length=8)]
    """Nodes of the chain, over HTTP or HTTPS."""
    chain_id: Annotated[int, Meta(ge=1, le=(1 << 63) - 1)]
    """The ID of the chain."""
    vault: Address
    """The address of the vault."""
    first_block: Annotated[int, Meta(ge=0)] = 0
    """In which the vault was deployed, or an earlier one."""
    depth: Literal["latest", "safe", "finalized"] = "finalized"
    """How deep an entry of the inbox must be before this replica speaks of it."""
    fee_max: Annotated[int, Meta(ge=1, le=(1 << 63) - 1)] = FEE_MAX
    """The most that is offered for a unit of gas, in wei, with its share of the fee for data."""
    timeout_ms: Milliseconds = TIMEOUT_MS
    """How long a node has for each answer."""
    logs_range: Annotated[int, Meta(ge=1)] = LOGS_RANGE
    """Blocks in one question for events. A node that refuses so many is asked for fewer."""
    agree: bool = False
    """Whether two `urls` must agree on a deposit. Of three or more, two always must."""
    deposits: Deposits = "final"
    """With `fast`, a deposit counts after 20 blocks, and the chain can still remove it."""


class SettlerConfig(Struct, frozen=True, forbid_unknown_fields=True):
    """All that one settler needs to start. Paths are absolute once loaded."""

    node: Name
    """The node's own configuration: it says who the members are."""
    key: Name
    """The key with which it logs in, as a replica."""
    signer: Name
    """Who signs batches: file:PATH, keystore:PATH?password=FILE or unix:PATH."""
    chain: ChainConfig
    next_signer: str = ""
    """Who signs instead once the vault has rotated its keys; it may stay here afterwards."""
    sender: str = ""
    """Who pays for sending them, in the same way but unix; without it others have to."""
    ledger: str = ""
    """With versions 1 and 2 of the vault: a file without which a start reads all their history."""
    every_ms: Milliseconds = EVERY_MS
    """Between two looks at the chain. While nothing happens there they become rarer."""
    http_port: Port | None = None
    """Where metrics are served, at the node's own address."""
    announcements: Name = ANNOUNCEMENTS
    """The file in which `rotate announce` lists the proposals of signers that raise no alarm."""
    batches: Name = BATCHES
    """With version 3 of the vault: the folder for batches, from which they are sent again."""
    backup_wait_minutes: Annotated[int, Meta(ge=0, le=720)] = BACKUP_WAIT_MINUTES
    """How long in a day batches may wait for the backups of this machine; 0 for no wait."""
    stopper: Name = STOPPER_KEY
    """The key with which it halts the exchange after a freeze or a removed deposit."""


def load_settler(file: Path) -> SettlerConfig:
    """Return a settler's configuration; relative paths start at the file's folder.

    Raises ConfigError when the file is missing, is not TOML, or says something unknown.
    """
    said = read(file)
    said.setdefault("announcements", ANNOUNCEMENTS)
    said.setdefault("batches", BATCHES)
    said.setdefault("stopper", STOPPER_KEY)
    for name in ("node", "key", "ledger", "announcements", "batches", "stopper"):
        if isinstance(said.get(name), str):
            said[name] = str((file.parent / said[name]).resolve())
    for name in ("signer", "next_signer", "sender"):
        if isinstance(said.get(name), str) and ":" in said[name]:
            said[name] = _absolute(said[name], file.parent)
    loaded = convert(said, SettlerConfig, str(file))
    for place, url in enumerate(loaded.chain.urls):
        if not is_http_address(url):  # It may hold a key, and is not repeated.
            reason = f"Expected an address with http:// or https:// - at `$.chain.urls[{place}]`"
            raise ConfigError(str(file), reason)
    return loaded


def is_http_address(text: str) -> bool:
    """Return whether this names a host over HTTP."""
    try:
        parts = urlsplit(text)
        return parts.scheme in {"http", "https"} and bool(parts.hostname) and parts.port != 0
    except ValueError:  # brackets or a port that are none
        return False


def _absolute(where: str, folder: Path) -> str:
    kind, _, path = where.partition(":")
    path, mark, password = path.partition("?password=")
    whole = f"{kind}:{(folder / path).resolve()}"
    return f"{whole}{mark}{(folder / password).resolve()}" if mark else whole
