"""The option `--kind`."""

from collections.abc import Callable
from typing import Any, Final

import click

from quorumbook.cluster.operations.deploy.kinds import Kind

_MEANINGS: Final = {
    Kind.TRIAL: "`trial` has no money of value, and no protection.",
    Kind.PLAY: "`play` has play money and a trading page.",
    Kind.REAL: "`real` has the newest vault, protection and signed commands.",
}


def kind_option[Decorated: Callable[..., Any]](
    *kinds: Kind, default: Kind | None = None
) -> Callable[[Decorated], Decorated]:
    """Return the option with these choices."""
    return click.option(
        "--kind",
        type=click.Choice(kinds, case_sensitive=False),
        default=default and default.value,
        show_default=True,
        help=" ".join(["The kind of exchange.", *(_MEANINGS[one] for one in kinds)]),
    )
