"""The history of a cluster on this machine: a recorder beside the nodes.

DATA/history/   history.db, unless it is elsewhere: then its `address` (0600); the recorder's log
DATA/keys/      history.key, with which the recorder reads
"""

import os
from contextlib import closing
from pathlib import Path
from typing import TYPE_CHECKING, Final

from quorumbook.client import (
    ClientError,
)
from quorumbook.client.history.database import (
    DatabaseError,
    DatabaseUnavailableError,
    LoginError,
    WaitLimits,
    open_database,
)
from quorumbook.client.history.location import ADDRESS_FILE, FOLDER, VARIABLE, history_address
from quorumbook.client.history.source import HistoryMismatchError
from quorumbook.client.timing import ClientTiming
from quorumbook.cluster.operations.deploy.programs import RECORDER
from quorumbook.cluster.operations.deploy.saved_file import read_saved, wants
from quorumbook.cluster.operations.deploy.starter import start_program
from quorumbook.cluster.runtime.local.deployment import (
    Deployment,
    ensure_key,
    holds_cluster,
    open_deployment,
)
from quorumbook.cluster.runtime.local.secret_files import make_folder, replace
from quorumbook.cluster.runtime.local.side_processes import running
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.times import at_text
from quorumbook.node.domain.terms import Role

if TYPE_CHECKING:
    from quorumbook.client.history import History

KEY: Final = "history"
_AT_ONCE: Final = WaitLimits(connect=2.0, lock=2.0, statement=2.0)
_BRIEFLY: Final = ClientTiming(open=2.0, reply=2.0)


def has_history(root: Path) -> bool:
    """Return whether the cluster in `root` was started with a history before."""
    return holds_cluster(root) and wants(read_saved(root), RECORDER)


def history_process(root: Path) -> int | None:
    """Return the process id of a cluster's recorder; None if it does not run."""
    return running(root / FOLDER)


def history_trouble(root: Path) -> str:
    """Return why a cluster's history is not current; "" if it is."""
    from quorumbook.client.history import History

    try:
        database = open_database(history_address(root), create=False, limits=_AT_ONCE)
        with closing(database):
            source = History(database).source()
    except DatabaseError as error:
        return str(error)
    if source.mismatch or source.is_current:
        return source.mismatch
    since = f"since {at_text(source.confirmed_ns)}" if source.confirmed_ns else "yet"
    return f"not up to date {since}"


def require_database(deployment: Deployment, address: str = "") -> None:
    """Raise DeploymentError if a cluster cannot record into a database, by default its usual one.

    A server that does not answer is no obstacle: the recorder waits for it.
    """
    from quorumbook.client.history.log_marks import check_cluster, read_mark
    from quorumbook.cluster.services.history.binding import prepare

    try:
        with closing(open_database(address or history_address(deployment.root))) as database:
            check_cluster(read_mark(database), bytes.fromhex(deployment.cluster_id))
            prepare(database)
    except DatabaseError as error:
        if isinstance(error, LoginError) or not isinstance(error, DatabaseUnavailableError):
            raise DeploymentError(str(error)) from error


def choose_database(root: Path, address: str) -> None:
    """Keep the address of a cluster's database, if one is given."""
    make_folder(root / FOLDER)
    if address:
        replace(root / FOLDER / ADDRESS_FILE, address.encode() + b"\n")


def start_history(deployment: Deployment, address: str = "") -> None:
    """Start a recorder, unless it runs; keep `address` for it, if one is given.

    A leader must take commands: the recorder's key gets the role of a reader.
    """
    from quorumbook.cluster.runtime.venue.roles import grant_role

    root = deployment.root
    key = ensure_key(deployment.key_file(KEY))
    grant_role(root, Role.READER, bytes(key.verify_key))
    choose_database(root, address)
    _warn_unless_recordable(root)
    start_program(deployment, RECORDER)


def _warn_unless_recordable(root: Path) -> None:
    """Compare the history with the log now, so that no query answers from one that was lost."""
    from quorumbook.cluster.runtime.service.source import find_source
    from quorumbook.cluster.services.history.binding import bind, prepare

    try:
        with closing(open_database(history_address(root))) as database:
            prepare(database)
            find_source(root).ask(lambda reader: bind(database, reader))
    except ClientError as error:
        print_lines(f"warning: nothing is recorded: {error}", err=True)


def open_history(root: Path) -> History:
    """Open the history of the cluster in `root`. Raises DatabaseError.

    While no recorder compares it with the log, this does, if the nodes run.
    """
    from quorumbook.client.history import History

    history = History.local(root)
    try:
        if not os.environ.get(VARIABLE) and has_history(root) and not history_process(root):
            _compare_with_log(root)
    except BaseException:
        history.close()
        raise
    return history


def _compare_with_log(root: Path) -> None:
    from quorumbook.client.history.log_marks import check_cluster, check_mark, read_mark
    from quorumbook.cluster.runtime.service.source import find_source

    with closing(open_database(history_address(root), create=False)) as database:
        mark = read_mark(database)
    try:
        deployment = open_deployment(root)
        check_cluster(mark, bytes.fromhex(deployment.cluster_id))
        if any(deployment.running(number) for number in deployment.numbers_here()):
            find_source(root).ask(lambda reader: check_mark(mark, reader), _BRIEFLY)
    except HistoryMismatchError:
        raise
    except ClientError, DeploymentError:
        return  # A history can be read without its exchange.
