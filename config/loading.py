"""Reading of TOML: `default`, then the profile, then the file.

Each later one only says what differs.
"""

import tomllib
from importlib.resources import files
from pathlib import Path
from typing import Any

import msgspec

from quorumbook.config.schema import NodeConfig, Profile
from quorumbook.config.text_files import TextFileError, parse_toml, printable, read_text, toml_fault

_DEFAULT = "default"
_UNKNOWN = "unknown field"


class ConfigError(Exception):
    """A configuration cannot be used; the message names the file and the place in it."""

    def __init__(self, source: str, reason: str) -> None:
        super().__init__(printable(f"{source}: {reason}"))
        self.source = source
        self.reason = reason


def profile_names() -> list[str]:
    """Return the names of the profiles that are shipped, sorted."""
    found = (files("quorumbook.config") / "profiles").iterdir()
    return sorted(
        entry.name.removesuffix(".toml") for entry in found if entry.name.endswith(".toml")
    )


def load_profile(name: str) -> Profile:
    """Return the settings of a shipped profile.

    Raises ConfigError when there is none of that name.
    """
    return convert(_profile_tree(name), Profile, f"profile {name}")


def load_node(file: Path) -> NodeConfig:
    """Return a node's configuration from its TOML; a relative `data` starts at the file's folder.

    Raises ConfigError when the file is missing, is not TOML, or says something unknown or out of
    range.
    """
    said = read(file)
    profile = said.pop("profile", _DEFAULT)
    if not isinstance(profile, str):
        raise ConfigError(
            str(file), f"Expected `str`, got `{type(profile).__name__}` - at `$.profile`"
        )
    tree = _profile_tree(profile)
    del tree["genesis"]
    loaded = convert(_merged(tree, said), NodeConfig, str(file))
    try:
        data = (file.parent / loaded.data).resolve()
    except UnicodeEncodeError as error:
        reason = f"this locale has no {error.encoding} form of the path {loaded.data!a}"
        raise ConfigError(str(file), f"{reason}; set LC_ALL=C.UTF-8") from error
    return msgspec.structs.replace(loaded, data=str(data))


def _profile_tree(name: str) -> dict[str, Any]:
    known = profile_names()
    if name not in known:
        raise ConfigError(f"profile {name}", f"is not one of {', '.join(known)}")
    folder = files("quorumbook.config") / "profiles"
    tree = parse_toml((folder / f"{_DEFAULT}.toml").read_text(encoding="utf-8"))
    if name != _DEFAULT:
        own = (folder / f"{name}.toml").read_text(encoding="utf-8")
        tree = _merged(tree, parse_toml(own))
    return tree


def read(file: Path) -> dict[str, Any]:
    """Return what a file says; raises ConfigError when it is missing or not TOML."""
    try:
        text = read_text(file)
    except OSError as error:
        raise ConfigError(str(file), f"cannot be read: {error.strerror}") from error
    except TextFileError as error:
        raise ConfigError(str(file), error.reason) from error
    try:
        return parse_toml(text)
    except tomllib.TOMLDecodeError as error:
        raise ConfigError(str(file), f"is not TOML: {toml_fault(text, error)}") from error


def _merged(under: dict[str, Any], over: dict[str, Any]) -> dict[str, Any]:
    """Return `under` with what `over` says instead; tables merge, anything else is replaced."""
    merged = dict(under)
    for key, value in over.items():
        below = merged.get(key)
        both_tables = isinstance(below, dict) and isinstance(value, dict)
        merged[key] = _merged(below, value) if both_tables else value  # type: ignore[arg-type]
    return merged


def convert[T](tree: dict[str, Any], kind: type[T], source: str) -> T:
    """Return `tree` as a configuration; raises ConfigError with the place that is wrong."""
    try:
        return msgspec.convert(tree, kind)
    except msgspec.ValidationError as error:
        reason = str(error)
        if _UNKNOWN in reason:
            reason += "; if a newer version of Quorumbook wrote it, use that version"
        raise ConfigError(source, reason) from error
