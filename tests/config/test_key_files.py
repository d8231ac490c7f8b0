"""All programs accept the same key files."""

from collections.abc import Callable
from pathlib import Path

import pytest

from quorumbook.client.errors import KeyFileError
from quorumbook.client.keys import load_key
from quorumbook.cluster.runtime.local import deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.signers import key_signers
from quorumbook.cluster.services.settlement.signers.signers import SignerError
from quorumbook.cluster.services.web.users.login.server_key import read_server_key

KEY = bytes(range(200, 232))
READERS: dict[str, Callable[[Path], bytes]] = {
    "SDK": lambda file: bytes(load_key(file)),
    "signer": key_signers.read_key,
    "command line": lambda file: bytes(deployment.read_key(file)),
    "web": lambda file: read_server_key(file)._secret,
}
ERRORS = (KeyFileError, SignerError, DeploymentError, ValueError)


def key_file(folder: Path, content: bytes, mode: int = 0o600) -> Path:
    file = folder / "a.key"
    file.write_bytes(content)
    file.chmod(mode)
    return file


@pytest.mark.parametrize("reader", READERS)
@pytest.mark.parametrize(
    "content",
    [
        KEY.hex().encode(),
        f" 0x{KEY.hex()}\r\n".encode(),
        f"0X{KEY.hex().upper()}\n".encode("utf-8-sig"),
        f"{KEY.hex()}\r\n".encode("utf-16"),
        KEY.hex(" ", 4).encode(),
    ],
)
def test_every_reader_accepts_every_spelling(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, reader: str, content: bytes
) -> None:
    assert READERS[reader](key_file(tmp_path, content)) == KEY
    assert not caplog.messages


@pytest.mark.parametrize("reader", READERS)
@pytest.mark.parametrize("content", [b"", KEY, KEY.hex()[2:].encode(), b"%bg" % KEY.hex().encode()])
def test_error_names_the_file_and_nothing_in_it(
    tmp_path: Path, reader: str, content: bytes
) -> None:
    with pytest.raises(ERRORS, match=r"a\.key is not a key") as caught:
        READERS[reader](key_file(tmp_path, content))
    assert KEY.hex()[10:20] not in str(caught.value)


@pytest.mark.parametrize("reader", ["SDK", "signer"])
def test_key_that_others_can_read_is_refused(tmp_path: Path, reader: str) -> None:
    with pytest.raises(ERRORS, match=r"others may read .*mode 644"):
        READERS[reader](key_file(tmp_path, KEY.hex().encode(), 0o644))


@pytest.mark.parametrize("reader", ["command line", "web"])
def test_key_that_others_can_read_keeps_working_with_one_warning_where_releases_took_it(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, reader: str
) -> None:
    file = key_file(tmp_path, KEY.hex().encode(), 0o644)
    assert [READERS[reader](file) for _ in range(2)] == [KEY, KEY]
    (warning,) = caplog.messages
    assert f"others may read {file} (mode 644): chmod 600" in warning
