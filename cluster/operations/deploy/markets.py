"""The programs of a markets file, for a cluster on this machine.

DATA/markets.json   the path of the file, and the hash of what the running programs have read
DATA/keys/          creator.key, with which markets are imported and scheduled
DATA/scheduler/     the scheduler's log; resolvers and the market maker have such folders, too
"""

from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from typing import Final

from quorumbook.client import Client
from quorumbook.client.history.location import history_address
from quorumbook.cluster.operations.deploy.maker import (
    check_house,
    is_topped_up,
    maker_cash,
    start_maker,
)
from quorumbook.cluster.operations.deploy.programs import MARKETS_FOLDERS, SCHEDULER
from quorumbook.cluster.operations.deploy.resolvers import start_resolvers
from quorumbook.cluster.operations.deploy.saved_file import note_markets
from quorumbook.cluster.operations.deploy.starter import (
    NotStartedError,
    await_programs,
    start_program,
)
from quorumbook.cluster.runtime.local.deployment import Deployment, ensure_key
from quorumbook.cluster.runtime.local.secret_files import replace
from quorumbook.cluster.runtime.local.side_processes import (
    found,
    lock_file,
    stop_side_processes,
)
from quorumbook.cluster.runtime.output.console import currency_in, print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.output.progress import Progress
from quorumbook.cluster.runtime.venue.clients import OPERATOR, read, trade
from quorumbook.cluster.runtime.venue.roles import grant_role, is_revoked
from quorumbook.cluster.services.markets.accepted import (
    accepted_file,
    keep_copy,
    note_refusal,
    with_removed_rows,
)
from quorumbook.cluster.services.markets.edited_rows import removed_rows
from quorumbook.cluster.services.markets.edited_rules import refuse_edited_rules
from quorumbook.cluster.services.markets.file import MarketsFile, read_markets_file
from quorumbook.cluster.services.markets.importing import plan_import, run_import
from quorumbook.cluster.services.markets.maker.funding import NO_ACCOUNT, cash_needed, shortage
from quorumbook.cluster.services.markets.model import EventPlan, MarketsFileError
from quorumbook.cluster.services.markets.programs import (
    CREATOR,
    RECORD,
    is_remembered,
    record_of,
    remembered_file,
)
from quorumbook.cluster.services.markets.resolvers.sources import check_readable
from quorumbook.cluster.services.markets.texts import CatalogueAccess
from quorumbook.cluster.services.markets.unserved_markets import shut_unserved
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.node.domain.terms import Role

_START_SECONDS: Final = 30.0


def run_markets(
    deployment: Deployment, file: MarketsFile | None, *, only_accepted: bool = False
) -> list[str]:
    """Import a file and start its programs; return what to tell the user. Somebody must lead.

    If it is refused, they run with the last file that was accepted. Without a file, use the one
    that the cluster had before, unless `only_accepted`; then a failure is only a warning.
    Raises NotStartedError in any case for a program that ends at its start.
    """
    root, lines = deployment.root, []
    path = file.path if file else remembered_file(root)
    if path is None:
        with _warning("the market maker does not run"):
            return start_maker(deployment, None)
        return []
    try:
        # Without its key, nothing can be imported, but an accepted file can still run.
        is_blocked = bool(file) and is_revoked(root, CREATOR)
        if file and is_blocked and not is_remembered(root, file.record):
            raise DeploymentError(  # noqa: TRY301 - the accepted file's programs must start
                f"{file.path} cannot be imported, because {deployment.key_file(CREATOR)} is "
                "revoked. Move that file away, and the same command makes a new key"
            )
        if (file or not only_accepted) and not is_blocked:
            lines = _accept(deployment, file or read_markets_file(path))
    except DeploymentError as error:
        note_refusal(root, path, str(error))
        if file is not None:
            _start_accepted(deployment)
            raise
        print_lines(f"warning: {error}; the file is not imported", err=True)
    return lines + (_start(deployment, file) if file else _start_accepted(deployment))


def _start_accepted(deployment: Deployment) -> list[str]:
    root = deployment.root
    with _warning("not all programs of the markets file run"):
        if file := accepted_file(root):
            return _start(deployment, file)
        # An earlier release has kept no copy. The edited file is better than no resolvers.
        if (path := remembered_file(root)) and not all(found(root, MARKETS_FOLDERS).values()):
            file = read_markets_file(path)
            _refuse_edited_rules(root, file)
            return _start(deployment, file)
    return []


def _last_accepted(root: Path) -> MarketsFile | None:
    with suppress(MarketsFileError):  # This version may refuse what an earlier one has accepted.
        return accepted_file(root)
    return None


def _accept(deployment: Deployment, file: MarketsFile) -> list[str]:
    """Import a file, and make it the one that programs read."""
    root, before, content = deployment.root, _last_accepted(deployment.root), b""
    lines, vault = _import(deployment, file, before), bound_vault(root)
    kept: list[EventPlan] = []
    if before is not None:
        # With real money, whoever removes a row may want to end the maker's risk.
        is_real, old = vault is not None and not vault.usdc, with_removed_rows(root, before)
        kept, notes = read(root, lambda one: removed_rows(one, old, file, keeps_quotes=not is_real))
        lines[-1:-1] = [f"note: {one}" for one in notes]
    with suppress(OSError):
        content = file.path.read_bytes()
    if record_of(file.path) != file.record:  # The programs read the file themselves.
        raise DeploymentError(f"{file.path} has changed during its import: run `up` again")
    _stop_outdated(root, file.record)
    # Only now, because the old scheduler may have created more.
    lines[-1:-1] = shut_removed(root, file, before, CREATOR)
    keep_copy(root, file.path, content, kept)
    replace(root / RECORD, file.record)
    note_markets(root, file.path)
    return lines


@contextmanager
def _warning(consequence: str) -> Iterator[None]:
    try:
        yield
    except NotStartedError:
        raise
    except DeploymentError as error:
        print_lines(f"warning: {error}; {consequence}", err=True)


def _refuse_edited_rules(root: Path, file: MarketsFile) -> None:
    with closing(CatalogueAccess(history_address(root))) as catalogue:
        trade(root, lambda client: refuse_edited_rules(client, file, catalogue), CREATOR)


def _import(deployment: Deployment, file: MarketsFile, before: MarketsFile | None) -> list[str]:
    root = deployment.root
    check_readable(file)  # No market may open that the resolvers of this machine cannot read.
    grant_role(root, Role.CREATOR, bytes(ensure_key(deployment.key_file(CREATOR)).verify_key))
    read(root, lambda client: check_house(client, root, file))
    may_lack = bool(cash_needed(file)) and not is_topped_up(root, file)
    return import_rows(root, file, before, CREATOR, may_lack_cash=may_lack)


def preview_import(root: Path, file: MarketsFile) -> list[str]:
    """Return what a running cluster's import of a file would do. Raises DeploymentError."""
    check_readable(file)
    return import_rows(root, file, _last_accepted(root), OPERATOR, is_preview=True)


def import_rows(
    root: Path,
    file: MarketsFile,
    before: MarketsFile | None,
    key: str,
    *,
    is_preview: bool = False,
    funds_maker: bool = False,
    may_lack_cash: bool = False,
) -> list[str]:
    """Create the markets that a file of the exchange's programs adds; return lines for the user.

    Raises DeploymentError, also for edits that those programs could not serve.
    """
    cash, currency = maker_cash(root) if may_lack_cash else None, currency_in(root)

    async def work(client: Client) -> list[str]:
        with closing(CatalogueAccess(history_address(root))) as catalogue, Progress() as progress:
            planned = await plan_import(client, file, catalogue, before)
            if planned.unserved:
                raise DeploymentError(planned.unserved[0])
            for note in shortage(file, planned.new, cash, currency) if may_lack_cash else ():
                print_lines(f"note: {note}", err=True)
            summary = planned.summary("would be created" if is_preview else "created", currency)
            if not is_preview:
                await run_import(client, planned, catalogue, progress, funds_maker=funds_maker)
        return [*(f"note: {one}" for one in planned.notes), f"{file.path.name}: {summary}"]

    return trade(root, work, key)


def shut_removed(root: Path, file: MarketsFile, before: MarketsFile | None, key: str) -> list[str]:
    """Keep markets from opening that no resolver would decide; return a line if there are any."""
    shut = trade(root, lambda client: shut_unserved(client, file, before), key)
    return [f"note: markets that are not in the file, and will not open: {len(shut)}"] * bool(shut)


def _start(deployment: Deployment, file: MarketsFile) -> list[str]:
    root = deployment.root
    if file.templates:
        start_program(deployment, SCHEDULER, markets=file.path)
    lines = start_resolvers(deployment, file)
    lines += start_maker(deployment, with_removed_rows(root, file))
    names = found(root, MARKETS_FOLDERS)
    return lines + await_programs(root, names, _START_SECONDS, lasting=(NO_ACCOUNT,))


def _stop_outdated(root: Path, record: bytes) -> None:
    """Stop the programs if the file has changed, because they read it only once."""
    if not is_remembered(root, record):
        programs = found(root, MARKETS_FOLDERS)
        stop_side_processes(root, programs)
        for name in programs:
            lock_file(root, name).unlink()  # The new file may not need this program.


def require_unedited_file(root: Path) -> None:
    """Raise DeploymentError if restarted programs would read edits that `up` has not checked."""
    path = remembered_file(root)
    if (
        path
        and any(found(root, MARKETS_FOLDERS).values())
        and not is_remembered(root, record_of(path))
    ):
        raise DeploymentError(
            f"{path} has changed since its programs were started: run `quorumbook up` first, which "
            "checks the edits, or restore the file"
        )


def require_readable_file(root: Path) -> None:
    """Raise DeploymentError if this version cannot read the file of the running programs."""
    path = remembered_file(root)
    if path and any(found(root, MARKETS_FOLDERS).values()):
        read_markets_file(path, is_in_use=True)
