"""An exchange with only one server: its operator works there, so one command does both parts."""

from contextlib import ExitStack, closing
from pathlib import Path

from quorumbook.cluster.operations.launch.invitations import invitations_in
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Agreement
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.server_steps import Options
from quorumbook.cluster.operations.launch.waiting import Waits


def with_own_server(
    leading: Waits[Agreement], data: Path, machine: Machine, person: Person, options: Options
) -> Waits[Agreement]:
    """Lead a procedure, and let this machine join it. `data` is the operator's folder."""
    with closing(leading), ExitStack() as ending:
        joining = None
        try:
            while True:
                awaited = next(leading)
                if joining is None:
                    (invitation,) = invitations_in(data).values()
                    joining = ending.enter_context(
                        closing(join(invitation, machine, person, options))
                    )
                next(joining, None)
                yield awaited
        except StopIteration as end:
            agreement: Agreement = end.value
            yield from joining or ()
            return agreement
