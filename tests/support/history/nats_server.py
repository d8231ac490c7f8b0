"""A NATS server with JetStream, on a port of its own."""

import json
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final, NamedTuple

import pytest

_STARTED_SECONDS_MAX: Final = 120.0


class NatsServer(NamedTuple):
    """A running server."""

    address: str
    process: subprocess.Popen[bytes]


@contextmanager
def nats_server(folder: Path, settings: str = "", port: int = -1) -> Iterator[NatsServer]:
    """Run a server that keeps its files in `folder`; skip where the program is not installed."""
    pytest.importorskip("nats")
    program = shutil.which("nats-server")
    if program is None:
        pytest.skip("apt install nats-server")
    ports = folder / "ports"
    shutil.rmtree(ports, ignore_errors=True)
    ports.mkdir(parents=True)
    (folder / "nats.conf").write_text(settings or "debug: false")
    words = ["-a", "127.0.0.1", "-p", str(port), "-js", "-sd", str(folder / "js")]
    words += ["-c", str(folder / "nats.conf")]
    process = subprocess.Popen(
        [program, *words, "--ports_file_dir", str(ports)],
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
    )
    try:
        deadline = time.monotonic() + _STARTED_SECONDS_MAX
        while not (found := [one for one in ports.iterdir() if one.stat().st_size]):
            assert process.poll() is None
            assert time.monotonic() < deadline
            time.sleep(0.05)
        yield NatsServer(json.loads(found[0].read_text())["nats"][0], process)
    finally:
        process.kill()
        process.wait()
