"""Turns a folder of `up` into what `restore` needs: a backup, and two opened safes.

DATA/moving/from     the old folder's path
DATA/moving/safes/   the operator's and the server's, until the move is done

Until the old nodes are retired, they may be started and trade. So each attempt before that begins
again, with a new backup. Later attempts only go on.
"""

import secrets
import shutil
import time
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from msgspec import structs

from quorumbook.cluster.operations.deploy.autostart import pause_autostart
from quorumbook.cluster.operations.launch import operator_folder, proposing
from quorumbook.cluster.operations.launch.changes.stores import store_of
from quorumbook.cluster.operations.launch.letters import saved_progress
from quorumbook.cluster.operations.launch.machine import ALERTMANAGER, HOST, Machine
from quorumbook.cluster.operations.launch.machine_keys import file_in_safe
from quorumbook.cluster.operations.launch.messages import Agreement, Proposal, decode, encode
from quorumbook.cluster.operations.launch.moving import checks, old_folder
from quorumbook.cluster.operations.launch.moving.last_backup import save_exchange
from quorumbook.cluster.operations.launch.moving.variables import require_variables
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.restored_data import open_backups
from quorumbook.cluster.operations.launch.safes import (
    AGREEMENT,
    MOVED_FROM,
    PUBLIC_FILE,
    Safe,
    write_files,
)
from quorumbook.cluster.operations.launch.server_files import key_text
from quorumbook.cluster.operations.launch.settings import needs_of, scratch_in
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.own_keys import new_secret
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.public_file.exchange_file import (
    ExchangeFile,
    exchange_text,
    mistakes_error,
    parse_exchange,
)
from quorumbook.cluster.operations.public_file.named_files import (
    mistakes_in_files,
    paths_in,
    read_named_files,
)
from quorumbook.cluster.runtime.local.deployment import (
    holds_cluster,
    node_folders,
    open_deployment,
    read_key,
)
from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.layout import BACKUPS, LOG
from quorumbook.cluster.services.backups.store import open_files
from quorumbook.config.text_files import read_text

_FOLDER: Final = "moving"


class Move:
    """Methods raise DeploymentError, DatabaseError or OSError. The caller locks both folders."""

    def __init__(self, old: Path, operator: Operator, machine: Machine) -> None:
        self._old, self._operator, self._machine = old.resolve(), operator, machine
        self._data, self._person = operator.data, operator.person
        self._origin = operator.data / _FOLDER / "from"
        self._safes = operator.data / _FOLDER / "safes"
        self.operators_safe: Final = self._safes / "operator"
        self.servers_safe: Final = self._safes / "server"

    @property
    def _is_begun(self) -> bool:
        return self._origin.exists() and self._origin.read_bytes() == bytes(self._old)

    @property
    def is_done(self) -> bool:
        """Whether an earlier command has finished it."""
        if not self._is_begun:
            return False
        if not self._safes.exists():
            return holds_cluster(self._data)
        progress = saved_progress(self._data)
        return progress is not None and progress.is_done

    @property
    def can_go_back(self) -> bool:
        """Whether it has stopped the old exchange, which `up` can still start."""
        return self._is_begun and not self.is_done and not old_folder.has_moved(self._old)

    def prepare(self, path: Path) -> None:
        """Check the public file at `path`, stop the old exchange, and save it."""
        if old_folder.has_moved(self._old):
            if not self._is_begun:
                raise RefusedError(f"{self._old} has moved already: name that move's --data")
            return
        if self.is_done:
            raise RefusedError(
                f"{self._data} has an exchange already: name a new folder with --data"
            )
        old_folder.undo_retiring(self._old)
        before = checks.movable_file(self._old)
        self._require_room()
        key = backup_key.BackupKey.new(encrypts=True)
        former, needs = self._checked(path, before, key)
        self._person.passphrase()
        self._discard_attempt()
        write_files(self._data, {f"{_FOLDER}/from": bytes(self._old)})
        self._write_safes(former, needs, key)
        self._person.tell(f"Stopping and saving the exchange in {self._old}.")
        pause_autostart(self._old)
        stop_all(deployment := open_deployment(self._old))
        store = open_backups(former.store, key.line, self._person.environment)
        with scratch_in(self._data) as scratch:
            save_exchange(deployment, store, scratch, self._person)

    def end(self) -> None:
        """Delete the plain copies of the keys."""
        if self._safes.exists():
            shutil.rmtree(self._safes)

    def _require_room(self) -> None:
        data, machine = self._data, self._machine
        if any(self._old.is_relative_to(new.resolve()) for new in (data, machine.data)):
            raise RefusedError(
                f"the launch needs {data} and {machine.data} for itself. Name a new folder with "
                f"--data, or stop the old exchange, and move {self._old} to another place"
            )
        if not self._is_begun and data.exists() and any(data.iterdir()):
            raise RefusedError(f"{data} is not empty: name a new folder with --data")
        has_run = any(machine.data.glob("node-*/node.lock"))
        if machine.data_entries() and (has_run or not self._is_begun):
            raise RefusedError(
                f"{machine.data} is not empty; nothing was changed. To use this machine again, "
                "stop and disable its units, and move that folder away"
            )

    def _checked(
        self, path: Path, before: ExchangeFile, key: backup_key.BackupKey
    ) -> tuple[Proposal, Needs]:
        """Return the old exchange as if it had been launched, and the new server's plan."""
        old, person = self._old, self._person
        with TemporaryDirectory() as name:
            scratch = Path(name)
            write_files(scratch, {operator_folder.KEY: (old / operator_folder.KEY).read_bytes()})
            file = parse_exchange(operator_folder.completed_text(path, scratch), str(path))
            if file.kind == before.kind:
                # A file that names no challenge window keeps the one that the exchange has.
                write_files(scratch, {PUBLIC_FILE: _as_launched(before, file).encode()})
            text = operator_folder.completed_text(path, scratch)
            file = parse_exchange(text, str(path))
            if mistakes := checks.mistakes_of(path, file, old, before):
                raise mistakes_error(read_text(path), str(path), mistakes)
            founder, _ = operator_folder.own_key(scratch, file)
        own_id = f"{time.strftime('%Y%m%d', time.gmtime())}-{secrets.token_hex(4)}"
        former = Proposal(
            id=own_id,
            first_operator=founder,
            text=_as_launched(before, file),
            markets={},
            genesis=(node_folders(old)[0] / "genesis.bin").read_bytes(),
            authorities=b"",
            store=store_of(file.backups, own_id),
            backup_key=key.public.hex(),
            files=read_named_files(old, before, {}),
        )
        safe = Safe({PUBLIC_FILE: former.text.encode(), AGREEMENT: encode(Agreement(former))}, old)
        former = structs.replace(former, markets=proposing.markets_beside(path, file, safe))
        proposed = structs.replace(former, text=text)
        ((host, needs),) = needs_of(proposed).items()
        copies = {paths_in(before)[name]: content for name, content in former.files.items()}
        mistakes = [*mistakes_in_files(file, read_named_files(path.parent, file, copies))]
        if mistakes := [*mistakes, *checks.missing_programs(needs, old, before)]:
            raise mistakes_error(read_text(path), str(path), mistakes)
        checks.require_web_keys(needs, old)
        person.check_release(file.release)
        sends_alerts = bool(file.receivers) and needs.runs("prometheus")
        self._machine.check(host, needs.parts + [ALERTMANAGER] * sends_alerts)
        require_variables(proposed, needs, old, person)
        proposing.bucket_access(file.backups, self._operator)
        if losses := list(checks.losses_of(file, old)):
            for loss in losses:
                person.warn(loss)
            self._operator.confirm("Move without that?")
        return former, needs

    def _discard_attempt(self) -> None:
        """Delete what an earlier attempt has left. None of its nodes has run."""
        if not self._is_begun:
            return
        self._machine.remove_unfinished()
        if (agreement := self.operators_safe / AGREEMENT).exists():
            address = decode(agreement.read_bytes(), Agreement, agreement).proposal.store
            files = open_files(address, self._person.environment)
            with suppress(FileNotFoundError):
                files.delete([file.name for part in (BACKUPS, LOG) for file in files.scan(part)])
        for entry in sorted({*self._data.iterdir()} - {self._origin.parent}):
            if entry.is_dir():
                shutil.rmtree(entry)
            else:
                entry.unlink()
        self.end()

    def _write_safes(self, former: Proposal, needs: Needs, key: backup_key.BackupKey) -> None:
        shared = {
            PUBLIC_FILE: former.text.encode(),
            AGREEMENT: encode(Agreement(former)),
            MOVED_FROM: bytes(self._old),
        }
        own = {operator_folder.KEY: (self._old / operator_folder.KEY).read_bytes()}
        write_files(self._data, {**own, PUBLIC_FILE: shared[PUBLIC_FILE]})
        make_folder(self._safes)
        write_files(self.operators_safe, {**shared, **own, backup_key.FILE: key.line.encode()})
        keys = {}
        for needed in needs.keys:
            file = old_folder.file_of(needed, self._old)
            secret = bytes(read_key(file)) if file.exists() else new_secret()
            keys[file_in_safe(needed.name)] = key_text(secret)
        write_files(self.servers_safe, {**shared, **keys, HOST: former.file.hosts.proxy.encode()})


def _as_launched(before: ExchangeFile, file: ExchangeFile) -> str:
    """Return the old public file, with what only servers need from the new one."""
    names = ("url", "release", "backups", "operators", "hosts", "markets", "client_tls")
    return exchange_text(structs.replace(before, **{name: getattr(file, name) for name in names}))
