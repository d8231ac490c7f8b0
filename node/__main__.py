"""`python -m quorumbook.node --config node.toml`: run one node until SIGTERM or SIGINT."""

import gc
import os
import sys

if __name__ == "__main__":
    gc.set_threshold(50_000)  # Or the collector scans the modules again and again while they load.
    # structlog would load it for coloured tracebacks, which no node writes.
    sys.modules.setdefault("rich", None)  # type: ignore[arg-type]

    from quorumbook.node._compiled import use_compiled_consensus

    use_compiled_consensus()  # Before the imports below load its sources.

import argparse
import asyncio
import signal
from contextlib import suppress
from importlib.metadata import PackageNotFoundError, version
from pathlib import Path
from typing import Final, NoReturn

import structlog
import uvloop

from quorumbook.config import ConfigError, NodeConfig, load_node
from quorumbook.node.consensus.errors import ConsensusError
from quorumbook.node.engine.snapshot.format import SnapshotError
from quorumbook.node.folder_owner import FolderOwner, other_owner
from quorumbook.node.huge_pages import use_huge_pages
from quorumbook.node.machine import EXIT_FAILED
from quorumbook.node.passing_errors import EXIT_TRY_AGAIN, WaitLimitError, is_passing
from quorumbook.node.protocol.signature_cases import misjudged_cases
from quorumbook.node.python_version import why_python_leaks
from quorumbook.node.runtime import Runtime
from quorumbook.node.stop_signals import stopping_with
from quorumbook.node.storage.data_directory import DataDirectory
from quorumbook.node.storage.errors import SnapshotUncheckedError, StorageError
from quorumbook.node.storage.first_start import set_damaged_aside
from quorumbook.node.storage.start_notice import START_NOTICE
from quorumbook.node.telemetry.logs import configure_logs
from quorumbook.node.tls.credentials import CredentialsError
from quorumbook.node.watchdog import start_watchdog

_EXIT_CONFIG: Final = 2
_UNUSABLE: Final = (ConsensusError, CredentialsError, SnapshotError, StorageError, OSError)
log = structlog.get_logger("node")


def main(arguments: list[str] | None = None) -> int:
    """Run a node.

    Return 0 after a graceful stop, 2 for an invalid configuration, 70 if it cannot continue, 75 if
    a later start may succeed.
    """
    parser = argparse.ArgumentParser(prog="python -m quorumbook.node", description=__doc__)
    parser.add_argument("--config", type=Path, required=True, help="the node's TOML file")
    parser.add_argument(
        "--recover",
        action="store_true",
        help="set damaged state aside and rebuild it from the peers",
    )
    given = parser.parse_args(arguments)
    try:
        config = load_node(given.config)
    except ConfigError as error:
        print(error, file=sys.stderr)
        return _EXIT_CONFIG
    if reason := why_python_leaks():
        print(reason, file=sys.stderr)
        return _EXIT_CONFIG
    if sys.flags.optimize:
        print(
            "a node needs its assertions, which stop it before a bug spreads: start Python without "
            "-O, and unset PYTHONOPTIMIZE",
            file=sys.stderr,
        )
        return _EXIT_CONFIG
    if cases := misjudged_cases():
        advice = "install PyNaCl from its wheel"
        print(
            f"this libsodium misjudges signatures ({'; '.join(cases)}): {advice}", file=sys.stderr
        )
        return EXIT_FAILED
    if owner := other_owner(DataDirectory(Path(config.data)).lock_file):
        return _run_as(owner, given.config, recover=given.recover)
    use_huge_pages()
    start_watchdog()
    signal.signal(signal.SIGTERM, _end_while_loading)
    signal.signal(signal.SIGINT, _end_while_loading)
    try:
        configure_logs(Path(config.data) / "log", config.logging.level, config.number)
        return uvloop.run(_serve(config, recover=given.recover))
    except WaitLimitError as error:
        print(error, file=sys.stderr)
        return _EXIT_CONFIG
    except _UNUSABLE as error:
        return _cannot_run(error, str(error))
    except MemoryError as error:
        return _cannot_run(error, "there is too little memory for the node's state")
    except Exception as error:
        log.critical("node_failed", exc_info=error)
        raise
    finally:
        with suppress(OSError):
            (Path(config.data) / START_NOTICE).unlink()


def _run_as(owner: FolderOwner, config: Path, *, recover: bool) -> int:
    """Replace this process of root with one of the folder's owner; return only if that fails."""
    words = ["-P", "-m", "quorumbook.node", "--config", str(config.resolve())]
    try:
        os.setgroups(owner.groups)
        os.setgid(owner.group)
        os.setuid(owner.user)
        os.execv(sys.executable, [sys.executable, *words, *["--recover"] * recover])  # noqa: S606 - this program again
    except OSError as error:
        error.filename = sys.executable
        print(owner.cannot_run(error), file=sys.stderr)
    return _EXIT_CONFIG


def _cannot_run(error: Exception, reason: str) -> int:
    kind = type(error).__name__
    with suppress(OSError):  # The log's disk may be the full one.
        log.critical("node_cannot_run", reason=reason, kind=kind)
    with suppress(OSError):
        print(f"{kind}: {reason}", file=sys.stderr, flush=True)
    may_pass = is_passing(error) or isinstance(error, SnapshotUncheckedError)
    return EXIT_TRY_AGAIN if may_pass else EXIT_FAILED


def _end_while_loading(_number: int, _frame: object) -> NoReturn:
    """End at once, because the node serves nobody yet.

    As process 1 of a container, it would ignore SIGTERM.
    """
    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # A repeated one must not change the exit code.
    sys.exit(0)


async def _serve(config: NodeConfig, *, recover: bool) -> int:
    if recover:
        aside = set_damaged_aside(DataDirectory(Path(config.data)))
        log.warning("state_set_aside", target=str(aside))
    gc.disable()  # Off until everything is loaded: `Runtime.start` turns it on again.
    runtime = Runtime(config, _version(), recovering=recover)
    asked = asyncio.Event()
    with stopping_with(asked.set):
        await runtime.start()
        await asked.wait()
        await runtime.stop()
    return 0


def _version() -> str:
    try:
        return version("quorumbook")
    except PackageNotFoundError:
        return "unknown"


if __name__ == "__main__":
    sys.exit(main())
