"""Who calls the API, with what access, and which rate limit counts the call."""

from dataclasses import dataclass
from enum import IntEnum


class Access(IntEnum):
    """Who may call an operation; each level includes those before it."""

    PUBLIC = 0
    READ = 1
    TRADE = 2
    OPERATOR = 3
    """Of the server and its catalogue; the exchange itself is operated on the command line."""


class Weight(IntEnum):
    """Which rate limit counts a call. Cancels are never refused for it."""

    READ = 0
    WRITE = 1
    CANCEL = 2


@dataclass(slots=True)
class Caller:
    """Who sent a request."""

    address: bytes = b""
    """Of the wallet that logged in; empty for an API key."""
    account: int = 0
    """0 while the wallet has no account."""
    access: Access = Access.PUBLIC
    session: str = ""
    """Names the login, for its end."""
    csrf_token: str = ""
    expires_at: int = 0
    key: str = ""
    """Of an API key, its id."""
    slot: int = 0
    """Of the approval under which it trades; above 0 for an API key with a budget of its own."""
    is_sealed: bool = False
    """Whether a login's token proves that nobody has changed its row."""
    reader_key: bytes = b""
    """Of a login of support or finance: the public key that has the role `reader`."""

    @property
    def sees_everything(self) -> bool:
        """Whether it may read all accounts, as the operator or as a reader."""
        return self.access is Access.OPERATOR or bool(self.reader_key)
