"""The operators' own backends. Like proxies, they say where each user is.

They do so in headers of their own, because a proxy between them and us replaces the usual ones.
"""

from collections import Counter
from collections.abc import Mapping
from typing import Final

from quorumbook.cluster.services.web.settings.backend_tokens import hash_of
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.cluster.services.web.transport.http.headers import read_address
from quorumbook.cluster.services.web.transport.http.problems import Problem

TOKEN: Final = b"x-backend-token"
USER_IP: Final = b"x-user-ip"
USER_COUNTRY: Final = b"x-user-country"
USER_REGION: Final = b"x-user-region"
_ADDRESS_BYTES_MAX: Final = 100


class Backends:
    """Knows each backend by its token."""

    def __init__(self, settings: WebSettings) -> None:
        """Trust the backends in the settings."""
        self._names: Final = {value: name for name, value in settings.backends.items()}
        of_proxy = (settings.access.country_header, settings.access.region_header)
        self.headers: Final = frozenset({TOKEN, USER_IP, USER_COUNTRY, USER_REGION}).difference(
            one.lower().encode() for one in of_proxy
        )
        """Those that only a backend may send."""
        self.requests: Final = Counter(dict.fromkeys(settings.backends, 0))

    def name_of(self, headers: Mapping[bytes, bytes]) -> str:
        """Return the backend that sends a request; "" if none does."""
        token = headers.get(TOKEN)
        return "" if token is None else self._names.get(hash_of(token), "")

    def user_address(self, headers: Mapping[bytes, bytes]) -> str:
        """Return the address of the user that a backend forwards; "" if there is none."""
        written = headers.get(USER_IP)
        if written is None or len(written) > _ADDRESS_BYTES_MAX or not self.name_of(headers):
            return ""
        address = read_address(written.decode("latin-1"))
        return "" if address is None else str(address)

    def checked(self, headers: Mapping[bytes, bytes]) -> str:
        """Count a request that has one of `headers`, and return its backend. Raises Problem."""
        name = self.name_of(headers)
        if not name:
            message = (
                "X-Backend-Token is not the token of one of this exchange's `backends`"
                if TOKEN in headers
                else "only a backend may say where a user is: send X-Backend-Token"
            )
            raise Problem(401, "backend_invalid", message)
        self.requests[name] += 1
        names_user = any(one in headers for one in self.headers if one != TOKEN)
        if names_user and not self.user_address(headers):
            message = "a forwarded user needs one IP address in X-User-IP"
            raise Problem(400, "user_address_invalid", message)
        return name
