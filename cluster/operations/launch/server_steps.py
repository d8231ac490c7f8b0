"""The steps of `quorumbook join` on an empty server, and the progress that it saves."""

import os
from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import Any, ClassVar, Final, NamedTuple

from msgspec import Struct, structs
from nacl.signing import SigningKey

from quorumbook.cluster.operations.launch import (
    kept_secrets,
    local_settings,
    machine_keys,
    messages,
)
from quorumbook.cluster.operations.launch.changes import keys as changed_keys
from quorumbook.cluster.operations.launch.changes import rotating
from quorumbook.cluster.operations.launch.databases.joining import DatabaseJoining
from quorumbook.cluster.operations.launch.databases.logins import renew_logins
from quorumbook.cluster.operations.launch.guest import ALL_KEYS, Guest
from quorumbook.cluster.operations.launch.installing import Installation
from quorumbook.cluster.operations.launch.key_lists import ANEW, check_keys, kinds_of
from quorumbook.cluster.operations.launch.machine import ALERTMANAGER, Machine
from quorumbook.cluster.operations.launch.messages import (
    SIGNER,
    Agreement,
    Answer,
    Letter,
    Rotation,
    Secrets,
    Stage,
)
from quorumbook.cluster.operations.launch.moving.old_folder import hand_over
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.providers import checked_providers
from quorumbook.cluster.operations.launch.safes import MOVED_FROM, Safe, open_safe
from quorumbook.cluster.operations.launch.screen import Screen, own_errors
from quorumbook.cluster.operations.launch.server_files import Local
from quorumbook.cluster.operations.launch.settings import markets_of, needs_of, scratch_in
from quorumbook.cluster.operations.launch.upkeep import configuring
from quorumbook.cluster.operations.launch.waiting import (
    FixedTextError,
    RefusedError,
    Waits,
    retried,
)
from quorumbook.cluster.operations.machines.own_keys import new_secret, public_part
from quorumbook.cluster.operations.machines.plan import (
    DATABASE_CLIENT,
    MATCH_SOURCES,
    PROVIDER_LIST,
    PROVIDERS,
    SOURCES,
    Needs,
    Secret,
)
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.settings_files import require_plain
from quorumbook.cluster.services.markets.resolvers.sources import (
    CHAINS_VARIABLE,
    check_readable,
    require_three_providers,
)
from quorumbook.cluster.services.markets.secret_addresses import SECRET_PREFIX, VARIABLE
from quorumbook.cluster.services.webhooks.settings import checked_address

_FILE: Final = "progress.json"


class Options(NamedTuple):
    """The options of `join`."""

    certificate: bytes = b""
    allows_new_keys: bool = False
    has_history: bool = True
    public_address: str = ""
    new_database: bool = False


class Progress(Struct):
    """Saved before each step that others can see."""

    proposal_hash: bytes
    host: str
    identity: bytes
    keys: dict[str, bytes]
    """Empty once they are installed."""
    operators: list[str]
    answer: Answer
    safe_hash: bytes = b""
    """Of the safe from which keys and operators were taken; empty without one."""
    agreement: Agreement | None = None
    """The one whose fingerprint was shown."""
    is_installing: bool = False
    rotation: Rotation | None = None
    """The one that it has signed."""
    is_update: bool = False
    """Whether the server ran already. Only then do the next fields have values."""
    before: Agreement | None = None
    old_host: str = ""
    old_dump_key: bytes = b""


def _last_progress(machine: Machine) -> Progress | None:
    file = machine.progress / _FILE
    return messages.decode(file.read_bytes(), Progress, file) if file.exists() else None


def saved_progress(machine: Machine, guest: Guest) -> Progress | None:
    """Return how far a server has come with an invitation. Raises RefusedError."""
    found = _last_progress(machine)
    if found is None or found.proposal_hash != guest.invitation.proposal_hash:
        return None
    if found.host != guest.name:
        raise FixedTextError("this machine has joined with the invitation of another host")
    return found


def is_half_installed(machine: Machine) -> bool:
    """Return whether a server's last `join` has ended in the middle of its installation."""
    last = _last_progress(machine)
    return last is not None and last.is_installing and last.answer.stage is Stage.JOINED


def _hash_of(safe: Safe | None) -> bytes:
    return messages.digest_of(safe.files) if safe else b""


class Joining:
    """The steps of an empty server."""

    _WRITES_UNTIL: ClassVar[Stage] = Stage.INSTALLED
    """Before this stage, it needs the administrator's variables and passphrase."""

    def __init__(
        self,
        guest: Guest,
        letter: Letter,
        machine: Machine,
        person: Person,
        options: Options,
        *,
        screen: Screen,
        folder: Path,
    ) -> None:
        """Check all that can be checked before the invitation is used. `folder` is locked."""
        self._guest, self._machine, self._person, self._options = guest, machine, person, options
        self._host, self._proposal = guest.name, letter.agreement.proposal
        self._screen, self._folder = screen, folder
        with screen.failing_as("the proposed file or its markets cannot be used"):
            self._all_needs = needs_of(self._proposal)
        if self._host not in (self._proposal.only_hosts or self._all_needs):
            raise FixedTextError("this invitation is for an operator: use `approve`")
        self._needs = self._all_needs.get(self._host, Needs())
        self._database = DatabaseJoining(
            self._host, machine, self._proposal, is_lost=options.new_database
        )
        with own_errors():  # Also when repeated: only this checks the new safe's passphrase.
            safe = open_safe(person.safe, person) if person.safe else None
        self._progress = saved_progress(machine, guest) or self._begin(letter.agreement, safe)
        self._require_same(safe)
        if safe and self._proposal.restore:
            machine_keys.warn_of_lost_wallets(safe, self._needs, person)
        self._safe, self._kept, self._shared = safe, kept_secrets.kept_in(safe), Secrets()
        self._key = SigningKey(self._progress.identity)
        self._require_unused(letter)
        is_written = self._progress.answer.stage >= self._WRITES_UNTIL
        self._local = Local() if is_written else self._check()
        self._save()

    def _save(self) -> None:
        replace(self._machine.progress / _FILE, messages.encode(self._progress))

    def _begin(self, proposed: Agreement, safe: Safe | None) -> Progress:
        installs_again = bool(self._proposal.change) and is_half_installed(self._machine)
        if not installs_again:
            self._require_empty()
        host, needs, allows_new = self._host, self._needs, self._options.allows_new_keys
        if not needs.parts:
            raise FixedTextError("this invitation is for a server that leaves the exchange")
        if change := self._proposal.change:
            if safe:
                machine_keys.check_safe(safe, proposed)
            keys, publics = changed_keys.choose_keys(
                host, needs, change, {}, safe, allows_new=allows_new
            )
        else:
            keys = machine_keys.choose_keys(host, needs, proposed, safe, allows_new=allows_new)
            kinds = kinds_of(needs, with_copies=False)
            publics = {name: public_part(kind, keys[name]) for name, kind in kinds.items()}
        machine_keys.require_no_other_signer(self._machine, keys)
        operators = set(self._proposal.file.operators.values())
        if safe is not None:  # Otherwise one operator could add a second key of their own.
            operators &= set(safe.file.operators.values())
        progress = self._new_progress(keys, operators, Answer(publics), safe)
        return structs.replace(progress, is_installing=installs_again)

    def _new_progress(
        self, keys: dict[str, bytes], operators: set[str], answer: Answer, safe: Safe | None
    ) -> Progress:
        digest = self._guest.invitation.proposal_hash
        return Progress(
            digest, self._host, new_secret(), keys, sorted(operators), answer, _hash_of(safe)
        )

    def _require_same(self, safe: Safe | None) -> None:
        if (first := self._progress.safe_hash) != _hash_of(safe):
            given = "with another file as --safe" if safe else "with --safe"
            raise FixedTextError(
                f"this machine has begun {given if first else 'without --safe'}, and has chosen "
                f"its keys. Repeat that command. Other keys need a new invitation. {ANEW}"
            )

    def _require_empty(self) -> None:
        if self._machine.data_entries():
            raise FixedTextError(
                f"{self._machine.data} is not empty; nothing was changed. To use this machine "
                "again, stop and disable its units, and move that folder away"
            )

    def _require_unused(self, letter: Letter) -> None:
        if letter.accepted not in {"", messages.public_of(self._key)}:
            raise FixedTextError(
                "another machine has used this invitation. Tell all operators at once, so that "
                f"none approves. {ANEW}"
            )

    def _check(self) -> Local:
        file, needs, person = self._proposal.file, self._needs, self._person
        with self._screen.failing_as("this program is not the release that the public file names"):
            person.check_release(file.release)
        if address := self._options.public_address:
            if address != self._host:
                raise FixedTextError("this invitation is for another host than --public-address")
            with own_errors():
                self._machine.take_public_address(address, file.base_port)
        sends_alerts = bool(file.receivers) and needs.runs("prometheus")
        self._machine.check(self._host, needs.parts + [ALERTMANAGER] * sends_alerts)
        self._database.check()
        if needs.runs(DATABASE_CLIENT):
            # It is used only after the approval, because the first operator chooses the address.
            self._kept = kept_secrets.with_owner_password(self._kept, person)
        if self._proposal.secrets_from_safe:
            self._shared = kept_secrets.shared_in(self._safe, self._proposal, needs)
        if self._options.certificate and not needs.runs("caddy"):
            raise FixedTextError("--certificate is only for the proxy's machine")
        had_own = self._safe is not None and local_settings.CERTIFICATE in self._safe.files
        if had_own and needs.runs("caddy") and not self._options.certificate:
            person.warn(
                "the lost proxy had a certificate of its own, and this one will ask Let's Encrypt. "
                "To prevent that, stop this command, and repeat it with --certificate"
            )
        secrets = self._sources() if needs.markets else {}
        with own_errors():
            secrets |= self._own_secrets(Needs())
            if sends_alerts:  # The names of its variables are too short to spell a fingerprint.
                self._kept = kept_secrets.with_alert_secrets(self._kept, file.receivers, person)
            person.passphrase()  # Now, because nobody may be here when the operators have approved.
        return Local(secrets, self._options.certificate)

    def _own_secrets(self, old: Needs) -> dict[Secret, Any]:
        """Ask for the chain's providers and for the other variables that new programs need."""
        found: dict[Secret, Any] = {}
        if self._needs.chain_files - old.chain_files:
            urls = checked_providers(self._proposal.file, self._person)
            found = {PROVIDERS: " ".join(urls), PROVIDER_LIST: list(urls)}
        for process in self._needs.processes:
            for name in process.kind.secrets if process not in old.processes else ():
                self._person.ask_for(name, f"a secret of the {process.kind.title}")
                if not (value := self._person.environment.get(name, "").strip()):
                    raise FixedTextError(f"the {process.kind.title} needs the variable {name}")
                require_plain({name: value})
                found[Secret(name)] = value
        for name in (name for name in self._needs.addresses if name not in old.addresses):
            self._person.ask_for(name, "the secret address to which these webhooks go")
            url = self._person.environment.get(name, "").strip()
            found[Secret(name)] = checked_address(name, url)
        return found

    def _sources(self) -> dict[Secret, Any]:
        """Return the variables with which this machine's programs read the markets' sources."""
        given = {
            name: value.strip()
            for name, value in os.environ.items()
            if name == CHAINS_VARIABLE or name.startswith(SECRET_PREFIX)
        }
        with (
            self._screen.failing_as("the markets' sources lack a variable or a package here"),
            scratch_in(self._folder) as scratch,
        ):
            markets = markets_of(self._proposal, scratch)
            assert markets is not None
            names = of_matches = {name for table in markets.matches for name in table.variables}
            if self._needs.runs("resolver"):
                check_readable(markets)
                if self._proposal.file.has_vault:
                    require_three_providers(markets)
                names = names | {*VARIABLE.findall(markets.path.read_text(errors="replace"))}
            if missing := ", ".join(sorted(names - given.keys())):
                raise RefusedError(f"the markets' sources need these variables: {missing}")
            require_plain(given)
        return {SOURCES: given, MATCH_SOURCES: {name: given[name] for name in sorted(of_matches)}}

    def run(self) -> Waits[Agreement]:
        """Go on from the last saved step."""
        progress = self._progress
        # Nothing that the first operator has written: it could pose as the fingerprint.
        for line in self._own_part():
            self._person.tell(line)
        yield from self._answer()
        if progress.agreement is None:
            letter = yield from self._guest.letter(ALL_KEYS, self._has_all_keys)
            progress.agreement = letter.agreement
            self._save()
        if not self._proposal.file.is_on_one_server:
            self._person.tell(f"Read this to each operator: {progress.agreement.fingerprint}")
        if progress.answer.stage is Stage.JOINED:
            yield from self._install(progress.agreement)
        if progress.answer.stage is Stage.INSTALLED:
            yield from self._start(progress.agreement)
            yield from self._answer(stage=Stage.STARTED)
        yield from self._end(progress.agreement)
        return progress.agreement

    def _own_part(self) -> Iterator[str]:
        parts, change = ", ".join(self._needs.parts), self._proposal.change
        yield f"This machine runs {parts}." if parts else "This machine leaves the exchange."
        given = changed_keys.given_by(self._host, change) if change else []
        if change and (names := [one for one in given if change.handed[one].public]):
            yield f"It hands these keys to other servers: {', '.join(names)}. Ask whose they are."
        if change and self._host in change.exposed:
            yield "It gets new secrets. FIRST lock out whoever has been root here and must leave."
        if change and change.may_rotate and self._needs.runs(SIGNER):
            yield "Its signer agrees to the signer of a new node. Ask who is root on that node."

    def _start(self, agreement: Agreement) -> Waits[None]:
        machine, change = self._machine, self._proposal.change
        units = machine.units + configuring.upkeep_units(machine, self._proposal.file)
        if self._proposal.is_move:
            assert self._safe is not None
            with own_errors():
                hand_over(Path(os.fsdecode(self._safe.read(MOVED_FROM))), machine)
        if nodes := [one for one in units if one.startswith("quorumbook-node@")]:
            machine.start(nodes)
        if change and change.may_rotate and (signer := agreement.signers.get(self._host)):
            self._person.tell(f"If the guardian asks: this machine's signer is {signer}.")
        yield from self._guest.signed_letter("checked", agreement, self._progress.operators)
        if change and change.renews and self._needs.runs(DATABASE_CLIENT):  # It has kept running.
            renew_logins(machine, agreement, kept_secrets.read_kept(machine).passwords)
        if others := [one for one in units if one not in nodes]:
            machine.start(others)

    def _end(self, agreement: Agreement) -> Waits[None]:
        """Take the steps that nobody waits for."""
        proposal = agreement.proposal
        if proposal.is_move:  # No backup of the new exchange has the old history yet.
            self._machine.begin("quorumbook-dump.service")
        elif proposal.replaced == self._host or proposal.restore or self._safe:
            local_settings.warn_of_lost_settings(self._safe, self._person)
        yield from ()

    def _answer(self, **changes: object) -> Waits[None]:
        self._progress.answer = structs.replace(self._progress.answer, **changes)
        self._save()
        return self._guest.answer(self._progress.answer, self._key)

    def _has_all_keys(self, letter: Letter) -> bool:
        self._require_unused(letter)
        if not letter.agreement.machines:
            return False
        own = messages.MachineKeys(messages.public_of(self._key), self._progress.answer.keys)
        if letter.agreement.machines.get(self._host) != (own if self._needs.parts else None):
            raise FixedTextError(
                "the first operator lists other keys for this machine than it has made. Tell the "
                "other operators at once, so that none approves"
            )
        check_keys(letter.agreement, self._all_needs)
        return True

    def _install(self, compared: Agreement) -> Waits[None]:
        progress, machine = self._progress, self._machine
        letter = yield from self._guest.signed_letter("approved", compared, progress.operators)
        # Without a safe, the first operator may have invented the operators who have approved.
        self._screen.shows_reasons = bool(progress.safe_hash)
        progress.agreement = agreement = letter.agreement
        secrets = messages.unseal(letter.secrets, Secrets, self._key)
        if self._proposal.secrets_from_safe:
            secrets = kept_secrets.combined(self._shared, secrets)
        if missing := self._needs.missing_passwords(secrets.passwords):
            raise FixedTextError(f"the letter lacks the passwords of {', '.join(missing)}")
        if self._needs.runs("backup") and not secrets.backup_key:
            raise FixedTextError("the letter lacks the backup key")
        if self._proposal.change:
            keys = yield from self._exchange_keys(agreement, progress.keys)
        else:
            keys = yield from self._share_web_keys(agreement)
        self._database.require_lost()
        if progress.is_installing:
            machine.remove_unfinished()
        self._require_empty()
        progress.is_installing = True
        self._save()
        kept_secrets.write_kept(machine, structs.replace(self._kept, passwords=secrets.passwords))
        self._person.tell("This machine installs itself now.")
        with self._screen.hiding_output(self._person) as person:
            installation = Installation(self._host, machine, person, agreement, secrets)
            installation.install(keys, self._local, is_standby=self._database.is_standby)
            if self._needs.has_database:
                restore = partial(
                    installation.fill_database,
                    has_history=self._options.has_history,
                    dump_key=self._kept.dump_key,
                )
                self._database.fill(secrets.passwords, restore)
        yield from self._database.copy(self._person.tell)
        machine_keys.write_machine_safe(machine, self._person)
        rotation = yield from self._sign_rotation(letter, keys)
        progress.keys = {}
        yield from self._answer(stage=Stage.INSTALLED, rotation=rotation, has_switched=True)

    def _sign_rotation(self, letter: Letter, keys: Mapping[str, bytes]) -> Waits[str]:
        """Agree to the signers that a quorum has approved, and return the signature."""
        change = self._proposal.change
        if not (change and change.may_rotate and letter.rotation and self._needs.runs(SIGNER)):
            return ""
        message = rotating.message_of(letter.agreement, letter.rotation)
        providers = self._local.secrets.get(PROVIDER_LIST, ())
        check = partial(rotating.check, self._machine, providers, message)
        yield from retried("the chain", check)
        rotating.announce(self._machine, message)
        self._progress.rotation = letter.rotation
        return message.sign(keys[SIGNER])

    def _exchange_keys(
        self, agreement: Agreement, keys: Mapping[str, bytes]
    ) -> Waits[dict[str, bytes]]:
        """Hand over what the plan of a change says, and return all keys of this machine."""
        if sealed := changed_keys.sealed_by(self._host, agreement, self._all_needs, keys):
            yield from self._answer(handed=sealed)
        found = dict(keys)
        for name, kind in kinds_of(self._needs, with_copies=True).items():
            approved = agreement.machines[self._host].keys.get(name) or agreement.keys[name]
            if name not in found or public_part(kind, found[name]) != approved:
                found[name] = yield from self._handed(name)
                if public_part(kind, found[name]) != approved:
                    raise FixedTextError(
                        f"this machine was handed another {name} than was approved"
                    )
        return found

    def _handed(self, name: str) -> Waits[bytes]:
        change = self._proposal.change
        if not change or not (handover := change.handed.get(name)):
            raise FixedTextError(f"this machine has another {name} than the operators know")
        giver = handover.giver
        letter = yield from self._guest.letter(
            "another server to hand its keys over", lambda one: giver in one.handed
        )
        keys = messages.unseal(letter.handed[giver], dict[str, bytes], self._key)
        if name not in keys:
            raise FixedTextError(f"the other server has not handed over {name}")
        return keys[name]

    def _share_web_keys(self, agreement: Agreement) -> Waits[dict[str, bytes]]:
        """Return all keys of this machine. The installation compares them with the approved."""
        keys, sealed = self._progress.keys, {}
        if self._proposal.only_hosts:
            return keys
        for host, needs in self._all_needs.items():
            if copies := {k.name: keys[k.name] for k in needs.keys if k.made_on == self._host}:
                sealed[host] = messages.seal(copies, agreement.machines[host].identity)
        if sealed:
            yield from self._answer(web_keys=sealed)
        if names := [one.name for one in self._needs.keys if one.made_on]:
            letter = yield from self._guest.letter(
                "the first web machine", lambda one: one.web_keys
            )
            copies = messages.unseal(letter.web_keys, dict[str, bytes], self._key)
            return keys | {name: copies.get(name, b"") for name in names}
        return keys
