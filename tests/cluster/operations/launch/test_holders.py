"""The record of who was root beside a key outlives a restore."""

from msgspec import structs

from quorumbook.cluster.operations.launch.changes.holders import (
    holders_for_restore,
    holders_in,
    known_to,
)
from quorumbook.cluster.operations.launch.messages import SIGNER, Agreement, MachineKeys, Proposal
from tests.cluster.operations.machines.example_file import EXAMPLE

ADMINISTRATORS = '[administrators]\nana = ["192.0.2.11", "192.0.2.4"]\nben = "192.0.2.12"\n'


def agreement(text: str, keys: dict[str, str], holders: dict[str, list[str]]) -> Agreement:
    """Return one in which each host has the key with these digits."""
    proposal = Proposal("", "", text, {}, b"", b"", "", "")
    machines = {host: MachineKeys("", {SIGNER: digits * 20}) for host, digits in keys.items()}
    return Agreement(structs.replace(proposal, former_holders=holders), machines)


def test_leaver_exposes_the_servers_that_have_got_her_keys_in_any_number_of_restores() -> None:
    keys = {"192.0.2.11": "aa", "192.0.2.12": "bb", "192.0.2.13": "cc", "192.0.2.4": "dd"}
    lost = agreement(EXAMPLE + ADMINISTRATORS, keys, {"192.0.2.12": ["cleo"]})
    # The nodes' safes change places, and the web server gets new keys.
    keys = {"198.51.100.13": "aa", "198.51.100.11": "bb", "198.51.100.12": "cc"}
    keys["198.51.100.4"] = "ee"
    text = EXAMPLE.replace("192.0.2.", "198.51.100.")

    restored = agreement(text, keys, holders_for_restore(lost))
    again = agreement(text, keys, holders_for_restore(restored))

    for current in (restored, again):
        assert known_to(holders_in(current), ["ana"]) == {"198.51.100.13"}
        assert known_to(holders_in(current), ["cleo"]) & {*keys} == {"198.51.100.11"}
