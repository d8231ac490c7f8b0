"""The mark of an exchange with play money. It is in the log, so every replica and restore has it.

The first account has an address that no wallet owns: a prefix, and the currency's name. It holds
one micro-unit, because the engine refuses a vault for ever after any deposit.
"""

import re
import unicodedata
from typing import TYPE_CHECKING, Final

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.domain.identifiers import ADDRESS_SIZE

if TYPE_CHECKING:
    from quorumbook.client import Client

MARK_ACCOUNT: Final = 1
DEFAULT_CURRENCY: Final = "points"
_PREFIX: Final = b"play:"
_NAME_BYTES: Final = ADDRESS_SIZE - len(_PREFIX)
_REAL_MONEY: Final = re.compile(
    r"usd|dollar|^(eur|euro|gbp|pound|chf|franc|jpy|yen|cny|yuan|inr|rupee|peso|cent|buck"
    r"|cad|aud|btc|bitcoin|eth|ether|tether|dai)s?$"
)


def read_currency(written: str) -> str:
    """Return the name of a currency as it is kept. Raises ValueError."""
    name = " ".join(unicodedata.normalize("NFKC", written).split())
    if not _is_name(name):
        raise ValueError(f"{written!r} is no name for a currency: use letters and spaces")
    if len(name.encode()) > _NAME_BYTES:
        raise ValueError(f"{name!r} is too long: a currency's name has up to {_NAME_BYTES} bytes")
    if _REAL_MONEY.search(name.casefold().replace(" ", "")):
        raise ValueError(f"{name!r} could be taken for real money: choose another name")
    return name


def _is_name(name: str) -> bool:
    """Allow letters, their marks and spaces. A name then needs no escaping in HTML or JSON."""
    return name[:1].isalpha() and all(
        one == " " or unicodedata.category(one)[0] in "LM" for one in name
    )


def mark_address(currency: str) -> bytes:
    """Return the address of the first account of an exchange with this play money."""
    return (_PREFIX + currency.encode()).ljust(ADDRESS_SIZE, b"\0")


def currency_in(address: bytes) -> str:
    """Return the currency that the address of the first account names; "" if it is no mark."""
    if not address.startswith(_PREFIX):
        return ""
    name = address.removeprefix(_PREFIX).rstrip(b"\0").decode(errors="replace")
    return name if _is_name(name) else ""


async def play_currency(client: Client) -> str:
    """Return the name of an exchange's play money; "" if its money may be real."""
    first = await client.queries.account(MARK_ACCOUNT)
    name = currency_in(first.address) if first else ""
    return name if name and await client.vault.state(linearizable=True) is None else ""


async def mark(client: Client, currency: str) -> bool:
    """Give a new exchange play money, or complete an attempt that was interrupted.

    Without a name, an exchange keeps its currency or gets the default. Returns whether its play
    money is new. Raises DeploymentError.
    """
    from quorumbook.cluster.runtime.venue.deposits import credit, open_account

    if not (await client.queries.treasury()).accounts:  # A vault would have opened one.
        await open_account(client, mark_address(currency or DEFAULT_CURRENCY))
    found = await play_currency(client)
    if not found:
        raise DeploymentError(
            "--play needs a new cluster, and this one has accounts or a vault: name another folder "
            "with --data"
        )
    if currency not in {"", found}:
        raise DeploymentError(
            f"the currency of this exchange is {found} permanently: leave the name out, or make a "
            "new cluster"
        )
    is_new = not (await client.queries.treasury()).deposits
    if is_new:
        await credit(client, MARK_ACCOUNT, 1)
    return is_new


async def require_no_play_money(client: Client) -> None:
    """Raise DeploymentError before a vault is bound. The engine cannot tell half of a mark."""
    if await play_currency(client):
        raise DeploymentError(
            "this exchange has play money, and can never have a vault: for real money, make a new "
            "cluster with --data"
        )
