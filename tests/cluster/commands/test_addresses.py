"""Addresses as people type them: a typing error is noticed before anything is done for good."""

from pathlib import Path

import pytest
from eth_utils.address import to_checksum_address

from quorumbook.cluster.settlement.settler.running import open_chain
from quorumbook.config import ConfigError, load_settler
from quorumbook.contracts.addresses import AddressError, checksummed, parse_address

RIGHT = "0xaf88d065e77c8cC2239327C5EDb3A432268e5831"


@pytest.mark.parametrize(
    "typed", [RIGHT, RIGHT.lower(), "0x" + RIGHT[2:].upper(), RIGHT[2:], f" {RIGHT}\n"]
)
def test_an_address_is_taken_in_every_usual_form(typed: str) -> None:
    """With its checksum, or in one case, which has none."""
    assert parse_address(typed) == bytes.fromhex(RIGHT[2:])


@pytest.mark.parametrize("place", [2, 3, 12, 18, 41])
def test_a_mistyped_digit_is_noticed(place: int) -> None:
    """The letters' cases are those of another address then."""
    wrong = f"{RIGHT[:place]}{'7' if RIGHT[place] != '7' else '6'}{RIGHT[place + 1 :]}"
    with pytest.raises(AddressError, match="typing error"):
        parse_address(wrong)


@pytest.mark.parametrize(
    "typed", ["", "0x", RIGHT[:-1], RIGHT + "0", "guardian.eth", "0x" + "g" * 40]
)
def test_anything_else_is_no_address(typed: str) -> None:
    """One sentence says so."""
    with pytest.raises(AddressError, match="is not an address of 40 hexadecimal digits"):
        parse_address(typed)


def test_it_is_written_as_wallets_do() -> None:
    """Compared with a library for wallets."""
    for number in range(200):
        address = number.to_bytes(1, "big") * 20
        assert checksummed(address) == to_checksum_address(address)


def test_a_settler_watches_no_mistyped_vault(tmp_path: Path) -> None:
    """It would find none there, and say that its chain nodes are wrong."""
    file = tmp_path / "settler.toml"
    vault = RIGHT.replace("af88", "af87")
    head = 'node = "node.toml"\nkey = "k"\nsigner = "file:s"\n[chain]\n'
    file.write_text(f'{head}urls = ["http://127.0.0.1:1"]\nchain_id = 1\nvault = "{vault}"\n')

    with pytest.raises(ConfigError, match=r"chain\.vault: 0xaf87.* has a typing error"):
        open_chain(load_settler(file))
