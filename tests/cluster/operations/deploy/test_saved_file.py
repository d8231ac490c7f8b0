"""One file says what runs on a machine: `up` writes it, `apply` changes it, `restore` finds it."""

import dataclasses
import json
import re
import shutil
from contextlib import ExitStack
from pathlib import Path

import pytest
from msgspec import structs

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.deploy.saved_file import UNFINISHED, read_saved, save
from quorumbook.cluster.operations.deploy.web import prepare_web
from quorumbook.cluster.runtime.local.deployment import Deployment, Plan, create_deployment
from quorumbook.cluster.runtime.local.settings_files import read_values, write_values
from quorumbook.cluster.runtime.venue.clients import read
from quorumbook.cluster.services.web.settings.settings_file import (
    write_node_addresses,
    write_web_file,
)
from quorumbook.cluster.services.web.settings.web_settings import WebSettings, load_settings
from quorumbook.node.domain.limits import Limit
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

SVG = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"><rect width="1" height="1"/></svg>'


@pytest.fixture
def deployment(tmp_path: Path) -> Deployment:
    return create_deployment(tmp_path / "data", Plan(3, free_base_port(), "dev"))


def one_line(output: str) -> str:
    return " ".join(output.split())


def with_saved(deployment: Deployment, **changes: object) -> WebSettings:
    save(deployment.root, structs.replace(read_saved(deployment.root), **changes))
    return load_settings(prepare_web(deployment).folder / "web.toml")


def test_settings_by_hand_outlive_changes_of_the_file(deployment: Deployment) -> None:
    file = prepare_web(deployment).folder / "web.toml"
    file.write_text(f'proxies = ["10.0.0.0/8"]  # our CDN\nbooks = 7\n{file.read_text()}')
    with_saved(deployment, url="https://first.example", web={"accounts": 9})
    settings = with_saved(deployment, url="https://play.example", web={})

    assert (settings.urls, settings.proxies) == (("https://play.example",), ("10.0.0.0/8",))
    assert (settings.books, settings.accounts) == (7, 20_000)


def test_entry_that_was_added_to_a_generated_list_outlives_its_changes(
    deployment: Deployment,
) -> None:
    file = prepare_web(deployment).folder / "web.toml"
    with_saved(deployment, url="https://first.example")
    own = read_values(file)
    own["urls"].append("https://mirror.example")
    own["proxies"].append("203.0.113.0/24")
    write_values(file, own)

    settings = with_saved(deployment, url="https://play.example")
    assert settings.urls == ("https://play.example", "https://mirror.example")
    assert with_saved(deployment, url="").proxies == ("203.0.113.0/24",)


def test_added_network_does_not_lock_out_a_prometheus_that_moves_to_a_private_address(
    deployment: Deployment,
) -> None:
    file = prepare_web(deployment).folder / "web.toml"
    private, own = load_settings(file).metrics_networks, "203.0.113.0/24"
    generated = [*private, "198.51.100.7/32"]
    write_values(file, read_values(file) | {"metrics_networks": [*generated, own]})

    write_web_file(file, {"metrics_networks": generated}, {})

    assert load_settings(file).metrics_networks == (*private, own)


@pytest.mark.parametrize(
    "layout", ['nodes = ["a:1"]  # ours', 'nodes = [\n  "a:1",\n]', "nodes=['a:1']"]
)
def test_new_members_reach_the_web_process_in_any_layout(
    deployment: Deployment, layout: str
) -> None:
    file = prepare_web(deployment).folder / "web.toml"
    file.write_text(re.sub(r"(?m)^nodes = .*", layout, file.read_text()))
    write_node_addresses(dataclasses.replace(deployment, members_version=1))

    assert load_settings(file).nodes == tuple(str(member.client) for member in deployment.members)


def test_folder_of_the_last_release_keeps_its_programs_and_settings(deployment: Deployment) -> None:
    root = deployment.root
    file = prepare_web(deployment).folder / "web.toml"
    (root / "web-1/generated.json").unlink()
    text = file.read_text().replace(
        "named_outcomes = true", 'urls = ["https://a.example", "https://b.example"]'
    )
    file.write_text(text)
    released = {"programs": ["backup", "payer", "web"], "backups": "/mnt/b", "web_processes": 2}
    (root / "programs.json").write_text(json.dumps(released))
    settings = with_saved(deployment)

    saved = read_saved(root)
    assert (saved.backups, len(saved.hosts.web), bool(saved.hosts.payer)) == ("/mnt/b", 2, True)
    assert (saved.url, saved.profile, saved.named_outcomes) == ("https://a.example", "dev", False)
    assert (len(settings.urls), settings.named_outcomes) == (2, False)


@pytest.mark.parametrize(
    ("text", "mistake"),
    [
        (
            'kind = "trial"\ncurency = "acorns"',
            "line 2, curency: there is no such key here; is it currency?",
        ),
        ('kind = "play"\n[vault]\nchain = "dev"', "line 2, vault: play money has no vault"),
        (
            'kind = "trial"\n[hosts]\nclaimer = "localhost"',
            "line 3, hosts.claimer: it needs a vault",
        ),
        (
            'kind = "play"\n[web]\ncors_origins = ["app.example"]',
            "line 3, web.cors_origins: write each",
        ),
        ('kind = "play"\n[site]\nlogo = "none.png"', "line 3, site.logo: there is no file"),
        ('kind = "play"\n[parlays]\ncash = 5', "line 2, parlays: parlays need [[matches]]"),
        (
            'kind = "real"\n[chain]\npublic_url = "https://me:secret@rpc.example"',
            "line 3, chain.public_url: every visitor gets this address",
        ),
    ],
)
def test_mistake_is_named_with_its_line_and_creates_nothing(
    tmp_path: Path, text: str, mistake: str
) -> None:
    (file := tmp_path / "exchange.toml").write_text(text)
    assert mistake in one_line(Terminal(tmp_path / "new")("up", str(file), code=1))
    assert not (tmp_path / "new").exists()


@pytest.mark.slow
def test_exchange_is_started_changed_and_restored_from_one_file(tmp_path: Path) -> None:
    old, new, file = (
        Terminal(tmp_path / "old"),
        Terminal(tmp_path / "new"),
        tmp_path / "exchange.toml",
    )
    (tmp_path / "logo.svg").write_text(SVG)
    text = (
        f'kind = "play"\ncurrency = "acorns"\nprofile = "dev"\nbase_port = {free_base_port()}\n'
        f'backups = "{tmp_path}/backups"\n[site]\nname = "Acme"\nlogo = "logo.svg"\n'
    )
    file.write_text(f'{text}[hosts]\npayer = "localhost"\n')
    with ExitStack() as ending:
        for terminal in (old, new):
            ending.callback(terminal.invoke, ["down", "--data", str(terminal.data)])
        assert {"payer", "granter", "web-1"} <= old("up", str(file), "--detach")["programs"].keys()
        shutil.copytree(
            old.data,
            safe := tmp_path / "safe",
            # Files that a running exchange replaces could vanish during the copy.
            ignore=shutil.ignore_patterns("*.lmdb*", "journal", "*.lock", "*.new", "*.db-*"),
        )
        wait_until(lambda: any(tmp_path.glob("backups/exchange/*")), 60)
        web = safe / "web-1/web.toml"
        web.write_text(f"books = 7\n{web.read_text()}")

        old("up", str(file), "--detach")
        file.write_text(
            f'{text}[web]\ncors_origins = ["https://app.example"]\n[limits]\nrate_refill = 77\n'
        )
        assert "- hosts.payer = 127.0.0.1" in old("apply", str(file), "--plan")["plan"]
        assert "would undo these settings" in one_line(old("up", str(file), "--detach", code=1))
        old("apply", str(file), "--yes")
        assert "payer" not in old("up", "--detach")["programs"]
        assert (
            read(old.data, lambda client: client.queries.status()).limits[Limit.RATE_REFILL] == 77
        )
        file.write_text(text.replace("dev", "default"))
        assert "line 3, profile: it is permanent" in old("apply", str(file), "--yes", code=1)
        for wrong, mistake in (
            (text.replace("acorns", "nuts"), "line 2, currency: it is permanent"),
            (
                text.replace('"play"\ncurrency = "acorns"', '"trial"'),
                "line 1, kind: it is permanent",
            ),
        ):
            file.write_text(wrong)
            assert mistake in one_line(old("apply", str(file), "--yes", code=1))
        assert "edit a copy" in one_line(old("apply", str(old.data / "exchange.toml"), code=1))
        copy = shutil.copy(old.data / "exchange.toml", tmp_path / "copy.toml")  # Without the logo.
        assert old("apply", str(copy), "--plan")["plan"] == ["The file changes nothing."]
        wait_until(lambda: len(list(tmp_path.glob("backups/exchange/*"))) == 2, 60)
        assert "still runs" in new("restore", "--safe", str(old.data), code=1)
        assert "Stop the old exchange" in new("restore", "--safe", str(safe), code=1)
        old("down")
        assert "has run" in old("restore", "--safe", str(old.data), code=1)

        moved = text.replace("/backups", "/later")
        for wrong, mistake in (
            (text, "line 5, backups: a restored exchange needs a new place"),
            (moved.replace("logo.svg", "none.svg"), "line 8, site.logo: there is no file"),
            (moved.replace("acorns", "nuts"), "line 2, currency: it is permanent"),
        ):
            file.write_text(wrong)
            words = (str(file), "--safe", str(safe), "--from", f"{tmp_path}/x/../backups/")
            (tmp_path / "x").mkdir(exist_ok=True)
            assert mistake in one_line(new("restore", *words, code=1))
            assert not new.data.exists()

        (tmp_path / "logo.svg").unlink()
        (safe / "node-1/node.toml").write_bytes(bytes(100))
        with (safe / "node-2/node.toml").open("a") as settings_file:
            settings_file.write("\n[timing]\nheartbeat_ms = 47\n")
        assert "/restored/" in new("restore", "--safe", str(safe))["backups"]
        assert new.deployment.config(2).timing.heartbeat_ms == 47
        settings = load_settings(new.data / "web-1/web.toml")
        assert (settings.cors_origins, settings.books) == (("https://app.example",), 7)
        assert (settings.site.name, Path(settings.site.logo).read_text()) == ("Acme", SVG)
        assert Path(settings.database).is_relative_to(new.data)
        assert new("status")["kind"]["name"] == "play"
        wait_until(lambda: any(tmp_path.glob("backups/restored/*/*")), 60)
        assert "was restored since" in Terminal(tmp_path / "third")(
            "restore", "--safe", str(safe), code=1
        )


def test_up_does_not_start_a_restore_that_was_interrupted(tmp_path: Path) -> None:
    (tmp_path / UNFINISHED).write_text("")

    assert "half restored" in Terminal(tmp_path)("up", "--detach", code=1)


@pytest.mark.slow
def test_trial_takes_its_file_again_and_a_wrong_markets_file_changes_nothing(
    tmp_path: Path,
) -> None:
    terminal, file = Terminal(tmp_path / "data"), tmp_path / "exchange.toml"
    text = f'kind = "trial"\nprofile = "dev"\nbase_port = {free_base_port()}\n'
    text += 'markets = "markets.csv"\n[hosts]\nweb = ["localhost"]\n'
    file.write_text(text)
    (markets := tmp_path / "markets.csv").write_text("event,market,closes\nRain,Today?,never\n")
    try:
        terminal("up", str(file), "--detach")  # It adds a vault and a recorder to what it saves.
        terminal("up", str(file), "--detach")
        assert terminal("apply", str(file), "--plan")["plan"] == ["The file changes nothing."]

        file.write_text(f'{text}[site]\nname = "Acme"\n')
        markets.write_text(f"{markets.read_text()}Snow,Once?,2020-01-01 00:00 UTC\n")
        assert "has passed" in one_line(terminal("apply", str(file), "--yes", code=1))
        assert not read_saved(terminal.data).site
        markets.write_text(markets.read_text().replace("2020", "2090"))
        assert "would be created: 1" in terminal("apply", str(file), "--plan")["plan"][-1]
        terminal("apply", str(file), "--yes")
        assert len(read(terminal.data, lambda client: client.queries.markets())) == 2

        # With new limits, only the import can tell that a row is wrong.
        file.write_text(f"{text}[limits]\nrate_refill = 77\n")
        markets.write_text(f"{markets.read_text()}Hail,Ever?,2020-01-01 00:00 UTC\n")
        refusal = one_line(terminal("apply", str(file), "--yes", code=1))
        assert re.search("has passed.*This part is applied.*limits.rate_refill = 77", refusal)
    finally:
        terminal.invoke(["down", "--data", str(terminal.data)])


@pytest.mark.slow
def test_restore_keeps_later_revocations_and_asks_before_all_api_keys_end(tmp_path: Path) -> None:
    old, new, store = Terminal(tmp_path / "old"), Terminal(tmp_path / "new"), tmp_path / "backups"
    options = ("--profile", "dev", "--base-port", str(free_base_port()), "--play", "acorns")
    with ExitStack() as ending:
        for terminal in (old, new):
            ending.callback(terminal.invoke, ["down", "--data", str(terminal.data)])
        old("up", *options, "--detach")
        account = str(old("account", "create", "alice")["account"])
        stolen, kept = (old("web", "key", account)["id"] for _ in range(2))
        old("backup", "key")
        old("backup", "run", "1", str(store), "--once")
        old("web", "revoke", stolen)
        old("down")
        words = ("restore", "--safe", str(old.data), "--from", str(store))

        away = (key := old.data / "web/server.key").rename(tmp_path / "server.key")
        assert "ALL API KEYS WOULD END" in one_line(new(*words, code=1))
        assert not new.data.exists()
        away.rename(key)
        new(*words)

        assert new("web", "revoke", stolen)["keys"] == 0
        assert new("web", "revoke", kept)["keys"] == 1
