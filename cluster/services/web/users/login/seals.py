"""Seals on API keys and logins, so that whoever can write the database gains nothing by it.

A seal is an HMAC of a row with the server's key. It is part of a key's id and of a login's token.
So it needs no column, and every copy and backup of a key has it. It covers all but the row's end.
"""

import hmac
from typing import Final

from quorumbook.cluster.services.web.users.login.server_key import ServerKey
from quorumbook.cluster.services.web.users.login.tables import ApiKey, Login

_DIGITS: Final = 16
"""Of a key's seal, and of the random part before it."""


def sealed(server_key: ServerKey, key: ApiKey) -> ApiKey:
    """Return a key whose id has the seal of its row."""
    _, dash, slot = key.id.partition("-")
    random = key.id[:_DIGITS]
    terms = (key.account, key.label, int(key.access), key.networks, key.created_at, key.expires_at)
    seal = server_key.derive("api key seal", ascii((random, slot, *terms, key.owner)))
    return key._replace(id=random + seal[:_DIGITS] + dash + slot)


def has_seal(name: str) -> bool:
    """Return whether the id of a key has a seal. Without it, the key would have another secret."""
    return len(name.partition("-")[0]) == 2 * _DIGITS


def is_unchanged(server_key: ServerKey, key: ApiKey) -> bool:
    """Return whether the row of a key is as it was sealed."""
    try:
        return hmac.compare_digest(sealed(server_key, key).id.encode(), key.id.encode())
    except ValueError:  # SQLite takes a text for a number.
        return False


def login_seal(server_key: ServerKey, login: Login) -> str:
    """Return the seal of a login."""
    terms = (login.name, login.address, login.expires_at, login.access)
    return server_key.derive("login seal", ascii(terms))[:24]
