"""A preview predicts the result of an order and changes nothing."""

import struct
from dataclasses import replace

from hypothesis import given, settings

from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.terms import CloseReason
from quorumbook.node.engine.orders.preview import Preview
from tests.support.commands import basic as c
from tests.support.engine.comparison import Sender, check_conserved
from tests.support.engine.venue_driver import SECOND_NS
from tests.support.example_counts import FEWER
from tests.support.flows.strategies import PAUSE, Flow, Setting, Step, flows, settings_of_flows
from tests.support.reference_model.records import Fact

# Each command is previewed first, so this test runs half as many flows.


def previewed(flow: Flow, command: c.Place, sender: Sender) -> Preview:
    """Return the preview of an order, and check that asking changed nothing."""
    terms = command if isinstance(command, c.PlaceWithTerms) else with_terms(command)
    engine = flow.pair.engine
    session = engine.venue.session(sender.session)
    assert session is not None
    before = engine.checkpoint()
    seen = engine.venue.preview(terms.frame(1), 0, session.key_number)
    assert engine.checkpoint() == before
    check_conserved(engine)  # Also catches changes that touched no page.
    return seen


def with_terms(order: c.Place) -> c.PlaceWithTerms:
    """Return the same order in the longer form."""
    who = (order.account, order.market, order.intent, order.price, order.lots)
    return c.PlaceWithTerms(*who, order.client_order_id, order.time_in_force)


@settings(max_examples=FEWER)
@given(setting=settings_of_flows, steps=flows)
def test_order_result_matches_its_preview(setting: Setting, steps: list[Step]) -> None:
    flow = replace(setting, delay_seconds=0).start()  # A preview leaves a taker delay out.
    flow.pair.engine.step_ns = 0  # An order has the same timestamp as its preview.
    for step in steps:
        flow.pair.pass_time(SECOND_NS)
        if step.command is PAUSE:
            continue
        command = flow.command_of(step)
        sender = flow.sender_of(step, command)
        if isinstance(command, c.Place) and may_send(sender, command):
            compare(flow, command, sender)
        else:
            flow.pair.try_execute(command, sender)


def may_send(sender: Sender, command: c.Place) -> bool:
    """Return whether the sender may place the order. A preview does not check this."""
    return sender.account in (0, command.account)


def compare(flow: Flow, command: c.Place, sender: Sender) -> None:
    """Preview an order, place it, and compare."""
    seen = previewed(flow, command, sender)
    reply = flow.pair.try_execute(command, sender)
    assert (seen.code, seen.filled) == (reply.code, reply.filled), command
    if reply.code != Code.OK:
        return
    mine = [fact for fact in flow.pair.last.facts if fact.order_id == reply.result]
    fills = [fact for fact in mine if fact.kind == "filled"]
    assert seen.fee == sum(fact.fee for fact in fills)
    assert seen.value == sum(fact.price * fact.lots for fact in fills)
    assert seen.rested == sum(fact.leaves for fact in mine if fact.kind == "rested")
    if cancelled_its_group(flow.pair.last.facts, reply.result):
        return  # The preview excludes funds that the group's other orders release.
    given = [fact for fact in flow.pair.last.facts if fact.kind == "received" and not fact.order_id]
    cash_free = flow.pair.engine.cash(command.account)[0]
    assert seen.cash_free + sum_of(given, command.account) == cash_free
    assert preview_fills(seen) == by_price(fills)


def cancelled_its_group(facts: list[Fact], order: int) -> bool:
    """Return whether the order triggered its order group and so cancelled other orders."""
    return any(
        fact.kind == "closed" and fact.detail == CloseReason.ORDER_GROUP and fact.order_id != order
        for fact in facts
    )


def sum_of(given: list[Fact], account: int) -> int:
    """Return what an account was given as the fee account."""
    return sum(fact.fee for fact in given if fact.account == account)


def preview_fills(seen: Preview) -> list[tuple[int, int]]:
    """Return the preview's fills as (price, lots), neighbours at a price together."""
    return merged([(price, lots) for price, _, lots in struct.iter_unpack("<iiq", seen.fills())])


def by_price(fills: list[Fact]) -> list[tuple[int, int]]:
    """Return fills as (price, lots), neighbours at a price together."""
    return merged([(fact.price, fact.lots) for fact in fills])


def merged(pairs: list[tuple[int, int]]) -> list[tuple[int, int]]:
    """Add up the lots of neighbours at one price."""
    out: list[tuple[int, int]] = []
    for price, lots in pairs:
        if out and out[-1][0] == price:
            out[-1] = (price, out[-1][1] + lots)
        else:
            out.append((price, lots))
    return out
