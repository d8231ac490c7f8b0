"""The list of blocked addresses and the settings under `[access]`, as people write them."""

from ipaddress import ip_network
from pathlib import Path

import pytest

from quorumbook.cluster.services.web.settings.web_settings import load_settings
from quorumbook.cluster.services.web.users.admission.block_list import (
    BlockList,
    parse_entries,
    read_entries,
)
from quorumbook.config import ConfigError

ONE, OTHER = "ab" * 20, "cd" * 20


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    "text",
    [
        f"0x{ONE}\n192.0.2.0/24",
        f"# From the lawyers\r\n\r\n  0X{ONE.upper()}  # since May\r\n192.0.2.7/24\r\n",
        (
            f'Blocked\n\nAddress;Why;Since\n"0x{ONE.title()}";fraud;12.03.2026 10:30:00\n;;\n'
            "::ffff:192.0.2.0/120;;3/4/2026"
        ),
        f"name,wallet,ip,evidence\nA Ltd,{ONE},192.0.2.0/24,0x{'12' * 32}\n",
    ],
)
def test_list_is_read_as_people_save_it(tmp_path: Path, text: str, encoding: str) -> None:
    (tmp_path / "list").write_bytes(text.encode(encoding))
    found = read_entries(tmp_path / "list")
    assert found.problems == []
    assert (found.wallets, found.networks) == ({bytes.fromhex(ONE)}, {ip_network("192.0.2.0/24")})


@pytest.mark.parametrize(
    "line",
    [
        *(f"0x{ONE[1:]}", f"wallet 0x{ONE}0", f"0x{ONE},0x{OTHER[:-1]}g", "wallet name.eth", "bob"),
        *("192.0.2.256", "192.0.2.*", "192.0.2.0/33", "192.0.2.1 - 192.0.2.9", "9.8E+47"),
    ],
)
def test_wrong_line_stops_the_start_and_is_named(tmp_path: Path, line: str) -> None:
    (tmp_path / "list").write_text(f"# A comment\n{line}\n0x{OTHER}\n")
    with pytest.raises(ConfigError, match="line 2: "):
        BlockList(tmp_path / "list")


def test_broken_or_missing_list_unblocks_nobody(tmp_path: Path) -> None:
    file = tmp_path / "list"
    file.write_text(f"{ONE}\n2001:db8::/32\n")
    blocked = BlockList(file)

    def reread() -> tuple[bool, bool, bool]:
        blocked.check()
        blocked.check()
        one, other = (blocked.has_wallet(bytes.fromhex(each)) for each in (ONE, OTHER))
        return one, other, bool(blocked.failure)

    file.write_text("")
    blocked.check()
    assert blocked.has_peer("2001:db8::1"), "an editor has emptied the file, and still writes"
    assert not blocked.has_peer("32.1.13.184")
    file.write_text(f"{OTHER}\n0x12\n")
    assert reread() == (True, True, True)
    file.unlink()
    assert reread() == (True, True, True)
    file.write_text(OTHER)
    assert reread() == (False, True, False)


@pytest.mark.parametrize(
    ("access", "message"),
    [
        ('terms = "terms.txt"', "terms_version"),
        ('blocked_countries = ["us"]', "needs `country_header`"),
        ('blocked_countries = ["UK"]', "'UK' is no ISO 3166 code"),
        ('blocked_countries = ["CA-ON"]\ncountry_header = "X"', "needs `region_header`"),
        ('country_header = "X"', "needs `proxies`"),
    ],
)
def test_setting_that_would_have_no_effect_is_refused(
    tmp_path: Path, access: str, message: str
) -> None:
    common = 'nodes = ["127.0.0.1:1"]\nkey = "k"\nserver_key = "s"\ndatabase = "d"\n'
    (tmp_path / "web.toml").write_text(f"{common}[access]\n{access}\n")
    with pytest.raises(ConfigError, match=message):
        load_settings(tmp_path / "web.toml")


@pytest.mark.parametrize(
    "row",
    [
        *(f"#1,0x{ONE}", f"#N/A;0x{ONE}", f"Wallet #1,0x{ONE}", f"case # 7\t0x{ONE}\tfraud"),
        *(f'"case #7" 0x{ONE}', f'#REF!,"0x{ONE}"', f"0x{ONE} # instead of 0x{OTHER}"),
    ],
)
def test_number_sign_in_a_cell_drops_no_wallet(row: str) -> None:
    off = f"# 0x{OTHER}\n#0x{OTHER},fraud\n# lifted,0x{OTHER}\n"

    found = parse_entries(f"#,address\n{row}\n{off}")

    assert (found.wallets, found.problems) == ({bytes.fromhex(ONE)}, [])


def test_line_whose_comment_hides_its_only_entry_is_no_heading() -> None:
    assert parse_entries(f"Wallet #1 0x{ONE}").failure.startswith("line 1: 'Wallet #1 0x")
