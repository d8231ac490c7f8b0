"""Recordings in all common CSV variants give the same flow, or a clear error."""

import gzip
from collections.abc import Callable
from decimal import Decimal
from pathlib import Path

import pytest

from quorumbook.cluster.demo.load.flow import FlowError, read_flow
from quorumbook.cluster.runtime.parsing.written_numbers import written_number

CLEAN = """\
t_ms,market,action,ref,side,price,lots
1301,46315468,place,1,sell,9901,4770
1302,41930470,place,2,buy,120,12000
1302,46315468,reduce,1,sell,9901,1000

1305,41930470,take,,sell,120,50
"""


def joined(text: str, separator: str) -> str:
    """Return the recording with another separator of columns."""
    return text.replace(",", separator)


def reordered(text: str) -> str:
    """Return the recording with its columns the other way round, and one of no interest."""
    lines = [line.split(",") for line in text.splitlines()]
    return "\n".join(",".join(["note", *reversed(one)]) if any(one) else "" for one in lines)


def grouped(mark: str) -> Callable[[str], str]:
    """Return what writes numbers of four digits and more in groups of three."""

    def write(text: str) -> str:
        fields = [line.split(",") for line in text.splitlines()]
        return "\n".join(
            ";".join(f"{int(one):,}".replace(",", mark) if one.isdigit() else one for one in row)
            for row in fields
        )

    return write


SAVED: dict[str, Callable[[str], bytes]] = {
    "byte order mark": lambda text: text.encode("utf-8-sig"),
    "UTF-16": lambda text: text.encode("utf-16"),
    "Windows lines": lambda text: text.replace("\n", "\r\n").encode(),
    "gzip without the ending": lambda text: gzip.compress(text.encode("utf-16")),
    "semicolons": lambda text: joined(text, ";").encode(),
    "tabs": lambda text: joined(text, "\t").encode(),
    "empty first column": lambda text: "\n".join(
        f"\t{line}" for line in joined(text, "\t").splitlines()
    ).encode(),
    "bars": lambda text: joined(text, " | ").encode(),
    "quotes": lambda text: "\n".join(
        ",".join(f'"{field}"' for field in line.split(",")) for line in text.splitlines()
    ).encode(),
    "title": lambda text: f'Horse race, "3.15 at Ascot\nsep=,\n\n{text}'.encode(),
    "upper case": lambda text: text.upper().replace("T_MS", " T ms ").encode(),
    "other order": lambda text: reordered(text).encode(),
    "empty columns and rows": lambda text: "\n".join(
        f"{line},," for line in [*text.splitlines(), "", " , "]
    ).encode(),
    "points between thousands": lambda text: grouped(".")(text).encode(),
    "spaces between thousands": lambda text: grouped("\u202f")(text).encode(),
    "decimals": lambda text: text.replace("4770", "4770.0").replace("9901", "9901.00").encode(),
}


@pytest.mark.parametrize("how", SAVED)
def test_recording_is_read_in_any_encoding_separator_and_number_format(
    how: str, tmp_path: Path
) -> None:
    file = tmp_path / "race.csv"
    file.write_text(CLEAN)
    clean = read_flow(file)
    file.write_bytes(SAVED[how](CLEAN))

    assert len(clean.rows) == 4
    assert read_flow(file) == clean


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (CLEAN.replace("9901", '"9.901"', 1), "line 2: price, .*can be read in two ways"),
        (CLEAN.replace("9901", "0.9901", 1), "line 2: price, in units of 0.0001: '0.9901'"),
        (CLEAN.replace("4770", "4,770", 1), "line 2: 8 values stand under 7 names"),
        (CLEAN.replace("46315468", "4.63E+07", 1), "line 2: market '4.63E.07' has lost digits"),
        (CLEAN.replace("price", "odds"), "line 1: the column price is missing"),
        (CLEAN.replace("lots", "price"), "line 1: the column price is there twice"),
        (CLEAN.partition("\n")[2], "no line names the columns"),
        (f"{CLEAN}# end", "line 7: '# end' is alone in its row"),
        (
            CLEAN.replace(",1,sell", f",{1 << 63},sell", 1),
            "line 2: ref 9223372036854775808 is above",
        ),
        ("PK\x03\x04", "save the table as CSV"),
        (CLEAN + '"', "line 7"),
        ("", "no line names the columns"),
    ],
)
def test_ambiguous_or_malformed_recording_is_refused_with_the_reason(
    text: str, reason: str, tmp_path: Path
) -> None:
    file = tmp_path / "race.csv"
    file.write_text(text)

    with pytest.raises(FlowError, match=f"{file}.*{reason}"):
        read_flow(file)


def test_localized_numbers_are_parsed_and_ambiguous_ones_are_refused() -> None:
    meant = {
        "1,234.5": "1234.5",
        "1.234,5": "1234.5",
        "1,234": "1234",
        "1,234,567": "1234567",
        "1.234.567": "1234567",
        "1 234 567": "1234567",
        "0,40": "0.40",
        "0,400": "0.400",
        ".4": "0.4",
        "12,5": "12.5",
        "-1'000": "-1000",
        "3.01E+02": "301",
    }

    assert {text: written_number(text, ",") for text in meant} == {
        text: Decimal(number) for text, number in meant.items()
    }
    for text in ("1.234", "1.6E+12", "1,23,456", "12 34", "1,2,3", "", ".", "ten", "1.2.3", "0x10"):
        with pytest.raises(ValueError, match="'"):
            written_number(text, ",")


@pytest.mark.parametrize(
    "name",
    [
        "Zo\u00eb's\u00a0Red-Rum",
        "Zo\u00eb's\u202fRed-Rum",
        "Zo\u00eb's  Red-Rum\u200b",
        "Zoe\u0308's Red-Rum",
        "Zo\u00eb\u2019s Red\u2011Rum",
    ],
)
def test_names_that_look_the_same_are_one_market(tmp_path: Path, name: str) -> None:
    plain = "Zo\u00eb's Red-Rum"
    text = CLEAN.replace("46315468", name, 1).replace("46315468", plain)
    (tmp_path / "race.csv").write_text(text, encoding="utf-8")
    assert read_flow(tmp_path / "race.csv").runners == (plain, "41930470")
