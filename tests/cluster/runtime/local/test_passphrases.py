"""Keys with a passphrase, in commands and in the SDK."""

import json
import os
import pty
import subprocess
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner
from nacl.signing import SigningKey

from quorumbook.client.errors import KeyFileError
from quorumbook.client.keys import load_key
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.local.deployment import read_key, read_public_key, write_key
from quorumbook.cluster.runtime.local.passphrases import ask_passphrase, lock, unlock
from quorumbook.cluster.runtime.local.programs import Program
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.config.locked_files import VARIABLE

WORDS = "four words of caf\u00e9"


def keys(data: Path, *words: str) -> str:
    done = CliRunner().invoke(app, ["keys", *words, "--data", str(data), "--json"])
    assert done.exit_code == 0, done.output
    return done.stdout


def test_key_opens_only_with_its_passphrase(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    data = tmp_path / "new" / "exchange"
    file = data / "operator.key"
    monkeypatch.setenv(VARIABLE, WORDS)
    public = json.loads(keys(data, "init", "operator", "--passphrase"))["public_key"]
    monkeypatch.setenv(VARIABLE, "another one")
    assert public in keys(data, "show")
    with pytest.raises(DeploymentError, match="passphrase is wrong"):
        read_key(file)
    with pytest.raises(KeyFileError, match="passphrase is wrong"):
        load_key(file)
    monkeypatch.setenv(VARIABLE, "four words of cafe\u0301 ")
    key = load_key(file)
    assert bytes(key.verify_key).hex() == public
    assert bytes(key).hex() not in file.read_text()
    monkeypatch.setenv("QUORUMBOOK_NEW_PASSPHRASE", "some other long words")
    keys(data, "passphrase")
    with pytest.raises(DeploymentError, match="passphrase is wrong"):
        read_key(file)
    monkeypatch.setenv(VARIABLE, "some other long words")
    assert read_key(file) == key


def test_changed_public_key_is_noticed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(VARIABLE, WORDS)
    write_key(file := tmp_path / "key", SigningKey.generate(), WORDS)
    file.write_text(file.read_text().replace(read_public_key(file).hex(), "11" * 32))
    with pytest.raises(DeploymentError, match="names another public key"):
        read_key(file)


@pytest.mark.parametrize("length", [0, 24, 50, -9])
def test_shortened_file_is_refused(length: int) -> None:
    with pytest.raises(DeploymentError, match="the safe"):
        unlock(lock(b"secret", WORDS)[:length], WORDS, "the safe")


def test_new_passphrase_must_be_long(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(VARIABLE, "short" + " " * 12)
    with pytest.raises(DeploymentError, match="at least 12"):
        ask_passphrase("a key", is_new=True)


@pytest.mark.integration
def test_terminal_is_asked_once_and_a_script_gets_an_error(tmp_path: Path) -> None:
    write_key(file := tmp_path / "key", SigningKey.generate(), WORDS)
    code = f"from quorumbook.client.keys import load_key as k; k({str(file)!r}); k({str(file)!r})"
    words = [sys.executable, "-X", "utf8", "-c", code]
    script = subprocess.run(words, start_new_session=True, capture_output=True, check=False)
    assert f"or set {VARIABLE}".encode() in script.stderr
    ours, theirs = pty.openpty()
    with subprocess.Popen(["setsid", "--ctty", "--wait", *words], stdin=theirs) as process:
        assert os.read(ours, 1_000).startswith(b"Passphrase for")
        os.write(ours, f"{WORDS}\n".encode())
    os.close(ours)
    os.close(theirs)
    assert process.returncode == 0


def test_programs_do_not_inherit_a_passphrase(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv(VARIABLE, WORDS)
    assert WORDS not in Program.own().variables().values()
