"""The options for the five kinds of key. Each has its own name, so that nobody mixes them up."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any, Final

import click

_FILE: Final = click.Path(dir_okay=False, path_type=Path)


def _option[Command: Callable[..., Any]](
    name: str,
    parameter: str = "key",
    **settings: Any,  # noqa: ANN401 - click's own
) -> Callable[[Command], Command]:
    return click.option(name, parameter, **settings)


role_key_option: Final = partial(_option, "--role-key", type=_FILE)
"""The key with which a program logs in to the exchange, as a creator, a resolver or a reader."""
wallet_option: Final = partial(_option, "--wallet", type=_FILE)
"""The key of an address on the chain, which signs transactions and pays their gas."""
signer_key_option: Final = partial(_option, "--signer-key", "where", metavar="PLACE")
"""Where the key of one of the vault's signers is kept."""
tls_key_option: Final = partial(_option, "--tls-key")
"""The private key of a certificate."""
public_key_option: Final = partial(_option, "--public-key", metavar="HEX")
"""Selects lines by their public key."""
