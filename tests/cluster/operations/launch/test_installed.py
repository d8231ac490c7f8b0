"""What machines and safes have after a launch whose commands were killed on the way."""

import dataclasses
import shutil
import time
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from msgspec.structs import replace
from nacl.signing import SigningKey
from web3 import Web3

from quorumbook.cluster.operations.launch import operator_folder, review
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.changes.stores import old_store, store_of
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.letters import Letters, Progress
from quorumbook.cluster.operations.launch.machine import Machine
from quorumbook.cluster.operations.launch.machine_keys import choose_keys, warn_of_other_signers
from quorumbook.cluster.operations.launch.messages import (
    SIGNER,
    Agreement,
    Restore,
    Secrets,
    encode,
    public_of,
)
from quorumbook.cluster.operations.launch.people import Operator
from quorumbook.cluster.operations.launch.safes import (
    Safe,
    files_in,
    open_safe,
    unsealed_files_in,
    write_files,
)
from quorumbook.cluster.operations.launch.settings import hash_of_key, needs_of, require_approved
from quorumbook.cluster.operations.launch.signed_settings import (
    ChangeStatement,
    Settings,
    SignedSettings,
)
from quorumbook.cluster.operations.launch.upkeep.catching_up import with_newest
from quorumbook.cluster.operations.launch.upkeep.delivery import SettingsBucket
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.machines.own_keys import public_part
from quorumbook.cluster.operations.releases.quorum import Quorum
from quorumbook.cluster.runtime.local.deployment import open_deployment, write_key
from quorumbook.cluster.runtime.local.key_transfer import export_keys, install_keys
from quorumbook.cluster.runtime.local.own_key import chosen_key
from quorumbook.cluster.runtime.local.spare_certificates import read_spares, renew
from quorumbook.cluster.runtime.venue.roles import grant_role
from quorumbook.cluster.services.backups import backup_key
from quorumbook.cluster.services.backups.restore_point import RestorePoint
from quorumbook.config.sealed_files import is_sealed, read_unsealed
from quorumbook.node.domain.terms import Role
from tests.cluster.operations.launch.changes import BLOCKING
from tests.cluster.operations.launch.founders import HOSTS, NODES, OTHERS, WEBS, Founders
from tests.support.settlement.development_chain import Development
from tests.support.terminal import Terminal
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
NODE = NODES[0]


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory, chain: Development) -> Iterator[Founders]:
    """Return founders whose nodes are about to start."""

    def crash(_path: Path, _user: str) -> None:
        raise InterruptedError

    with ExitStack() as ending:
        founders = Founders(tmp_path_factory.mktemp("launch"), chain, ending)
        for stage in ("to compare", "to run `quorumbook approve`", "to install"):
            founders.run_until(stage)
            founders.kill("ana", "ben", NODE, WEBS[0])
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(founders.machines[NODE], "own", crash)
            with pytest.raises(RefusedError, match="cannot join"):
                founders.step(NODE)
        founders.kill(NODE)
        founders.run_until("to find a leader")
        founders.kill("ana", "ben", NODE)
        founders.run_until("to find a leader")
        yield founders


def safe_of(founders: Founders, name: str) -> Safe:
    """Return a person's only file."""
    (file,) = founders.folder.glob(f"{name}-*.safe")
    return open_safe(file, founders.person(name))


def restore_of(safe: Safe) -> Agreement:
    """Return an honest proposal to restore."""
    old, now = safe.agreement, time.time_ns()
    point = RestorePoint("", "", 9, 1, 0, now, "", "", "", is_halted=True)
    point = replace(point, backup_key=old.proposal.backup_key)
    restore = Restore(old.proposal.store, safe.read("replicas.txt"), point)
    return replace(old, proposal=replace(old.proposal, restore=restore, restore_number=now))


def test_each_secret_is_only_where_it_is_used(installed: Founders) -> None:
    places = ("ana", *OTHERS, *HOSTS, "bucket")
    content = {
        one: b"".join(unsealed_files_in(installed.folder / one, "**/*").values()) for one in places
    }

    def holders(secret: bytes) -> set[str]:
        return {place for place in places if secret.strip() in content[place]}

    node, web = installed.machines[NODE], installed.machines[WEBS[0]]
    assert holders(node.signer_key.read_bytes()) == holders(f"key-of={NODE}".encode()) == {NODE}
    assert holders(b"key-of=ana") == set()
    assert holders((web.data / "web-1/broker.key").read_bytes()) == {*WEBS}
    assert holders((node.data / "node-1/cluster.key").read_bytes()) == {"ana", *NODES}
    assert holders((node.data / "backup.key").read_bytes()) == {"ana", *NODES[:2]}
    assert holders(read_unsealed(installed.folder / "ben/backup.key")) == {*OTHERS, WEBS[0]}
    assert holders(b"no-password-of") == holders(b"provider.invalid") == set()


def test_first_operators_secrets_are_encrypted_and_still_usable(
    installed: Founders, tmp_path: Path
) -> None:
    data, node = tmp_path / "ana", Machine(tmp_path / "node")
    shutil.copytree(installed.folder / "ana", data)
    shutil.copytree(installed.machines[NODE].root, node.root)
    secrets = files_in(data, "*.key", "authority/*", "history/*", "launch.json")
    plain = {name for name in secrets if not is_sealed(data / name)}
    assert plain == {"operator.key", "authority/authorities.pem"}

    for step in ("announce", "switch", "drop"):
        Terminal(data)("keys", "rotate", "--authority", step)
        operator_folder.seal_secrets(data)
        install_keys(open_deployment(node.data), encode(export_keys(open_deployment(data), 1)))
        for number in "123":
            Terminal(data)("keys", "export", number)
    cluster_key = (node.data / "node-1/cluster.key").read_bytes()
    assert cluster_key == read_unsealed(data / "authority/cluster.key")
    assert renew(node.data / "node-1", read_spares(node.data), now=True)
    (data / "operator.key").unlink()
    with pytest.raises(OSError, match="is encrypted for the operator's key"):
        read_unsealed(data / "backup.key")


def test_invitations_are_readable_only_while_launch_runs(installed: Founders) -> None:
    file = installed.folder / "ana/invitations.txt"
    installed.kill("ana")
    assert is_sealed(file)
    installed.step("ana")
    assert f"ben: {installed.invitation('ben')}" in file.read_text()


def test_rotated_backup_key_can_be_copied_after_the_safe_was_written(
    installed: Founders, tmp_path: Path
) -> None:
    data = Path(shutil.copytree(installed.folder / "ana", tmp_path / "ana"))
    person = dataclasses.replace(installed.person("ana"), safes=tmp_path)
    name = Terminal(data)("backup", "key", "--rotate")["name"]
    operator_folder.write_operator_safe(data, person)
    copied = backup_key.parse_key((data / "backup.key").read_text(), "the server's copy")
    assert copied.name == name
    operator_folder.write_operator_safe(data, person)
    assert [is_sealed(file) for file in data.glob("backup*.key")] == [True, True]
    assert Terminal(data)("backup", "key", "--export")["key"] == copied.line


def change_of(founders: Founders, quorum: Quorum, *names: str) -> SignedSettings:
    """Return a change that blocks a country, with the signatures of some operators."""
    own = operator_folder.own_files(founders.folder / "ben")
    settings = Settings(own.settings.text + BLOCKING, {}, quorum)
    statement = ChangeStatement(own.cluster_id, own.file.url, settings.hash, time.time_ns())
    signed = SignedSettings(statement, settings)
    for name in names:
        signed = signed.with_signature(founders.keys[name])
    return signed


def restoring_ben(founders: Founders, data: Path) -> Operator:
    """Return Ben with an empty folder and his safe."""
    (safe,) = founders.folder.glob("ben-*.safe")
    return Operator(data, dataclasses.replace(founders.person("ben"), safe=safe), str)


def invite_ben(founders: Founders, progress: Progress, data: Path) -> str:
    """Let Ana write a letter from a new folder, and return Ben's invitation."""
    write_key(data / "operator.key", founders.keys["ana"])
    letters = Letters(progress, Operator(data, founders.person("ana"), str), founders.keys["ana"])
    letters.write()
    return letters.invite().read_text()


def test_operator_who_approves_late_learns_that_the_restore_has_undone_a_change(
    installed: Founders, tmp_path: Path
) -> None:
    safe = safe_of(installed, "ben")
    finished = restore_of(safe)
    store = store_of(safe.file.backups, "00000000")
    finished = replace(finished, proposal=replace(finished.proposal, id="00000000", store=store))
    keys = installed.keys["ana"], installed.keys["cleo"]
    checked = {public_of(key): finished.sign("checked", key) for key in keys}
    progress = Progress(finished, {"ben": bytes(32)}, {}, signatures={"checked": checked})
    newer = safe.with_applied(change_of(installed, Quorum(), "ana", "ben"))
    write_files(tmp_path / "safe", newer.files)
    person = dataclasses.replace(installed.person("late"), safe=tmp_path / "safe")
    ben = Operator(tmp_path / "ben", person, str)
    next(approve(invite_ben(installed, progress, tmp_path), ben))
    assert "| - access.blocked_countries: US" in installed.screens["late"]
    assert "THIS RESTORE HAS UNDONE SETTINGS" in installed.screens["late"]


def test_leader_cannot_drop_a_change_by_restoring_from_a_copy_of_the_bucket(
    installed: Founders, tmp_path: Path
) -> None:
    safe, change = safe_of(installed, "ben"), change_of(installed, Quorum(), "ana", "cleo")
    SettingsBucket(safe.file.backups, safe.cluster_id, {}).publish(change)
    honest, copy = restore_of(safe), str(tmp_path / "copy")
    text = honest.proposal.text.replace(safe.file.backups, copy)
    proposal = replace(honest.proposal, text=text, store=f"{copy}/{honest.proposal.id}")
    progress = Progress(replace(honest, proposal=proposal), {"ben": bytes(32)}, {})
    invitation = invite_ben(installed, progress, tmp_path)
    with pytest.raises(RefusedError, match="lacks the last change"):
        next(approve(invitation, restoring_ben(installed, tmp_path / "ben")))
    assert "The settings have no change from `apply`." in review.main_terms(proposal)
    terms = " ".join(review.main_terms(replace(proposal, applied=change)))
    assert f"The settings are version {change.statement.signed_ns}, proposed" in terms


def test_restore_without_the_bucket_needs_the_operators_consent(
    installed: Founders, tmp_path: Path
) -> None:
    safe, ben = safe_of(installed, "ben"), restoring_ben(installed, tmp_path)
    for bucket in ("s3://without-key/exchange", str(tmp_path / "lost")):
        with pytest.raises(RefusedError, match="--allow-older-settings"):
            with_newest(safe, [bucket], ben)
        consenting = dataclasses.replace(ben, allows_older_settings=True)
        assert with_newest(safe, [bucket], consenting).applied is None


def test_two_operators_cannot_block_a_restore_where_three_must_agree(
    installed: Founders, tmp_path: Path
) -> None:
    safe = Safe({**safe_of(installed, "ben").files, "quorum.json": encode(Quorum(3))}, tmp_path)
    ben, places = restoring_ben(installed, tmp_path), [str(tmp_path)]
    bucket = SettingsBucket(places[0], safe.cluster_id, {})
    by_three = change_of(installed, Quorum(3), *installed.keys)
    bucket.publish(change_of(installed, Quorum(3), "ana", "cleo"))
    assert with_newest(safe, places, ben).applied is None

    bucket.publish(change_of(installed, Quorum(2), "ana", "cleo"))
    with pytest.raises(RefusedError, match="--allow-older-settings"):
        with_newest(safe, places, ben)  # It may be from before the quorum was raised.
    consenting = dataclasses.replace(ben, allows_older_settings=True)
    assert with_newest(safe, places, consenting).applied is None
    bucket.publish(by_three)
    assert with_newest(safe, places, ben).applied == by_three


def test_change_that_a_replaced_key_has_signed_is_not_forgotten(
    installed: Founders, tmp_path: Path
) -> None:
    files, stolen = dict(safe_of(installed, "ben").files), public_of(installed.keys["ana"])
    successor = SigningKey.generate()
    new = public_of(successor)
    files["exchange.toml"] = files["exchange.toml"].replace(stolen.encode(), new.encode())
    safe = Safe(files | {"quorum.json": encode(Quorum(2, frozenset({stolen})))}, tmp_path)
    bucket = SettingsBucket(str(tmp_path), safe.cluster_id, {})
    bucket.publish(change_of(installed, Quorum(), "ana").with_signature(successor))
    assert with_newest(safe, [str(tmp_path)], restoring_ben(installed, tmp_path)).applied is None
    bucket.publish(change_of(installed, Quorum(), "ana", "cleo"))
    with pytest.raises(RefusedError, match="too few of today's operators"):
        with_newest(safe, [str(tmp_path)], restoring_ben(installed, tmp_path))


def test_applied_change_survives_a_restore_to_another_url(installed: Founders) -> None:
    change = change_of(installed, Quorum(), "ana", "cleo")
    safe = safe_of(installed, "ben").with_applied(change)
    text = safe.read("exchange.toml").replace(b"trade.example", b"moved.example")
    moved, again = Safe({**safe.files, "exchange.toml": text}, safe.origin), restore_of(safe)
    proposal = replace(again.proposal, text=text.decode(), applied=change)
    review.check_proposal(replace(again, proposal=proposal), moved)
    stripped = replace(proposal, applied=replace(change, signatures={}))
    with pytest.raises(RefusedError, match="lacks signatures"):
        review.check_proposal(replace(again, proposal=stripped), moved)


def test_restore_needs_the_quorum_that_the_safes_have_stored(installed: Founders) -> None:
    ben, node = (
        Safe({**safe_of(installed, name).files, "quorum.json": encode(Quorum(3))}, Path(name))
        for name in ("ben", NODE)
    )
    proposed = restore_of(ben)
    needs = needs_of(proposed.proposal)[NODE]
    with pytest.raises(RefusedError, match="3 operators must agree"):
        review.check_proposal(proposed, ben)
    with pytest.raises(RefusedError, match="3 operators must agree"):
        choose_keys(NODE, needs, proposed, node, allows_new=False)


def test_vault_and_gas_are_paid_once(installed: Founders) -> None:
    agreement, eth = installed.letter("ben").agreement, installed.chain.web3.eth
    assert safe_of(installed, NODE).agreement == agreement
    wallet = Web3.to_checksum_address(agreement.keys["settler-1-wallet"])
    assert eth.get_balance(wallet) == 10**16


def test_restored_node_keeps_signer_and_wallet_and_needs_its_own_safe(installed: Founders) -> None:
    proposed, safe = restore_of(safe_of(installed, "ben")), safe_of(installed, NODE)
    needs = needs_of(proposed.proposal)[NODES[1]]
    keys = choose_keys(NODES[1], needs, proposed, safe, allows_new=False)
    assert public_part("wallet", keys[SIGNER]) == proposed.signers[NODE]
    assert public_part("wallet", keys["settler-2-wallet"]) == proposed.keys["settler-1-wallet"]
    assert public_part("role", keys["settler-2"]) not in proposed.keys.values()
    for wrong, reason in ((None, "add --safe"), (safe_of(installed, WEBS[0]), "lacks these keys")):
        with pytest.raises(RefusedError, match=reason):
            choose_keys(NODE, needs, proposed, wrong, allows_new=False)


def test_restore_with_other_replicas_operators_or_vault_is_refused(installed: Founders) -> None:
    safe, thief = safe_of(installed, "ben"), public_of(SigningKey.generate())
    honest = restore_of(safe)
    review.check_proposal(honest, safe)
    true = honest.proposal
    assert true.restore is not None
    text = true.text.replace("[operators]", f'[operators]\ndan = "{thief}"')
    for reason, false in {
        "FORGED": replace(true, restore=replace(true.restore, replicas=thief.encode())),
        "operators. differs": replace(true, text=text),
        "another exchange": replace(true, genesis=true.genesis[::-1]),
        "another place": replace(true, store="/elsewhere"),
    }.items():
        with pytest.raises(RefusedError, match=reason):
            review.check_proposal(replace(honest, proposal=false), safe)
    with pytest.raises(RefusedError, match="has the vault"):
        review.check_proposal(replace(honest, vault="0x" + "66" * 20), safe)


def test_operator_sees_changed_markets_and_refuses_a_false_backup_key(installed: Founders) -> None:
    safe = safe_of(installed, "ben")
    changed = replace(restore_of(safe).proposal, markets={"markets.toml": b"source = 1"})
    assert "| +markets.toml: source = 1" in review.describe(changed, safe)
    false = Secrets(backup_key=f"read:{changed.backup_key}{'00' * 32}")
    with pytest.raises(RefusedError, match="another backup key"):
        require_approved(safe.agreement.proposal, false)


def test_repeated_join_checks_the_passphrase(installed: Founders) -> None:
    safe = safe_of(installed, NODE).origin
    person = dataclasses.replace(installed.person(NODE), safe=safe, passphrase=lambda: "mistyped")
    with pytest.raises(RefusedError, match="passphrase"):
        next(join(installed.invitation(NODE), installed.machines[NODE], person))


def test_signer_that_no_safe_gets_is_reported(installed: Founders, tmp_path: Path) -> None:
    machine, person = Machine(tmp_path), installed.person("rotating")
    shutil.copytree(installed.machines[NODE].data / "settler-1", machine.data / "settler-1")
    warn_of_other_signers(machine, person)
    assert not installed.screens["rotating"]
    file = machine.data / "settler-1/settler.toml"
    file.write_text(file.read_text().replace("unix:/run/", "unix:/run/next-"))
    warn_of_other_signers(machine, person)
    assert "names another signer" in installed.screens["rotating"]


def test_new_backup_key_is_used_with_its_new_prefix(installed: Founders) -> None:
    old, key = safe_of(installed, "ben"), backup_key.BackupKey.new()
    before = old.agreement.proposal
    files = {**old.files, backup_key.FILE: key.for_reading().line.encode()}
    proposal = replace(before, replaced=NODE, backup_key_hash=hash_of_key(key))
    with pytest.raises(RefusedError, match=f"must be in PREFIX/{before.id}"):
        review.check_proposal(replace(old.agreement, proposal=proposal), Safe(files, old.origin))
    text = before.text.replace(old.file.backups, "/new")
    renewed = Safe(files | {"exchange.toml": text.encode()}, old.origin)
    proposal = replace(proposal, text=text, store=f"/new/{before.id}", backup_key=key.public.hex())
    review.check_proposal(replace(old.agreement, proposal=proposal), renewed)
    assert old_store(renewed.file.backups, renewed) == proposal.store


def test_operators_new_key_comes_back_from_the_safe(installed: Founders, tmp_path: Path) -> None:
    data, key = tmp_path / "old", SigningKey.generate()
    shutil.copytree(installed.folder / "ben", data)
    write_key(data / "keys/next.key", key)
    file = data / "exchange.toml"
    file.write_text(file.read_text().replace(public_of(installed.keys["ben"]), public_of(key)))
    person = dataclasses.replace(installed.person("ben"), safes=tmp_path)
    with chosen_key("next"):
        person = dataclasses.replace(person, safe=operator_folder.write_operator_safe(data, person))
        safe = operator_folder.old_safe(Operator(tmp_path / "new", person, str))
        assert safe is not None
        assert operator_folder.own_key(tmp_path / "new", safe.file) == ("ben", key)
    assert operator_folder.own_key(tmp_path / "new", safe.file) == ("ben", key)


def test_no_program_starts_if_the_first_operator_grants_a_second_key(installed: Founders) -> None:
    installed.start_nodes()
    installed.run_until("votes to protect", HOSTS)
    true = installed.letter("ben").agreement
    replacing = replace(true, proposal=replace(true.proposal, replaced=NODE))
    review.check_other_machines(replacing, true, installed.folder / "ben")
    other = true.machines[NODES[1]]
    other = replace(other, keys=other.keys | {"settler-2": true.keys["settler-1"]})
    replacing = replace(replacing, machines=true.machines | {NODES[1]: other})
    with pytest.raises(RefusedError, match=f"also changes keys of {NODES[1]}"):
        review.check_other_machines(replacing, true, installed.folder / "ben")

    grant_role(installed.folder / "ana", Role.OPERATOR, bytes(SigningKey.generate().verify_key))
    with pytest.raises(RefusedError, match=r"it has other keys\. DO NOT USE IT"):
        wait_until(lambda: not installed.step("ben"))
    installed.step(*HOSTS)
    started = {unit for one in installed.machines.values() for unit in one.started}
    assert started == {f"quorumbook-node@{number}" for number in (1, 2, 3)}
