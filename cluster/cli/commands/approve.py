"""`quorumbook approve`: another operator checks and signs what the first one launches."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.launch_options import (
    ask_invitation,
    fingerprint_option,
    follow,
    older_settings_option,
    operator_here,
    operators_result,
    safe_option,
)
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result


@click.command("approve", short_help="check and sign another operator's launch or change")
@click.argument("invitation", required=False)
@safe_option
@fingerprint_option
@older_settings_option
@data_option
@prints_result
def command(
    invitation: str | None,
    *,
    safe: Path | None,
    fingerprint: str | None,
    allow_older_settings: bool = False,
    data: Path,
) -> Result:
    """Check a launch, a restore, a new machine or a change, sign it, and vote for its keys.

    It shows the public file, and asks for the fingerprint that the servers' administrators tell
    you. It checks the vault through your own providers, in QUORUMBOOK_RPC. You may stop it at any
    time, and repeat it. For a restore, it also needs the bucket's key in the AWS_ variables.

    Paste the invitation when it is asked for. A shell would run commands that are hidden in it, so
    the argument is only for scripts.

    Example: quorumbook approve
    """
    from quorumbook.cluster.operations.launch.approving import approve

    invitation = invitation or ask_invitation()
    operator = operator_here(data, safe, fingerprint, allows_older=allow_older_settings)
    return operators_result(follow(approve(invitation, operator)))
