"""Play money for a cluster on this machine.

DATA/granter/   granter.key, which has the role of an operator, and the process's log
"""

from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

from quorumbook.client.history.database import DatabaseError, Transaction, open_database
from quorumbook.client.history.location import FOLDER, history_address
from quorumbook.cluster.operations.deploy.programs import GRANTER
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.runtime.catalogue import play_tables
from quorumbook.cluster.runtime.catalogue.migrations import migrate
from quorumbook.cluster.runtime.catalogue.play_tables import PlaySettings
from quorumbook.cluster.runtime.local.deployment import Deployment, ensure_key
from quorumbook.cluster.runtime.local.secret_files import make_folder
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.runtime.venue.clients import read, trade
from quorumbook.cluster.runtime.venue.play_money import mark, play_currency
from quorumbook.cluster.runtime.venue.roles import grant_role
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.node.domain.terms import Role


def currency_of(root: Path) -> str:
    """Return the name of a cluster's play money; "" if its money may be real."""
    return "" if bound_vault(root) else read(root, play_currency)


def prepare_play(root: Path, asked: str | None) -> str:
    """Give a cluster play money if that is asked for, and return the name of what it has."""
    if asked is None and not currency_of(root):
        return ""
    is_new = trade(root, lambda client: mark(client, asked or ""))
    # Without the database, the web process makes the tables later, and they admit nobody.
    with suppress(DatabaseError), _tables(root) as transaction:
        if is_new:
            play_tables.change_settings(transaction, invitation_only=False)
    return currency_of(root)


def key_file(root: Path) -> Path:
    """Return the file with the granter's key."""
    return root / GRANTER.folder / "granter.key"


def start_granter(deployment: Deployment) -> None:
    """Start the granter, unless it runs. Somebody must lead. Raises DeploymentError."""
    root = deployment.root
    make_folder(key_file(root).parent)
    grant_role(root, Role.OPERATOR, bytes(ensure_key(key_file(root)).verify_key))
    start_program(deployment, GRANTER)


def terms_text(settings: PlaySettings, currency: str) -> str:
    """Return who may join, and what they get."""
    who = "only people with an invitation" if settings.invitation_only else "everybody"
    return f"{who} may join; each new user gets {usdc(settings.grant)} {currency}"


def terms_lines(root: Path, currency: str) -> list[str]:
    """Return the same for a cluster; nothing while its database fails."""
    with suppress(DatabaseError), _tables(root) as transaction:
        return [terms_text(play_tables.read_settings(transaction), currency)]
    return []


@contextmanager
def _tables(root: Path) -> Iterator[Transaction]:
    make_folder(root / FOLDER)
    with closing(open_database(history_address(root))) as database:
        migrate(database)
        with database.transaction() as transaction:
            yield transaction
