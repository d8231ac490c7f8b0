"""The committed files are what the schema gives, and a wrong schema is refused."""

import re
import shutil
import tomllib
from pathlib import Path
from textwrap import dedent

import pytest

from quorumbook.node.schema.generator.definitions import SCHEMA, SchemaError
from quorumbook.node.schema.generator.files import generated_files, generated_modules
from quorumbook.node.schema.generator.layouts import Schema, load
from quorumbook.node.schema.generator.manual import rewritten
from tests.support.node.protocol_manual import DOCUMENT
from tests.support.paths import ROOT

GUIDE = (ROOT / "docs" / "contributors" / "development.md").read_text()
EXAMPLES = [dedent(block) for block in re.findall(r"```toml\n(.*?) *```", GUIDE, re.DOTALL)]
# The guide's examples, with names and numbers that stay free even if somebody follows it.
NEW_EVENT, NEW_COMMAND = (
    one.replace("NOTE", "SAMPLE")
    .replace("Note", "Sample")
    .replace("= 211", "= 223")
    .replace("= 104", "= 127")
    .replace("since = 5", "since = 3")
    for one in EXAMPLES
    if one.startswith("[MARKET_NOTE")
)
SMALL_COMMAND = """
[MARKET_SAMPLE]
number = 127
doc = "Notes a price."
sender = "operator"
since = 3
fields = [{ name = "price", type = "i64", doc = "price of YES" }]
"""


def schema_with(folder: Path, source: str, text: str) -> Schema:
    """Return the schema of a copy in which one file has more text."""
    shutil.copytree(SCHEMA, folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("generator"))
    with (folder / source).open("a") as file:
        file.write(text)
    return load(folder)


def test_generated_files_are_up_to_date() -> None:
    """If this fails, run `python -m quorumbook.node.schema`."""
    files = generated_files(load())
    assert [name for name, text in files if (ROOT / name).read_text() != text] == []


def test_generated_modules_are_marked_in_gitattributes() -> None:
    lines = (ROOT / ".gitattributes").read_text().splitlines()
    marked = {line.split()[0] for line in lines if line.endswith(" linguist-generated")}
    assert generated_modules(load()).keys() <= marked


def test_generator_corrects_wrong_headings_and_rows_in_the_protocol_manual() -> None:
    page = DOCUMENT.read_text()
    wrong = page.replace("### PLACE: type 1, 48 bytes,", "### PLACE: type 2, 0 bytes,")
    wrong = wrong.replace("| 0 | OK |", "| 7 | FINE |")
    assert wrong != page
    assert rewritten(load(), wrong) == page


def test_generator_writes_the_constants_decoder_export_and_docs_of_a_new_event(
    tmp_path: Path,
) -> None:
    files = dict(generated_files(schema_with(tmp_path, "events/public.toml", NEW_EVENT)))

    assert "MARKET_SAMPLED_UNTIL: Final = 48" in files["node/domain/events.py"]
    assert 'MARKET_SAMPLED: Final = Struct("<40xi4xq")' in files["client/formats/events.py"]
    assert "class MarketSampled(NamedTuple):" in files["client/event_types/public_events.py"]
    assert "layout.MARKET_SAMPLED: (" in files["client/event_types/events.py"]
    assert files["quorumbook/__init__.py"].count("MarketSampled") == 2
    public = files["docs/protocol.md"].split("### Public events")[1].split("### Events of")[0]
    assert "### MARKET_SAMPLED: type 223, 56 bytes, to the client" in public
    assert "| 48 | i64 | until | time at which the note ends |" in public


def test_generator_writes_the_size_permissions_encoder_and_docs_of_a_new_command(
    tmp_path: Path,
) -> None:
    files = dict(generated_files(schema_with(tmp_path, "commands/markets.toml", NEW_COMMAND)))

    assert "MARKET_SAMPLE: commands.MARKET_SAMPLE_SIZE," in files["node/domain/command_sizes.py"]
    assert "MARKET_SAMPLE: OPERATOR," in files["node/domain/command_senders.py"]
    assert "MARKET_SAMPLE: 3," in files["node/domain/command_senders.py"]
    assert "def market_sample(" in files["node/protocol/command_encoders.py"]
    assert "### MARKET_SAMPLE: type 127, 32 bytes, to the node" in files["docs/protocol.md"]


@pytest.mark.parametrize(
    ("right", "wrong", "message"),
    [
        ("number = 127", "number = 1", "has the number 1 already"),
        ("number = 127", "number = 128", "`number` must be one for commands"),
        ("since = 3", "snice = 3", "unknown field `snice`"),
        ('"operator"', '"anybody"', "`sender` must be"),
        ('"operator"', '"account"', "begins with"),
        ('"i64"', '"f64"', "unknown type 'f64'"),
        ('"i64"', '"i32"', "end with { reserved = 4 }"),
        ("[{ name", "[{ reserved = 2 }, { name", "put { reserved = 6 } before it"),
        ("}]", '}, { include = "FOR_ACCOUNT" }]', "begins at offset 16, not 24"),
        ("[{ name", '[{ include = "NOTHING" }, { name', "must be defined before"),
        (', doc = "price of YES"', "", "needs a `doc`"),
        ("since = 3", 'prefix = "PLACE"', "PLACE_PRICE is 32 already"),
        ("since = 3", 'encoder = "note(cost)"', "`encoder` may name only"),
        ("[MARKET_SAMPLE]", "[DEPOSIT]", "another file has this name"),
    ],
)
def test_wrong_layout_is_refused_with_the_reason(
    tmp_path: Path, right: str, wrong: str, message: str
) -> None:
    text = SMALL_COMMAND.replace(right, wrong)
    with pytest.raises(SchemaError) as error:
        generated_modules(schema_with(tmp_path, "commands/markets.toml", text))
    assert message in str(error.value)


def test_no_default_moves_a_field_of_an_event_out_of_its_place() -> None:
    """A class lists fields with a default last, and an event fills it in the order of its bytes."""
    for source in sorted((SCHEMA / "events").glob("*.toml")):
        for name, layout in tomllib.loads(source.read_text()).items():
            fields = layout.get("fields", [])
            defaults = ["default" in field for field in fields if "name" in field]
            assert defaults == sorted(defaults), name
