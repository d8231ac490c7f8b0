"""The plan gives each server only what its programs need."""

from pathlib import Path
from typing import Any

import pytest
from msgspec import structs

from quorumbook.cluster.operations.deploy.plan import processes_of_folder
from quorumbook.cluster.operations.deploy.programs import PROGRAMS, ProgramKind
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.messages import Agreement, Proposal, encode
from quorumbook.cluster.operations.launch.safes import Safe, write_files
from quorumbook.cluster.operations.launch.settings import needs_of
from quorumbook.cluster.operations.launch.updating.checking import known_operators
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines import plan
from quorumbook.cluster.operations.public_file.change_plans import Change
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, Hosts
from tests.cluster.operations.machines.example_file import EXAMPLE, PUBLIC, RELEASE

PLAY = f"""\
kind = "play"
url = "https://play.example"
release = "{RELEASE}"
backups = "/var/backups/quorumbook"
operators = {{ founder = "{PUBLIC[0]}" }}
"""


def proposal_of(text: str) -> Proposal:
    return Proposal("0" * 8, "", text, {}, b"", b"", "s3://backups/first", "0" * 64)


def test_only_nodes_have_signers_and_only_the_database_has_all_passwords() -> None:
    proposal = proposal_of(EXAMPLE)
    hosts = proposal.file.hosts
    for host, needs in needs_of(proposal).items():
        assert needs.runs("signer") == (host in hosts.nodes)
        assert ("server" in {key.name for key in needs.keys}) == (host in hosts.web)
        assert (not {*needs.passwords} <= {"backup"}) == (host == hosts.database)
        assert needs.chain_files


def test_play_money_has_a_granter_and_nothing_of_a_chain() -> None:
    ((host, needs),) = needs_of(proposal_of(f'{PLAY}[hosts]\npayer = "127.0.0.1"')).items()
    assert (host, needs.chain_files) == ("127.0.0.1", set())
    assert " ".join(needs.parts) == (
        "node@1 node@2 node@3 web@1 recorder backup-trial backup@1 granter payer "
        "postgresql caddy prometheus"
    )
    assert {key.kind for key in needs.keys} == {"role", "server", "password"}


def test_sender_of_webhooks_runs_beside_the_recorder_and_needs_its_password() -> None:
    table = '\n[webhooks.receivers.backend]\nurl = "https://backend.example"\n'
    fast = EXAMPLE.replace("[vault]", '[vault]\ndeposits = "fast"')
    for text, deposits in ((PLAY, "final"), (EXAMPLE, "final"), (fast, "fast")):
        host = proposal_of(text).file.hosts.recorder
        without, needs = (needs_of(proposal_of(text + more))[host] for more in ("", table))
        assert {*needs.parts} - {*without.parts} == {"webhooks"}
        assert needs.required_passwords - without.required_passwords == {"webhooks"}
        assert needs.settings["webhooks/webhooks.toml"]["deposits"] == deposits


@pytest.mark.parametrize(
    ("changes", "folders"),
    [
        ({}, ""),
        ({"backups": "/mnt/backups"}, "history backup"),
        ({"hosts": Hosts(web=("127.0.0.1",) * 2)}, "history web-1 web-2"),
        ({"kind": "play", "hosts": Hosts(web=("127.0.0.1",))}, "history web-1 granter"),
    ],
)
def test_folder_of_up_gets_its_programs_and_the_recorder_that_they_need(
    changes: dict[str, Any], folders: str
) -> None:
    file = structs.replace(ExchangeFile(kind="trial"), **changes)

    assert [process.folder for process in processes_of_folder(file)] == folders.split()


def test_row_of_the_table_adds_a_program_with_its_secret(monkeypatch: pytest.MonkeyPatch) -> None:
    added = ProgramKind(
        name="hooks",
        title="",
        page="",
        command="{metrics}",
        host_key="recorder",
        port=19,
        secrets=("HOOK_KEY",),
    )
    monkeypatch.setattr(plan, "PROGRAMS", (*PROGRAMS, added))
    values = needs_of(proposal_of(PLAY))["127.0.0.1"].settings["hooks.env"]

    assert plan.filled(values, {}, {}) == {"METRICS": "127.0.0.1:7419"}
    assert plan.filled(values, {}, {plan.Secret("HOOK_KEY"): "key"})["HOOK_KEY"] == "key"


def test_leader_cannot_lower_the_quorum_by_naming_another_kind() -> None:
    real = Agreement(proposal_of(EXAMPLE))
    safe = Safe({"agreement.json": encode(real)}, Path("safe"))
    assert (real.proposal.signatures_needed, proposal_of(PLAY).signatures_needed) == (2, 1)
    with pytest.raises(RefusedError, match="another exchange"):
        safe.require_exchange(Agreement(proposal_of(PLAY)))


def test_node_that_was_set_up_by_hand_takes_no_leaders_word_for_the_kind(tmp_path: Path) -> None:
    machine = Machine(tmp_path)
    machine.data.mkdir(parents=True)
    write_files(machine.data, {"node-1/cluster.key": b"", "node-1/genesis.bin": b""})
    fields: dict[str, Any] = {name: [] for name in Change.__struct_fields__}
    change = structs.replace(Change(**fields), hosts=["10.0.0.1"])
    text = f'{PLAY}[hosts]\nnodes = ["10.0.0.1", "10.0.0.2", "10.0.0.3"]'
    proposal = structs.replace(proposal_of(text), planned=change)
    with pytest.raises(RefusedError, match="is for play money"):
        known_operators(machine, "10.0.0.1", Agreement(proposal), None)
