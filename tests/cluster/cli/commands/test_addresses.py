"""Parsing Ethereum addresses: the EIP-55 checksum catches typos."""

from pathlib import Path

import pytest
from eth_utils.address import to_checksum_address

from quorumbook.cluster.services.settlement.settler.running import open_chain
from quorumbook.config import ConfigError, load_settler
from quorumbook.contracts.addresses import AddressError, checksummed, parse_address

RIGHT = "0xaf88d065e77c8cC2239327C5EDb3A432268e5831"


@pytest.mark.parametrize(
    "typed", [RIGHT, RIGHT.lower(), "0x" + RIGHT[2:].upper(), RIGHT[2:], f" {RIGHT}\n"]
)
def test_address_is_accepted_checksummed_or_in_one_case(typed: str) -> None:
    assert parse_address(typed) == bytes.fromhex(RIGHT[2:])


@pytest.mark.parametrize("place", [2, 3, 12, 18, 41])
def test_mistyped_digit_fails_the_address_checksum(place: int) -> None:
    wrong = f"{RIGHT[:place]}{'7' if RIGHT[place] != '7' else '6'}{RIGHT[place + 1 :]}"
    with pytest.raises(AddressError, match="typing error"):
        parse_address(wrong)


@pytest.mark.parametrize(
    "typed", ["", "0x", RIGHT[:-1], RIGHT + "0", "guardian.eth", "0x" + "g" * 40]
)
def test_malformed_address_is_refused(typed: str) -> None:
    with pytest.raises(AddressError, match="is not an address of 40 hexadecimal digits"):
        parse_address(typed)


def test_address_checksum_matches_eth_utils() -> None:
    for number in range(200):
        address = number.to_bytes(1, "big") * 20
        assert checksummed(address) == to_checksum_address(address)


def test_mistyped_vault_address_in_settler_settings_is_refused(tmp_path: Path) -> None:
    """The settler would otherwise find no vault and blame its RPC nodes."""
    file = tmp_path / "settler.toml"
    vault = RIGHT.replace("af88", "af87")
    head = 'node = "node.toml"\nkey = "k"\nsigner = "file:s"\n[chain]\n'
    file.write_text(f'{head}urls = ["http://127.0.0.1:1"]\nchain_id = 1\nvault = "{vault}"\n')

    with pytest.raises(ConfigError, match=r"chain\.vault: 0xaf87.* has a typing error"):
        open_chain(load_settler(file))
