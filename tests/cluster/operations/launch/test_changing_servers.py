"""Servers and programs are added, moved and removed while the nodes run."""

import shutil
from contextlib import ExitStack

import pytest
from click.testing import CliRunner

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.leading import Request, plan_of
from quorumbook.cluster.operations.launch.operator_folder import own_files
from quorumbook.cluster.operations.launch.safes import files_in
from quorumbook.cluster.operations.launch.voting import active_keys
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.node.domain.terms import Role
from tests.cluster.operations.launch import changes, changing
from tests.cluster.operations.launch.changing import (
    ADMINISTRATORS,
    CHANGE,
    NEW_NODE,
    NEW_SERVER,
    agreement_of,
)
from tests.cluster.operations.launch.founders import NODES, WEBS, FolderMachine, Founders
from tests.support.terminal import Terminal

pytestmark = [pytest.mark.integration, pytest.mark.slow]
FIRST, SECOND = WEBS


def web_keys(founders: Founders, host: str) -> set[bytes]:
    return {*files_in(founders.machines[host].data, "web*/*.key").values()}


def with_maker(founders: Founders) -> None:
    """Give the launch a maker on the second web server."""
    (founders.folder / "markets.csv").write_text("event,market,liquidity\nFinal,Home wins,10\n")
    text = founders.file.read_text()
    founders.file.write_text(f'markets = "markets.csv"\n{text}maker = "{SECOND}"\n')


def test_web_servers_the_maker_and_the_domain_change(founders: Founders) -> None:
    with_maker(founders)
    with ExitStack() as ending:
        changes.launched(founders, ending)
        first, keys = agreement_of(founders, "ben"), web_keys(founders, FIRST)
        local = changes.web_file(founders, FIRST)
        local.write_text(f'metrics_networks = ["192.0.2.0/24"]\n{local.read_text()}')

        hosts = changing.change(founders, changing.edited(founders, {"web": (*WEBS, NEW_SERVER)}))
        assert hosts == [FIRST, NEW_SERVER]
        assert web_keys(founders, NEW_SERVER) == keys
        assert changes.sync(founders, *NODES, SECOND) == []
        for host in (NODES[2], SECOND):  # They have no key of the bucket, and took no part.
            assert (
                NEW_SERVER
                in read_exchange(founders.machines[host].settings / "exchange.toml").hosts.web
            )

        second, new = founders.machines[SECOND], founders.machines[NEW_SERVER]
        local = changes.web_file(founders, NEW_SERVER)  # It is about to get another number.
        local.write_text(f'metrics_networks = ["192.0.2.0/24"]\n{local.read_text()}')
        wallet = files_in(second.data, "maker/wallet.key")
        file = changing.edited(founders, {"web": (FIRST, NEW_SERVER), "maker": NEW_SERVER})
        hosts = changing.propose(founders, file)
        founders.run_until("to go on", [*hosts, "cleo"])
        founders.step(*hosts)
        assert second.stopped == ["quorumbook-maker"]  # Its web process serves until the end.
        assert "quorumbook-maker" not in new.started
        changing.finish(founders, [*hosts, "cleo"])
        assert "hands these keys to other servers: maker-wallet" in founders.screens[SECOND]
        assert files_in(new.data, "maker/wallet.key") == wallet != {}
        assert {"quorumbook-web@2", "quorumbook-sync.timer"} <= {*second.stopped}
        assert (new.stopped, new.units) == (
            ["quorumbook-web@3"],
            ["quorumbook-web@2", "quorumbook-maker"],
        )
        assert web_keys(founders, NEW_SERVER) == keys

        renumbered = changes.web_settings(founders, NEW_SERVER)
        assert renumbered.metrics_networks == ("192.0.2.0/24",)
        assert renumbered.listen.endswith(f":{first.proposal.file.base_port + 101}")
        text = changing.plan(
            founders, changing.edited(founders), CHANGE._replace(exposed=(SECOND,))
        )
        assert all(one in text for one in ("new key maker-wallet", "ALL API KEYS", "wallets: "))

        hosts = changing.change(founders, changing.edited(founders, url="https://new.example"))
        assert hosts == sorted([*NODES, FIRST, NEW_SERVER])
        settings = changes.web_settings(founders, FIRST)
        assert (settings.urls, settings.metrics_networks) == (
            ("https://new.example",),
            ("192.0.2.0/24",),
        )
        assert new.variables("maker.env")["QUORUMBOOK_URL"] == "https://new.example"
        assert not any("node" in unit for unit in founders.machines[NODES[0]].restarted)

        founders.commands.pop("ana", None)
        changing.finish(founders, ["ana"])  # She has missed all three changes.
        assert agreement_of(founders, "ana") == agreement_of(founders, "ben")
        assert agreement_of(founders, "ana").keys == first.keys
        blocking = changing.edited(founders, access={"block_list": "list.txt"})
        (founders.folder / "list.txt").write_text(f"0x{'ab' * 20}\n")
        changes.agree(founders, blocking)
        assert changes.sync(founders, *hosts) == []

        changing.change(founders, changing.edited(founders, {"maker": ""}, markets=""))
        assert new.units == ["quorumbook-web@2"]
        assert files_in(new.data, "maker/wallet.key") == wallet  # It may still hold money.
        assert not (founders.machines[FIRST].data / "web/maker.address").exists()


def test_keys_of_an_exposed_server_are_replaced_although_another_is_lost_meanwhile(
    founders: Founders,
) -> None:
    with_maker(founders)
    with ExitStack() as ending:
        changes.launched(founders, ending)
        first, keys = agreement_of(founders, "ben"), web_keys(founders, FIRST)
        file = changing.edited(founders)
        hosts = changing.propose(founders, file, CHANGE._replace(exposed=(FIRST,)))
        founders.run_until("to install", [*hosts, "cleo"])
        founders.step("cleo", *NODES, FIRST)
        shutil.rmtree(founders.machines[SECOND].root)

        hosts = changing.propose(founders, file, Request(replace=SECOND, anew=True))
        with pytest.raises(RefusedError, match="takes over these keys: maker-wallet"):
            changing.join_with(founders, SECOND)
        changing.join_with(founders, SECOND, SECOND)
        founders.run_until("a confirmed backup", [*hosts, "cleo"])
        changing.run_backups(founders, NODES[:1], ending)
        changing.finish(founders, [*hosts, "cleo"])

        assert "It finishes the last change" in founders.screens["cleo"]
        assert web_keys(founders, FIRST) == web_keys(founders, SECOND)
        assert not web_keys(founders, FIRST) & keys
        now, active = agreement_of(founders, "cleo").keys, active_keys(founders.folder / "cleo")
        for name, role in (("web", Role.BROKER), ("history", Role.READER)):
            assert (
                [key for key in active if active[key] is role] == [now[name]] != [first.keys[name]]
            )
        assert now["maker-wallet"] == first.keys["maker-wallet"]


def test_operator_who_was_away_catches_up_after_new_secrets_and_a_replacement(
    founders: Founders,
) -> None:
    with ExitStack() as ending:
        changes.launched(founders, ending)
        hosts = changing.propose(
            founders, changing.edited(founders), CHANGE._replace(new_secrets=True)
        )
        founders.run_until("a confirmed backup", [*hosts, "cleo"])
        changing.run_backups(founders, NODES[:1], ending)
        changing.finish(founders, [*hosts, "cleo"])
        shutil.rmtree(founders.machines[SECOND].root)
        changing.propose(founders, changing.edited(founders), Request(replace=SECOND))
        changing.join_with(founders, SECOND, SECOND)
        changing.finish(founders, [SECOND, "cleo"])

        ana, cleo = founders.folder / "ana", founders.folder / "cleo"
        changing.propose(founders, changing.edited(founders), Request(changes=True))
        assert "away can still approve:\nana: " in founders.screens["ben"]
        founders.commands["ana"] = approve(founders.invitation("ana"), founders.operator("ana"))
        changing.finish(founders, ["ana"])
        for name in ("agreement.json", "authority/authorities.pem", "backup.key"):
            assert own_files(ana).read(name) == own_files(cleo).read(name)
        assert active_keys(ana) == active_keys(cleo)


def test_node_moves_with_its_signer_and_backups(founders: Founders) -> None:
    with ExitStack() as ending:
        changes.launched(founders, ending)
        changing.change(founders, changing.edited(founders, administrators=ADMINISTRATORS))
        file = changing.edited(founders, {"claimer": SECOND})
        with pytest.raises(RefusedError, match="your folder lacks the change of"):
            plan_of(file, founders.operator("ana"), CHANGE)
        founders.commands["ana"] = approve(founders.invitation("ana"), founders.operator("ana"))
        changing.finish(founders, ["ana"])  # She was away.
        founders.leader, first = "ana", agreement_of(founders, "ana")
        people = ADMINISTRATORS | {"ben": (NEW_NODE,)}
        file = changing.edited(
            founders, {"nodes": (NODES[0], NEW_NODE, NODES[2])}, administrators=people
        )
        hosts = changing.propose(founders, file)
        with pytest.raises(RefusedError, match=r"takes over these keys: .*signer"):
            changing.join_with(founders, NEW_NODE)
        changing.join_with(founders, NEW_NODE, NODES[1])
        founders.run_until("to catch up", [*hosts, "cleo"])
        founders.start_nodes([NEW_NODE])
        changing.finish(founders, [*hosts, "cleo"])

        agreement, new = agreement_of(founders, "cleo"), founders.machines[NEW_NODE]
        assert agreement.signers[NEW_NODE] == first.signers[NODES[1]]
        assert agreement.proposal.authorities == first.proposal.authorities
        assert {"quorumbook-settler@4", "quorumbook-signer", "quorumbook-backup@4"} <= {
            *new.started
        }
        assert "quorumbook-signer" in founders.machines[NODES[1]].stopped
        assert open_deployment(founders.machines[FIRST].data).voters == [1, 3, 4]
        replicas = [
            key
            for key, role in active_keys(founders.folder / "cleo").items()
            if role is Role.REPLICA
        ]
        assert {*replicas} == {agreement.keys[f"settler-{number}"] for number in (1, 3, 4)}


def test_node_that_was_moved_by_hand_joins_when_a_web_server_is_replaced(
    founders: Founders,
) -> None:
    with ExitStack() as ending:
        changes.launched(founders, ending)
        ana, old = Terminal(founders.folder / "ana"), founders.machines[NODES[2]]
        first, new = agreement_of(founders, "ana"), FolderMachine(founders.folder / NEW_NODE)
        founders.machines[NEW_NODE] = new
        ana("members", "replace", "3", NEW_NODE)
        files = ana.invoke(["members", "export", "4", "--data", str(ana.data)]).stdout
        for folder in (new.data, new.settings):
            folder.mkdir(parents=True)
        assert (
            not CliRunner()
            .invoke(app, ["members", "install", "--data", str(new.data)], files)
            .exit_code
        )
        founders.start_nodes([NEW_NODE])
        ana("members", "wait")
        for name in ("settler-3", "keys", "../quorumbook-signer"):
            shutil.copytree(old.data / name, new.data / name)
        settler = new.data / "settler-3/settler.toml"
        settler.write_text(settler.read_text().replace("node-3", "node-4"))

        shutil.rmtree(founders.machines[SECOND].root)
        lost = Request(replace=SECOND, anew=True)
        with pytest.raises(RefusedError, match=f"changed by hand.*{NEW_NODE}"):
            changing.propose(founders, changing.edited(founders), lost)
        file = changing.edited(founders, {"nodes": (*NODES[:2], NEW_NODE)})
        hosts = changing.propose(founders, file, lost)
        changing.finish(founders, [*hosts, "cleo"])

        agreement = agreement_of(founders, "cleo")
        assert agreement.signers[NEW_NODE] == first.signers[NODES[2]]
        assert agreement.keys["settler-4"] == first.keys["settler-3"]
        assert "quorumbook-settler@3" in new.stopped
        assert {"quorumbook-settler@4", "quorumbook-sync.timer"} <= {*new.started}
        assert web_keys(founders, SECOND) == web_keys(founders, FIRST)
        assert list(founders.folder.glob(f"{NEW_NODE}-*.safe"))
        changes.sync(founders, NODES[0])  # It passes the settings on.
        assert changes.sync(founders, NEW_NODE) == []
