"""What a move reads from the folder of `up`, and the only change that it makes there.

OLD/moved/node-N   the nodes' folders, where no release starts them
"""

from pathlib import Path
from typing import Any, Final

from quorumbook.client.history import location
from quorumbook.cluster.operations.deploy.autostart_units import remove_units
from quorumbook.cluster.operations.deploy.programs import Key
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.safes import files_in, write_files
from quorumbook.cluster.operations.launch.waiting import FixedTextError
from quorumbook.cluster.operations.machines.own_keys import SERVER_KEY
from quorumbook.cluster.runtime.local.deployment import node_folders
from quorumbook.cluster.runtime.local.secret_files import make_folder, sync_folder
from quorumbook.cluster.runtime.local.settings_files import read_values
from quorumbook.node.audit.archive import is_running

WEB_FOLDER: Final = "web-1"
KEY_SETTINGS: Final = {"web": "key", SERVER_KEY: "server_key"}
"""The keys without which members would lose access, each with its setting in web.toml."""
_RETIRED: Final = "moved"
_OUTSIDE_THE_DATABASE: Final = ("web/permissions.db*", "webhooks/queues.db*")
"""The first lists revoked API keys, and the second how far each webhook has come."""


def web_settings_in(old: Path) -> dict[str, Any]:
    """Return the values in a folder's web.toml."""
    return read_values(old / WEB_FOLDER / "web.toml")


def database_of(old: Path) -> str:
    """Return the address of a folder's database.

    Its web.toml has the address that only a variable has given to `up`. A path there is outdated
    if the folder was copied.
    """
    address, of_web = location.history_address(old), web_settings_in(old).get("database", "")
    is_usual = address == str(old / location.FOLDER / location.DATABASE_FILE)
    return str(of_web) if is_usual and "://" in of_web else address


def file_of(key: Key, old: Path) -> Path:
    """Return where a folder has a key of the launch, if it has it."""
    named = web_settings_in(old).get(KEY_SETTINGS.get(key.name, ""))
    return old / WEB_FOLDER / str(named) if named else old / key.file


def has_moved(old: Path) -> bool:
    """Return whether all nodes of a folder are retired. Only then may the new ones have run."""
    return bool(node_folders(old / _RETIRED)) and not node_folders(old)


def undo_retiring(old: Path) -> None:
    """Bring back the nodes that a command has retired before it was killed."""
    for node in node_folders(old / _RETIRED):
        node.rename(old / node.name)


def hand_over(old: Path, machine: Machine) -> None:
    """Give a new server the files that no backup has, and retire the old nodes.

    It may be repeated. Raises DeploymentError, OSError.
    """
    if not has_moved(old):
        if any(map(is_running, node_folders(old))):
            raise FixedTextError("an old node was started during the move. Repeat this command")
        files = files_in(old, *_OUTSIDE_THE_DATABASE)
        with machine.as_programs_user():
            write_files(machine.data, files)
        make_folder(old / _RETIRED)
        for node in node_folders(old):
            node.rename(old / _RETIRED / node.name)
    sync_folder(old / _RETIRED)
    sync_folder(old)
    remove_units(old)
