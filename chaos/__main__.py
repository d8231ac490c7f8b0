"""`python -m quorumbook.chaos`: imports the module of a command only when it is called."""

import sys

import click

from quorumbook.chaos.invocation import invocation
from quorumbook.cluster.cli.commands.command_groups import LazyGroup

_COMMANDS = {
    "sim": "simulate whole clusters, one a seed, and check every invariant",
    "mutants": "plant known bugs in a copy and count the seeds until each is found",
    "real": "break real processes, networks and disks while clients trade",
    "powerloss": "cut the power of a whole cluster, again and again",
    "settlement": "kill who leads between the steps of batches, on a chain of its own",
    "measure": "print the figures: failover, recovery, damage, a limping node",
    "attack": "fuzz the decoders, overload the gateway",
    "report": "show saved reports as tables or as one HTML page",
}


_INTERRUPTED = 130
"""The exit code of shells for Ctrl-C, when it came before there was anything to report."""


@click.group(
    cls=LazyGroup,
    package="quorumbook.chaos.commands",
    summaries={"Commands": _COMMANDS},
    context_settings={"help_option_names": ["-h", "--help"]},
)
def app() -> None:
    """Run clusters, inject faults, and check that all promises hold.

    Every command ends with code 0 if all invariants held, 1 if one did not or a required tool is
    missing, 2 for wrong usage. When it is interrupted, it removes what it created, reports what was
    done, and ends with 130 for Ctrl-C, 143 for SIGTERM, or still with 1.

    Example: .venv/bin/python -m quorumbook.chaos sim --seeds 0:100
    """


def main() -> None:
    """Run the command line."""
    try:
        code = app.main(prog_name=invocation(), standalone_mode=False)
    except click.exceptions.Exit as ended:
        sys.exit(ended.exit_code)
    except click.ClickException as error:
        error.show()
        sys.exit(error.exit_code)
    except click.Abort, KeyboardInterrupt:
        click.echo("interrupted", err=True)
        sys.exit(_INTERRUPTED)
    sys.exit(code if isinstance(code, int) else 0)


if __name__ == "__main__":
    main()
