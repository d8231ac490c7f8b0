"""Errors are printed as one sentence or one JSON object, never as a traceback."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from quorumbook.cluster import __main__ as program
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.runtime.output.failure import reason_of

pytestmark = pytest.mark.slow

PROGRAM = (sys.executable, "-m", "quorumbook.cluster")


def failed(*words: str, code: int) -> str:
    """Run the program, which must fail with `code`, without results; return its stderr."""
    done = subprocess.run([*PROGRAM, *words], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (code, "")
    return done.stderr


@pytest.mark.parametrize(
    ("words", "code", "reason"),
    [
        (("status", "--data", "{}"), 1, "there is no cluster in"),
        (("stauts",), 2, "'status'"),
        (("market", "lst"), 2, "No such command"),
        (("market", "list", "--none"), 2, "No such option"),
        (("order", "cancel", "a"), 2, "give --order"),
        (("up", "--data", "/dev/null/book"), 1, "/dev/null"),
    ],
)
def test_errors_go_to_stderr_as_json_when_json_is_requested(
    words: tuple[str, ...], code: int, reason: str, tmp_path: Path
) -> None:
    words = tuple(word.format(tmp_path) for word in words)
    answer = json.loads(failed(*words, "--json", code=code))

    assert answer["exit_code"] == code
    assert reason in answer["error"]
    assert failed(*words, code=code).splitlines()[-1] == f"Error: {answer['error']}"


@pytest.mark.parametrize("words", [(), ("market",)])
def test_missing_subcommand_prints_the_help(words: tuple[str, ...]) -> None:
    lines = failed(*words, code=2).splitlines()

    assert lines[0].startswith("Usage: ")
    assert len(lines) > 10


def test_error_message_escapes_terminal_control_sequences(tmp_path: Path) -> None:
    text = failed("status", "--data", f"{tmp_path}/\x1b[2J", code=1)

    assert "\x1b" not in text
    assert r"\x1b[2J" in text


def test_ctrl_c_during_imports_exits_without_a_traceback() -> None:
    program = (
        "import sys\n"
        "class Interrupt:\n"
        "    def find_spec(self, name, path=None, target=None):\n"
        "        if name == 'click': raise KeyboardInterrupt\n"
        "sys.meta_path.insert(0, Interrupt())\n"
        "from quorumbook.cluster.__main__ import main\n"
        "main()\n"
    )
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=False
    )

    assert (done.returncode, done.stdout, done.stderr) == (1, "", "interrupted\n")


def test_main_module_exposes_the_click_app() -> None:
    """Tools for click programs look for the app in `__main__`."""
    assert program.app is app


def test_closed_stdout_pipe_exits_quietly_with_code_141() -> None:
    reading, writing = os.pipe()
    os.close(reading)
    words = ("config", "check", "--profile", "dev", "--json")
    done = subprocess.run(
        [*PROGRAM, *words], stdout=writing, stderr=subprocess.PIPE, text=True, check=False
    )
    os.close(writing)

    assert (done.returncode, done.stderr) == (141, "")


def test_exception_without_a_message_still_gets_a_reason() -> None:
    assert reason_of(TimeoutError()) == "TimeoutError"
    assert reason_of(FileNotFoundError(2, "No such file", "a b")) == "No such file: 'a b'"
    assert reason_of(ValueError("too small")) == "too small"


def test_exit_code_set_by_a_command_is_kept() -> None:
    """`settlement reconcile` sets an exit code when it finds a difference."""
    program = (
        "import click; from quorumbook.cluster.cli.app import app, main;"
        "ending = lambda: click.get_current_context().exit(3);"
        "app.get_command = lambda *_: click.Command('ending', callback=ending);"
        "main()"
    )
    done = subprocess.run([sys.executable, "-c", program, "ending"], check=False)

    assert done.returncode == 3
