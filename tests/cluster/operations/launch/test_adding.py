"""A quorum adds programs to an exchange that runs."""

from collections.abc import Iterator
from contextlib import ExitStack

import pytest
from msgspec.structs import replace

from quorumbook.cluster.operations.launch import messages
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.leading import Request, lead
from quorumbook.cluster.operations.launch.machine_keys import choose_keys, warn_of_lost_wallets
from quorumbook.cluster.operations.launch.operator_folder import own_files
from quorumbook.cluster.operations.launch.review import check_other_machines, check_proposal
from quorumbook.cluster.operations.launch.safes import files_in, open_safe
from quorumbook.cluster.operations.launch.settings import needs_of
from quorumbook.cluster.operations.launch.waiting import RefusedError
from quorumbook.cluster.operations.releases.quorum import Quorum, store_quorum
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.services.webhooks.settings import KEY, SETTINGS, address_of, load_webhooks
from quorumbook.cluster.services.webhooks.signing import read_secrets
from tests.cluster.operations.launch import changes, changing
from tests.cluster.operations.launch.founders import NODES, WEBS, Founders
from tests.support.settlement.development_chain import Development
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.integration, pytest.mark.slow]
HOST = WEBS[1]
CLAIMER = f'claimer = "{HOST}"\n'


@pytest.fixture(scope="module")
def running(tmp_path_factory: pytest.TempPathFactory, chain: Development) -> Iterator[Founders]:
    """Return an exchange to which no test adds anything."""
    with ExitStack() as ending:
        yield changes.launched(Founders(tmp_path_factory.mktemp("adding"), chain, ending), ending)


def propose(founders: Founders, hosts: str, top: str = "", *, anew: bool = True) -> None:
    """End all commands, and let Ben lead a change."""
    founders.kill(*founders.commands)
    file = changes.changed(founders, hosts, top)
    founders.commands["ben"] = lead(
        file, founders.operator("ben"), Request(anew=anew, changes=True)
    )
    founders.step("ben")


@pytest.mark.parametrize(
    ("hosts", "top", "reason"),
    [
        ("", "", "adds no program"),
        (f'audit = "{NODES[0]}"', "", "beside a node's signer"),
        (CLAIMER, "encrypt_backups = false", "cannot change encrypt_backups"),
        (f'payer = "{HOST}"', "", "needs a password of the database"),
    ],
)
def test_other_changes_are_refused(running: Founders, hosts: str, top: str, reason: str) -> None:
    with pytest.raises(RefusedError, match=reason):
        propose(running, hosts, top)


def test_signed_settings_cannot_add_the_claimer(running: Founders) -> None:
    with pytest.raises(DeploymentError, match="signed settings cannot change this"):
        changes.sign(running, "ana", changes.changed(running, CLAIMER))
    with pytest.raises(DeploymentError, match="passkeys: such wallets have no ETH"):
        changes.sign(running, "ana", changes.changed(running, "", "passkeys = true"))


def test_one_operator_adds_nothing(running: Founders) -> None:
    machine = running.machines[HOST]
    before = files_in(machine.root, "etc/**/*", "var/lib/quorumbook/**/*")
    propose(running, CLAIMER)
    running.run_until("to run `quorumbook approve`", WEBS)
    key, agreement = running.keys["ben"], running.letter(HOST).agreement
    alone = {"approved": {messages.public_of(key): agreement.sign("approved", key)}}
    running.forge(HOST, lambda letter: replace(letter, signatures=alone), "ben")
    with pytest.raises(RefusedError, match="no 2 operators"):
        running.step(HOST)
    assert files_in(machine.root, "etc/**/*", "var/lib/quorumbook/**/*") == before

    cleo = own_files(running.folder / "cleo")
    hiding = replace(agreement.proposal, text=f'{agreement.proposal.text}payer = "{WEBS[0]}"')
    with pytest.raises(RefusedError, match="other programs than are proposed"):
        check_proposal(replace(agreement, proposal=hiding), cleo)
    web = agreement.machines[WEBS[0]]
    swapped = agreement.machines | {WEBS[0]: replace(web, keys=web.keys | {"web": "ab" * 32})}
    with pytest.raises(RefusedError, match="also changes keys"):
        check_other_machines(replace(agreement, machines=swapped), cleo.agreement, cleo.origin)


def test_server_checks_the_invitation_against_its_own_files(running: Founders) -> None:
    propose(running, CLAIMER)
    with pytest.raises(RefusedError, match="for another server"):
        next(join(running.invitation(HOST), running.machines[NODES[0]], running.person(HOST)))
    settings = running.machines[HOST].settings
    store_quorum(settings, Quorum(3))
    try:
        with pytest.raises(RefusedError, match="The proposal demands less"):
            running.step(HOST)
    finally:
        store_quorum(settings, Quorum())


def test_added_claimer_allows_passkeys_and_outlives_its_server(founders: Founders) -> None:
    with ExitStack() as ending:
        machine = changes.launched(founders, ending).machines[HOST]
        changes.agree(founders, changes.changed(founders, changes.BLOCKING))
        first = own_files(founders.folder / "ana").agreement
        assert b'"added"' not in messages.encode(first)
        propose(founders, CLAIMER)
        founders.run_until("to compare", WEBS)
        # The fingerprint leaves the vault out, so the server must take it from the signed letter.
        founders.forge(
            HOST, lambda one: replace(one, agreement=replace(one.agreement, vault="")), "ben"
        )
        founders.step(HOST)
        for awaited in ("to go on", "to start"):
            propose(founders, CLAIMER, anew=False)  # Each command is killed twice.
            founders.run_until(awaited, (*WEBS, "cleo"))
        wait_until(lambda: not founders.step(*WEBS, "cleo", "ben"))
        assert "These programs are added: claimer." in founders.screens["cleo"]
        assert "local settings" not in founders.screens[HOST]
        assert (machine.started[-1], machine.restarted) == (
            "quorumbook-claimer",
            ["quorumbook-claimer", "quorumbook-web@2"],
        )
        assert machine.variables("claimer.env")["QUORUMBOOK_RPC"].endswith(f"key-of={HOST}")
        assert machine.variables("claimer.env")["VAULT"] == first.vault
        assert own_files(founders.folder / "cleo").first_settings == first.proposal.settings
        key = files_in(machine.data.parent, "quorumbook-claimer/gas.key")
        assert key

        safe = open_safe(max(founders.folder.glob(f"{HOST}-*.safe")), founders.person(HOST))
        outdated = replace(first, proposal=replace(first.proposal, replaced=HOST))
        needs = needs_of(outdated.proposal)[HOST]
        with pytest.raises(RefusedError, match="these keys: claimer-wallet"):
            choose_keys(HOST, needs, outdated, safe, allows_new=False)
        warn_of_lost_wallets(safe, needs, founders.person(HOST))
        assert "will not get claimer-wallet" in founders.screens[HOST]

        founders.commands["ana"] = approve(founders.invitation("ana"), founders.operator("ana"))
        wait_until(lambda: not founders.step("ana"))  # She was away.
        founders.file.write_text(founders.file.read_text() + CLAIMER)
        changes.agree(founders, changes.changed(founders, changes.BLOCKING, "passkeys = true"))
        assert "can steal all the money of these wallets" in founders.screens["cleo"]
        assert changes.sync(founders) == []
        changes.lose(founders, HOST)
        founders.run_until("to start", (HOST, "cleo"))
        assert files_in(machine.data.parent, "quorumbook-claimer/gas.key") == key
        for settings in (changes.web_settings(founders, host) for host in WEBS):
            assert settings.chain is not None
            assert settings.chain.relayer.startswith(HOST)
            assert (settings.passkeys, settings.access.blocked_countries) == (True, ("US",))

        changes.agree(founders, changes.changed(founders, changes.BLOCKING))
        assert changes.sync(founders) == []
        assert not changes.web_settings(founders, HOST).offers_passkeys


def test_webhooks_are_added_changed_and_ended_and_a_safe_has_their_key(founders: Founders) -> None:
    def apply(*names: str) -> None:
        urls = {"backend": "https://backend.example", "chat": "WEBHOOK_CHAT"}
        receivers = {name: {"url": urls[name]} for name in names}
        file = changing.edited(founders, webhooks={"receivers": receivers} if names else {})
        assert host in changing.change(founders, file)

    with ExitStack() as ending:
        changes.launched(founders, ending)
        host = changing.current(founders).hosts.recorder
        machine = founders.machines[host]
        apply("backend")
        assert "+ webhooks.receivers.backend.url: https://backend" in founders.screens["cleo"]
        assert "quorumbook-webhooks" in machine.started
        assert "//quorumbook_webhooks:" in machine.variables("webhooks.env")["QUORUMBOOK_HISTORY"]
        safe = open_safe(max(founders.folder.glob(f"{host}-*.safe")), founders.person(host))
        assert safe.read("keys/webhooks.key") == (machine.data / KEY).read_bytes()
        assert "local settings" not in founders.screens[host]

        secrets = read_secrets(machine.data, "backend", 1)
        machine.restarted.clear()
        apply("chat")
        assert machine.restarted == ["quorumbook-webhooks"]
        assert [*load_webhooks(machine.data).receivers] == ["chat"]
        assert address_of(load_webhooks(machine.data), "chat") == "https://chat.example/hidden"
        assert "hidden" not in "".join(founders.screens.values())
        assert "local settings" not in founders.screens[host]
        assert read_secrets(machine.data, "backend", 1) == secrets
        apply()
        assert "quorumbook-webhooks" not in machine.units
        assert not (machine.data / SETTINGS).exists()
