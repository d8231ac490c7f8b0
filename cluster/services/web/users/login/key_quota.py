"""How many API keys one owner may have. The database counts them, so all processes agree."""

from collections.abc import Sequence
from typing import Final

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.key_uses import add_key
from quorumbook.cluster.services.web.users.login.tables import ApiKey, batches

NEW_A_DAY: Final = 5
"""Times the quota. Revoked keys stay in the database, so replacing keys is limited too."""
_WITH_UNUSED: Final = 5
"""Times the quota. Listing more keys would hold up other clients."""
_DAY_MS: Final = 86_400_000
_REVOKE_SECONDS: Final = 3_600.0
"""Waiting helps only once a key has been unused for a day."""


class TooManyKeysError(Exception):
    """An owner may not create another key now."""

    def __init__(self, message: str, wait_seconds: float) -> None:
        super().__init__(message)
        self.wait_seconds = wait_seconds


class KeysFullError(TooManyKeysError):
    """An owner may create another key only after one has ended."""


def check_key_quota(
    key: ApiKey,
    accounts: Sequence[int],
    most: int,
    transaction: Transaction,
    *,
    skips_unused: bool = False,
) -> None:
    """Count a new key. Raises TooManyKeysError if the owner of these accounts has too many.

    With `skips_unused`, unused keys that could not be replaced count only towards a higher limit.
    """
    transaction.lock("web_keys")  # Two requests must not both take the last place.
    now, working, used, new = key.created_at, 0, 0, list[int]()
    for places, some in batches(accounts):
        for created_at, used_at, is_working in transaction.rows(
            "SELECT created_at, used_at, revoked_at = 0 AND (expires_at = 0 OR expires_at >= ?) "  # noqa: S608 - only placeholders
            "FROM web_keys JOIN web_key_uses USING (id) "
            f"WHERE account IN ({places}) AND owner = ? "
            "AND (revoked_at = 0 OR created_at > ?)",
            (now, *some, key.owner, now - _DAY_MS),
        ):
            working += bool(is_working)
            used += bool(is_working) and used_at >= now - _DAY_MS
            if created_at > now - _DAY_MS:
                new.append(created_at)
    if len(new) >= most * NEW_A_DAY:
        message = f"an owner may create {most * NEW_A_DAY} API keys a day"
        raise TooManyKeysError(message, (min(new) + _DAY_MS - now) / 1_000)
    if (used if skips_unused else working) >= most or working >= most * _WITH_UNUSED:
        message = (
            f"an owner may have {most} API keys: revoke one. The exchange replaces only a key "
            "with the same label and terms that has no open orders and was unused for a day"
        )
        raise KeysFullError(message, _REVOKE_SECONDS)
    add_key(key.id, now, transaction)
