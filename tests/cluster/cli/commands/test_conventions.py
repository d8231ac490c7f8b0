"""The command line's contract: help, examples, --json, and exit codes 0, 1 and 2."""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import click
import pytest
from click.testing import CliRunner

from quorumbook.client.commands.accounts import Budget
from quorumbook.cluster.cli.app import app, main
from quorumbook.cluster.cli.commands.options.order_options import order_of
from quorumbook.cluster.cli.commands.options.values import PRICE, SHARES, USDC, owner_of
from quorumbook.cluster.cli.commands.risk_agents import changes_of
from quorumbook.cluster.runtime.local.deployment import Plan, create_deployment
from quorumbook.cluster.runtime.output.console import price, shares, usdc
from quorumbook.cluster.runtime.output.source_commit import source_commit
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import TimeInForce
from tests.support.paths import ROOT


def leaves(command: click.Command, path: str) -> Iterator[tuple[str, click.Command]]:
    """Yield every command that does something, with the words that call it."""
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            below = command.get_command(context, name)
            assert below is not None
            yield from leaves(below, f"{path} {name}".strip())
    else:
        yield path, command


LEAVES = dict(leaves(app, ""))


LATE = "2099-01-01T00:00:00Z"
PLACE = ("order", "place", "a", "--market", "1", "--buy", "yes")


def run(*words: str) -> tuple[int, str]:
    """Run a command in this process; return its exit code and all its output."""
    result = CliRunner().invoke(app, list(words))
    return result.exit_code, result.output


@pytest.mark.parametrize("path", sorted(LEAVES))
def test_every_command_has_an_example_in_its_help(path: str) -> None:
    code, text = run(*path.split(), "--help")

    assert code == 0
    assert f"Example: quorumbook {path}" in text
    assert not re.search(r"--key\b", text), "each kind of key has an option of its own"


@pytest.mark.parametrize("path", sorted(LEAVES))
def test_every_command_has_a_json_option(path: str) -> None:
    assert "--json" in [name for option in LEAVES[path].params for name in option.opts]


@pytest.mark.parametrize("path", ["", "settlement", "settlement undo"])
def test_help_lists_each_command_in_a_section(path: str) -> None:
    _, text = run(*path.split(), "--help" if path else "--help-all")
    below = [one.removeprefix(path).split()[0] for one in LEAVES if f"{one} ".startswith(path)]

    assert sorted(re.findall(r"^  ([a-z][a-z-]*)  ", text, re.MULTILINE)) == sorted(set(below))
    assert "Other commands" not in text


def test_top_level_help_says_what_this_is_and_lists_only_the_first_commands() -> None:
    code, text = run("--help")
    listed = re.findall(r"^  ([a-z][a-z-]*)  ", text, re.MULTILINE)

    assert code == 0
    assert "exchange for prediction markets" in text
    assert (listed[0], len(listed)) == ("demo", 17)
    assert "--help-all` lists all" in text


def test_commands_for_old_vaults_are_listed_last() -> None:
    _, text = run("settlement", "--help")
    last = text.partition("Only for vaults of versions 1 and 2:")[2]

    assert re.findall(r"^  ([a-z]+) ", last, re.MULTILINE) == ["payouts", "split"]


@pytest.mark.integration
def test_top_level_help_imports_no_slow_modules() -> None:
    program = (
        "import sys; from quorumbook.cluster.cli.app import app;"
        "app.main(['--help'], standalone_mode=False);"
        "ours = ['quorumbook.' + name for name in"
        " ('node.engine', 'client', 'config', 'cluster.demo.load.flow')];"
        "slow = ('rich', 'uvloop', *ours);"
        "print([name for name in slow if name in sys.modules])"
    )
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=True
    )

    assert done.stdout.strip().splitlines()[-1] == "[]"


@pytest.mark.integration  # In a checkout, it asks git.
def test_version_shows_the_commit_and_whether_the_core_is_compiled() -> None:
    code, text = run("--version")

    assert code == 0
    assert text.strip().endswith(("(compiled)", "(pure)"))
    assert f" commit {source_commit(ROOT)} " in text


@pytest.mark.parametrize(
    "words",
    [
        ("status",),
        ("down",),
        ("verify",),
        ("account", "list"),
        ("order", "list", "alice"),
        ("depth", "1"),
        ("watch",),
        ("node", "stop", "1"),
        ("log", "info", "1"),
        ("audit", "show", "1"),
        ("audit", "verify"),
        ("snapshot", "list"),
        ("keys", "show"),
    ],
)
def test_command_without_a_cluster_exits_1_with_a_clear_error(
    words: tuple[str, ...], tmp_path: Path
) -> None:
    code, text = run(*words, "--data", str(tmp_path))

    assert code == 1
    assert "there is no cluster in" in text


@pytest.mark.parametrize(
    "words",
    [
        ("nonsense",),
        ("node", "kill"),
        ("up", "--nodes", "4"),
        ("depth", "0"),
        ("config", "check"),
        ("order", "place", "a", "--market", "1", "--price", "0.4", "--shares", "1"),
        (
            "order",
            "place",
            "a",
            "--market",
            "1",
            "--buy",
            "yes",
            "--price",
            "0.00001",
            "--shares",
            "1",
        ),
        ("order", "cancel", "a"),
        ("account", "deposit", "a", "much"),
        ("account", "deposit", "a", "1e30"),
        ("account", "deposit", "a", "-1"),
        ("account", "deposit", "9" * 20, "5"),
        ("account", "create", "a", "--deposit", "9" * 20),
        ("account", "show", "9" * 20),
        ("account", "show", "0"),
        ("account", "show", "operator"),
        ("depth", "9" * 14),
        ("event", "create", "\udcff bad"),
        ("event", "create", ""),
        ("market", "create", "1", "x" * 301),
        ("market", "create", "1", "x", "--taker-fee-bps", "9" * 12),
        ("order", "cancel", "a", "--market", "1", "--order", "9" * 20),
        ("order", "cancel", "a", "--all", "--market", "1", "--event", "1"),
        ("order", "cancel", "a", "--market", "1", "--order", "1", "--side", "bid"),
        ("order", "quote", "a", "--market", "1"),
        ("market", "circuit-breaker", "1"),
        ("market", "grid", "1"),
        ("market", "times", "1"),
        ("group", "limit", "a", "1", "0"),
        ("risk", "stop", "account"),
        ("risk", "limits", "market", "1", "--reduce-only"),
        ("risk", "stop", "market", "0"),
        ("order", "amend", "a", "--market", "1", "--order", "1"),
        ("order", "amend", "a", "--market", "1", "--shares", "1"),
        (*PLACE, "--price", "0.4"),
        (*PLACE, "--price", "0.4", "--spend", "10"),
        (*PLACE, "--price", "0.4", "--spend", "10", "--type", "ioc", "--expires", LATE),
        (*PLACE, "--price", "0.4", "--shares", "1e20"),
        (*PLACE, "--price", "4", "--shares", "1"),
        (*PLACE, "--price", "0.4", "--shares", "1", "--market", "9" * 14),
    ],
)
def test_usage_error_exits_with_code_2(words: tuple[str, ...]) -> None:
    assert run(*words)[0] == 2


def test_config_check_names_the_invalid_file(tmp_path: Path) -> None:
    file = tmp_path / "node.toml"
    file.write_text("number = 'one'\n")
    code, text = run("config", "check", str(file))

    assert code == 1
    assert str(file) in text.replace("\n", "")


def test_config_check_shows_every_genesis_limit_of_a_profile() -> None:
    code, text = run("config", "check", "--profile", "dev", "--json")
    limits = json.loads(text)["genesis"]

    assert code == 0
    assert set(limits) == {limit.name.lower() for limit in Limit}
    assert limits["checkpoint_bytes"] == 16_777_216


def test_key_commands_never_overwrite_or_print_a_private_key(tmp_path: Path) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, 7_000, "default"))
    first, created = run("keys", "init", "alice", "--data", str(deployment.root), "--json")
    second, _ = run("keys", "init", "alice", "--data", str(deployment.root))
    code, shown = run("keys", "show", "--data", str(deployment.root), "--json")
    secret = deployment.key_file("alice").read_text().strip()

    assert (first, second, code) == (0, 1, 0)
    assert json.loads(created)["public_key"] in shown
    assert [key["name"] for key in json.loads(shown)] == ["operator", "alice"]
    assert secret not in created + shown


def test_amounts_are_parsed_and_printed_exactly_or_refused() -> None:
    assert PRICE.convert("0.4", None, None) == 4_000
    assert SHARES.convert("2.5", None, None) == 250
    assert USDC.convert("0.000001", None, None) == 1
    assert (price(4_000), shares(1_234_567), usdc(-1_500_000)) == (
        "0.4000",
        "12,345.67",
        "-1.500000",
    )
    for wrong in ("0.00001", "nan", "infinity", "ten"):
        with pytest.raises(click.BadParameter):
            PRICE.convert(wrong, None, None)


def test_account_number_selects_the_operator_key_and_account_name_selects_its_own_key() -> None:
    """Only ASCII digits count as a number."""
    assert owner_of("\u00b2") == ("\u00b2", None)
    assert owner_of("17") == ("operator", 17)
    assert owner_of("alice") == ("alice", None)


@pytest.mark.parametrize("name", ["operator", "17", "\u00b2", "a/b", ""])
def test_reserved_numeric_or_malformed_account_name_is_refused(name: str, tmp_path: Path) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, 7_000, "default"))
    code, text = run("account", "create", name, "--data", str(deployment.root))

    assert code == 1
    assert "name" in text
    assert list((deployment.root / "keys").iterdir()) == []


def test_unexpected_error_prints_no_traceback_unless_requested(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def fail(**_: object) -> None:
        raise PermissionError(13, "Permission denied", "/root/book")

    monkeypatch.setattr("quorumbook.cluster.cli.app.app.main", fail)
    with pytest.raises(SystemExit) as ended:
        main()
    monkeypatch.setenv("QUORUMBOOK_TRACEBACK", "1")
    with pytest.raises(PermissionError):
        main()

    assert ended.value.code == 1
    assert "Permission denied: '/root/book'" in capsys.readouterr().err


def test_unusable_data_folder_is_named_in_the_error() -> None:
    for place in ("/dev/null", "/proc/book"):
        code, text = run("up", "--detach", "--data", place)

        assert code == 1, text
        assert place in text
        assert isinstance(text, str)


@pytest.mark.integration
def test_up_warns_about_creation_options_for_an_existing_cluster(tmp_path: Path) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, 7_000, "default"))
    for member in deployment.members:  # No node can start, so none is left running.
        (deployment.folder(member.number) / "genesis.bin").write_bytes(b"QBGENES1" + bytes(16))
    (deployment.folder(1) / "log").rmdir()
    result = CliRunner().invoke(
        app, ["up", "--nodes", "5", "--detach", "--data", str(deployment.root)]
    )

    assert "exists, with 3 nodes: --nodes ignored" in result.stderr


def test_replay_checks_its_input_and_reply_files_before_sending(tmp_path: Path) -> None:
    deployment = create_deployment(tmp_path / "cluster", Plan(3, 7_000, "default"))
    data = ("--data", str(deployment.root))
    flow = tmp_path / "flow.csv"
    flow.write_text("t_ms,market,action,ref,side,price,lots\n1,7,place,1,sell,10,5\n")
    nowhere = str(tmp_path / "none" / "replies.bin")
    refused, why = run("replay", str(flow), "--save-replies", nowhere, *data)
    missing, named = run("replay", "/nonexistent", *data)

    assert (refused, missing) == (1, 1)
    assert f"{nowhere} cannot be written" in why
    assert "line 0" not in named


def test_order_options_map_to_time_in_force_expiry_and_flags() -> None:
    options: dict[str, Any] = {"accept_by": None, "reduce_only": True, "cancel_on_pause": True}
    options |= {"market": 1, "buy": "yes", "sell": None, "limit": 4_000, "group": 0}
    options |= {"self_trade": "both"}
    bid = order_of(kind="gtc", lots=1, expires=7, spend=None, **options)
    buy = order_of(kind="fok", lots=0, expires=None, spend=9, **options)

    assert (bid["time_in_force"], bid["expiry_ns"], bid["flags"]) == (TimeInForce.GTD, 7, 3)
    assert (buy["time_in_force"], buy["spend"]) == (TimeInForce.FOK, 9)


def test_agent_budget_changes_only_the_given_options() -> None:
    """A list replaces the allowed set, 0 means all markets, and `never` means no expiry."""
    nothing: dict[str, Any] = {"window": None, "expires": None, "spend": None}
    nothing |= {"types": (), "markets": (), "events": ()}
    lists: dict[str, Any] = {"types": ("gtc", "ioc"), "markets": (3,), "events": (2,)}
    ever: dict[str, Any] = {"expires": 0, "markets": (0,)}

    assert changes_of(**nothing) == {}
    assert changes_of(**nothing | lists) == {"times_in_force": 6, "allowed": (3, (1 << 30) + 2)}
    assert changes_of(**nothing | ever) == {"expiry_ns": Budget().expiry_ns, "allowed": ()}
    ever["markets"] = (0, 1)
    with pytest.raises(click.UsageError):
        changes_of(**nothing | ever)
