"""`quorumbook join`: a server makes its keys, and installs itself when the operators agree."""

from quorumbook.cluster.operations.launch.guest import Guest
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Agreement, Proposal
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.screen import Screen
from quorumbook.cluster.operations.launch.server_steps import (
    Joining,
    Options,
    is_half_installed,
    saved_progress,
)
from quorumbook.cluster.operations.launch.updating import checking
from quorumbook.cluster.operations.launch.updating.steps import Updating
from quorumbook.cluster.operations.launch.waiting import Waits, reworded
from quorumbook.cluster.runtime.local.folder_lock import locked
from quorumbook.cluster.runtime.local.secret_files import make_folder

__all__ = ["Options", "join"]


def join(
    invitation: str, machine: Machine, person: Person, options: Options | None = None
) -> Waits[Agreement]:
    """Take a machine from wherever it is to running programs. Raises DeploymentError, OSError."""
    screen = Screen(machine.progress)
    steps = _join(invitation, machine, person, options or Options(), screen)
    with screen.failing_as("this machine cannot join"):
        return (yield from reworded(steps, screen.awaited))


def _join(
    invitation: str, machine: Machine, person: Person, options: Options, screen: Screen
) -> Waits[Agreement]:
    guest = Guest(invitation)
    letter = yield from guest.letter()
    procedure, folder = Joining, machine.progress
    if _runs_already(machine, guest, letter.agreement.proposal):
        # With another lock, the machine goes on fetching settings while people take their time.
        make_folder(machine.progress)
        procedure, folder = Updating, machine.progress / "change"
    with locked(folder):
        steps = procedure(guest, letter, machine, person, options, screen=screen, folder=folder)
        return (yield from steps.run())


def _runs_already(machine: Machine, guest: Guest, proposal: Proposal) -> bool:
    """Return whether a server has the exchange's files from before this invitation."""
    if not proposal.change or guest.name == proposal.replaced:
        return False
    if saved := saved_progress(machine, guest):
        return saved.is_update
    if guest.name not in proposal.change.new_servers:
        return True
    has_files = checking.has_joined(machine) or bool(checking.node_numbers(machine))
    return has_files and not is_half_installed(machine)
