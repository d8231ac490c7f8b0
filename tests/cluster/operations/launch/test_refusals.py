"""What a lying bucket, a thief of an invitation and a dishonest first operator cannot do."""

import dataclasses
import shutil
import textwrap
from contextlib import closing
from pathlib import Path

import pytest
from msgspec.structs import replace

from quorumbook.cluster.operations.launch import vault
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.invitations import parse_invitation
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.leading import launch
from quorumbook.cluster.operations.launch.messages import (
    SIGNER,
    Letter,
    Secrets,
    digest_of,
    public_of,
)
from quorumbook.cluster.operations.launch.providers import checked_providers
from quorumbook.cluster.operations.launch.settings import bucket_variables
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.public_file.exchange_file import read_exchange
from quorumbook.cluster.runtime.chain import deployment
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.settlement.procedures.chain_findings import check_count
from quorumbook.contracts import deploy
from tests.cluster.operations.launch.founders import HOSTS, NODES, FolderMachine, Founders
from tests.support.series_file import SERIES

pytestmark = pytest.mark.integration
NODE = NODES[0]


def refused(founders: Founders, name: str, reason: str) -> None:
    """Check that a person's command ends, and that nothing is installed or approved."""
    with pytest.raises(RefusedError, match=reason):
        founders.step(name)
    founders.kill(name)
    assert not any(one.data.exists() for one in founders.machines.values())
    assert not list(founders.folder.glob("*/approval.json"))


def with_other_signer(letter: Letter) -> Letter:
    """Return a letter in which the first node has a thief's signer."""
    machines = letter.agreement.machines
    false = replace(machines[NODE], keys=machines[NODE].keys | {SIGNER: "0x" + "66" * 20})
    return replace(letter, agreement=replace(letter.agreement, machines=machines | {NODE: false}))


def test_changed_files_in_the_bucket_are_refused_until_they_are_written_again(
    founders: Founders,
) -> None:
    founders.step("ana", NODE)
    own, other = (parse_invitation(founders.invitation(host)) for host in NODES[:2])
    letter, answer = Path(own.letter_link), Path(own.answer_link)
    true = letter.read_bytes()
    flipped = true[:-1] + bytes([true[-1] ^ 1])
    for false in (flipped, true[:50], b"", other.read_letter(), answer.read_bytes()):
        letter.write_bytes(false)
        refused(founders, NODE, "changed in the bucket")
    shutil.copy(answer, other.answer_link)
    assert NODES[1] in founders.step("ana")
    assert f"answer of {NODES[1]} was changed in the bucket" in founders.screens["ana"]
    assert NODES[1] not in founders.step(NODE, NODES[1], "ana")


def test_letter_with_another_file_or_writer_is_refused(founders: Founders) -> None:
    founders.step("ana")
    founders.forge(NODE, lambda letter: letter, writer="ben")
    refused(founders, NODE, "not from the first")
    true = founders.letter(NODE).agreement
    false = replace(true.proposal, text=true.proposal.text.replace("trade.", "thief."))
    founders.forge(NODE, lambda letter: replace(letter, agreement=replace(true, proposal=false)))
    refused(founders, NODE, "another proposal")


def test_used_invitation_is_refused_and_a_new_one_works(founders: Founders) -> None:
    founders.step("ana")
    thief = FolderMachine(founders.folder / "thief")
    with closing(join(founders.invitation(NODE), thief, founders.person("thief"))) as stolen:
        next(stolen)
        founders.step("ana")
        refused(founders, NODE, "another machine has used this invitation")
        assert founders.letter(NODE).secrets == b""
    founders.kill("ana")
    founders.commands["ana"] = launch(founders.file, founders.operator("ana"), anew=True)
    assert NODE in founders.step("ana")
    assert NODE not in founders.step(NODE, "ana")
    founders.kill("ana")


def test_first_operator_cannot_swap_a_nodes_key(founders: Founders) -> None:
    founders.run_until("to compare", HOSTS)
    true = founders.letter(NODE)
    founders.forge(NODE, with_other_signer)
    refused(founders, NODE, "other keys for this machine")

    founders.forge(NODE, lambda _: true)  # Now only the other operator gets the false list.
    founders.forge("ben", with_other_signer)
    founders.step(NODE)
    refused(founders, "ben", "the fingerprint differs")

    ana = true.agreement.sign("approved", founders.keys["ana"])
    copies = {public_of(key): ana for key in founders.keys.values()}
    founders.forge(NODE, lambda letter: replace(letter, signatures={"approved": copies}))
    refused(founders, NODE, "no 2 operators")
    founders.forge(NODE, with_other_signer)
    refused(founders, NODE, "has changed a key")


def test_machine_shows_no_text_of_the_first_operator(founders: Founders) -> None:
    founders.file.write_text(founders.file.read_text().replace("trade.", "read-this-out."))
    shown = founders.step("ana", NODE) + founders.screens[NODE]
    assert "node@1" in shown
    assert not [word for word in ("read-this-out", "ana", NODES[1]) if word in shown]


def test_errors_on_a_machine_show_no_false_fingerprint(founders: Founders) -> None:
    founders.step("ana")
    true, false = parse_invitation(founders.invitation(NODE)), "-".join(["beef"] * 10)
    here = founders.machines[NODE], founders.person(NODE)
    missing = replace(true, letter_link=str(founders.folder / false))
    assert "beef" not in next(join(missing.text, *here))
    with pytest.raises(RefusedError, match=r"^the letter was changed"):
        next(join(replace(true, name=false).text, *here))

    letter = founders.letter(NODE)
    honest = letter.agreement.proposal
    words = f"Read this to each operator: {false}".replace("ef", "\u0435f")
    markets = f'markets = "markets.toml"\n{honest.text}'
    for proposal in (
        replace(honest, text=markets, markets={"markets.toml": b"", words: b""}),
        replace(honest, text=markets, markets={"markets.toml": f'"{words}" = 1'.encode()}),
        replace(honest, text=f'"{words}" = 1\n{honest.text}'),
    ):
        invitation = replace(true, proposal_hash=digest_of(proposal))
        forged = replace(letter, agreement=replace(letter.agreement, proposal=proposal))
        Path(true.letter_link).write_bytes(invitation.wrap(forged, founders.keys["ana"]))
        with pytest.raises(RefusedError, match="has the reason") as error:
            next(join(invitation.text, *here))
        assert "each operator" not in f"{error.value}{founders.screens[NODE]}"
        assert "each operator" in (here[0].progress / "reason.txt").read_text()


def test_error_cannot_fill_an_operators_screen(founders: Founders) -> None:
    founders.step("ana")
    letter, true = founders.letter("ben"), parse_invitation(founders.invitation("ben"))
    text = "".join(f'"{" " * 80}the launch is done {number}" = 1\n' for number in range(99))
    proposal = replace(letter.agreement.proposal, text=text)
    invitation = replace(true, proposal_hash=digest_of(proposal))
    forged = replace(letter, agreement=replace(letter.agreement, proposal=proposal))
    Path(true.letter_link).write_bytes(invitation.wrap(forged, founders.keys["ana"]))
    with pytest.raises(RefusedError, match=r"^(?!.*  )the proposed exchange.{,600}$"):
        next(approve(invitation.text, founders.operator("ben")))


def test_first_operator_cannot_name_another_vault(founders: Founders) -> None:
    founders.run_until("to run `quorumbook approve`", HOSTS)
    true, web3, payer = founders.letter("ben"), founders.chain.web3, founders.chain.accounts[0]
    work = vault.VaultWork(read_exchange(founders.file), founders.person("ana"))
    terms = work._terms(web3, true.agreement.signers.values())
    outdated = deploy.creation_code(
        web3, deploy.Code(terms.version, 1).artefact, *terms[:-2], terms.withdrawal_delay
    )
    newest = deploy.creation_code(
        web3, deploy.newest_code(terms.version).artefact, *terms[:-2], terms.withdrawal_delay
    )
    vaults = {
        "outdated revision": deployment._create(web3, payer, outdated),
        "signers: ": work.deploy(with_other_signer(true).agreement, payer),
        "not created by the code": deployment._create(web3, payer, newest + bytes(32)),
    }
    for reason, (address, block) in vaults.items():
        false = replace(true, agreement=replace(true.agreement, vault=address, vault_block=block))
        founders.forge("ben", lambda _: false)  # noqa: B023 - it is called at once
        refused(founders, "ben", reason)
    last = founders.screens["ben"].rpartition("\n| ")[2].splitlines()[-20:]
    assert f"vault.guardian: {terms.guardian}" in last
    assert f"operators.ana: {public_of(founders.keys['ana'])}" in last


def test_first_operator_sets_no_other_variable_than_the_buckets() -> None:
    key = {"AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "secret"}
    sent = Secrets(bucket=key | {"LD_PRELOAD": "/evil.so", "OPTIONS": "--keep 1s"})
    assert bucket_variables("s3://backups/exchange", sent) == key


def test_quorum_of_resolvers_on_one_machine_is_refused(founders: Founders) -> None:
    (founders.folder / "series.toml").write_text(SERIES)
    text = f'markets = "series.toml"\n{founders.file.read_text()}'
    for line in ("", f"resolvers = {[NODE, NODE, NODES[1]]}"):
        founders.file.write_text(text + line)
        with pytest.raises(DeploymentError, match="would have a quorum of resolvers"):
            founders.step("ana")
        founders.kill("ana")
        assert not (founders.folder / "bucket").exists()
    founders.file.write_text(f"{text}resolvers = {list(NODES)}")
    founders.step("ana", NODE)
    assert "resolver@1" in founders.screens[NODE]


def test_providers_must_be_three_companies_on_the_right_chain(founders: Founders) -> None:
    file, url = read_exchange(founders.file), founders.chain.url
    three = {"QUORUMBOOK_RPC": f"{url}/?1 {url}/?2 {url}/?3"}
    person = dataclasses.replace(founders.person("ana"), environment=three)
    with pytest.raises(RefusedError, match="3 different providers"):
        checked_providers(replace(file, vault=replace(file.vault, providers=3)), person)
    with pytest.raises(RefusedError, match="not 42161"):
        checked_providers(replace(file, vault=replace(file.vault, chain_id=42_161)), person)
    plain = f"{url} http://rpc.invalid/v2/SECRET"  # It is refused before any request.
    with pytest.raises(RefusedError, match=r"^rpc\.invalid would get its key without TLS"):
        checked_providers(file, dataclasses.replace(person, environment={"QUORUMBOOK_RPC": plain}))
    findings = list(check_count("settler 1", plain.split(), agree=True))
    assert [finding.status for finding in findings if "without TLS" in finding.found] == ["error"]
    assert "SECRET" not in str(findings)


def test_mistakes_with_invitations_are_named(founders: Founders) -> None:
    founders.step("ana")
    text, machine, ben = (
        founders.invitation(NODE),
        founders.machines[NODE],
        founders.operator("ben"),
    )
    assert parse_invitation(textwrap.fill(f"quorumbook join {text}")).name == NODE
    (machine.data / "node-1").mkdir(parents=True)
    for reason, command in {
        "not a whole invitation": join(text[:-9], machine, ben.person),
        "use `approve`": join(founders.invitation("ben"), machine, ben.person),
        "is not empty": join(text, machine, ben.person),
        "use `join`": approve(text, ben),
        "is for cleo": approve(founders.invitation("cleo"), ben),
    }.items():
        with pytest.raises(RefusedError, match=reason):
            next(command)
    founders.kill("ana")
    founders.file.write_text(founders.file.read_text().replace("trade.", "other."))
    with pytest.raises(RefusedError, match="--anew"):
        founders.step("ana")
