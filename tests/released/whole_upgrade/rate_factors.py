"""A rate factor, which shows that the operators can still change an upgraded exchange."""

from collections.abc import Callable, Iterator
from typing import Final

from tests.released.installed import Cluster
from tests.released.whole_upgrade.balances import query

_OWNER: Final = "dave"
_FACTOR: Final = 3


def applies(cluster: Cluster, send: Callable[..., object]) -> Iterator[str]:
    """Set one, and read it from the engine's state. `send` runs a command as the operators."""
    _set_factor(cluster, send)
    limit = query(cluster, lambda client: client.queries.rate_limit(), _OWNER)
    if limit is None or limit.factor != _FACTOR:
        yield f"the factor was set to {_FACTOR}, and the rate limit is {limit}"


def _set_factor(cluster: Cluster, send: Callable[..., object]) -> None:
    account = query(cluster, lambda client: client.queries.account(), _OWNER)
    assert account is not None
    send("risk", "limits", "account", str(account.number), "--rate-factor", str(_FACTOR))
