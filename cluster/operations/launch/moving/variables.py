"""Asks for the variables that the new server will need, while the old exchange still runs.

The server's own steps in `server_steps` check the same, but only after that exchange has stopped.
"""

from pathlib import Path
from tempfile import TemporaryDirectory

from quorumbook.cluster.operations.launch import kept_secrets
from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.settings import markets_of
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.plan import DATABASE_CLIENT, Needs
from quorumbook.cluster.runtime.local.settings_files import require_plain
from quorumbook.cluster.services.markets.resolvers.sources import CHAINS_VARIABLE, check_readable
from quorumbook.cluster.services.markets.secret_addresses import SECRET_PREFIX, VARIABLE
from quorumbook.cluster.services.webhooks.settings import SETTINGS, checked_address


def require_variables(proposal: Proposal, needs: Needs, old: Path, person: Person) -> None:
    """Raise DeploymentError if a variable is missing or unusable."""
    given = person.environment
    if needs.markets:
        if missing := sorted(_of_sources(proposal, needs) - given.keys()):
            raise RefusedError(
                f"the markets' sources need these variables: {', '.join(missing)}. Set them as "
                f"`up` had them. With `autostart`, they are in {old / 'autostart/variables'}"
            )
        names = [one for one in given if one == CHAINS_VARIABLE or one.startswith(SECRET_PREFIX)]
        require_plain({name: given[name].strip() for name in names})
    for name in needs.addresses:
        person.ask_for(name, f"a webhook's address, which {old / SETTINGS} has")
        if not (address := given.get(name, "").strip()):
            raise RefusedError(f"set {name} to a webhook's address, which {old / SETTINGS} has")
        checked_address(name, address)
    if proposal.file.receivers and needs.runs("prometheus"):
        kept_secrets.with_alert_secrets(kept_secrets.Kept(), proposal.file.receivers, person)
    if needs.runs(DATABASE_CLIENT):
        kept_secrets.with_owner_password(kept_secrets.Kept(), person)


def _of_sources(proposal: Proposal, needs: Needs) -> set[str]:
    """Return the variables that the markets file names. Raises if a source cannot be read."""
    with TemporaryDirectory() as scratch:
        markets = markets_of(proposal, Path(scratch))
        assert markets is not None
        names = {name for table in markets.matches for name in table.variables}
        if needs.runs("resolver"):
            check_readable(markets)
            names.update(VARIABLE.findall(markets.path.read_text(errors="replace")))
    return names
