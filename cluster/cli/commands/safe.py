"""`quorumbook safe`: the encrypted files that `launch`, `join` and `approve` write."""

from pathlib import Path

import click

from quorumbook.cluster.cli.commands.options.data_folder import data_option
from quorumbook.cluster.cli.commands.options.launch_options import (
    person_here,
)
from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.cluster.cli.commands.reporting.result import Result, prints_result


@click.group("safe", short_help="renew or open the file for your safe")
def command() -> None:
    """Renew or open the encrypted file that a restore needs from each operator and server.

    To correct an outdated one during a restore, open it, edit the folder, and give that to --safe.

    Example: quorumbook safe write
    """


@command.command("write", short_help="write a new file, after a key has changed")
@data_option
@prints_result
def write(*, data: Path) -> Result:
    """Write a new file into your home folder, with the keys that this machine has now.

    An operator's has the folder --data. A server's has the keys of its programs, and needs root.

    Example: quorumbook safe write
    """
    from quorumbook.cluster.operations.launch.machine import Machine
    from quorumbook.cluster.operations.launch.machine_keys import (
        warn_of_other_signers,
        write_machine_safe,
    )
    from quorumbook.cluster.operations.launch.operator_folder import (
        seal_invitations,
        write_operator_safe,
    )
    from quorumbook.cluster.operations.launch.safes import AGREEMENT

    with failures_explained():
        if (data / AGREEMENT).exists():
            file = write_operator_safe(data, person_here(None))
            seal_invitations(data)  # A killed `launch`, or that of 0.5.0, has left them readable.
        elif (Machine().settings / AGREEMENT).exists():
            file = write_machine_safe(Machine(), person_here(None))
            warn_of_other_signers(Machine(), person_here(None))
        else:
            raise click.ClickException(
                f"{data} is not from `launch` or `approve`, and this machine has not run `join`"
            )
    return Result({"file": str(file)}, str(file))


@command.command("open", short_help="decrypt a file into a new folder")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.argument("folder", type=click.Path(file_okay=False, path_type=Path))
@prints_result
def open_file(file: Path, folder: Path) -> Result:
    """Decrypt FILE into FOLDER. An operator who has lost a machine gets the folder back this way.

    Its secrets are not encrypted until `quorumbook safe write` has run with it.

    Example: quorumbook safe open /media/safe/ana-20300130-140000.safe ~/exchange
    """
    from quorumbook.cluster.operations.launch.safes import open_safe, write_files

    with failures_explained():
        if any(folder.glob("*")):
            raise click.ClickException(f"{folder} is not empty; nothing was changed")
        files = open_safe(file, person_here(file)).files
        write_files(folder, files)
    return Result({"folder": str(folder), "files": sorted(files)}, f"{folder}: {len(files)} files")
