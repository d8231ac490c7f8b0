"""What a change plans and refuses. No test here gets as far as an approval."""

from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import pytest
from msgspec.structs import replace

from quorumbook.cluster.operations.launch import messages
from quorumbook.cluster.operations.launch.changes import rotating
from quorumbook.cluster.operations.launch.changes.checks import check_new_keys
from quorumbook.cluster.operations.launch.changes.members import check_members
from quorumbook.cluster.operations.launch.comparing import (
    ChangeServers,
    SignSettings,
    read_wanted,
    steps_to,
)
from quorumbook.cluster.operations.launch.joining import Options, join
from quorumbook.cluster.operations.launch.leading import Request
from quorumbook.cluster.operations.launch.messages import MachineKeys
from quorumbook.cluster.operations.launch.observing import observe
from quorumbook.cluster.operations.launch.operator_folder import own_files
from quorumbook.cluster.operations.launch.review import check_proposal
from quorumbook.cluster.operations.launch.safes import files_in, unsealed_files_in
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.runtime.output.failure import DeploymentError
from tests.cluster.operations.launch import changes, changing
from tests.cluster.operations.launch.changing import ADMINISTRATORS, CHANGE, NEW_NODE, NEW_SERVER
from tests.cluster.operations.launch.founders import NODES, WEBS, Founders
from tests.support.settlement.development_chain import Development
from tests.support.terminal import Terminal

pytestmark = [pytest.mark.integration, pytest.mark.slow]
MOVED = {"nodes": (NEW_NODE, *NODES[1:])}
SAME_PEOPLE = ADMINISTRATORS | {"ana": (NEW_NODE,)}


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory, chain: Development) -> Iterator[Founders]:
    with ExitStack() as ending:
        yield changes.launched(Founders(tmp_path_factory.mktemp("plans"), chain, ending), ending)


@pytest.mark.parametrize(
    ("hosts", "keys", "reason"),
    [
        ({}, {}, "changes nothing"),
        ({}, {"base_port": 9_900}, "cannot change base_port"),
        (MOVED, {}, "must say who is root on"),
        (MOVED, {"administrators": SAME_PEOPLE}, "new node needs a certificate"),
        (
            MOVED,
            {"administrators": {"ben": (NEW_NODE, NODES[1]), "cleo": (NODES[2],)}},
            "must not have two nodes",
        ),
        ({"nodes": (NEW_NODE, NEW_SERVER, NODES[2])}, {}, "no majority"),
        ({"nodes": NODES[::-1]}, {}, "so keep it"),
        ({"web": (*WEBS, NODES[0])}, {}, "faces the internet"),
        ({"database": NEW_SERVER}, {}, "add the new server as a standby"),
        ({"standby": WEBS[1]}, {}, "needs an empty server"),
        ({}, {"administrators": {"ben": ("127.0.0.99",)}}, "does not have 127.0.0.99"),
    ],
)
def test_unsafe_file_is_refused(
    running: Founders, hosts: dict[str, Any], keys: dict[str, Any], reason: str
) -> None:
    with pytest.raises(DeploymentError, match=reason):
        changing.plan(running, changing.edited(running, hosts, **keys))


def test_plan_without_a_quorum_or_with_a_known_signer_is_refused(running: Founders) -> None:
    new = {name: changing.new_operator(running, name) for name in ("dan", "eve")}
    alone = new | {"ben": changing.current(running).operators["ben"]}
    with pytest.raises(RefusedError, match="leaves no quorum"):
        changing.plan(running, changing.edited(running, operators=alone))
    for host, reason in ((NODES[1], "somebody else knows"), (NEW_SERVER, "has no machine")):
        with pytest.raises(RefusedError, match=reason):
            changing.plan(running, changing.without_ana(running), CHANGE._replace(exposed=(host,)))
    five, vault = (
        (*NODES, NEW_NODE, NEW_SERVER),
        replace(changing.current(running).vault, threshold=3),
    )
    with pytest.raises(RefusedError, match="Only a restore changes their number"):
        changing.plan(running, changing.edited(running, {"nodes": five}, vault=vault))
    data = running.folder / "ben"
    assert "edit a copy" in Terminal(data)("apply", str(data / "exchange.toml"), code=1)


def test_plan_names_waits_effects_and_tasks_and_writes_nothing(running: Founders) -> None:
    file = changing.without_ana(running)
    before = unsealed_files_in(running.folder, "ben/**/*", "bucket/**/*")
    text = changing.plan(running, file)
    assert unsealed_files_in(running.folder, "ben/**/*", "bucket/**/*") == before
    for part in (
        f"Node 4 on {NEW_NODE} takes the place of node 1",
        "It makes a new signer's key",
        "the guardian's consent, and the vault's delay of one day",
        "Bots with the Python client need a new authority",
        "bucket: ",
        "NEW OPERATOR dan.",
        changing.new_operator(running, "dan"),
        "LEAVING PERMANENTLY: ana.",
    ):
        assert part in text
    assert "ALL API KEYS" not in text
    text = changing.plan(running, file, CHANGE._replace(exposed=(WEBS[0],)))
    assert all(part in text for part in ("ALL API KEYS AND LOGINS END", "site: ", "server: "))
    text = changing.plan(running, changing.edited(running, url="https://new.example"))
    assert "WALLETS FROM PASSKEYS WORK ONLY AT THE OLD ONE" in text


def test_signer_key_of_an_unknown_administrator_is_not_handed_on(running: Founders) -> None:
    file = changing.edited(running, MOVED, administrators=SAME_PEOPLE)
    text = changing.plan(running, file, CHANGE._replace(new_secrets=True))
    assert "It makes a new signer's key" in text


def test_other_operator_refuses_a_leader_who_keeps_a_secret_or_hides_a_step(
    running: Founders,
) -> None:
    changing.propose(running, changing.without_ana(running))
    true, cleo = running.letter("cleo").agreement, own_files(running.folder / "cleo")
    proposal, first = true.proposal, cleo.agreement
    assert proposal.change
    assert proposal.members
    check_proposal(true, cleo)
    old = first.proposal
    for forged, reason in (
        ({"authorities": old.authorities}, "keeps a secret"),
        ({"authorities": proposal.authorities + old.authorities}, "keeps a secret"),
        ({"backup_key": old.backup_key}, "keeps a secret"),
        ({"store": old.store}, "keeps a secret"),
        ({"quorum": old.quorum}, "another quorum"),
        ({"changed_at": 2**62}, "wrong date"),
        ({"planned": replace(proposal.change, old_backups=None)}, "needs another plan"),
        ({"planned": replace(proposal.change, ended_keys=[])}, "needs another plan"),
        ({"planned": replace(proposal.change, saved_keys=["signer"])}, "needs another plan"),
        ({"planned": replace(proposal.change, newcomers=[])}, "needs another plan"),
    ):
        with pytest.raises(RefusedError, match=reason):
            check_proposal(replace(true, proposal=replace(proposal, **forged)), cleo)
    nodes = [replace(proposal.nodes[0], number=1), *proposal.nodes[1:]]
    renumbered = replace(proposal, changed_members=replace(proposal.members, nodes=nodes))
    with pytest.raises(RefusedError, match="other nodes than the cluster"):
        check_members(renumbered, cleo.origin)
    copied = {NEW_NODE: MachineKeys("ab" * 32, {"signer": first.signers[NODES[0]].lower()})}
    with pytest.raises(RefusedError, match="would keep signer"):
        check_new_keys(replace(true, machines=copied))


def test_neither_a_newcomer_nor_a_leaver_completes_the_quorum(running: Founders) -> None:
    hosts = changing.propose(running, changing.without_ana(running))
    machine = running.machines[NODES[1]]
    before = files_in(machine.root, "etc/**/*", "var/lib/quorumbook/node-2/tls/*")
    running.run_until("to run `quorumbook approve`", [*hosts, "dan"])
    agreement = running.letter(NODES[1]).agreement
    keys = [running.keys[name] for name in ("ben", "dan", "ana")]
    signed = {
        "approved": {messages.public_of(one): agreement.sign("approved", one) for one in keys}
    }
    for host in (NODES[1], NEW_NODE):
        running.forge(host, lambda letter: replace(letter, signatures=signed), "ben")
        with pytest.raises(RefusedError, match="no 2 operators"):
            running.step(host)
    assert files_in(machine.root, "etc/**/*", "var/lib/quorumbook/node-2/tls/*") == before


def test_signers_sign_no_rotation_that_could_be_kept_for_later(running: Founders) -> None:
    agreement, machine = changing.agreement_of(running, "ben"), running.machines[NODES[1]]
    other = MachineKeys("ab" * 32, {"signer": running.chain.terms.guardian})
    moved = replace(agreement, machines=agreement.machines | {NODES[0]: other})
    needed = rotating.prepare(running.chain.url, moved)
    rotating.check(machine, (), rotating.message_of(moved, needed))
    for signers, rotation in (
        (moved, replace(needed, number=needed.number + 1)),
        (moved, replace(needed, deadline=2**40 - 1)),
        (agreement, needed),
    ):
        with pytest.raises(RefusedError, match="not the one that the vault needs"):
            rotating.check(machine, (), rotating.message_of(signers, rotation))


def test_server_refuses_options_that_it_cannot_use(running: Founders) -> None:
    changing.propose(running, changing.edited(running, url="https://new.example"))
    for options, reason in (
        (Options(has_history=False), "none of these options"),
        (Options(certificate=b"-"), "--certificate is only for"),
    ):
        with pytest.raises(RefusedError, match=reason):
            next(
                join(
                    running.invitation(WEBS[1]),
                    running.machines[WEBS[1]],
                    running.person("-"),
                    options,
                )
            )


@pytest.mark.parametrize(
    ("words", "reason"),
    [
        ("--plan --done bucket", "takes no --done"),
        ("--cancel", "takes no FILE"),
        ("--done bucket", "no open task bucket"),
    ],
)
def test_command_names_a_wrong_option(running: Founders, words: str, reason: str) -> None:
    data = running.folder / "ben"
    result = Terminal(data).invoke(
        ["apply", str(running.file), *words.split(), "--data", str(data)]
    )
    assert result.exit_code
    assert reason in result.output


def test_apply_chooses_the_procedures_from_the_difference(running: Founders) -> None:
    observed = observe(data := running.folder / "cleo")

    def chosen(top: str, end: str) -> list[type]:
        (file := running.folder / "chosen.toml").write_text(
            f"{top}\n{running.file.read_text()}{end}"
        )
        steps = steps_to(read_wanted(file, data, observed.own), observed, Request())
        return [
            type(step)
            for step in steps
            if isinstance(step, ChangeServers) or (isinstance(step, SignSettings) and step.lines)
        ]

    claimer, origins = f'claimer = "{WEBS[1]}"\n', '[web]\ncors_origins = ["https://app.example"]'
    assert chosen("", "") == []
    assert chosen("", origins) == [SignSettings]
    assert chosen("", claimer) == [ChangeServers]
    assert chosen("", claimer + origins) == [SignSettings, ChangeServers]
    assert chosen("passkeys = true", claimer) == [ChangeServers, SignSettings]
    with pytest.raises(DeploymentError, match="line 1, profile: a running exchange cannot change"):
        chosen('profile = "dev"', "")


def test_move_is_refused_while_another_node_is_down(running: Founders) -> None:
    file = changing.without_ana(running)
    running.nodes[NODES[2]].kill()
    running.nodes[NODES[2]].wait()
    try:
        with pytest.raises(
            DeploymentError, match=f"no majority would run.*{NODES[2]}|no node leads"
        ):
            changing.plan(running, file, Request(changes=True, anew=True))
    finally:
        running.start_nodes(NODES[2:])
