"""A quorum changes the public file, and replaces machines without the first operator."""

import time
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from pathlib import Path

import pytest
from click.testing import CliRunner
from msgspec.structs import astuple, replace
from nacl.signing import SigningKey

from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.launch.applying import machines_behind
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.joining import Options, join
from quorumbook.cluster.operations.launch.leading import launch
from quorumbook.cluster.operations.launch.machine_keys import write_machine_safe
from quorumbook.cluster.operations.launch.messages import public_of
from quorumbook.cluster.operations.launch.operator_folder import own_files
from quorumbook.cluster.operations.launch.reconciling import drift
from quorumbook.cluster.operations.launch.review import check_proposal
from quorumbook.cluster.operations.launch.signed_settings import (
    BYTES_MAX,
    SignedSettings,
    parse_signed,
)
from quorumbook.cluster.operations.launch.upkeep import delivery
from quorumbook.cluster.operations.launch.upkeep.delivery import SettingsBucket
from quorumbook.cluster.operations.launch.upkeep.reporter import Reporter, read_status
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.operations.reconcile.steps import lines_of
from quorumbook.cluster.operations.releases.quorum import stored_quorum
from quorumbook.cluster.operations.releases.signing import Statement
from quorumbook.cluster.runtime.local.deployment import open_deployment
from quorumbook.cluster.runtime.local.status import poll_status
from quorumbook.cluster.runtime.output.failure import DeploymentError, VotesMissingError
from quorumbook.cluster.runtime.venue import clients
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.terms import Role
from tests.cluster.operations.launch.changes import (
    BLOCKING,
    agree,
    changed,
    lose,
    sign,
    start_reporters,
    sync,
    web_file,
    web_settings,
)
from tests.cluster.operations.launch.founders import HOSTS, NODES, WEBS, Founders
from tests.support.settlement.development_chain import Development
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
WEB = WEBS[1]
"""It has no key of the bucket."""


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory, chain: Development) -> Iterator[Founders]:
    """Return the founders of a protected exchange."""
    with ExitStack() as ending:
        founders = Founders(tmp_path_factory.mktemp("applying"), chain, ending)
        founders.run_until("to find a leader")
        founders.start_nodes()
        # Ben's vote on the late limit must not depend on Cleo, who is away for a while.
        founders.run_until("to check the exchange", (*HOSTS, "ben"))
        wait_until(lambda: founders.step("ana", "ben") == "the programs to start")
        assert clients.read(founders.folder / "ben", lambda one: one.queries.votes()) == []
        for _ in range(2):
            assert "a second vote on the late limit" in founders.step("cleo")
        founders.run_until("to start")
        founders.kill(*founders.commands)
        start_reporters(founders, ending)
        yield founders


def rate_in_log(founders: Founders) -> int:
    """Return the limit `rate_refill` that the nodes use."""
    status = clients.read(
        founders.folder / "ben", lambda one: one.queries.status(linearizable=True)
    )
    return status.limits[Limit.RATE_REFILL]


def bucket_of(founders: Founders) -> SettingsBucket:
    """Return the place of the signed settings."""
    own = own_files(founders.folder / "ana")
    return SettingsBucket(own.file.backups, own.cluster_id, {})


def test_change_reaches_every_machine_and_the_log(running: Founders) -> None:
    (running.folder / "list.csv").write_text("192.0.2.0/24\n", "utf-16")
    tables = f'{BLOCKING}block_list = "list.csv"\n[limits]\nrate_refill = 77'
    version = agree(running, changed(running, tables, "late_limit = 50"))
    for line in ("+ access.blocked_countries: US", "+192.0.2.0/24", "+ late_limit: 50 USDC a day"):
        assert f"| {line}\n" in running.screens["cleo"]
    assert len(machines_behind(read_exchange(running.file), version)) == len(HOSTS)
    assert sync(running) == sync(running) == []
    assert machines_behind(read_exchange(running.file), version) == []
    access = web_settings(running, WEB).access
    assert access.blocked_countries == ("US",)
    assert Path(access.block_list).read_text("utf-16") == "192.0.2.0/24\n"
    assert running.machines[WEB].restarted == ["quorumbook-web@2"]
    data = running.folder / "ben"
    assert clients.read(data, lambda one: one.queries.status()).limits[Limit.RATE_REFILL] == 77
    assert clients.read(data, lambda one: one.queries.votes()) == []

    agree(running, changed(running, ""))
    assert sync(running) == []
    assert web_settings(running, WEB).access.blocked_countries == ()


def test_change_waits_if_the_votes_on_its_limits_have_ended(running: Founders) -> None:
    with pytest.raises(VotesMissingError):
        sign(running, "ana", changed(running, "[limits]\nrate_refill = 78", "late_limit = 7"))
    Terminal(running.folder / "ana")("votes", "withdraw")
    with pytest.raises(VotesMissingError, match="have expired"):
        sign(running, "cleo")
    (proposed,) = running.folder.glob("bucket/settings/*/proposed.json")
    assert public_of(running.keys["cleo"]) not in parse_signed(proposed.read_bytes()).signatures
    with pytest.raises(VotesMissingError, match="1 more"):
        sign(running, "ana")
    assert rate_in_log(running) != 78
    sign(running, "cleo")
    assert own_files(running.folder / "cleo").file.limits["rate_refill"] == 78
    assert rate_in_log(running) == 78
    assert clients.read(running.folder / "ben", lambda one: one.queries.votes()) == []


def set_by_hand(founders: Founders, *words: str) -> None:
    """Let two operators vote for something beside the file."""
    Terminal(founders.folder / "ana")(*words, code=3)
    Terminal(founders.folder / "ben")(*words)


def run_apply(founders: Founders, name: str, *words: str, answers: str = "") -> tuple[int, str]:
    """Return the exit code and the screen of an operator's command."""
    command = ["apply", *words, "--no-wait", "--data", str(founders.folder / name)]
    result = CliRunner().invoke(app, command, input=answers)
    return result.exit_code, " ".join(result.output.split())


def test_limits_that_were_set_by_hand_need_a_quorum_and_consent(running: Founders) -> None:
    file = changed(running, "[limits]\nrate_refill = 70", "late_limit = 40")
    agree(running, file)
    assert sync(running) == []
    assert run_apply(running, "ana")[0] == run_apply(running, "ben")[0] == 0
    set_by_hand(running, "config", "limit", "rate_refill", "20")
    set_by_hand(running, "config", "late-limit", "900")
    Terminal(running.folder / "ana")("pause", "cancel-only")

    plan = run_apply(running, "ana", str(file), "--plan")[1]
    assert "rate_refill is 20 in the log, and 70 in the file" in plan
    assert "late_limit is 900.000000 in the log, and becomes 40.000000" in plan
    assert "stays: the exchange is paused" in plan
    assert "rate_refill is 20" in " ".join(lines_of(drift(running.folder / "ben")))

    code, screen = run_apply(running, "ana", str(file), "--yes")
    assert (code, "your votes on late_limit are counted" in screen) == (3, True)
    code, screen = run_apply(running, "ben", answers="n\ny\n")
    assert (code, "all else is applied. rate_refill is 20" in screen) == (3, True)

    # A signature on another value does not loosen it either.
    agree(running, file := changed(running, "[limits]\nrate_refill = 80", "late_limit = 40"))
    assert rate_in_log(running) == 20
    assert run_apply(running, "ana", "--undo", "rate_refill")[0] == 3
    assert rate_in_log(running) == 20
    code, screen = run_apply(running, "cleo", str(file), "--yes", "--undo", "rate_refill")
    assert (code, "stays: the exchange is paused" in screen, rate_in_log(running)) == (0, True, 80)
    set_by_hand(running, "pause", "none")


def test_what_an_operator_cannot_see_is_unknown(running: Founders) -> None:
    agree(running, changed(running, "[limits]\nrate_refill = 71"))
    assert sync(running) == []

    # Ben's folder has older limits than the log, and he must not vote for those.
    assert lines_of(drift(running.folder / "ben"))[0].startswith("unknown: whether the limits")
    (running.machines[WEB].reported / "status.json").unlink()
    (line,) = lines_of(drift(running.folder / "cleo"))
    assert line.startswith(f"unknown: the programs and settings of {WEB}")
    assert sync(running) == []
    sign(running, "ben")


def test_deleted_proposal_can_be_cancelled(running: Founders) -> None:
    with pytest.raises(VotesMissingError):
        sign(running, "ana", changed(running, '[site]\nname = "Regretted"'))
    (proposed,) = running.folder.glob("bucket/settings/*/proposed.json")
    completed = parse_signed(proposed.read_bytes()).with_signature(running.keys["ben"])
    proposed.unlink()
    Terminal(running.folder / "ana")("votes", "withdraw")
    Terminal(running.folder / "ana")("apply", "--cancel", "--yes", code=3)
    words = ["apply", "--no-wait", "--data", str(running.folder / "cleo")]
    screen = CliRunner().invoke(app, words, input="y\n").output
    assert "No setting changes" in screen
    assert "run `quorumbook safe write`" in screen
    bucket_of(running).publish(completed)
    assert sync(running) == []
    assert web_settings(running, WEB).site.name != "Regretted"


def test_junk_in_the_bucket_hides_no_change(running: Founders) -> None:
    version = agree(running, changed(running, '[site]\nname = "Behind junk"'))
    (folder,) = running.folder.glob("bucket/settings/*/applied")
    junk = [folder / f"{start + n}.json" for start in (version, 9 * 10**18) for n in range(1, 30)]
    for file in junk:
        file.write_bytes(b"{}")
    junk[0].write_bytes(bytes(BYTES_MAX + 1))
    assert sign(running, "ben") == version
    assert sync(running, WEBS[0]) == ["settings"]
    assert web_settings(running, WEBS[0]).site.name == "Behind junk"
    assert sync(running, NODES[0]) == ["settings"]
    with pytest.MonkeyPatch.context() as patch:  # As if the junk had used up the time.
        patch.setattr(delivery, "_SEARCH_SECONDS", 0)
        assert sync(running, NODES[1]) == ["settings"]
        assert read_status(running.machines[NODES[1]].reported).version == version
        with pytest.raises(RefusedError, match="full of junk"):
            sign(running, "ben")
    for file in junk:
        file.unlink()


def test_keys_machines_and_the_vault_cannot_be_changed(running: Founders) -> None:
    file, other = running.folder / "changed.toml", public_of(SigningKey.generate())
    for old, new, name in (
        (public_of(running.keys["ben"]), other, "operators.ben"),
        (NODES[0], "127.0.0.14", "hosts.nodes"),
        ("providers = 1", "providers = 1\nthreshold = 3", "vault.threshold"),
        ("providers = 1", 'providers = 2\ndeposits = "fast"', "vault.deposits"),
    ):
        file.write_text(running.file.read_text().replace(old, new))
        with pytest.raises(
            DeploymentError, match=rf"line \d+, {name}: signed settings cannot change"
        ):
            sign(running, "ana", file)


def test_outdated_copy_undoes_no_change_unnoticed(running: Founders) -> None:
    listed, tables = running.folder / "list.csv", f'{BLOCKING}block_list = "list.csv"\n'
    listed.write_text("198.51.100.1\n")
    agree(running, changed(running, tables))
    sign(running, "ben")
    listed.write_text("198.51.100.1\n198.51.100.2\n")
    running.screens["cleo"] = ""
    agree(running, changed(running, tables.replace('"US"', '"US", "NZ"')))
    assert "UNDOES" not in running.screens["cleo"]

    listed.write_text("198.51.100.1\n198.51.100.3\n")
    copy = changed(running, tables.replace('"US"', '"US", "PE"'))
    change = "the change of access.block_list, access.blocked_countries"
    with pytest.raises(RefusedError, match=f"outdated: it would undo {change}"):
        sign(running, "ben", copy)
    with pytest.raises(VotesMissingError):  # His folder has the change now, but his copy does not.
        sign(running, "ben", copy)
    sign(running, "cleo")
    assert all(f"UNDOES {change}" in running.screens[name] for name in ("ben", "cleo"))
    sign(running, "ana")
    agree(running, changed(running, ""))
    sign(running, "ben")


def test_machine_refuses_older_files_and_those_without_a_quorum(running: Founders) -> None:
    agree(running, changed(running, '[site]\nname = "Older"'))
    older = own_files(running.folder / "cleo").applied
    assert older is not None
    version, host = agree(running, changed(running, BLOCKING)), WEBS[0]
    assert sync(running) == []
    statement, keys = replace(older.statement, signed_ns=version + 1), [*running.keys.values()]

    def signed(by: list[SigningKey], **changes: object) -> SignedSettings:
        found = SignedSettings(replace(statement, **changes), older.settings)
        for key in by:
            found = found.with_signature(key)
        return found

    release = Statement(*astuple(statement)).message
    of_release = {public_of(key): key.sign(release).signature for key in keys}
    file = next(running.folder.glob("bucket/settings/*/applied")) / f"{version + 1}.json"
    for reason, content in {
        "is older than the settings in use": older.content,
        "this one is signed by ana\n": signed([keys[0], SigningKey.generate()]).content,
        "signed by none of them": replace(signed([]), signatures=of_release).content,
        "changed after they were signed": signed(keys).content.replace(b"Older", b"Other"),
        "for another exchange": signed(keys, cluster_id="00" * 16).content,
        "in the future": signed(keys, signed_ns=time.time_ns() + 10**13).content,
        "are damaged": b"{",
    }.items():
        file.write_bytes(content)
        assert sync(running, host) == ["settings"]
        assert reason in running.screens.pop(host)
        assert web_settings(running, host).access.blocked_countries == ("US",)
    assert "fails at: settings" in Reporter(running.machines[host].reported).trouble()
    file.write_bytes(signed(keys[:1]).content)
    assert sign(running, "ben") == version, "one signature in the bucket must block nobody"
    file.unlink()
    assert sync(running, host) == []


def test_leader_cannot_undo_a_change_while_replacing_a_machine(running: Founders) -> None:
    version = agree(running, changed(running, '[site]\nname = "In use"'))
    own = own_files(running.folder / "cleo")
    assert own.applied is not None
    launched = own.agreement.proposal
    statement = replace(
        own.applied.statement, release=launched.settings.hash, signed_ns=version + 1
    )
    alone = SignedSettings(statement, launched.settings).with_signature(running.keys["ana"])
    for applied, reason in (
        (None, "lacks the last change"),
        (alone, "2 operators must sign"),
        (replace(own.applied, signatures={}), "lacks signatures"),
    ):
        proposal = replace(launched, replaced=WEB, applied=applied)
        with pytest.raises(RefusedError, match=reason):
            check_proposal(replace(own.agreement, proposal=proposal), own)


def test_interrupted_sync_is_repeated(running: Founders) -> None:
    def fail(*_: object, **__: object) -> None:
        raise DeploymentError("systemctl has failed")

    version = agree(running, changed(running, '[site]\nname = "Interrupted"'))
    machine = running.machines[WEBS[0]]
    machine.restarted.clear()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(machine, "restart", fail)
        assert sync(running, WEBS[0]) == ["settings"]
    assert read_status(machine.reported).version < version
    assert sync(running, WEBS[0]) == []
    assert machine.restarted == ["quorumbook-web@1"]


def test_replaced_web_machine_keeps_applied_settings_and_names_local_ones(
    running: Founders,
) -> None:
    file = web_file(running, WEB)
    file.write_text(f"books = 5\n{file.read_text()}")
    (running.machines[WEB].settings / "tracing.env").write_text("OTEL_TRACES_SAMPLER_ARG=1\n")
    agree(running, changed(running, f'{BLOCKING}[chain]\nexplorer = "https://scan.example"'))
    assert sync(running) == []
    assert web_settings(running, WEB).books == 5
    write_machine_safe(running.machines[WEB], running.person(WEB))
    lose(running, WEB)
    running.run_until("to start", (WEB, "cleo"))
    assert running.step(WEB, "ben", "cleo") == ""
    assert web_settings(running, WEB).access.blocked_countries == ("US",)
    assert "https://scan.example" in web_file(running, WEB).read_text()
    warning, tracing = (
        one for one in running.screens[WEB].splitlines() if "NOT carried over" in one
    )
    assert "/var/lib/quorumbook/web-2/web.toml: books. " in warning
    assert "/etc/quorumbook/tracing.env: OTEL_TRACES_SAMPLER_ARG. " in tracing

    # Ana was away, and approves only after she has signed a later change.
    version = agree(running, changed(running, '[site]\nname = "Later"'))
    assert sign(running, "ana") == version
    assert next(launch(running.file, running.operator("ben"), replace=WEB), "") == ""
    assert f"ana: {running.invitation('ana')}" in running.screens["ben"]
    assert next(approve(running.invitation("ana"), running.operator("ana")), "") == ""
    own = own_files(running.folder / "ana")
    assert (own.agreement.proposal.replaced, own.file.site["name"]) == (WEB, "Later")


def test_others_replace_a_node_with_the_secrets_in_its_safe(running: Founders) -> None:
    host, machine, data = NODES[1], running.machines[NODES[1]], running.folder / "ben"
    backup_key = (machine.data / "backup.key").read_bytes()
    running.nodes[host].kill()
    wait_until(
        lambda: any(
            one and one.role == "leader" for one in poll_status(open_deployment(data)).values()
        )
    )
    lose(running, host)
    options = Options(allows_new_keys=True)
    with pytest.raises(RefusedError, match=r"the node's certificates.*Give --safe"):
        next(join(running.invitation(host), machine, running.person(host), options))
    running.run_until("to start", (host, "cleo"))
    running.start_nodes([host])
    wait_until(
        lambda: all(
            one and not one.recovering for one in poll_status(open_deployment(data)).values()
        )
    )
    running.kill(*running.commands)
    assert (machine.data / "backup.key").read_bytes() == backup_key
    assert [one.name for one in data.glob("authority/*")] == ["authorities.pem"]


def test_raised_quorum_is_stored_and_counts_for_changes_and_new_machines(running: Founders) -> None:
    missed = agree(
        running, changed(running, '[site]\nname = "Ben has missed this"', "late_limit = 9")
    )
    assert sync(running) == []
    fourth = bytes(SigningKey.generate().verify_key)
    for name in ("ana", "ben"):
        with suppress(VotesMissingError):
            clients.trade(
                running.folder / name, lambda one: one.admin.grant_key(Role.OPERATOR, fourth)
            )
    for name in running.keys:
        with suppress(VotesMissingError):
            clients.trade(running.folder / name, lambda one: one.admin.protect(3))
    wait_until(
        lambda: not sync(running, WEB) and stored_quorum(running.machines[WEB].settings).size == 3
    )
    next(running.folder.glob(f"bucket/settings/*/applied/{missed}.json")).unlink()  # Nodes have it.
    file = changed(running, '[site]\nname = "Three"')
    with pytest.raises(RefusedError, match="too few of today's operators"):
        sign(running, "ben", file)
    assert sign(running, "ben") == missed
    assert "your votes on late_limit are waiting" in running.screens["ben"]
    assert len(clients.read(running.folder / "ben", lambda one: one.queries.votes())) == 1
    for name, missing in (("ana", 2), ("ana", 2), ("ben", 1)):
        with pytest.raises(VotesMissingError, match=f"{missing} more"):
            sign(running, name, file)
    sign(running, "cleo", file)
    assert sync(running) == []
    assert web_settings(running, WEB).site.name == "Three"
    lose(running, WEB)
    running.run_until("ana to run `quorumbook approve`", (WEB, "cleo"))
    assert running.step(WEB) == "the operators to approve"
    running.kill(*running.commands)
