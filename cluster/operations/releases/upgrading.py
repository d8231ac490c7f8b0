"""`quorumbook upgrade RELEASE`: takes one machine to a release that the operators have signed."""

import os
import re
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Final, Literal

import msgspec

from quorumbook.cluster.operations.deploy.programs import NODE, RECORDER, SETTLER, WEB
from quorumbook.cluster.operations.public_file.exchange_file import (
    FILE,
    ExchangeFile,
    read_exchange,
)
from quorumbook.cluster.operations.releases.installed import own_folder
from quorumbook.cluster.operations.releases.quorum import (
    Quorum,
    refresh_quorum,
    servers_key,
    stored_quorum,
)
from quorumbook.cluster.operations.releases.services import Services, numbers_of, program_of
from quorumbook.cluster.operations.releases.signing import SignedRelease, Statement
from quorumbook.cluster.operations.releases.switching import Switching
from quorumbook.cluster.releases.installing import RECEIPT, Releases, commit_of, receipt_in
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.runtime.venue import clients
from quorumbook.config.durable_files import write_whole
from quorumbook.config.text_files import read_text

_Step = Literal["forward", "back", "done"]
_RECORD: Final = "upgrade.json"


class Record(msgspec.Struct):
    """The last upgrade. It is saved before any program stops, and other releases read it."""

    statement: Statement
    old: str
    new: str
    """Both are folders."""
    units: list[str]
    ready: list[str]
    """Those that must be ready afterwards."""
    step: _Step = "forward"


def find_places(root: Path, data: Path) -> tuple[Path, Path]:
    """Return the public file and the data folder: a server's, or else those in `data`.

    A server believes only root's file. Its programs can write to the data folder.
    """
    settings, file = root / "etc/quorumbook", data / FILE
    if (settings / "units").exists():
        file, data = settings / FILE, root / "var/lib/quorumbook"
    if not file.exists():
        raise DeploymentError(
            f"there is no {file}, which names the operators. An operator gives --data"
        )
    return file, data


def is_unfinished(releases: Releases) -> bool:
    """Return whether one has begun to switch, and not ended. Raises DeploymentError."""
    return (record := _saved(releases)) is not None and record.step != "done"


def _saved(releases: Releases) -> Record | None:
    file = releases.folder / _RECORD
    try:
        return msgspec.json.decode(file.read_bytes(), type=Record) if file.exists() else None
    except msgspec.DecodeError as error:
        raise DeploymentError(f"{file} is damaged ({error}): delete it") from None


def _rewrite(file: Path, text: str) -> None:
    """Replace a public file, and keep its owner, who may be able to plant links beside it."""
    facts = file.lstat()
    write_whole(file, text.encode(), 0o644, owner=(facts.st_uid, facts.st_gid))


class MachineUpgrade:
    """Methods raise DeploymentError and OSError. After a kill, call the same one again."""

    def __init__(
        self, releases: Releases, data: Path, tell: Callable[[str], None], wait_seconds: float
    ) -> None:
        self._releases, self._tell = releases, tell
        self._path, self._data = find_places(releases.root, data)
        self._is_server = self._path.parent != self._data
        deployment, file = open_deployment(self._data), read_exchange(self._path)
        services = Services(releases.root, deployment)
        self.steps: Final = Switching(releases, services, deployment, file, tell, wait_seconds)

    def forward(self, release: SignedRelease) -> None:
        """Verify, install and start a release. If it does not become ready, go back."""
        with self._releases.locked():
            last = _saved(self._releases)
            is_open = last is not None and last.step != "done"
            if last and is_open and last.statement == release.statement:
                record = last  # It was verified, and stopped programs must start even weeks later.
            else:
                self._verify(release, last)
                record = self._prepare(release, last)
            if record.step == "back":
                raise DeploymentError(f"the last run was going back. {self._go_back(record)}")
            if failure := self._run(record, "forward", is_begun=is_open):
                self._tell(f"the new release fails: {failure}")
                raise DeploymentError(f"the upgrade has failed: {failure}. {self._go_back(record)}")
            self._remove_others(record)
            self._await_rest(record)
        self._sync()

    def back(self, release: SignedRelease) -> None:
        """Return to what ran before that release."""
        with self._releases.locked():
            record = _saved(self._releases)
            if record is None or record.statement != release.statement or record.old == record.new:
                raise DeploymentError("the last upgrade of this machine was not to this release")
            is_open = record.step != "done"
            if not is_open:
                self._require_known_settings(Path(record.old))
                record.units, record.ready = self._running()
            outcome = self._go_back(record, is_begun=is_open)
            if record.step != "done" or self._current() != record.old:
                raise DeploymentError(outcome)
            self._await_rest(record)
        self._sync()

    def _sync(self) -> None:
        """Let the release that runs now install its alert rules, roles and server settings."""
        if not self._is_server or not self.steps.services.has_sync():
            return
        self._tell("updating the settings of this server")
        words = [str(self._releases.link / ".venv/bin/quorumbook"), "machine", "sync"]
        # Without the person's variables, some of which that command would store as secrets.
        variables, nothing = {"PATH": os.environ.get("PATH", os.defpath)}, subprocess.DEVNULL
        if subprocess.call(words, stdin=nothing, stdout=nothing, env=variables):
            self._tell("warning: `machine sync` has failed, and a timer repeats it every minute")

    def _require_known_settings(self, old: Path) -> None:
        """Refuse a release that cannot read the public file: it could not even upgrade again."""
        if reason := self.steps.why_refused(old, read_text(self._path)):
            raise DeploymentError(
                f"the old release cannot read {self._path} ({reason}), so nothing changes. First "
                "remove newer settings with `quorumbook apply`, or in an outage from this copy"
            )

    def _await_rest(self, record: Record) -> None:
        """Wait for programs that were not ready before. They are no reason to go back."""
        rest = [one for one in record.units if one not in record.ready]
        try:
            self.steps.await_ready(rest, rest)
        except DeploymentError as error:
            raise DeploymentError(f"this machine runs {self._current()} now, but {error}") from None

    def _verify(self, release: SignedRelease, last: Record | None) -> None:
        statement, file = release.statement, self.steps.file
        statement.require_exchange(file, self.steps.deployment.cluster_id)
        quorum = self._quorum(file)
        signers = release.signers(file, quorum.revoked)
        if len(signers) < (needed := quorum.needed(file)):
            raise DeploymentError(
                f"{needed} operators of {self._path} must sign a release. This one is signed "
                f"by {' and '.join(signers) or 'none of them'}"
            )
        statement.require_recent(int(self.steps.now() * 1e9))
        current, installed_ns = receipt_in(self._releases.link)
        is_known = last.statement == statement if last else current == statement.release
        newest_ns = last.statement.signed_ns if last else installed_ns
        if statement.signed_ns <= newest_ns and not is_known:
            raise DeploymentError(
                "this release was signed before the one that this machine got last. If it is "
                "wanted, the operators must sign a new file"
            )
        self._tell(f"commit {commit_of(release.archive)} is signed by {' and '.join(signers)}")

    def _quorum(self, file: ExchangeFile) -> Quorum:
        """Return the quorum from the log, or the stored one if the nodes cannot be asked."""
        folder = self._path.parent
        quorum, reason = stored_quorum(folder), "this machine has no key to ask the nodes"
        if key := servers_key(self._data) or ("" if self._is_server else clients.OPERATOR):
            try:
                quorum, reason = refresh_quorum(folder, self._data, key), ""
            except DeploymentError as error:
                reason = str(error)
        if reason:
            text = f"the stored quorum of {quorum.size} and revoked keys were not checked: {reason}"
            units = self.steps.services.planned() if self._is_server else []
            has_key = any(program_of(one)[0] in {NODE, RECORDER} for one in units)
            if has_key and self.steps.waits_for_others:
                raise DeploymentError(f"{text}. In an outage, ask the operators, and add --now")
            self._tell(f"warning: {text}")
        for operator in (one for one, key in file.operators.items() if key in quorum.revoked):
            self._tell(f"warning: the key of {operator} is revoked: replace it in {self._path}")
        return quorum

    def _prepare(self, release: SignedRelease, last: Record | None) -> Record:
        self._tell("installing it beside the running release; this takes minutes")
        new = self._releases.install(release.archive)
        if reason := self.steps.why_unreadable(new):
            raise DeploymentError(f"this release cannot run here, so nothing changes: {reason}")
        if last and last.step != "done":
            return Record(release.statement, last.old, str(new), last.units, last.ready)
        old = last.old if last and self._current() == str(new) else self._current()
        return Record(release.statement, old, str(new), *self._running())

    def _running(self) -> tuple[list[str], list[str]]:
        if not self._is_server:
            return [], []
        services = self.steps.services
        units = list(services.active(with_failed=True))
        services.require_link(units)
        for unit in (one for one in services.planned() if one not in units):
            self._tell(f"warning: {unit} is stopped, and stays so")
        unready = services.unready(units)
        for unit, reason in unready.items():
            self._tell(f"warning: {unit} {reason} even before the upgrade")
        # These may only be waiting for another machine's upgrade.
        vital = {NODE, SETTLER, WEB} if self.steps.waits_for_others else set()
        return units, [one for one in units if one not in unready or program_of(one)[0] in vital]

    def _run(self, record: Record, step: _Step, *, is_begun: bool) -> str:
        """Run the new or the old release; return why it is not ready, or ""."""
        steps, folder = self.steps, Path(record.new if step == "forward" else record.old)
        if self._current() != str(folder) and not (is_begun and steps.is_missed(record.units)):
            steps.await_turn(record.units)
        self._save(record, step)
        self._tell(f"switching to {folder}")
        try:
            if self._is_server:
                steps.restart(folder, record.units)
                steps.await_ready(record.units, record.ready)
            else:
                self._releases.switch(folder)
        except (DeploymentError, OSError) as error:
            return reason_of(error)
        finally:
            try:
                self._note_release()
            except (DeploymentError, OSError) as error:  # It must not prevent going back.
                self._tell(f"warning: correct `release` in {self._path}: {reason_of(error)}")
        self._save(record, "done")
        return ""

    def _go_back(self, record: Record, *, is_begun: bool = True) -> str:
        """Run the old release if it can read the data; return what has happened."""
        old = Path(record.old)
        if not (reason := self.steps.why_unreadable(old, must_know=self.steps.waits_for_others)):
            if not (failure := self._run(record, "back", is_begun=is_begun)):
                return f"This machine runs {old} again"
            # A node ends permanently, and changes nothing, if its files have a newer format.
            nodes = numbers_of(NODE, record.units)
            has_ended = nodes and not numbers_of(NODE, self.steps.services.active())
            if not (reason := failure if has_ended else self.steps.why_unreadable(old)):
                return f"With {old}, {failure}. Remove the cause, and repeat the command"
        if record.step == "back":
            self._run(record, "forward", is_begun=True)
        return (
            f"The old release cannot run with the data ({reason}), so the new one stays. See "
            "`journalctl -u 'quorumbook-*'`, and upgrade no other machine"
        )

    def _current(self) -> str:
        return str(self._releases.link.resolve())

    def _save(self, record: Record, step: _Step) -> None:
        record.step = step
        replace(self._releases.folder / _RECORD, msgspec.json.encode(record))

    def _note_release(self) -> None:
        """Keep the public file true, because a restore needs the release that it names."""
        release, named = receipt_in(self._releases.link)[0], read_exchange(self._path).release
        if release and release != named:
            commit = (self._releases.link / "quorumbook/commit.txt").read_text()
            line = f'release = "{release}"  # commit {commit}'
            # The site's texts and links may contain the hash too.
            setting = rf"""(?im)^[ \t"']*release[ \t"']*=[ \t]*(["']+)\w*{named}\1[ \t\r]*(#.*)?$"""
            text = re.sub(setting, line, read_text(self._path))
            _rewrite(self._path, text)

    def _remove_others(self, record: Record) -> None:
        for folder in self._releases.folder.glob("[0-9a-f]" * 16):
            if folder not in {Path(record.old), Path(record.new), own_folder()}:
                (folder / RECEIPT).unlink(missing_ok=True)
                shutil.rmtree(folder, ignore_errors=True)
