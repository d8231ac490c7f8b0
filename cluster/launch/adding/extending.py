"""`quorumbook join` on a server that runs already: it takes part in adding programs.

The server believes only its own files on who the operators are, and how many must sign.
"""

from msgspec import structs

from quorumbook.cluster.deploy.programs import PROGRAMS
from quorumbook.cluster.launch import kept_secrets, machine_keys, messages
from quorumbook.cluster.launch.adding import additions
from quorumbook.cluster.launch.adding.additions import MARKET_PROGRAMS, name_of
from quorumbook.cluster.launch.adding.new_programs import NewPrograms
from quorumbook.cluster.launch.key_lists import kinds_of
from quorumbook.cluster.launch.machine import HOST
from quorumbook.cluster.launch.messages import Addition, Agreement, Answer, Secrets, Stage
from quorumbook.cluster.launch.providers import VARIABLE, checked_providers
from quorumbook.cluster.launch.safes import AGREEMENT, PUBLIC_FILE, Safe, files_in
from quorumbook.cluster.launch.screen import own_errors
from quorumbook.cluster.launch.server_steps import Joining, Options, Progress
from quorumbook.cluster.launch.settings import Local
from quorumbook.cluster.launch.upkeep.syncing import restart_in_turn
from quorumbook.cluster.launch.waiting import FixedTextError, Waits
from quorumbook.cluster.local.folder_lock import locked
from quorumbook.cluster.machines.database_roles import OPTIONAL_ROLES
from quorumbook.cluster.machines.own_keys import new_secret, public_part
from quorumbook.cluster.releases import quorum


class Extending(Joining):
    """It keeps the server's keys and data, and makes only the keys of the new programs."""

    @property
    def _addition(self) -> Addition:
        assert self._proposal.addition is not None
        return self._proposal.addition

    def _own_files(self) -> Safe:
        settings = self._machine.settings
        return Safe(files_in(settings, PUBLIC_FILE, AGREEMENT, quorum.FILE), settings)

    def _begin(self, proposed: Agreement, safe: Safe | None) -> Progress:
        del safe  # `Joining` has refused one.
        machine, own = self._machine, self._own_files()
        if not (machine.settings / HOST).exists() or machine.host != self._host:
            raise FixedTextError("this invitation is for another server of the exchange")
        if not machine.reported.exists():
            raise FixedTextError("run `quorumbook machine setup` first")
        self._check_proposal(proposed, own)
        known, kinds = (
            own.agreement.machines[self._host].keys,
            kinds_of(self._needs, with_copies=False),
        )
        keys = {name: new_secret() for name in kinds if name not in known}
        for file in (machine.data / one.file for one in self._needs.keys if one.name in keys):
            if file.exists():
                raise FixedTextError(
                    f"{file} exists already. Stop its program, take any money out of that wallet, "
                    "and move the file to a safe place"
                )
        answer = Answer(known | {name: public_part(kinds[name], keys[name]) for name in keys})
        operators = {*own.file.operators.values()} & {*self._proposal.file.operators.values()}
        digest = self._guest.invitation.proposal_hash
        return Progress(digest, self._host, new_secret(), keys, sorted(operators), answer)

    def _check_proposal(self, proposed: Agreement, own: Safe) -> None:
        own.require_exchange(proposed)
        own.require_quorum(proposed)
        file, before = self._proposal.file, own.file
        hosts = additions.with_programs(before, file).hosts
        fixed = (hosts, before.base_port, before.vault.chain_id)
        if (file.hosts, file.base_port, file.vault.chain_id) != fixed:
            raise FixedTextError("the proposal changes more than the programs: tell the operators")
        # Other servers may have got programs without this one, so only its own are compared.
        found = additions.addition_between(own.agreement.proposal, self._proposal)
        if found.programs.get(self._host, []) != self._addition.programs[self._host]:
            raise FixedTextError("the proposal assumes other programs than this machine has")

    def _check(self) -> Local:
        file, person = self._proposal.file, self._person
        if self._options != Options():
            raise FixedTextError("a server that runs already joins without options")
        with self._screen.failing_as("this program is not the release that the public file names"):
            person.check_release(file.release)
        if self._proposal.secrets_from_safe:
            self._passwords(Secrets())
        added = self._addition.programs[self._host]
        changed = self._needs.parts if self._addition.changes_markets else added
        if MARKET_PROGRAMS.intersection(map(name_of, changed)):
            with self._screen.failing_as("the markets' sources lack a variable or a package here"):
                self._check_sources()
        has_chain = any(kind.name in added and VARIABLE in kind.variables for kind in PROGRAMS)
        with own_errors():
            providers = checked_providers(file, person) if has_chain else ()
            person.passphrase()
        return Local(providers)

    def _passwords(self, sent: Secrets) -> dict[str, str]:
        """Return the machine's passwords of the database, with those of the new programs."""
        needed = additions.logins_for(self._addition, self._host)
        found = {role: one for role, one in sent.passwords.items() if role in needed}
        found |= kept_secrets.read_kept(self._machine).passwords
        if missing := sorted({*needed} - OPTIONAL_ROLES - found.keys()):
            raise FixedTextError(
                f"this machine needs the database's passwords of {', '.join(missing)}. The "
                "operator who led the last launch or restore has them, and must lead"
            )
        return found

    def _install(self, compared: Agreement) -> Waits[None]:
        progress, machine = self._progress, self._machine
        letter = yield from self._guest.signed_letter("approved", compared, progress.operators)
        with locked(machine.progress):
            # A key may have been revoked while this command was waiting.
            self._own_files().require_quorum(compared)
            self._screen.shows_reasons = True
            progress.agreement = letter.agreement  # The fingerprint does not cover the vault.
            passwords = self._passwords(messages.unseal(letter.secrets, Secrets, self._key))
            kept = structs.replace(kept_secrets.read_kept(machine), passwords=passwords)
            kept_secrets.write_kept(machine, kept)
            programs = NewPrograms(machine, self._person, letter.agreement, self._addition)
            programs.install(progress.keys, Secrets(passwords), self._local)
            machine_keys.write_machine_safe(machine, self._person)
        progress.keys = {}
        yield from self._answer(stage=Stage.INSTALLED)

    def _start(self, agreement: Agreement) -> Waits[None]:
        """Start the new programs, and restart those that must know of them."""
        machine, addition = self._machine, self._addition
        yield from self._guest.signed_letter("checked", agreement, self._progress.operators)
        new = [f"quorumbook-{part}" for part in addition.programs[self._host]]
        if new:
            machine.restart(new, if_running=True)  # One that was set up by hand has its old key.
            machine.start(new)
        told = additions.told_of(addition.parts, changes_markets=addition.changes_markets)
        old = [one for one in machine.units if one not in new]
        if units := [one for one in old if name_of(one.removeprefix("quorumbook-")) in told]:
            restart_in_turn(machine, self._proposal.file, units)
