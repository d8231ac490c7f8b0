"""Passphrases for commands: `config.locked_files`, with the error that commands explain."""

from collections.abc import Iterator
from contextlib import contextmanager

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config import locked_files


@contextmanager
def _explained() -> Iterator[None]:
    try:
        yield
    except locked_files.PassphraseError as error:
        raise DeploymentError(str(error)) from None


ask_passphrase = _explained()(locked_files.ask_passphrase)
lock = locked_files.lock
unlock = _explained()(locked_files.unlock)
unlock_key = _explained()(locked_files.unlock_key)
