"""Lets a wallet or an operator revoke a login of Forkast's client.

That client signs the same text each time, so a stolen signature would work for ever. Each text that
a wallet has used is therefore a row among the logins, which never expires, and stays once ended.
"""

from contextlib import suppress
from typing import Final

from quorumbook.client.history.database import ConstraintError
from quorumbook.cluster.services.web.transport.http.callers import Access
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.users.login.permissions import Permissions
from quorumbook.cluster.services.web.users.login.tables import LASTING_SUFFIX, LOGINS, Login

TEXTS: Final = range(1, 100)
"""The numbers with which a wallet tells its texts apart."""
_NEVER_MS: Final = 253_402_214_400_000
"""The last day of the year 9999."""


async def check_text(permissions: Permissions, address: bytes, number: int) -> None:
    """Note that a wallet uses a text. Raises Problem if that is revoked, and DatabaseError."""
    name = _name(address, number)
    login = await permissions.find(LOGINS, name)
    if login is None:
        with suppress(ConstraintError):  # Another request was first.
            await permissions.add(
                LOGINS, Login(name, address, _NEVER_MS, Access.TRADE.value, "", 0)
            )
    elif login.ended_at:
        message = f'this login was revoked: sign a new text, which ends with " #{number + 1}"'
        raise Problem(401, "login_revoked", message)


async def revoke_texts(permissions: Permissions, address: bytes) -> None:
    """Revoke all texts that a wallet has used. Raises DatabaseError."""
    used = await permissions.find_all(LOGINS, [_name(address, number) for number in TEXTS])
    await permissions.end(LOGINS, [login.name for login in used])


def _name(address: bytes, number: int) -> str:
    return f"{address.hex()}-{number}{LASTING_SUFFIX}"
