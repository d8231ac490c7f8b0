"""Files of balances as people save them."""

from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.balances.file import Balances, read_balances

ONE: Final = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8"
TWO: Final = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC"


def read(folder: Path, text: str, encoding: str = "utf-8") -> Balances:
    (file := folder / "balances.csv").write_bytes(text.encode(encoding))
    return read_balances(file)


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        (f"wallet,amount\n{ONE},1234.5\n{TWO},12.345", "utf-8"),
        (
            f'Balances\r\n\r\nAmount,Wallet\r\n"$1,234.50",{ONE}\r\n,\r\n12.345,{TWO}\r\n',
            "utf-8-sig",
        ),
        (f"name;Address;Balance (USDC)\nZoë;{ONE.lower()};1.234,50\n;{TWO[2:]};12,345", "cp1252"),
        (f"wallet\tamount\n {ONE} \t1 234.5 USDC\n{TWO}\t12.345000000", "utf-16"),
        (f"wallet,amount,id\n{ONE},1234.5,100\n{TWO},12.3450,200\n0x{'ab' * 20},0,300", "utf-8"),
    ],
)
def test_usual_forms_give_the_same_amounts(tmp_path: Path, text: str, encoding: str) -> None:
    found = read(tmp_path, text, encoding)
    assert not found.problems
    amounts = {one.hex(): row.amount for one, row in found.rows.items()}
    assert amounts == {ONE[2:].lower(): 1_234_500_000, TWO[2:].lower(): 12_345_000}


def test_every_wrong_row_is_named(tmp_path: Path) -> None:
    wrong = {
        f"{ONE.lower()},5": "also in line 2",
        f"{TWO.replace('C', 'c', 1)},5": "typing error",
        f"{TWO[:-1]},5": "not an address",
        f"0x{0:040x},5": "nobody has the key",
        f"0x{0xDEAD:040x},5": "nobody has the key",
        ",5": "wallet is missing",
        "Total,1000": "not an address",
        '{},"1,000"': "two ways; write 1000 or 1,0000",
        "{},1,000": "'1,000' may be one amount",
        "{},1,000,000": "4 values stand under 3 names",
        "{},-5": "negative",
        "{},0.0000001": "more than 6 decimals",
        "{},1.00000000000000000000000000000001": "more than 6 decimals",
        "{},1.2E+5": "lost digits",
        "{},99999999999999": "more than the exchange can hold",
        "{},NaN": "not a number",
        "{},5 EUR": "not a number",
        "{},,left": "amount is missing",
        "{}": "amount is missing",
    }
    rows = [one.format(f"0x{n + 16:02x}{'ab' * 19}") for n, one in enumerate(wrong)]
    found = read(tmp_path, "\n".join(["wallet,amount,note", f"{ONE},2.50,first", *rows]))
    assert [one.line for one in found.problems] == list(range(3, 3 + len(wrong)))
    for problem, expected in zip(found.problems, wrong.values(), strict=True):
        assert expected in problem.reason


@pytest.mark.parametrize("amount", ["1.000", '"1,000"'])
def test_three_digits_are_decimals_only_if_other_rows_show_it(tmp_path: Path, amount: str) -> None:
    (problem,) = read(tmp_path, f"wallet,amount\n{ONE},{amount}\n{TWO},25").problems
    assert "two ways" in problem.reason


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("wallet,amount,id,note\n{},20.50,17,\n{},1,250.50,18,\n{},3.25,19,vip", [3]),
        ("wallet,amount,note\n{},1,250.50,\n{},2,000.00,", [2, 3]),
        ("wallet,amount,\n{},12,50\n{},7,99", [2, 3]),
        ("wallet,name,id,amount,note\n{},shop,17,5,\n{},shop, north,18,6,", [3]),
        ('wallet,amount,name\n{},5,"big\n{},600,shop\n{},7,12 inch"', [3, 4]),
        ("wallet,amount,note\n{},20.50\n{},12,50\n{},3.25,vip", [3]),
        ("wallet,amount,note\n{},20.50,17\n{},1,250.50\n{},3.25,vip", [3]),
        ("wallet,amount,note\n{},12,50\n{},1,250.50", [2, 3]),
        ("wallet,amount,id\n{},20.50,17\n{},1,250.50\n{},3,19", [3]),
        ("wallet,amount,note\n{},20\n{},1,250.50 USDC", [3]),
        ("wallet;amount\n{};1.250\n{};0.5", [2]),
        ("wallet\tamount\n{}\t1.250\n{}\t0.5\n{}\t1.000.000", [2]),
        ('wallet,amount\n{},"1,250"\n{},"2,50"', [2]),
        ("{},5\nwallet,amount\n{},6", [1]),
        ("wallet,amount,referrer\n{},20,170\n{},1,4711\n{},3.5,", []),
        ("wallet,amount\n{},20,\n{},1,", []),
        ('note,wallet,amount\n"two\nlines",{},20', []),
    ],
)
def test_rows_that_could_be_misread_are_named(tmp_path: Path, text: str, lines: list[int]) -> None:
    found = read(tmp_path, text.format(ONE, TWO, f"0x{'ab' * 20}"))
    assert [one.line for one in found.problems] == lines


def test_what_is_left_out_is_noted(tmp_path: Path) -> None:
    assert read(tmp_path, f"wallet,amount,balance\n{ONE},0,1.5\n{TWO.lower()},2,3.5").notes == [
        "these columns are not used: balance",
        "rows with the amount 0, which get no deposit: 1",
        "addresses without a checksum, so no typing error shows: 1",
    ]


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (f"{ONE},5", "no line names the columns: wallet,amount"),
        ("wallet,amount\n", "has no rows"),
        (f"wallet,balance,usdc\n{ONE},1,2", "call only the right one amount"),
        ("PK\x03\x04", "is a workbook"),
    ],
)
def test_file_without_a_clear_table_is_refused(tmp_path: Path, text: str, reason: str) -> None:
    with pytest.raises(DeploymentError, match=reason):
        read(tmp_path, text)
