"""How much of each limit is in use that fills up as an exchange grows."""

from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.units import NANOSECONDS_PER_SECOND
from quorumbook.node.engine.state.state import State


def limits_in_use(state: State) -> dict[str, tuple[int, int]]:
    """Return the use and the value of these limits by name. It may be called in any thread.

    Idle sessions do not count, because they give their place to new ones. A limit of one account
    counts for the fullest account that sends commands with its own key, such as a market maker.
    """
    idle_ns = state.stamp_ns - state.limits[Limit.SESSION_IDLE_SECONDS] * NANOSECONDS_PER_SECOND
    active = [one for one in list(state.sessions.values()) if one.last_used_ns > idle_ns]
    traders = [account for one in active if (account := state.account(one.key.account))]
    vault = state.vault
    used = {
        Limit.ACCOUNTS: state.treasury.accounts,
        Limit.KEYS: len(state.keys_by_public),
        Limit.SESSIONS: len(active),
        Limit.EVENTS: len(state.archive.current_events),
        Limit.MARKETS: len(state.archive.current_markets),
        Limit.SCHEDULES: state.treasury.schedules,
        Limit.BATCHES_PENDING: 0 if vault is None else vault.sequence - vault.final,
        Limit.OPEN_ORDERS_PER_ACCOUNT: max((one.order_count for one in traders), default=0),
        Limit.POSITIONS_PER_ACCOUNT: max((one.held_count for one in traders), default=0),
    }
    return {limit.name.lower(): (count, state.limits[limit]) for limit, count in used.items()}
