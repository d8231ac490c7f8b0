"""Text files are read the same way in any Unicode encoding and with any line ending."""

import codecs
import os
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

from quorumbook.config import ConfigError, load_node, loading
from quorumbook.config.text_files import TextFileError, decode, parse_toml, read_text, toml_fault
from tests.support.paths import ROOT

TEXT = "name = 'Zürich'\nnumber = 1\n"
NODE = """# Börse Zürich
number = 1
data = "DATA"

[[members]]
number = 1
host = "127.0.0.1"
client_port = 501
peer_port = 502
http_port = 503
"""


@pytest.mark.parametrize(
    "content",
    [
        TEXT.encode(),
        codecs.BOM_UTF8 + TEXT.encode(),
        codecs.BOM_UTF16_LE + TEXT.encode("utf-16-le"),
        codecs.BOM_UTF16_BE + TEXT.encode("utf-16-be"),
        codecs.BOM_UTF32_LE + TEXT.encode("utf-32-le"),
        codecs.BOM_UTF32_BE + TEXT.encode("utf-32-be"),
        TEXT.replace("\n", "\r\n").encode(),
        TEXT.replace("\n", "\r").encode(),
        codecs.BOM_UTF16_LE + TEXT.replace("\n", "\r\n").encode("utf-16-le"),
    ],
)
def test_text_is_read_with_any_bom_and_line_ending(tmp_path: Path, content: bytes) -> None:
    file = tmp_path / "saved"
    file.write_bytes(content)

    assert read_text(file) == TEXT


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (TEXT.encode("latin-1"), "line 1 is not UTF-8 (byte 0xfc); save the file as UTF-8"),
        (b"a\r\nb\r\n\xff", "line 3 is not UTF-8 (byte 0xff); save the file as UTF-8"),
        (codecs.BOM_UTF16_LE + "a\nb".encode("utf-16-le") + b"x", "line 2 is not valid UTF-16-LE"),
        ("a\nb".encode("utf-16-le"), "line 1 contains a null byte"),
    ],
)
def test_undecodable_text_error_names_the_line_and_the_fix(content: bytes, reason: str) -> None:
    with pytest.raises(TextFileError) as caught:
        decode(content, "prices.csv")

    assert str(caught.value).startswith(f"prices.csv: {reason}")
    assert "save" in str(caught.value)


def load_under_ascii(file: Path) -> str:
    """Return the name of the data folder of a node's file, or why it cannot be loaded."""
    program = (
        "import sys; from pathlib import Path\n"
        "from quorumbook.config import ConfigError, load_node\n"
        "try: print(Path(load_node(Path(sys.argv[1])).data).name)\n"
        "except ConfigError as error: print(error.reason)"
    )
    environment = {
        "PATH": os.environ["PATH"],
        "LC_ALL": "C",
        "PYTHONUTF8": "0",
        "PYTHONCOERCECLOCALE": "0",
    }
    command = [sys.executable, "-c", program, str(file)]
    root = ROOT
    return subprocess.check_output(command, env=environment, text=True, cwd=root).strip()


@pytest.mark.integration
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_node_config_is_read_under_an_ascii_locale(tmp_path: Path, encoding: str) -> None:
    file = tmp_path / "node.toml"
    file.write_bytes(NODE.replace("\n", "\r\n").encode(encoding))

    assert load_under_ascii(file) == "DATA"


@pytest.mark.integration
def test_non_ascii_path_under_an_ascii_locale_suggests_a_utf8_locale(tmp_path: Path) -> None:
    file = tmp_path / "node.toml"
    file.write_text(NODE.replace("DATA", "Zürich"), encoding="utf-8")

    assert load_under_ascii(file).endswith("; set LC_ALL=C.UTF-8")


def test_latin_1_config_is_refused_with_the_line_and_the_fix(tmp_path: Path) -> None:
    file = tmp_path / "node.toml"
    file.write_bytes(NODE.encode("latin-1"))

    with pytest.raises(ConfigError) as caught:
        load_node(file)

    expected = f"{file}: line 1 is not UTF-8 (byte 0xf6); save the file as UTF-8"
    assert str(caught.value) == expected


def test_config_error_escapes_terminal_control_sequences(tmp_path: Path) -> None:
    file = tmp_path / "node.toml"
    file.write_text('"\\u001b[2J\\u009b" = 1\n' + NODE, encoding="utf-8")

    with pytest.raises(ConfigError) as caught:
        load_node(file)

    assert str(caught.value).isprintable()
    assert "\\x1b[2J\\x9b" in str(caught.value)


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("port\u00a0= 1", "no-break space"),
        ("port =\u00a01", "no-break space"),
        ("\u200bport = 1", "zero width space"),
        ("host = \u201ca\u201d", "left double quotation mark"),
    ],
)
def test_pasted_character_that_breaks_toml_is_named(tmp_path: Path, line: str, name: str) -> None:
    file = tmp_path / "node.toml"
    file.write_text(f"number = 1\r\n{line}\r\n", "utf-8")
    with pytest.raises(loading.ConfigError, match=f"line 2.*{name}"):
        loading.read(file)


@pytest.mark.parametrize(
    "text",
    [f"a = {'[' * 2_000}{']' * 2_000}", f"[{'a.' * 2_000}a]", f"a = {'[' * 33}{']' * 33}"],
    ids=["lists", "tables", "just too deep"],
)
def test_deeply_nested_toml_is_refused_as_any_other_wrong_file(text: str) -> None:
    with pytest.raises(tomllib.TOMLDecodeError) as raised:
        parse_toml(text)

    assert toml_fault(text, raised.value) == "its lists and tables are nested more than 32 deep"
    assert parse_toml(f"a = {'[' * 32}{']' * 32}")
