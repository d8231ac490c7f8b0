"""What commands for a file have in common that several operators sign."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps
from pathlib import Path
from typing import TYPE_CHECKING

import click

from quorumbook.cluster.cli.commands.reporting.failures import failures_explained
from quorumbook.config.text_files import TextFileError, read_text

if TYPE_CHECKING:
    from quorumbook.cluster.services.settlement.procedures.multisig_message import MultisigMessage


@contextmanager
def file_errors_explained() -> Iterator[None]:
    """Explain a file that cannot be read, written or used."""
    from quorumbook.cluster.services.settlement.procedures.multisig_message import MessageFileError

    with failures_explained(MessageFileError):
        yield


def series_signature_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add `--signature` and `--signature-file`; the command gets both as `signatures`.

    The signature of more than 1,008 messages is longer than Linux allows an argument to be.
    """

    @click.option(
        "--signature",
        "signatures",
        multiple=True,
        help="What `sign` printed. Repeat it for each operator.",
    )
    @click.option(
        "--signature-file",
        "signature_files",
        type=click.Path(exists=True, dir_okay=False, path_type=Path),
        multiple=True,
        help="A file with what `sign` printed, for signatures that are too long for --signature.",
    )
    @wraps(command)
    def run(
        *, signatures: tuple[str, ...], signature_files: tuple[Path, ...], **rest: object
    ) -> None:
        if not signatures and not signature_files:
            raise click.UsageError("Missing option '--signature' or '--signature-file'.")
        with failures_explained(TextFileError):
            read = tuple(read_text(file).strip() for file in signature_files)
        command(signatures=signatures + read, **rest)

    return run


def sign_file(file: Path, kind: type[MultisigMessage], where: str) -> str:
    """Return the signature of what is in `file`, with the key at `where`."""
    from quorumbook.cluster.services.settlement.procedures.multisig_message import read_message
    from quorumbook.cluster.services.settlement.signers.key_signers import private_key
    from quorumbook.cluster.services.settlement.signers.signers import SignerError

    with file_errors_explained(), failures_explained(SignerError):
        return read_message(file, kind).sign(private_key(where))
