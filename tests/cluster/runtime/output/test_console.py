"""Console output: escaping of untrusted text, and table layout."""

import json
import os
import pty
import subprocess
import sys
import termios
from unicodedata import category

import pytest

from quorumbook.cluster.runtime.output.tables import laid_out
from quorumbook.cluster.runtime.output.visible_text import visible, visible_json

HOSTILE = {
    "[/] broken": "[/] broken",
    "[bold]x[/bold] :smile:": "[bold]x[/bold] :smile:",
    "\x1b[2J\x1b]0;title\x07": r"\x1b[2J\x1b]0;title\x07",
    "\x9b2J": r"\x9b2J",
    "one\nmarket 2 is open\r": r"one\nmarket 2 is open\r",
    "pay \u202e001": r"pay \u202e001",
    "a\u200bb\u2060\ufeff\u2066": r"a\u200bb\u2060\ufeff\u2066",
    "a\u2028b": r"a\u2028b",
    "\udcff": r"\udcff",
    "naïve 山田　太郎 שלום": "naïve 山田　太郎 שלום",
}
COLUMNS = ("market", "name", "state", "volume, shares", "event")
PROGRAM = """
import sys
import click
from quorumbook.cluster.cli.commands.reporting.output_options import wide_option
from quorumbook.cluster.runtime.output.console import print_lines, print_table

@click.command()
@wide_option
def command():
    names = sys.stdin.buffer.read().decode("utf-8", "surrogateescape").split("|")
    rows = [(n, name, "open", "1,000.00", "9" * 30, 1) for n, name in enumerate(names, 1)]
    print_table("[/] title", ("market", "name", "state", "volume", "digest", "event"), rows)
    print_lines(*names)

command()
"""


def printed(names: str, *words: str, **environment: str) -> str:
    """Return what the program above prints into a pipe."""
    done = subprocess.run(
        [sys.executable, "-c", PROGRAM, *words],
        input=names.encode("utf-8", "surrogateescape"),
        capture_output=True,
        env={**os.environ, **environment},
        check=True,
    )
    return (done.stdout + done.stderr).decode()


@pytest.mark.parametrize("text", HOSTILE)
def test_control_and_invisible_characters_are_escaped(text: str) -> None:
    shown = visible(text)

    assert shown == HOSTILE[text]
    assert not {category(one) for one in shown} & {"Cc", "Cf", "Cs", "Zl", "Zp"}


def test_json_output_escapes_control_characters_and_keeps_the_exact_text() -> None:
    text = "\x1b[2J \x9b2J \x7f \u202e \U000e0041 naïve"
    encoded = visible_json(json.dumps([text], ensure_ascii=False).encode())

    assert json.loads(encoded) == [text]
    assert "naïve" in encoded.decode()
    assert not any(category(one) in {"Cc", "Cf"} for one in encoded.decode())


@pytest.mark.integration
def test_piped_table_has_one_line_per_row_in_any_encoding() -> None:
    long = "Peak above 30 [celsius], as the airport's own station says"
    names = f"{long}|naïve \x1b[2J"
    ascii_only = printed(names, PYTHONIOENCODING="ascii")

    assert long in printed(names)
    assert r"naïve \x1b[2J" in printed(names)
    assert r"na\xefve \x1b[2J" in ascii_only
    assert "[/] title" in ascii_only


@pytest.mark.integration
def test_narrow_table_omits_columns_until_wide_is_given() -> None:
    name = "Rain in Hamburg on the first weekend of the month"
    narrow = printed(name, COLUMNS="80")
    wide = printed(name, "--wide", COLUMNS="80")

    assert "--wide also shows: digest; event" in narrow
    assert "9" * 30 not in narrow
    assert max(map(len, narrow.splitlines())) <= 80
    assert "9" * 30 in wide
    assert name in wide


@pytest.mark.integration
def test_table_fits_the_width_of_a_real_terminal() -> None:
    main, terminal = pty.openpty()
    termios.tcsetwinsize(terminal, (24, 80))
    environment = {key: value for key, value in os.environ.items() if key != "COLUMNS"}
    subprocess.run(
        [sys.executable, "-c", PROGRAM],
        input=b"word " * 12,
        stdout=terminal,
        env=environment,
        stderr=subprocess.DEVNULL,
        check=True,
    )
    os.close(terminal)
    lines = os.read(main, 65_536).decode().splitlines()
    os.close(main)

    assert "market" in lines[1]
    assert "digest" not in lines[1]
    assert max(map(len, lines)) <= 80


def test_columns_align_with_wide_characters_and_numbers() -> None:
    rows = [("1", "山田太郎", "9"), ("20", "ab", "-")]
    table = laid_out(("n", "name", "left"), rows, None, complete=True)

    assert table.lines == [
        " n  name      left",
        "--  --------  ----",
        " 1  山田太郎     9",
        "20  ab           -",
    ]


def test_long_text_wraps_between_words() -> None:
    table = laid_out(("n", "name"), [("1", "one two " + "x" * 30)], 20, complete=True)

    assert table.lines[2:] == ["1  one two " + "x" * 16, "   " + "x" * 14]


@pytest.mark.parametrize("text", ["False", "1,000", "007", "1e3", " indented", "nan"])
def test_cell_stays_as_it_is_beside_folded_text(text: str) -> None:
    table = laid_out(("n", "name"), [("1", text), ("2", "word " * 7)], 20, complete=True)

    assert table.lines[2:] == [f"1  {text}", "2  word word word word word", "   word word"]


def test_table_without_rows_has_its_heading() -> None:
    assert laid_out(("n", "name"), [], 80, complete=True).lines == ["n  name", "-  ----"]
