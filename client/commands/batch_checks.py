"""Checks the items of a batch. An error is returned, so that it does not stop the other items."""

from __future__ import annotations

from collections.abc import Callable

from quorumbook.client.arguments import check_fields, rule_of
from quorumbook.client.commands.batch import NewOrder
from quorumbook.client.commands.command_sender import Write
from quorumbook.client.commands.delayed_orders import OrderTerms
from quorumbook.client.errors import ArgumentError, ClientError

_ORDER_ID = rule_of("order_id", "int")


def terms_of(
    owner: int, one: NewOrder, choose_id: Callable[[int | None], int]
) -> OrderTerms | ClientError:
    """Return the terms of an order of a batch, or what is wrong with them."""
    try:
        check_fields(one, NewOrder)
    except ArgumentError as error:
        return error
    name = choose_id(one.client_order_id)
    terms = (owner, one.market, name, one.price, one.intent, one.time_in_force, one.lots)
    times = (one.expiry_ns, one.accept_by_ns)
    return OrderTerms(*terms, *times, one.self_trade, one.flags, one.spend, one.group)


def cancelling(owner: int, order_id: int) -> Write | ClientError:
    """Return what cancels an order of a batch, or what is wrong with its id."""
    try:
        _ORDER_ID.check("order_id", order_id)
    except ArgumentError as error:
        return error
    return lambda frames: frames.cancel(owner, 0, order_id, 0)
