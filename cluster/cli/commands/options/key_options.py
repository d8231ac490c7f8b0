"""The five options that were all called `--key`. Each has its own name, and accepts the old one."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any, Final, TypeVar

import click

_Command = TypeVar("_Command", bound=Callable[..., Any])
_OLD_NAME: Final = "--key"
_FILE: Final = click.Path(dir_okay=False, path_type=Path)


class _KeyOption(click.Option):
    """Help and messages show only the new name."""

    def get_help_record(self, ctx: click.Context) -> tuple[str, str] | None:
        record = super().get_help_record(ctx)
        return record and (record[0].replace(f", {_OLD_NAME} ", " "), record[1])

    def get_error_hint(self, ctx: click.Context | None) -> str:
        del ctx
        return f"'{self.opts[0]}'"


def _option(name: str, parameter: str = "key", **settings: Any) -> Callable[[_Command], _Command]:  # noqa: ANN401 - click's own
    return click.option(name, _OLD_NAME, parameter, cls=_KeyOption, **settings)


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
