"""The people of a rehearsal. Each has a home folder, and a script that runs commands there."""

import shlex
import subprocess
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Final

from nacl.signing import SigningKey

from quorumbook.cluster.demo.rehearsal.processes import QUORUMBOOK, harmless_variables
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.output.failure import VOTE_COUNTED, DeploymentError
from quorumbook.config import locked_files

PASSPHRASE: Final = "only a rehearsal"  # noqa: S105 - it protects nothing


class Participant:
    """An operator, the guardian, or a server's administrator."""

    def __init__(self, home: Path, variables: Mapping[str, str]) -> None:
        self.home: Final = home
        self.data: Final = home / "exchange"
        self.script: Final = home / "quorumbook"
        own = {"HOME": str(home), "QUORUMBOOK_DATA": str(self.data)}
        self._variables = {**variables, **own, locked_files.VARIABLE: PASSPHRASE}
        self.data.mkdir(mode=0o700, parents=True)
        settings = (
            f"{name}={one}" for name, one in (harmless_variables() | self._variables).items()
        )
        command = shlex.join(["env", "-i", *settings, *QUORUMBOOK])
        text = f'#!/bin/sh\ncd {shlex.quote(str(home))} && exec {command} "$@"\n'
        replace(self.script, text.encode())
        self.script.chmod(0o700)

    @property
    def safe(self) -> Path | None:
        """The newest file for the safe; None before the launch."""
        return max(self.home.glob("*.safe"), default=None)

    def make_key(self) -> SigningKey:
        """Give an operator a key with a passphrase."""
        key = SigningKey.generate()
        replace(self.data / "operator.key", locked_files.lock_key(key, PASSPHRASE))
        return key

    def person(self, tell: Callable[[str], None]) -> Person:
        """Return what `launch`, `approve` and `join` need."""
        return Person(self._variables, tell, lambda: PASSPHRASE, self.home, self.safe)

    def line(self, words: str) -> str:
        """Return what this person types."""
        return f"{shlex.quote(str(self.script))} {words}"

    def run(self, words: str) -> None:
        """Run a command for this person, who answers yes. Raises DeploymentError."""
        command = ["sh", str(self.script), *words.split()]
        done = subprocess.run(command, input="y\n", capture_output=True, text=True, check=False)
        if done.returncode not in {0, VOTE_COUNTED}:
            raise DeploymentError(f"`{self.line(words)}` has failed: {done.stderr.strip()}")
