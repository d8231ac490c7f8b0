"""The first operator's side of the bucket: it writes a letter to each guest, and reads answers."""

from datetime import timedelta
from pathlib import Path
from typing import Final

from msgspec import Struct
from nacl.signing import SigningKey

from quorumbook.cluster.operations.launch import invitations, messages
from quorumbook.cluster.operations.launch.invitations import Invitation
from quorumbook.cluster.operations.launch.messages import (
    Agreement,
    Answer,
    Letter,
    Purpose,
    Rotation,
)
from quorumbook.cluster.operations.launch.operator_folder import PROGRESS, write_secret
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.services.backups.files import MissingFileError
from quorumbook.cluster.services.backups.store import open_files
from quorumbook.config.sealed_files import read_unsealed

_ANSWER_BYTES_MAX: Final = 1 << 20


class Progress(Struct):
    """All that the first operator knows. It is saved before any letter tells of it."""

    agreement: Agreement
    invited: dict[str, bytes]
    """The secret of each invitation."""
    identities: dict[str, str]
    """Whose answers count: an operator's key, or that of the first machine that has answered."""
    answers: dict[str, Answer] = {}
    is_compared: bool = False
    signatures: dict[Purpose, dict[str, bytes]] = {}
    sealed: dict[str, bytes] = {}
    are_installed: bool = False
    is_checked: bool = False
    is_done: bool = False
    new_secrets: dict[str, bytes] = {}
    """The files that the operator's folder gets once a change is approved."""
    rotation: Rotation | None = None

    @property
    def absent_operators(self) -> list[str]:
        """The operators who may not have seen its end."""
        proposal = self.agreement.proposal
        seen = {name for name, answer in self.answers.items() if "published" in answer.signatures}
        seen.update([proposal.first_operator], proposal.change.newcomers if proposal.change else ())
        return [name for name in proposal.file.operators if name not in seen]


def saved_progress(data: Path) -> Progress | None:
    """Return how far the last `launch` in a folder has come."""
    file = data / PROGRESS
    return messages.decode(read_unsealed(file), Progress, file) if file.exists() else None


class Letters:
    """Methods raise StoreError or OSError if the bucket fails."""

    def __init__(self, progress: Progress, operator: Operator, key: SigningKey) -> None:
        self._progress, self._operator, self._key = progress, operator, key
        proposal = progress.agreement.proposal
        address = f"{proposal.file.backups.rstrip('/')}/invitations/{proposal.id}"
        self._files = open_files(address, operator.person.environment)
        self._files.create()
        self._places = {name: number for number, name in enumerate(sorted(progress.invited))}
        life, digest = timedelta(days=invitations.DAYS), messages.digest_of(proposal)
        self._invitations = {
            name: Invitation(
                name,
                digest,
                progress.invited[name],
                self._files.link("GET", f"{place}.letter", life),
                self._files.link("PUT", f"{place}.answer", life),
            )
            for name, place in self._places.items()
        }
        self._saved = b""
        self._written: dict[str, bytes] = {}
        self._warnings: set[str] = set()

    def invite(self) -> Path:
        """Write the invitations, without commands: nobody should paste one into a shell."""
        lines = [f"{name}: {one.text}\n" for name, one in self._invitations.items()]
        file = self._operator.data / invitations.FILE
        replace(file, "\n".join(lines).encode())
        return file

    def save(self) -> None:
        """Save the progress, if it has changed."""
        if (content := messages.encode(self._progress)) != self._saved:
            write_secret(self._operator.data, self._operator.data / PROGRESS, content)
            self._saved = content

    def write(self) -> None:
        """Write the letters that have changed."""
        self.save()
        progress = self._progress
        first_web = progress.answers.get(progress.agreement.proposal.file.hosts.web[0], Answer())
        answers = progress.answers.items()
        for name, invitation in self._invitations.items():
            letter = Letter(
                progress.agreement,
                progress.identities.get(name, ""),
                progress.signatures,
                progress.sealed.get(name, b""),
                first_web.web_keys.get(name, b""),
                progress.are_installed,
                progress.is_done,
                {giver: one.handed[name] for giver, one in answers if name in one.handed},
                progress.rotation,
            )
            if (digest := messages.digest_of(letter)) != self._written.get(name):
                content = invitation.wrap(letter, self._key)
                self._files.write(f"{self._places[name]}.letter", content)
                self._written[name] = digest

    def read(self) -> None:
        """Take the new answers. A false one is reported, and does not count."""
        for name in self._invitations:
            try:
                self._progress.answers[name] = self._answer_of(name)
            except MissingFileError:
                continue
            except RefusedError as error:
                if str(error) not in self._warnings:
                    self._warnings.add(str(error))
                    self._operator.person.warn(str(error))

    def _answer_of(self, name: str) -> Answer:
        content = next(self._files.parts(f"{self._places[name]}.answer"), b"")
        writer, answer = self._invitations[name].unwrap(content[:_ANSWER_BYTES_MAX], Answer)
        if self._progress.identities.setdefault(name, writer) != writer:
            raise RefusedError(f"a second key has used the invitation of {name}: was it stolen?")
        return answer
