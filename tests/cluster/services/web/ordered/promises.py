"""What the manual promises about ordered writes, checked against the account's events."""

from dataclasses import dataclass, field

from tests.cluster.services.web.ordered.steps import call_of

_NOTHING_HAPPENED = {"rejected", "refused", "skipped"}
_ENDED_BY = {"user": "cancel", "cancel_all": "cancel_all", "order_group": "trigger"}


@dataclass
class Order:
    """An order that has reached the exchange."""

    index: int
    leg: int
    market: int
    size: object
    appeared: list = field(default_factory=list)
    """The log indexes at which it entered a taker delay or the book."""
    end: str = ""


def check_walk(steps, results, events, *, is_calm):
    """Raise AssertionError if a promise is broken. Without faults and haste, a walk `is_calm`."""
    orders, ran = _read(events)
    assert ran == sorted(set(ran)), f"the calls ran in this order: {ran}"
    seen = {index for index, _ in ran}
    for index, (step, result) in enumerate(zip(steps, results, strict=True)):
        where = f"call {index}, {step}, ended as {result}"
        if step["op"] in {"place", "quote", "amend"}:
            if result["status"] == "accepted":
                assert index in seen, f"{where}, but has not run"
            elif result["status"] in _NOTHING_HAPPENED:
                assert index not in seen, f"{where}, but has run"
        if result.get("code") == "cancelled_unsent":
            later = (one for one in steps[index + 1 :] if one["op"] in {"cancel_all", "trigger"})
            assert any(_may_end(one, step) for one in later), f"{where} without a later cancel"
        if is_calm:
            assert result["status"] not in {"refused", "unknown"}, where
    for order in orders.values():
        _check_order(order, steps, results)


def _read(events):
    """Return the orders by ID, and each call's index and leg in the order in which they ran."""
    orders, ran = {}, []
    for event in events:
        order = orders.get(event.order_id)
        if event.kind in {"order_opened", "order_waiting"}:
            if order is None:
                ran.append(call_of(event.shares or event.remaining))
                order = Order(*ran[-1], event.market, event.shares or event.remaining)
                orders[event.order_id] = order
            order.appeared.append(event.log_index)
        elif order is None:
            continue  # An IOC order of the rival, or an order of the walk before.
        elif event.kind == "order_changed" and event.shares not in {None, order.size}:
            order.size = event.shares
            ran.append(call_of(event.shares))
        elif event.kind == "order_closed":
            order.end = event.reason
    return orders, ran


def _check_order(order, steps, results):
    later = [
        (step, result)
        for step, result in zip(steps[order.index + 1 :], results[order.index + 1 :], strict=True)
        if _covers(step, order, steps[order.index])
    ]
    for step, result in later:
        if result["status"] == "accepted" and result["is_ordered"]:
            where = f"{order} outlives {step}, which has returned {result}"
            assert order.end, where
            assert max(order.appeared) <= result["log_index"], where
    if order.end in _ENDED_BY:
        ops = {step["op"] for step, _ in later}
        assert _ENDED_BY[order.end] in ops, f"an earlier cancel has ended {order}"


def _covers(step, order, its_step):
    if step["op"] == "cancel":
        return step["target"] == order.index
    if step["op"] == "trigger":
        return its_step.get("group") == step["group"]
    return step["op"] == "cancel_all" and step["market"] in {None, order.market}


def _may_end(cancel, step):
    if cancel["op"] == "trigger":
        return step.get("group") == cancel["group"]
    return cancel["market"] in {None, *(one.get("market") for one in step.get("orders", [step]))}
