"""The steps of `quorumbook join` on a server that runs. It keeps its data, and mostly its keys.

1. After the approval, it accepts any new authority, hands keys over, and signs a rotation.
2. When all servers have done that, its node shows the new certificate.
3. When the operators have voted, it writes its new settings, and restarts what has changed.
"""

from functools import cached_property

from msgspec import structs

from quorumbook.cluster.operations.deploy.programs import OF_MARKETS, Key
from quorumbook.cluster.operations.launch import kept_secrets, machine_keys, messages
from quorumbook.cluster.operations.launch.changes import keys as changed_keys
from quorumbook.cluster.operations.launch.changes import rotating
from quorumbook.cluster.operations.launch.machine import ALERTMANAGER
from quorumbook.cluster.operations.launch.messages import Agreement, Answer, Letter, Secrets, Stage
from quorumbook.cluster.operations.launch.safes import Safe
from quorumbook.cluster.operations.launch.screen import own_errors
from quorumbook.cluster.operations.launch.server_files import Local, path_of, read_keys
from quorumbook.cluster.operations.launch.server_steps import Joining, Options, Progress
from quorumbook.cluster.operations.launch.settings import needs_of, require_approved
from quorumbook.cluster.operations.launch.system.settings import CADDY, PROMETHEUS
from quorumbook.cluster.operations.launch.updating import checking
from quorumbook.cluster.operations.launch.updating.database import DatabaseChange
from quorumbook.cluster.operations.launch.updating.switching import Switch
from quorumbook.cluster.operations.launch.updating.trust import NewTrust
from quorumbook.cluster.operations.launch.upkeep.syncing import take_settings
from quorumbook.cluster.operations.launch.waiting import FixedTextError, Waits
from quorumbook.cluster.operations.machines.own_keys import public_part
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.machines.server_settings import CERTIFICATE
from quorumbook.cluster.operations.public_file.change_plans import Change
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.services.backups import backup_key


class Updating(Joining):
    """It remembers its old agreement, so a repeated step finds the same difference."""

    _WRITES_UNTIL = Stage.STARTED

    @property
    def _change(self) -> Change:
        assert self._proposal.change is not None
        return self._proposal.change

    @cached_property
    def _old(self) -> Needs:
        return self._needs_in(self._progress.before, self._progress.old_host)

    def _needs_in(self, agreement: Agreement | None, host: str) -> Needs:
        return needs_of(agreement.proposal, agreement.vault)[host] if agreement else Needs()

    @property
    def _database_change(self) -> DatabaseChange:
        old = (self._progress.before or Agreement(self._proposal)).proposal.file
        return DatabaseChange(self._machine, self._host, old.hosts, self._proposal.file.hosts)

    def _begin(self, proposed: Agreement, safe: Safe | None) -> Progress:
        machine, host, change = self._machine, self._host, self._change
        operators = checking.known_operators(machine, host, proposed, safe)
        before = checking.own_files(machine).agreement if checking.has_joined(machine) else None
        old_host = machine.host if before else host
        old = self._needs_in(before, old_host)
        own = self._own_keys(old)
        keys, publics = changed_keys.choose_keys(
            host, self._needs, change, own, safe, allows_new=self._options.allows_new_keys
        )
        machine_keys.require_no_other_signer(machine, keys)
        if before:
            self._require_free_places(old, own)
        self._require_handed(own | keys, publics)
        progress = self._new_progress(keys, operators, Answer(publics), safe)
        dump_key = kept_secrets.read_kept(machine).dump_key
        return structs.replace(
            progress, is_update=True, before=before, old_host=old_host, old_dump_key=dump_key
        )

    def _own_keys(self, old: Needs) -> dict[str, bytes]:
        """Return the server's keys, and those that it has kept of programs that have moved."""
        moved = [
            key
            for needs in self._all_needs.values()
            for key in needs.key_files
            if (one := self._change.handed.get(key.name)) and one.public
        ]
        names = {one.name for one in (old if old.parts else self._needs).keys}
        # A web process that gets another number may have its keys in the new folder already.
        places = [*old.key_files, *(one for one in self._needs.key_files if one.name in names)]
        found = read_keys(self._machine, places)
        left = read_keys(self._machine, moved)
        return {one.name: left[one.name] for one in moved if self._is_handed(one, left)} | found

    def _is_handed(self, key: Key, keys: dict[str, bytes]) -> bool:
        handover, secret = self._change.handed[key.name], keys.get(key.name)
        return secret is not None and public_part(key.kind, secret) == handover.public

    def _require_free_places(self, old: Needs, own: dict[str, bytes]) -> None:
        used = {one.file for one in old.key_files}
        for key in self._needs.key_files:
            file = path_of(self._machine, key)
            if key.file not in used and key.name not in own and file.exists():
                raise FixedTextError(
                    f"{file} exists already. Stop its program, take any money out of that wallet, "
                    "and move the file to a safe place"
                )

    def _require_handed(self, keys: dict[str, bytes], listed: dict[str, str]) -> None:
        """Refuse now if this server could not hand over the key that the others expect."""
        for key in (one for needs in self._all_needs.values() for one in needs.keys):
            handover = self._change.handed.get(key.name)
            is_expected = handover and handover.giver == self._host and handover.public
            if is_expected and key.name not in listed and not self._is_handed(key, keys):
                raise FixedTextError(
                    f"this machine must hand over {key.name}, but has another key than the "
                    "operators know. First record it, with a change that adds [administrators]"
                )

    def _check(self) -> Local:
        file, person, machine = self._proposal.file, self._person, self._machine
        old, new, options = self._old, self._needs, self._options
        added = [part for part in new.parts if part not in old.parts]
        if options._replace(certificate=b"", allows_new_keys=False) != Options():
            raise FixedTextError("a server that runs already needs none of these options")
        with self._screen.failing_as("this program is not the release that the public file names"):
            person.check_release(file.release)
        sends_alerts = bool(file.receivers) and PROMETHEUS in added
        machine.check(self._host, added + [ALERTMANAGER] * sends_alerts)
        self._database_change.check()
        self._check_certificate()
        if self._proposal.secrets_from_safe:
            self._passwords(Secrets())
            if new.runs("backup") and not (machine.data / backup_key.FILE).exists():
                raise FixedTextError(
                    "this machine needs the backup key. The operator who has made the shared "
                    "secrets must lead, or the leader adds --new-secrets"
                )
        reads_anew = new.markets != old.markets or any(
            process.kind in OF_MARKETS and process not in old.processes for process in new.processes
        )
        secrets = self._sources() if new.markets and reads_anew else {}
        with own_errors():
            secrets |= self._own_secrets(old)
            if sends_alerts:
                kept = kept_secrets.read_kept(machine)
                kept = kept_secrets.with_alert_secrets(kept, file.receivers, person)
                kept_secrets.write_kept(machine, kept)
            if new.parts:
                person.passphrase()
        return Local(secrets, options.certificate)

    def _check_certificate(self) -> None:
        has_own = (self._machine.root / CERTIFICATE[1:]).exists()
        has_proxy, is_given = self._needs.runs(CADDY), bool(self._options.certificate)
        if is_given and not (has_proxy and (has_own or not self._old.runs(CADDY))):
            raise FixedTextError("--certificate is only for a new proxy, or one that has its own")
        if has_proxy and has_own and self._change.changes_url and not is_given:
            raise FixedTextError("the proxy needs a certificate for the new domain: --certificate")

    def _passwords(self, sent: Secrets) -> dict[str, str]:
        """Return the passwords that the server needs. One that was replaced by hand stays."""
        own = {} if self._change.renews else kept_secrets.passwords_in_use(self._machine)
        found = {
            role: one
            for role, one in (sent.passwords | own).items()
            if role in self._needs.passwords
        }
        had = set() if self._change.renews else self._old.required_passwords
        if missing := sorted(self._needs.required_passwords - had - found.keys()):
            raise FixedTextError(
                f"this machine needs the database's passwords of {', '.join(missing)}. The "
                "operator who has made the shared secrets has them, and must lead. If the exchange "
                "is older than that program, the leader adds --new-secrets"
            )
        return found

    def _secrets_in(self, letter: Letter) -> Secrets:
        sent = messages.unseal(letter.secrets, Secrets, self._key)
        require_approved(self._proposal, sent)
        return structs.replace(sent, passwords=self._passwords(sent))

    def _install(self, compared: Agreement) -> Waits[None]:
        progress, machine, change = self._progress, self._machine, self._change
        letter = yield from self._guest.signed_letter("approved", compared, progress.operators)
        if progress.before:
            # A key may have been revoked while this command was waiting.
            checking.own_files(machine).require_quorum(compared)
            if letter.agreement.vault != progress.before.vault:
                raise FixedTextError("the operators have approved another vault: tell them")
        self._screen.shows_reasons = bool(progress.before or progress.safe_hash)
        progress.agreement = agreement = letter.agreement  # The fingerprint lacks the vault.
        secrets, own = self._secrets_in(letter), self._own_keys(self._old)
        keys = yield from self._exchange_keys(agreement, own | progress.keys)
        progress.keys = {name: one for name, one in keys.items() if one != own.get(name)}
        with locked(machine.progress):
            if change.renews and self._needs.parts:
                self._check_secrets(secrets)
                if progress.before and self._proposal.applied:
                    # Its signers may be about to leave, and then no sync could verify it.
                    take_settings(machine, self._person, self._proposal.applied)
                NewTrust(machine, self._host, self._proposal, secrets).announce()
            if self._must_replace_dump_key():
                self._database_change.replace_dump_key(progress.old_dump_key, secrets)
            self._database_change.admit_standby(secrets)
        rotation = yield from self._sign_rotation(letter, keys)
        yield from self._answer(stage=Stage.INSTALLED, rotation=rotation)

    def _check_secrets(self, secrets: Secrets) -> None:
        """Refuse before the switch what the last step could not use."""
        if self._needs.has_bucket and not secrets.backup_key:
            raise FixedTextError("the letter lacks the backup key")
        own = self._machine.variables("backup.env").get("AWS_ACCESS_KEY_ID")
        if own and own == secrets.bucket.get("AWS_ACCESS_KEY_ID"):
            self._person.warn(
                "the leader has sent the bucket's OLD key. Before it is revoked, put a new one "
                f"into {self._machine.settings}/backup.env: see docs/on-call/stolen-keys.md"
            )

    def _must_replace_dump_key(self) -> bool:
        before = self._progress.before
        if before is None or not self._needs.has_database or not self._progress.old_dump_key:
            return False
        is_known = {*before.proposal.file.hosts.databases} & {*self._change.exposed}
        return bool(is_known) and before.proposal.backup_key != self._proposal.backup_key

    def _start(self, agreement: Agreement) -> Waits[None]:
        progress, guest = self._progress, self._guest
        switch = Switch(
            self._machine,
            self._host,
            self._person,
            progress.before,
            agreement,
            self._old,
            needs_of(self._proposal, agreement.vault).get(self._host, Needs()),
        )
        switch.start_new_node()
        letter = yield from guest.letter("all servers to get ready", lambda one: one.are_installed)
        secrets = self._secrets_in(letter)
        trust = NewTrust(self._machine, self._host, self._proposal, secrets)
        renews = self._change.renews and bool(self._needs.parts)
        if not progress.answer.has_switched:
            with locked(self._machine.progress):
                if renews:
                    trust.switch()
                switch.stop_wallets()
            yield from self._answer(has_switched=True)
        yield from guest.signed_letter("checked", agreement, progress.operators)
        if not self._needs.parts:  # The site needs its web process until the new one runs.
            yield from guest.letter("the other servers to start", lambda one: one.is_done)
            switch.leave()
            return
        keys = self._own_keys(self._old) | progress.keys
        with locked(self._machine.progress):
            if renews:
                trust.drop()
            switch.write(keys, secrets, self._local)
            if progress.rotation:  # A new settler must expect it too.
                rotating.announce(self._machine, rotating.message_of(agreement, progress.rotation))
            machine_keys.write_machine_safe(self._machine, self._person)
            switch.restart(secrets)
        progress.keys, progress.old_dump_key = {}, b""

    def _end(self, agreement: Agreement) -> Waits[None]:
        """Make a dump for the new backups. It must be newer than their first snapshot."""
        if self._change.renews and self._needs.has_database:
            yield from self._guest.letter("the first new backup", lambda one: one.is_done)
            Switch.begin_dump(self._machine, agreement.proposal.file)
