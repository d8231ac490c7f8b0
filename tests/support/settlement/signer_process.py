"""`quorumbook settlement signer` in a process of its own, and batches for it to sign."""

import asyncio
import json
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.runtime.chain.typed_data import batch_digest, domain_separator
from quorumbook.cluster.runtime.chain.vault_chain import Header
from quorumbook.cluster.services.settlement.signers.key_signers import open_signer
from quorumbook.cluster.services.settlement.signers.signers import Signer, Vault

VAULT: Final = Vault(31_337, b"v" * 20)
FIRST: Final = Header(1, 5, 0, bytes(32), bytes(32), b"s" * 32, b"l" * 32)
PAYLOAD: Final = b"payload"


def digest(header: Header, payload: bytes = PAYLOAD) -> bytes:
    """Return what is signed of a batch."""
    return batch_digest(domain_separator(*VAULT), header, payload)


def batch_after(header: Header) -> Header:
    """Return the header of a batch that follows another."""
    return msgspec.structs.replace(header, sequence=header.sequence + 1, previous=digest(header))


def sign(where: Signer, header: Header = FIRST, payload: bytes = PAYLOAD) -> bytes:
    """Return the signature of a batch."""
    return asyncio.run(where.sign(VAULT, header, payload))


def command(folder: Path, record: Path | None = None) -> list[str]:
    """Return the command that starts a signer with the key in `folder`."""
    options = ["--socket", folder / "signer.sock", "--signer-key", f"file:{folder / 'key'}"]
    options += ["--record", record or folder / "signed"]
    program = [sys.executable, "-c", "from quorumbook.cluster.cli.app import main; main()"]
    return [*program, "settlement", "signer", "--json", *map(str, options)]


@contextmanager
def started(folder: Path, record: Path | None = None) -> Iterator[subprocess.Popen[str]]:
    """Start a signer and wait until it is ready. Kill it on exit."""
    with subprocess.Popen(command(folder, record), stdout=subprocess.PIPE, text=True) as running:
        try:
            assert running.stdout is not None
            assert json.loads(running.stdout.readline())["event"] == "signer_started"
            yield running
        finally:
            running.kill()


def connect(folder: Path) -> Signer:
    """Return the signer that answers in `folder`."""
    return asyncio.run(open_signer(f"unix:{folder / 'signer.sock'}"))


@contextmanager
def process(folder: Path) -> Iterator[Signer]:
    """Run a signer. Check that it exits on SIGTERM and never prints its key."""
    with started(folder) as running:
        yield connect(folder)
        running.send_signal(signal.SIGTERM)
        output, _ = running.communicate(timeout=30)
        assert running.returncode == 0
        assert (folder / "key").read_text().strip() not in output
    assert not (folder / "signer.sock").exists()
