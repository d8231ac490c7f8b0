"""The public file: its defaults, its mistakes with their lines, and how editors save it."""

from pathlib import Path

import pytest

from quorumbook.cluster.operations.launch.messages import Proposal
from quorumbook.cluster.operations.launch.settings import needs_of
from quorumbook.cluster.operations.public_file import exchange_file
from quorumbook.cluster.operations.public_file.exchange_file import (
    exchange_text,
    parse_exchange,
    read_exchange,
)
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.contracts import deploy
from tests.cluster.operations.machines.example_file import EXAMPLE, GUARDIAN, PUBLIC


def test_defaults_are_safe() -> None:
    found = parse_exchange(EXAMPLE, "x")
    assert (found.kind, found.vault.providers, found.vault.threshold) == ("real", 3, 2)
    assert found.encrypt_backups
    assert found.hosts.recorder == found.hosts.proxy == "192.0.2.4"
    assert found.limits["challenge_seconds"] == 3_600


def test_written_file_reads_the_same() -> None:
    found = parse_exchange(f'markets = "märkte\\\\😀.csv"\n{EXAMPLE}[limits]\nrate_refill = 0', "x")
    assert parse_exchange(exchange_text(found), "x") == found


def test_deposits_are_fast_only_by_choice() -> None:
    assert parse_exchange(f'{EXAMPLE}deposits = "final"', "x") == parse_exchange(EXAMPLE, "x")
    assert 'deposits = "fast"' in exchange_text(parse_exchange(f'{EXAMPLE}deposits = "Fast"', "x"))
    for line in ("", 'deposits = "fast"'):
        needs, *_ = needs_of(Proposal("", "", EXAMPLE + line, {}, b"", b"", "", "")).values()
        assert ("deposits" in needs.settings["settler-1/settler.toml"]["chain"]) == bool(line)


def test_chains_are_those_of_the_deployment() -> None:
    assert exchange_file.USDC == deploy.USDC
    assert exchange_file.DEVELOPMENT_CHAINS == deploy.DEVELOPMENT_CHAINS


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("ending", ["\n", "\r\n", "\r"])
def test_every_editor_saves_the_same_exchange(tmp_path: Path, encoding: str, ending: str) -> None:
    text = EXAMPLE.replace(PUBLIC[0], f" 0x{PUBLIC[0].upper()} ").replace("https://t", "T")
    text = text.replace('["192.0.2.4"]', "'192.0.2.4' # Zürich") + 'withdrawal_delay = "10 min"'
    (tmp_path / "x").write_bytes(text.replace("\n", ending).encode(encoding))
    assert read_exchange(tmp_path / "x") == parse_exchange(EXAMPLE, "x")


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("https", "http", "line 1, url: it must be like https"),
        ('"https://trade.example"', "“trade.example”", "line 1.*left double quotation mark"),
        ("s3://backups", "s3://me:hidden@backups", "line 3, backups: write s3"),
        ("s3://backups", "/backups", "line 3, backups: .*development chain"),
        (PUBLIC[1], PUBLIC[0].upper(), "line 6, operators.second: first has the same key"),
        (PUBLIC[1], "00" * 32, "line 6, operators.second: this is no public key"),
        ("third =", "# third =", "line 4, operators: name at least three"),
        ("third =", '"../third" =', "line 7, operators.../third: a name has only"),
        ("[hosts]", "[[hosts]]", r"line 8, hosts: write it as a table"),
        ("192.0.2.12", "192.0.2.11", "line 9, hosts.nodes: 192.0.2.11 is there twice"),
        ("192.0.2.12", "192.0.2.312", "line 9, hosts.nodes: '192.0.2.312' is neither"),
        ('"192.0.2.12",', "", "line 9, hosts.nodes: .* not 2"),
        ("192.0.2.4", "192.0.2.4:80", "line 12, hosts.web: .*without a port"),
        ("192.0.2.4", "192.0.2.4\u200b", "line 12, hosts.web: .*invisible"),
        ("192.0.2.4", "::1%a' {b}", "line 12, hosts.web: .*zone"),
        ("trade.example", "[::1%a' {b}]", "line 1, url: .*without %"),
        ("192.0.2.4", "web.example", "line 8, hosts.proxy: .*IP address"),
        ("guardian", "gaurdian", "line 13, vault.guardian: it is missing.*14.*is it guardian"),
        (f'"{GUARDIAN}"', GUARDIAN, "line 14, vault.guardian: write one value, in quotes"),
        (GUARDIAN, GUARDIAN[:-1] + "0", "line 14, vault.guardian: .*typing error"),
        (GUARDIAN, "0x" + "0" * 40, "line 14, vault.guardian: nobody owns"),
        (GUARDIAN, "1" * 64, "line 14, vault.guardian: this may be a private key"),
        ("", "threshold = 4", "line 16, vault.threshold: .*majority"),
        ("", "least_cap = true", "line 16, vault.least_cap: write a whole number"),
        ("", "withdrawal_delay = 10", "line 16, vault.withdrawal_delay: .*600"),
        ("", 'deposits = "safe"', "line 16, vault.deposits: write one of final, fast"),
        ("", 'deposits = "fast"\nchain_id = 1', "line 16, vault.deposits: .*only for Arbitrum"),
        ("", "providers = 1", "line 16, vault.providers: two providers"),
        ("", "chain_id = 42611", "line 16, vault.chain_id: .*42161"),
        ("", f'usdc = "{GUARDIAN}"', "line 16, vault.usdc: Circle's"),
        ("", 'markets = "a.csv"', "line 16, vault.markets: it belongs above the first table"),
        ("", 'rpc = "https://hidden"', "line 16, vault.rpc: the file is public"),
        ("", "[limits]\nrate_refill = -1", "line 17, limits.rate_refill: .* from 0 to"),
    ],
)
def test_mistake_is_named_with_its_line(old: str, new: str, message: str) -> None:
    with pytest.raises(DeploymentError, match=message) as raised:
        parse_exchange(EXAMPLE.replace(old, new) if old else EXAMPLE + new, "x")
    assert "hidden" not in str(raised.value)
