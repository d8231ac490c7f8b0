"""A command that is repeated at any point of its change asks for nothing more."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from quorumbook.client.record_types.member_records import parse_members
from quorumbook.cluster.operations.members.report import Report
from quorumbook.cluster.operations.members.wishes import Place, Wish, plan_of
from quorumbook.cluster.runtime.local.deployment import Deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.node.member_frames import member_records
from quorumbook.node.membership.member_list import Address, Membership
from quorumbook.node.membership.requests import Change, requested_list
from quorumbook.node.membership.steps import next_list

FIRST = Membership.founding(
    {n: Address(f"10.0.0.{n}", 7_400 + 10 * n, 7_401 + 10 * n, 7_402 + 10 * n) for n in (1, 2, 3)}
)


@pytest.fixture
def deployment(tmp_path: Path) -> Deployment:
    """Return the operator's view of three machines."""
    return Deployment(tmp_path, tuple(member.as_setting() for member in FIRST.members), "")


def report_of(listed: Membership) -> Report:
    """Return the list as it arrives from a node."""
    return Report.of(parse_members(b"".join(member_records(listed, 0, {}))))


def lists_of(wish: Wish, listed: Membership, deployment: Deployment) -> Iterator[Membership]:
    """Yield each list from the request to the end of its change."""
    request = plan_of(wish, report_of(listed), deployment).request
    assert request is not None
    step: Membership | None = requested_list(listed, request)
    while step is not None:
        yield step
        step = next_list(step, 0, step.numbers, ())


def test_each_wish_is_requested_once(deployment: Deployment) -> None:
    listed = FIRST
    for wish, node in (
        (Wish(Change.REPLACE, (3,), Place("10.0.0.4")), 4),
        (Wish(Change.REPLACE, (4,), Place("10.0.0.4")), 5),
        (Wish(Change.ADD, (), Place("10.0.0.6")), 6),
        (Wish(Change.ADD, (), Place("10.0.0.7", 9_000)), 7),
        (Wish(Change.PROMOTE, (6, 7)), 0),
        (Wish(Change.MOVE, (2,), Place("node-2.example")), 0),
        (Wish(Change.REMOVE, (1, 6)), 0),
    ):
        steps = list(lists_of(wish, listed, deployment))
        assert {plan_of(wish, report_of(one), deployment) for one in steps} == {(None, node)}
        listed = steps[-1]

    places = [str(member.address.client) for member in listed.members]
    assert places == ["node-2.example:7420", "10.0.0.4:7450", "10.0.0.7:9000"]


def test_ports_of_node_10_and_later_stay_below_that_of_the_web_process(
    deployment: Deployment,
) -> None:
    listed = FIRST
    for _ in range(20):
        wish = Wish(Change.REPLACE, (listed.numbers[0],), Place("10.0.0.1"))
        *_, listed = lists_of(wish, listed, deployment)
        assert all(7_410 <= one.address.client_port <= 7_490 for one in listed.members)

    assert listed.numbers == (21, 22, 23)


def test_node_that_is_being_replaced_gets_no_second_successor(deployment: Deployment) -> None:
    listed = next(lists_of(Wish(Change.REPLACE, (3,), Place("10.0.0.4")), FIRST, deployment))

    with pytest.raises(DeploymentError, match="node 3 is leaving already"):
        plan_of(Wish(Change.REPLACE, (3,), Place("10.0.0.5")), report_of(listed), deployment)


def test_second_node_on_a_voters_machine_needs_its_ports(deployment: Deployment) -> None:
    with pytest.raises(DeploymentError, match="give HOST:PORT"):
        plan_of(Wish(Change.ADD, (), Place("10.0.0.2")), report_of(FIRST), deployment)
