"""The one list of migrations of the history."""

from typing import Final

from quorumbook.client.history import (
    activity,
    days,
    ended_orders,
    parlays,
    proposals,
    revenue,
    schema,
    source,
    totals,
)
from quorumbook.client.history.driver import Migrations
from quorumbook.cluster.services.history import expiry

MIGRATIONS: Final[Migrations] = {
    schema.SCHEMA: schema.MIGRATIONS,  # Readers check this count, so the client has it.
    "history_source": (source.create_tables,),
    "history_revenue": (revenue.create_tables,),
    "history_totals": (totals.create_tables,),
    "history_activity": (activity.create_tables,),
    "history_parlays": (parlays.create_tables,),
    "history_proposals": (proposals.create_tables,),
    "history_ended_orders": (ended_orders.create_tables,),
    "history_expiry": (expiry.create_tables,),
    "history_days": (days.create_tables,),
}
"""A new group goes at the end. Its name begins with `history_`, so the recorder may record it."""
