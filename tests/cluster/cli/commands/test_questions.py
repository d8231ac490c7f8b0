"""Nothing that is pasted at a question is left in the terminal, where a shell would run it."""

import os
import re
import select
import subprocess
import sys
import termios
import tty
from pathlib import Path

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.integration

PROGRAM = """\
import fcntl, termios
fcntl.ioctl(0, termios.TIOCSCTTY, 0)
from quorumbook.cluster.cli.commands.options.launch_options import ask_invitation
from quorumbook.cluster.cli.commands.options.questions import ask_hidden, require_yes
from quorumbook.config.locked_files import ask_passphrase
print(repr({call}))
"""


def paste(call: str, text: bytes) -> tuple[str, bytes]:
    """Paste a text at a question. Return the answer, and what a shell would read afterwards."""
    keyboard, terminal = os.openpty()
    modes = termios.tcgetattr(terminal)
    try:
        with subprocess.Popen(
            [sys.executable, "-c", PROGRAM.format(call=call)],
            stdin=terminal,
            stdout=subprocess.PIPE,
            stderr=terminal,
            env={**os.environ, "QUORUMBOOK_PASSPHRASE": ""},
            start_new_session=True,
            text=True,
        ) as program:
            shown = b""
            while b":" not in shown:
                shown += os.read(keyboard, 4096)
            os.write(keyboard, text)
            answer = program.communicate()[0]
        assert termios.tcgetattr(terminal) == modes
        tty.setraw(terminal, termios.TCSANOW)
        left = os.read(terminal, 4096) if select.select([terminal], [], [], 0)[0] else b""
        return answer.strip(), left
    finally:
        os.close(keyboard)
        os.close(terminal)


@pytest.mark.parametrize(
    ("call", "text", "answer"),
    [
        ("ask_invitation()", b"\nqb1-A\nB;touch x\nC", r"'qb1-A\nB;touch x\nC'"),
        ("ask_invitation()[:5]", b"qb1-A\x1a\x1c\ntouch x\n", "'qb1-A'"),
        ("len(ask_invitation())", b"qb1-A\n" + b"touch x\n" * 2000, "16006"),
        ("require_yes('Go on?')", b"y\ntouch x\n", "None"),
        ("require_yes('Go on?')", b"n\ntouch x\n", ""),
        ("ask_hidden('Address')", b"secret\n" + b"touch x\n" * 2000, "'secret'"),
        ("ask_passphrase('a key')", b"secret\n" + b"touch x\n" * 2000, "'secret'"),
    ],
    ids=["lines", "control keys", "long", "yes", "no", "hidden", "passphrase"],
)
def test_rest_of_a_paste_does_not_reach_the_shell(call: str, text: bytes, answer: str) -> None:
    assert paste(call, text) == (answer, b"")


def test_only_the_shared_functions_ask_questions() -> None:
    asking = re.compile(r"click\.(confirm|prompt)|\bprompt=|getpass\(|stdin\.readline|\binput\(")
    found = {
        file.relative_to(ROOT)
        for folder in ("chaos", "client", "cluster", "config", "contracts", "node")
        for file in (ROOT / folder).rglob("*.py")
        if "node_modules" not in file.parts and asking.search(file.read_text())
    }
    assert found == {
        Path("cluster/cli/commands/options/questions.py"),
        Path("config/locked_files.py"),
    }
