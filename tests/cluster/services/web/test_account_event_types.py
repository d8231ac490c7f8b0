"""The OpenAPI document describes the events that the account's stream sends."""

from functools import reduce
from operator import or_
from typing import Any

import msgspec

from quorumbook.client.event_types import private_events
from quorumbook.client.event_types.event_header import Header
from quorumbook.client.record_types.records import OrderRecord
from quorumbook.cluster.services.web.views.account_event_types import ACCOUNT_EVENTS
from quorumbook.cluster.services.web.views.account_events import OrderState, describe


def ones(kind: Any) -> Any:
    """Return a record in which each field is 1."""
    return kind._make([1] * len(kind._fields))


def test_every_event_has_exactly_the_fields_of_its_documented_type() -> None:
    kinds = [
        one for one in vars(private_events).values() if "header" in getattr(one, "_fields", ())
    ]
    events = [ones(one)._replace(header=ones(Header)) for one in kinds]
    known = {1: OrderState(1, 1, is_new=False, record=ones(OrderRecord))}
    documented: Any = reduce(or_, ACCOUNT_EVENTS)
    sent = [*describe(events), *describe(events, known)]
    assert {type(msgspec.convert(one, documented)) for one in sent} == set(ACCOUNT_EVENTS)
