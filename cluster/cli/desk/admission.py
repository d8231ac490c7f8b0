"""Decides which requests come from the one browser tab that the desk's owner has opened.

Any site in that browser, and any other user of the computer, can send requests to its port.
"""

import hmac
import secrets
import time
from collections.abc import Callable, Mapping
from typing import Final

HOST: Final = "127.0.0.1"
LINK_SECONDS: Final = 600


class Admission:
    """Trades a link's secret for a token, once. There is no cookie, which all ports would share."""

    def __init__(self, port: int, clock: Callable[[], float] = time.time) -> None:
        """Make the link of a desk at this port."""
        self._host = f"{HOST}:{port}".encode()
        self._clock, self._link_ends = clock, clock() + LINK_SECONDS
        self._secret, self._token = secrets.token_urlsafe(32), ""
        self.origin: Final = f"http://{HOST}:{port}"
        self.link: Final = f"{self.origin}/#link={self._secret}"

    def is_own_host(self, headers: Mapping[bytes, bytes]) -> bool:
        """Return False for a site that has pointed its own name at this computer."""
        return headers.get(b"host") == self._host

    def is_own_page(self, headers: Mapping[bytes, bytes]) -> bool:
        """Return False for a request that another site has made the browser send."""
        return headers.get(b"origin") == self.origin.encode()

    def redeem(self, headers: Mapping[bytes, bytes]) -> str | None:
        """Return the token to the first request that has the link's secret in time."""
        if not bears(headers, self._secret) or self._clock() > self._link_ends:
            return None
        self._secret, self._token = "", secrets.token_urlsafe(32)
        return self._token

    def has_token(self, headers: Mapping[bytes, bytes]) -> bool:
        """Return whether a request has the token."""
        return bears(headers, self._token)


def bears(headers: Mapping[bytes, bytes], secret: str) -> bool:
    """Return whether a request's authorization is this secret."""
    given = headers.get(b"authorization", b"")
    return bool(secret) and hmac.compare_digest(given, f"Bearer {secret}".encode())
