"""Says whether this release can run with a machine's data. It changes nothing.

Older and newer releases run it, so this call must stay: `python -m MODULE DATA` ends with 0, or
prints the reason as its last line. It ends with 75 if the database does not answer.
"""

import os
import re
import sys
from contextlib import closing
from importlib import import_module
from pathlib import Path

from quorumbook.client.history import location
from quorumbook.client.history.database import DatabaseError, open_database
from quorumbook.client.history.driver import UnprovenServerError, read_versions
from quorumbook.cluster.releases.installing import Releases
from quorumbook.cluster.runtime.catalogue.migrations import MIGRATIONS as WEB_MIGRATIONS
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.trading_rules import too_old_to_upgrade
from quorumbook.cluster.services.history.migrations import MIGRATIONS as HISTORY_MIGRATIONS
from quorumbook.config import ConfigError
from quorumbook.config.sealed_files import is_sealed
from quorumbook.config.settler import load_settler
from quorumbook.node.domain.entries import NEWEST_RULES
from quorumbook.node.python_version import why_python_leaks


def require_recent_release(installed: Path) -> None:
    """Raise DeploymentError if the release in this folder is older than 0.9.0.

    Only 0.9.0 repairs the units and servers' settings of those. Their rules would give them away
    too, but in an outage no node tells them.
    """
    project = installed / "pyproject.toml"
    text = project.read_text(errors="replace") if project.exists() else ""
    if found := re.search(r'(?m)^version = "(0\.[0-8]\.[^"]*)"', text):
        raise DeploymentError(
            f"this machine runs Quorumbook {found[1]}. Upgrade to Quorumbook 0.9.0 first, and let "
            "its `quorumbook upgrade` switch the rules"
        )


def require_readable(data: Path) -> None:
    """Raise DeploymentError or ConfigError if Python, settings, rules or tables are unsuitable."""
    deployment = open_deployment(data)
    if deployment.numbers_here() and (reason := why_python_leaks()):
        raise DeploymentError(reason)
    for file in data.glob("settler-*/settler.toml"):
        load_settler(file)
    for file in data.glob("web-*/web.toml"):
        from quorumbook.cluster.services.web.settings.web_settings import load_settings

        load_settings(file)
    statuses = poll_status(deployment).values()
    rules = sorted(one.rules.current for one in statuses if one)
    if rules:
        current = rules[len(rules) // 2]  # The median, so that one lying node blocks no upgrade.
        if current > NEWEST_RULES:
            raise DeploymentError(f"rules {current} apply, and it knows only rules {NEWEST_RULES}")
        if reason := too_old_to_upgrade(current):
            raise DeploymentError(reason)
    # An operator's login needs a passphrase, and no program runs on that machine.
    history = data / location.FOLDER
    if history.exists() and not is_sealed(history / location.ADDRESS_FILE):
        require_known_tables(location.history_address(data))


def require_known_tables(address: str) -> None:
    """Raise DeploymentError if a newer release has changed tables that this one uses."""
    groups = {**HISTORY_MIGRATIONS, **WEB_MIGRATIONS}
    with (
        closing(open_database(address, create=False)) as database,
        database.transaction(read_only=True) as transaction,
    ):
        versions = read_versions(transaction, *groups)
    for (name, migrations), version in zip(groups.items(), versions, strict=True):
        if version > len(migrations):
            raise DeploymentError(f"a newer version has migrated the {name} tables")


if __name__ == "__main__":
    # After the switch, only this release's command can finish or undo the upgrade.
    for _needed in ("cli.app", "cli.commands.upgrade", "operations.releases.upgrading"):
        import_module(f"quorumbook.cluster.{_needed}")
    try:
        require_recent_release(Releases().link)
        require_readable(Path(sys.argv[1]))
    except (DeploymentError, ConfigError, UnprovenServerError) as _error:
        sys.exit(str(_error))
    except DatabaseError as _error:
        print_lines(f"the tables were not checked, which only --now allows: {_error}", err=True)
        sys.exit(os.EX_TEMPFAIL)
