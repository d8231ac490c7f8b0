"""Brings the keys and settings of a server's programs from one plan to the next.

A new server comes from the empty plan. Each step may be repeated, and none starts a program.
"""

import os
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final, NamedTuple

from quorumbook.cluster.operations.deploy.plan import BACKUP_VARIABLES
from quorumbook.cluster.operations.deploy.programs import BACKUP, PAYER, WEB, Key
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import SIGNER, Agreement, Secrets
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import (
    AUTHORITIES,
    LOGIN,
    files_in,
    write_files,
    write_members,
)
from quorumbook.cluster.operations.launch.settings import bucket_variables, member_files
from quorumbook.cluster.operations.machines import plan
from quorumbook.cluster.operations.machines.own_keys import DATABASE_LOGIN, public_part
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.local.settings_files import (
    Values,
    read_values,
    require_plain,
    write_settings,
)
from quorumbook.cluster.runtime.service.backup_progress import FOLDER, PROGRESS_FILE, expect_backups
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.web.settings.settings_file import write_web_file
from quorumbook.cluster.services.webhooks import settings as webhook_settings
from quorumbook.config.durable_files import write_whole

_OF_THE_BUCKET: Final = ("AWS_", "QUORUMBOOK_S3_")
_BUCKET_AUTHORITIES: Final = "backup-authorities.pem"
_SETTLER: Final = re.compile(r"^settler-\d+/")


class Local(NamedTuple):
    """What an administrator gives one machine."""

    secrets: Mapping[plan.Secret, Any] = {}
    certificate: bytes = b""


def path_of(machine: Machine, key: Key) -> Path:
    """Return a key's file. The claimer's is beside the data folder."""
    return Path(os.path.normpath(machine.data / key.file))


def settings_path(machine: Machine, name: str) -> Path:
    """Return the place of a settings file. Only root can read the units' variables."""
    return (machine.settings if name.endswith(".env") else machine.data) / name


def read_keys(machine: Machine, keys: Iterable[Key]) -> dict[str, bytes]:
    """Return those that the server has, and its signer's. They may have been replaced by hand.

    A settler that was moved by hand still has the folder of the former node.
    """
    found = {}
    with machine.as_programs_user():
        for key in keys:
            others = machine.data.glob(_SETTLER.sub("settler-*/", key.file))
            for file in (path_of(machine, key), *others):
                if key.name not in found and file.exists():
                    found[key.name] = bytes(read_key(file))
    if machine.signer_key.exists():
        found[SIGNER] = bytes(read_key(machine.signer_key))
    return found


def key_text(secret: bytes) -> bytes:
    """Return the content of a key's file."""
    return f"{secret.hex()}\n".encode()


@dataclass(frozen=True, slots=True)
class ServerFiles:
    """Methods raise DeploymentError, ConfigError or OSError."""

    machine: Machine
    person: Person
    agreement: Agreement
    old: Needs
    new: Needs

    def write(self, keys: Mapping[str, bytes], secrets: Secrets, local: Local) -> None:
        """Write all that differs between the two plans."""
        machine, passwords = self.machine, secrets.passwords
        passwords = passwords | {WEB.name: keys.get(DATABASE_LOGIN, b"").hex()}
        given = {**local.secrets, **self._shared_secrets(secrets)}
        self._keys(keys)
        self._markets()
        if self.new.runs(BACKUP.name):
            machine.offer_folder(self.agreement.proposal.store)
        self._variables(passwords, given)
        with machine.as_programs_user():
            self._settings(passwords, given)
            self._data(passwords, secrets)
        units = "".join(f"{unit}\n" for unit in self.new.units)
        write_whole(machine.settings / "units", units.encode(), 0o644)

    @property
    def _renews(self) -> bool:
        change = self.agreement.proposal.change
        return change is not None and change.renews

    def _shared_secrets(self, secrets: Secrets) -> dict[plan.Secret, Any]:
        bucket = bucket_variables(self.agreement.proposal.store, secrets)
        if secrets.bucket_authorities and self.new.has_bucket:
            file = self.machine.settings / _BUCKET_AUTHORITIES
            write_whole(file, secrets.bucket_authorities, 0o644)
            bucket["AWS_CA_BUNDLE"] = str(file)
        require_plain(bucket)
        key = backup_key.parse_key(secrets.backup_key, "the letter") if secrets.backup_key else None
        return {plan.BUCKET: bucket, plan.READING_KEY: key and key.for_reading().line}

    def _keys(self, keys: Mapping[str, bytes]) -> None:
        machine = self.machine
        if SIGNER in keys and not machine.signer_key.exists():
            write_files(
                machine.signer_key.parent, {machine.signer_key.name: key_text(keys[SIGNER])}
            )
            machine.own(machine.signer_key.parent, "quorumbook-signer")
        for key in self.new.key_files:
            file, text = path_of(machine, key), key_text(keys[key.name])
            if not file.is_relative_to(machine.data) and not file.parent.exists():
                make_folder(file.parent)  # Only root can make the claimer's folder.
                machine.own(file.parent, "quorumbook")
            with machine.as_programs_user():
                make_folder(file.parent)
                if (present := file.read_bytes() if file.exists() else b"") == text:
                    continue
                if present and key.kind == "wallet":  # It may hold money.
                    owner = public_part("wallet", bytes(read_key(file)))
                    write_whole(copy := file.with_name(f"{file.name}.{owner}"), present)
                    self.person.warn(f"the old {key.name} is now {copy}")
                write_whole(file, text)
        used = {key.file for key in self.new.key_files}
        with machine.as_programs_user():
            for key in self.old.key_files:
                if key.kind != "wallet" and key.file not in used:
                    path_of(machine, key).unlink(missing_ok=True)

    def _markets(self) -> None:
        settings = self.machine.settings
        owner = os.geteuid(), self.machine.data.stat().st_gid
        for name, content in self.new.markets.items():
            if (file := settings / name).exists():
                if content in (self.old.markets.get(name), present := file.read_bytes()):
                    continue
                write_whole(copy := file.with_name(f"{file.name}.before"), present)
                self.person.warn(f"the approved file replaces {file}. The old one is now {copy}")
            for parent in (settings / folder for folder in reversed(Path(name).parents)):
                if not parent.exists():
                    parent.mkdir()
                    parent.chmod(0o755)
            write_whole(file, content, 0o640, owner=owner)

    def _change(
        self, old: str, new: str, passwords: Mapping[str, str], given: Mapping[plan.Secret, Any]
    ) -> tuple[Values, Values]:
        """Return the generated values of a file, before and after."""
        if old in self.old.settings:  # It keeps its providers.
            given = {**given, plan.PROVIDERS: None, plan.PROVIDER_LIST: None}
        before = plan.filled(self.old.settings.get(old, {}), {} if self._renews else passwords, {})
        return before, plan.filled(self.new.settings[new], passwords, given)

    def _variables(self, passwords: Mapping[str, str], given: Mapping[plan.Secret, Any]) -> None:
        for name in filter(
            lambda name: name.endswith(".env"), self.old.settings | self.new.settings
        ):
            file = self.machine.settings / name
            if name not in self.new.settings:
                file.unlink(missing_ok=True)  # It may have a password, or the bucket's key.
                continue
            before, after = self._change(name, name, passwords, given)
            if name == BACKUP_VARIABLES and given[plan.BUCKET]:  # No part of the old key stays.
                own = read_values(file).items()
                before = {
                    **before,
                    **{key: old for key, old in own if key.startswith(_OF_THE_BUCKET)},
                }
            write_settings(file, before, after)

    def _settings(self, passwords: Mapping[str, str], given: Mapping[plan.Secret, Any]) -> None:
        data, old, new = self.machine.data, self.old.settings, self.new.settings
        ended = sorted(name for name in old.keys() - new.keys() if name.startswith("web-"))
        added = sorted(name for name in new.keys() - old.keys() if name.startswith("web-"))
        # A web process that gets another number takes the settings along that were made by hand.
        earlier = dict(zip(added, ended, strict=False))
        for name in filter(lambda name: name.endswith(".toml"), new):
            if name in earlier and not (data / name).exists():
                write_whole(data / name, (data / earlier[name]).read_bytes())
            write = write_web_file if name.startswith("web-") else write_settings
            write(data / name, *self._change(earlier.get(name, name), name, passwords, given))
        # Otherwise former receivers would come back with the next table [webhooks].
        for name in (*ended, *{webhook_settings.SETTINGS} - new.keys()):
            (data / name).unlink(missing_ok=True)

    def _data(self, passwords: Mapping[str, str], secrets: Secrets) -> None:
        data, old, new, proposal = self.machine.data, self.old, self.new, self.agreement.proposal
        files: dict[str, str] = {}
        if new.login != old.login or self._renews:
            files[LOGIN] = new.login.address(passwords) if new.login else ""
        # The revenue page shows the maker's result, and the payer gives it no rewards.
        maker = self.agreement.maker * (new.runs(WEB.name) or new.runs(PAYER.name))
        files["web/maker.address"] = f"0x{maker.hex()}" if maker else ""
        if new.runs(BACKUP.name) and secrets.backup_key:
            if backup_key.parse_key(secrets.backup_key, "the letter").secret:
                files[backup_key.FILE] = secrets.backup_key
        elif old.runs(BACKUP.name) and not new.runs(BACKUP.name):
            # Otherwise the settler would wait for these backups.
            ended = (backup_key.FILE, *files_in(data, f"node-*/{FOLDER}/{PROGRESS_FILE}"))
            files |= dict.fromkeys(ended, "")
        write_files(data, {name: f"{text}\n".encode() for name, text in files.items() if text})
        for name in (name for name, text in files.items() if not text):
            (data / name).unlink(missing_ok=True)
        if not (data / AUTHORITIES).exists():
            write_files(data, {AUTHORITIES: proposal.authorities})
        write_members(data, member_files(proposal))
        for kind, number, _ in new.processes:
            if kind is BACKUP and proposal.file.has_vault and not old.runs(BACKUP.name):
                expect_backups(data / f"node-{number}")
