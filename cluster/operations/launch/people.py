"""What the procedures need from the person who runs them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True, slots=True)
class Person:
    """An operator, or the administrator of a machine."""

    environment: Mapping[str, str]
    """Has QUORUMBOOK_RPC, and the first operator's AWS_ variables."""
    tell: Callable[[str], None]
    passphrase: Callable[[], str]
    """Of the files for the safe."""
    safes: Path
    """The folder that gets a new file for the safe."""
    safe: Path | None = None
    """The file of the lost or former machine."""
    check_release: Callable[[str], None] = lambda _: None
    """Raises DeploymentError unless this program is the release with that hash."""
    ask_for: Callable[[str, str], None] = lambda _name, _meaning: None
    """Lets a person at a terminal type a variable that `environment` lacks."""

    def warn(self, text: str) -> None:
        """Show a warning."""
        self.tell(f"warning: {text}")


@dataclass(frozen=True, slots=True)
class Operator:
    """A person with an operator's key."""

    data: Path
    person: Person
    heard: Callable[[str], str]
    """Gets the right fingerprint, and returns the one that the administrators have read out."""
    allows_older_settings: bool = False
    """Whether to go on although newer settings, which cannot be verified, may have been applied."""
    confirm: Callable[[str], None] = lambda _: None
    """Asks a question, and raises unless the person agrees."""
