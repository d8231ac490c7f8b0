"""Node and settler configuration: accepted files, and the errors for invalid ones."""

import re
from pathlib import Path

import pytest

from quorumbook.config import ConfigError, load_node, load_profile, load_settler, profile_names

MEMBER = """
[[members]]
number = {number}
host = "127.0.0.1"
client_port = {port}
peer_port = {port}1
http_port = {port}2
"""


def write_node(folder: Path, more: str = "", members: int = 3, head: str = "number = 1") -> Path:
    """Write a node's file with `members` members, and `more` after them."""
    file = folder / "node.toml"
    listed = "".join(
        MEMBER.format(number=number, port=500 + number) for number in range(1, members + 1)
    )
    file.write_text(f'{head}\ndata = "."\n{listed}\n{more}')
    return file


def test_node_file_overrides_the_defaults_of_its_profile(tmp_path: Path) -> None:
    loaded = load_node(write_node(tmp_path, "[timing]\nheartbeat_ms = 20\n"))

    assert loaded.timing.heartbeat_ms == 20
    assert loaded.timing.election_max_ms == load_profile("default").timing.election_max_ms
    assert loaded.gateway == load_profile("default").gateway


def test_relative_data_folder_is_resolved_against_the_config_file(tmp_path: Path) -> None:
    assert load_node(write_node(tmp_path)).data == str(tmp_path.resolve())


def test_node_takes_its_own_addresses_from_the_member_list(tmp_path: Path) -> None:
    own = load_node(write_node(tmp_path)).own

    assert (str(own.client), str(own.peer)) == ("127.0.0.1:501", "127.0.0.1:5011")
    assert own.http.port == 5012


@pytest.mark.parametrize("name", profile_names())
def test_every_shipped_profile_loads(name: str) -> None:
    assert load_profile(name).timing.heartbeat_ms > 0


@pytest.mark.parametrize(
    ("more", "place"),
    [
        ("[timing]\nheartbeat_ms = 0\n", "$.timing.heartbeat_ms"),
        ("[timing]\nheartbeat_ms = 100\n", "$.timing"),
        ("[timing]\nelection_max_ms = 150\n", "$.timing"),
        ("[gateway]\nclients = 5\n", "unknown field `clients` - at `$.gateway`"),
        ("[genesis]\nmarkets = 5\n", "unknown field `genesis`"),
        ("[logging]\nlevel = 'loud'\n", "$.logging.level"),
        ("[groups]\nbytes_max = 'many'\n", "$.groups.bytes_max"),
    ],
)
def test_config_error_names_the_file_and_the_setting(tmp_path: Path, more: str, place: str) -> None:
    file = write_node(tmp_path, more)

    with pytest.raises(ConfigError) as caught:
        load_node(file)

    assert str(file) in str(caught.value)
    assert place in str(caught.value)


@pytest.mark.parametrize(
    ("head", "members", "reason"),
    [
        ("number = 4", 3, "node 4 is not among the members"),
        ("number = 1", 2, "3 or 5 members"),
        ('number = 1\nprofile = "tiny"', 3, "is not one of default, dev, production"),
        ("number = 1\nprofile = 7", 3, "$.profile"),
        ("number = ", 3, "is not TOML"),
    ],
)
def test_invalid_membership_profile_or_syntax_is_refused(
    tmp_path: Path, head: str, members: int, reason: str
) -> None:
    with pytest.raises(ConfigError, match=reason.replace("$", r"\$")):
        load_node(write_node(tmp_path, head=head, members=members))


def test_members_may_not_share_an_address(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match="share an address"):
        load_node(
            write_node(
                tmp_path, MEMBER.format(number=4, port=501) + MEMBER.format(number=5, port=505)
            )
        )


def test_missing_config_file_is_named(tmp_path: Path) -> None:
    with pytest.raises(ConfigError, match=r"absent\.toml: cannot be read"):
        load_node(tmp_path / "absent.toml")


SETTLER = """
node = "node-1/node.toml"
key = "/keys/settler.key"
signer = "keystore:signer.json?password=secret"
sender = "file:gas.key"
[chain]
urls = ["http://127.0.0.1:8545"]
chain_id = 31337
vault = "0x00000000000000000000000000000000000000aa"
"""


def test_settler_paths_are_resolved_against_the_config_file(tmp_path: Path) -> None:
    file = tmp_path / "settler.toml"
    file.write_text(SETTLER)
    loaded = load_settler(file)

    assert loaded.node == f"{tmp_path}/node-1/node.toml"
    assert loaded.key == "/keys/settler.key"
    assert loaded.signer == f"keystore:{tmp_path}/signer.json?password={tmp_path}/secret"
    assert loaded.sender == f"file:{tmp_path}/gas.key"
    assert loaded.chain.depth == "finalized"


def test_settler_reads_its_gas_price_cap_from_the_config_file(tmp_path: Path) -> None:
    file = tmp_path / "settler.toml"
    file.write_text(SETTLER + "fee_max = 70000000000")

    assert load_settler(file).chain.fee_max == 70 * 10**9


def test_invalid_vault_address_is_named_in_the_settler_config_error(tmp_path: Path) -> None:
    file = tmp_path / "settler.toml"
    file.write_text(SETTLER.replace("0x00", "0x"))

    with pytest.raises(ConfigError, match=r"\$\.chain\.vault"):
        load_settler(file)


@pytest.mark.parametrize(
    "url", ["wss://node.invalid/v2/secret", "node.invalid:8545/secret", "http://[::1/secret"]
)
def test_non_http_rpc_url_is_refused_without_being_printed(tmp_path: Path, url: str) -> None:
    """The URL may contain an API key."""
    file = tmp_path / "settler.toml"
    file.write_text(re.sub(r'urls = \["[^"]*', f'urls = ["{url}', SETTLER))

    with pytest.raises(ConfigError, match=r"http:// or https:// - at `\$\.chain\.urls\[0\]`") as no:
        load_settler(file)
    assert "secret" not in str(no.value)


def test_tracing_is_off_until_an_endpoint_is_set(tmp_path: Path) -> None:
    endpoint = "http://[::1]:4318/tempo"
    traced = load_node(write_node(tmp_path, f'[tracing]\nendpoint = "{endpoint}"')).tracing

    assert load_node(write_node(tmp_path)).tracing.endpoint == ""
    assert (traced.endpoint, traced.sample_ratio) == (endpoint, 0.01)


@pytest.mark.parametrize(
    "endpoint",
    ["127.0.0.1:4318", "grpc://127.0.0.1:4317", "http://", "http://host:99999", "http://host?a=b"],
)
def test_invalid_tracing_endpoint_is_refused(tmp_path: Path, endpoint: str) -> None:
    with pytest.raises(ConfigError, match=r"not an address such as http://.* at `\$\.tracing`"):
        load_node(write_node(tmp_path, f'[tracing]\nendpoint = "{endpoint}"'))
