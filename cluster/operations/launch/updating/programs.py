"""Gives the programs of a running server their new keys and settings. It starts none of them.

It compares the files that the old and the new agreement would give an empty server, and writes only
the values that differ. So an administrator's local settings stay. Each step may be repeated.
"""

import os
import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from quorumbook.cluster.operations.deploy.programs import BACKUP, MAKER, NODE, PAYER, SIGNER, WEB
from quorumbook.cluster.operations.launch import messages
from quorumbook.cluster.operations.launch.changes.additions import MARKET_PROGRAMS
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.machine_keys import key_text, require_no_other_signer
from quorumbook.cluster.operations.launch.messages import Agreement, Secrets
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.safes import (
    AUTHORITIES,
    files_in,
    write_files,
    write_members,
)
from quorumbook.cluster.operations.launch.settings import NO_PASSWORD, Needs
from quorumbook.cluster.operations.launch.updating.own_files import key_files, path_of, units_in
from quorumbook.cluster.operations.launch.upkeep.configuring import update_web_file
from quorumbook.cluster.operations.machines import own_keys
from quorumbook.cluster.operations.public_file.change_plans import program_in
from quorumbook.cluster.runtime.local.deployment import read_key
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.service.backup_progress import FOLDER, PROGRESS_FILE
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.markets.resolvers.sources import CHAINS_VARIABLE
from quorumbook.cluster.services.markets.secret_addresses import SECRET_PREFIX
from quorumbook.config.durable_files import write_whole
from quorumbook.node.membership.members_file import MEMBERS_FILE

_OF_SOURCES: Final = (CHAINS_VARIABLE, SECRET_PREFIX)
_OF_THE_BUCKET: Final = ("AWS_", "QUORUMBOOK_S3_")
_LOGIN: Final = "history/address"
_MAKER: Final = "web/maker.address"


@dataclass(frozen=True, slots=True)
class Programs:
    """Methods raise DeploymentError, ConfigError or OSError."""

    machine: Machine
    person: Person
    before: Agreement | None
    """None on a node's server that was set up by hand."""
    agreement: Agreement
    old: Needs
    new: Needs

    @property
    def _renews(self) -> bool:
        change = self.agreement.proposal.change
        return change is not None and change.renews

    def _is_changed(self, name: str) -> bool:
        old, new = (one.settings.get(name) for one in (self.old, self.new))
        has_secret = NO_PASSWORD in (new or "") or name == "env/backup.env"
        return old != new or (self._renews and has_secret and new is not None)

    @property
    def changes_markets(self) -> bool:
        """Whether the markets file or a picture on this server changes."""
        return any(
            map(self._is_changed, (n for n in self.new.settings if n.startswith("markets/")))
        )

    def outdated_units(self) -> list[str]:
        """Return the units that stay, and that must read their files again."""
        keys, now = self.before.keys if self.before else {}, self.agreement.keys
        has_new_key = any(
            keys.get(one.name, now[one.name]) != now[one.name] for one in self.new.keys
        )
        has_new_maker = self.before is None or self.before.maker != self.agreement.maker
        change = self.agreement.proposal.change
        # A unit hides only the wallets that exist when it starts.
        gains_wallet = any(
            self.new.runs(one.name) > self.old.runs(one.name) for one in (MAKER, PAYER)
        )
        # An interrupted change may have written files, and restarted nothing.
        are_all = has_new_key or gains_wallet or (change is not None and change.resumes)
        found = []
        for unit in units_in(self.new):
            part = unit.removeprefix("quorumbook-")
            program, folder = program_in(part), part.replace("@", "-")
            if program in {NODE.name, SIGNER.name} or unit not in units_in(self.old):
                continue
            files = (f"env/{folder}.env", f"env/{program}.env", f"data/{folder}/{program}.toml")
            reasons = (
                are_all or any(map(self._is_changed, (*files, f"data/{MEMBERS_FILE}"))),
                has_new_maker and program in {WEB.name, PAYER.name},
                self.changes_markets and program in MARKET_PROGRAMS,
            )
            found += [unit] * any(reasons)
        return found

    def write(self, folder: Path, keys: Mapping[str, bytes], secrets: Secrets) -> None:
        """Take what has changed from the `folder` that an empty server would get."""
        machine = self.machine
        self._keys(keys)
        self._markets(folder / "markets")
        for name in {*self.old.settings, *self.new.settings}:
            if name.startswith("env/"):
                self._variables(folder, name, secrets)
        for file in folder.glob("env/*.pem"):
            write_whole(machine.settings / file.name, file.read_bytes(), 0o644)
        data = files_in(folder / "data", "**/*")
        with machine.as_programs_user():
            self._web_settings(data)
            self._data(data, secrets)
            if login := keys.get(own_keys.DATABASE_LOGIN):
                own_keys.write_password(machine.data, login.hex())
        write_whole(machine.settings / "units", self.new.settings["units"].encode(), 0o644)

    def _keys(self, keys: Mapping[str, bytes]) -> None:
        machine, wanted = self.machine, key_files(self.new)
        require_no_other_signer(machine, keys)
        if messages.SIGNER in keys and not machine.signer_key.exists():
            folder = machine.signer_key.parent
            write_files(folder, {machine.signer_key.name: key_text(keys[messages.SIGNER])})
            machine.own(folder, "quorumbook-signer")
        for key in wanted:
            file, text = path_of(machine, key), key_text(keys[key.name])
            if not file.is_relative_to(machine.data) and not file.parent.exists():
                make_folder(file.parent)  # Only root can make the claimer's folder.
                machine.own(file.parent, "quorumbook")
            with machine.as_programs_user():
                make_folder(file.parent)
                if (present := file.read_bytes() if file.exists() else b"") == text:
                    continue
                if present and key.kind == "wallet":  # It may hold money.
                    owner = own_keys.public_part("wallet", bytes(read_key(file)))
                    copy = file.with_name(f"{file.name}.{owner}")
                    write_whole(copy, present)
                    self.person.warn(f"the old {key.name} is now {copy}")
                write_whole(file, text)
        for key in key_files(self.old):
            if key.kind != "wallet" and key.file not in {one.file for one in wanted}:
                with machine.as_programs_user():
                    path_of(machine, key).unlink(missing_ok=True)

    def _markets(self, folder: Path) -> None:
        settings = self.machine.settings
        owner = os.geteuid(), self.machine.data.stat().st_gid
        for name, content in files_in(folder, "**/*").items():
            if (file := settings / name).exists():
                if not self._is_changed(f"markets/{name}") or file.read_bytes() == content:
                    continue
                write_whole(copy := file.with_name(f"{file.name}.before"), file.read_bytes())
                self.person.warn(f"the approved file replaces {file}. The old one is now {copy}")
            for parent in (settings / one for one in reversed(Path(name).parents)):
                if not parent.exists():
                    parent.mkdir()
                    parent.chmod(0o755)
            write_whole(file, content, 0o640, owner=owner)

    def _variables(self, folder: Path, name: str, secrets: Secrets) -> None:
        file = self.machine.settings / Path(name).name
        if name not in self.new.settings:
            file.unlink(missing_ok=True)  # It may have a password, or the bucket's key.
            return
        old, new = (_values(one.settings.get(name, "")) for one in (self.old, self.new))
        real, own = _values((folder / name).read_text()), self.machine.variables(file.name)
        ended = old.keys() - new.keys()
        if secrets.bucket and name == "env/backup.env":
            ended |= {key for key in own.keys() - real.keys() if key.startswith(_OF_THE_BUCKET)}
        if not secrets.backup_key:  # Then the folder has a random one.
            real.pop(backup_key.VARIABLE, None)
        changed = {
            key: value
            for key, value in real.items()
            if key not in old
            or old[key] != new[key]
            or (self._renews and NO_PASSWORD in new[key])
            or (self.changes_markets and key.startswith(_OF_SOURCES))
        }
        lines = file.read_text().splitlines() if file.exists() else []
        kept = [one for one in lines if one.partition("=")[0].strip() not in {*ended, *changed}]
        lines = [*kept, *(f"{key}={value}" for key, value in changed.items())]
        write_whole(file, "".join(f"{line}\n" for line in lines).encode())

    def _data(self, generated: Mapping[str, bytes], secrets: Secrets) -> None:
        data = self.machine.data
        names = [own_keys.FILE, _MAKER, *[_LOGIN] * self._is_changed(f"data/{_LOGIN}")]
        if secrets.backup_key and backup_key.parse_key(secrets.backup_key, "the letter").secret:
            names.append(backup_key.FILE)
        progress = f"{FOLDER}/{PROGRESS_FILE}"
        gets_backups = self.new.runs(BACKUP.name) and not self.old.runs(BACKUP.name)
        first_written = (AUTHORITIES, "settler.toml", "web.toml", *[progress] * gets_backups)
        names += [n for n in generated if n.endswith(first_written) and not (data / n).exists()]
        write_files(data, {name: generated[name] for name in names if name in generated})
        write_members(data, generated)
        ended = [name for name in names if name not in generated]
        ended += [name.removeprefix("data/") for name in _web_files(self.old, self.new)]
        if self.old.runs(BACKUP.name) and not self.new.runs(BACKUP.name):
            # Otherwise the settler would wait for these backups.
            ended += [backup_key.FILE, *files_in(data, f"node-*/{progress}")]
        for name in ended:
            (data / name).unlink(missing_ok=True)

    def _web_settings(self, generated: Mapping[str, bytes]) -> None:
        """Update each web.toml. A web process that gets another number takes its own along."""
        earlier = dict(
            zip(_web_files(self.new, self.old), _web_files(self.old, self.new), strict=False)
        )
        for name in filter(_is_web_file, self.new.settings):
            before = earlier.get(name, name)
            if before not in self.old.settings or not self._is_changed(name):
                continue
            file, source = (self.machine.data / one.removeprefix("data/") for one in (name, before))
            if not file.exists():
                write_whole(file, source.read_bytes())
            old, new = map(tomllib.loads, (self.old.settings[before], self.new.settings[name]))
            real = tomllib.loads(generated[name.removeprefix("data/")].decode())
            update_web_file(file, _differing(old, new, old), _differing(new, old, real))


def _is_web_file(name: str) -> bool:
    return name.startswith("data/web-")


def _web_files(some: Needs, others: Needs) -> list[str]:
    """Return the settings files of the web processes that only the first has."""
    return sorted(filter(_is_web_file, some.settings.keys() - others.settings.keys()))


def _values(text: str) -> dict[str, str]:
    return dict(line.split("=", 1) for line in text.splitlines())


def _differing(
    some: Mapping[str, Any], others: Mapping[str, Any], values: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the `values` of those keys of `some` that `others` lacks, or has otherwise."""
    return {
        key: _differing(one, others.get(key, {}), values[key])
        if isinstance(one, dict)
        else values[key]
        for key, one in some.items()
        if isinstance(one, dict) or one != others.get(key)
    }
