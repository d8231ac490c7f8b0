"""The copy of a founder's site that `up --site` keeps for the web process.

DATA/web-1/site/   site.toml, and the files that it names
"""

from pathlib import Path
from typing import Final

import msgspec
import tomlkit

from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.web.site.appearance import Appearance
from quorumbook.cluster.services.web.site.settings import FILES, load_site
from quorumbook.config.loading import read

_FOLDER: Final = "site"
_FILE: Final = "site.toml"
_KEPT: Final = f"{_FOLDER}/{_FILE}"
_HEAD: Final = "# A copy, which the next `quorumbook up --site` replaces."


def read_site_files(file: Path) -> dict[str, bytes]:
    """Return the files of the copy, by name. Raises ConfigError if they cannot be shown."""
    site = load_site(file)
    Appearance(site)
    values, files = msgspec.structs.asdict(site), {}
    for setting in filter(values.get, FILES):
        named = Path(values[setting])
        values[setting] = setting + named.suffix
        files[values[setting]] = named.read_bytes()
    return {**files, _FILE: f"{_HEAD}\n{tomlkit.dumps(values)}".encode()}


def keep_site(settings: Path, files: dict[str, bytes]) -> bool:
    """Copy a site beside a web process's settings, and name it there; return whether it is new.

    Raises DeploymentError if the settings have another site.
    """
    named = read(settings).get("site")
    if named not in (None, _KEPT):
        raise DeploymentError(f"{settings} has a `site` of its own: remove it, or leave --site out")
    folder = settings.parent / _FOLDER
    make_folder(folder)
    before = {one.name: one.read_bytes() for one in folder.iterdir() if one.name in files}
    for name, content in files.items():
        if before.get(name) != content:
            replace(folder / name, content)
    if named is None:  # At the top, where it belongs to no table.
        replace(settings, f'site = "{_KEPT}"\n'.encode() + settings.read_bytes())
    return named is None or before != files
