"""`quorumbook join`: a server makes its keys, and installs itself when the operators agree."""

from quorumbook.cluster.launch.adding.extending import Extending
from quorumbook.cluster.launch.guest import Guest
from quorumbook.cluster.launch.machine import Machine
from quorumbook.cluster.launch.messages import Agreement
from quorumbook.cluster.launch.people import Person
from quorumbook.cluster.launch.screen import Screen
from quorumbook.cluster.launch.server_steps import Joining, Options
from quorumbook.cluster.launch.waiting import FixedTextError, Waits, reworded
from quorumbook.cluster.local.folder_lock import locked
from quorumbook.cluster.local.secret_files import make_folder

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
    addition, procedure, folder = letter.agreement.proposal.addition, Joining, machine.progress
    if addition and person.safe:
        raise FixedTextError("this invitation adds programs: leave --safe out")
    if addition and guest.name not in addition.new_servers:
        # With another lock, the machine goes on fetching settings while people take their time.
        make_folder(machine.progress)
        procedure, folder = Extending, machine.progress / "addition"
    with locked(folder):
        return (yield from procedure(guest, letter, machine, person, options, screen=screen).run())
