"""A real S3 server for tests: SeaweedFS, with one bucket and one key."""

import json
import os
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.cluster.services.backups.s3 import S3Files
from tests.support.free_ports import free_ports
from tests.support.suspending import suspended

BUCKET: Final = "backups"
_STARTED_SECONDS_MAX: Final = 180.0
_PORTS: Final = [
    f"-{part}.port{kind}" for part in ("master", "volume", "filer", "s3") for kind in ("", ".grpc")
]


class S3Server:
    """One process, which talks to nothing but itself."""

    def __init__(self, folder: Path, host: str) -> None:
        """Prepare a server without starting it; skip the test where there is none."""
        program = os.environ.get("QUORUMBOOK_WEED") or shutil.which("weed")
        if not program:
            pytest.skip("S3 needs SeaweedFS: micromamba create -p DIR -c conda-forge seaweedfs")
        self._program, self._folder, self._host = program, folder, host
        self._ports = dict(zip(_PORTS, free_ports(len(_PORTS)), strict=True))
        self._process: subprocess.Popen[bytes] | None = None
        self.port: Final = self._ports["-s3.port"]
        self.environment: Final = {
            "AWS_ACCESS_KEY_ID": "tester",
            "AWS_SECRET_ACCESS_KEY": os.urandom(16).hex(),
            "AWS_ENDPOINT_URL": f"http://{host}:{self.port}",
            "AWS_ENDPOINT_URL_S3": f"http://{host}:{self.port}",  # It counts first, if it is set.
            "AWS_ALLOW_HTTP": "true",
        }
        self.second_key: Final = {
            "AWS_ACCESS_KEY_ID": "second",
            "AWS_SECRET_ACCESS_KEY": os.urandom(16).hex(),
        }
        keys = [
            {"accessKey": one["AWS_ACCESS_KEY_ID"], "secretKey": one["AWS_SECRET_ACCESS_KEY"]}
            for one in (self.environment, self.second_key)
        ]
        user = {"name": "tester", "credentials": keys, "actions": ["Admin"]}
        folder.mkdir(parents=True)
        (folder / "s3.json").write_text(json.dumps({"identities": [user]}))

    def url(self, prefix: str) -> str:
        """Return the address of a prefix in the bucket."""
        return f"s3://{BUCKET}/{prefix}"

    def start(self) -> None:
        """Start, and return once a file can be written and read."""
        words = [
            *(self._program, "server", "-dir=.", f"-ip={self._host}", f"-ip.bind={self._host}"),
            *("-s3", "-s3.config=s3.json", "-s3.port.iceberg=0", "-master.telemetry=false"),
            *("-filer.localSocket=filer.sock", "-s3.localSocket=s3.sock", "-volume.max=100"),
            *("-master.volumeSizeLimitMB=256", "-volume.minFreeSpace=0"),
            *("-master.raftHashicorp", "-master.electionTimeout=1s"),
            *(f"{name}={port}" for name, port in self._ports.items()),
        ]
        with (self._folder / "log").open("ab") as log:
            self._process = subprocess.Popen(words, cwd=self._folder, stdout=log, stderr=log)
        deadline = time.monotonic() + _STARTED_SECONDS_MAX
        while not self._serves():
            assert self._process.poll() is None, (self._folder / "log").read_text()
            assert time.monotonic() < deadline, (self._folder / "log").read_text()
            time.sleep(0.1)

    def _serves(self) -> bool:
        connection = HTTPConnection(self._host, self._ports["-filer.port"], timeout=10)
        with suppress(OSError, HTTPException, StoreError):
            try:
                connection.request("POST", f"/buckets/{BUCKET}/")  # A bucket is a folder.
                connection.getresponse().read()
            finally:
                connection.close()
            files = S3Files(self.url("start"), self.environment)
            files.write("probe", b"probe")
            return files.read("probe") == b"probe"
        return False

    def kill(self) -> None:
        """End the server as a crash does."""
        if self._process is not None:
            self._process.kill()
            self._process.wait()
            self._process = None

    def frozen(self) -> AbstractContextManager[None]:
        """Accept connections during the block, and answer nothing."""
        return suspended(self._process)


@contextmanager
def running_s3(folder: Path, host: str = "127.0.0.1") -> Iterator[S3Server]:
    """Run a server with its data in a new folder."""
    server = S3Server(folder, host)
    try:
        server.start()
        yield server
    finally:
        server.kill()
