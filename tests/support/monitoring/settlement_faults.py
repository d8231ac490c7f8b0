"""Settlement faults as context managers. On exit, each applies the runbook's repair."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from typing import Any, Final

from web3 import HTTPProvider, Web3

from quorumbook.cluster.runtime.chain import wallet
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.cluster.services.settlement.bound_vault import await_settled, bound_vault
from quorumbook.cluster.services.settlement.procedures import rotation
from quorumbook.cluster.services.settlement.signers.key_signers import KeySigner, make_key, read_key
from quorumbook.cluster.services.settlement.state_tree.root_payload import RootPayload, write
from quorumbook.contracts import deploy
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.node.wallet.keccak import keccak
from tests.support.monitoring.background_trading import trading
from tests.support.settlement.development_chain import Development
from tests.support.settlement.rpc_provider import Provider
from tests.support.terminal import Terminal

SETTLERS: Final = ("settler-1", "settler-2", "settler-3")
_OUTSIDER: Final = 7
"""An account of the development chain that has ETH and no role."""


def restart(cluster: Terminal, settlers: Collection[str]) -> None:
    """Stop settlers and start them, with the settings in their files."""
    stop_side_processes(cluster.data, settlers)
    cluster("up", "--detach")


@contextmanager
def settlers_that_pay_too_little(cluster: Terminal) -> Iterator[None]:
    """Gas costs more than `fee_max` while accounts trade. The repair raises `fee_max`."""
    files = [cluster.data / name / "settler.toml" for name in SETTLERS]
    before = [file.read_text() for file in files]
    for file, text in zip(files, before, strict=True):
        file.write_text(f"{text}fee_max = 1\n")
    try:
        restart(cluster, SETTLERS)
        with trading(cluster, pause_seconds=0.5):
            yield
    finally:  # The later tests need batches.
        for file, text in zip(files, before, strict=True):
            file.write_text(text)
        restart(cluster, SETTLERS)


@contextmanager
def _other_settings(cluster: Terminal, old: str, new: str) -> Iterator[None]:
    files = {file: file.read_text() for file in cluster.data.glob("settler-*/settler.toml")}
    for file, text in files.items():
        file.write_text(text.replace(old, new))
    try:
        restart(cluster, SETTLERS)
        yield
    finally:
        for file, text in files.items():
            file.write_text(text)
        restart(cluster, SETTLERS)


@contextmanager
def sender_without_eth(cluster: Terminal) -> Iterator[None]:
    """The settlers' accounts for gas are empty."""
    with _other_settings(cluster, "file:gas.key", "file:signer.key"):
        yield


@contextmanager
def provider_that_hides_a_deposit(cluster: Terminal) -> Iterator[None]:
    """One of two providers shows another deposit than the chain has, until it is removed."""
    bound = bound_vault(cluster.data)
    assert bound is not None

    def answer(method: Any, parameters: Any) -> Any:
        found: Any = HTTPProvider(bound.url).make_request(method, parameters)
        for log in found.get("result", ()) if method == "eth_getLogs" else ():
            log["data"] = log["data"].replace(f"{7_654_321:x}", "ffffff")
        return found.get("result", {"error": found.get("error")})

    with (
        Provider(answer).running() as liar,
        _other_settings(cluster, "urls = [", f'urls = ["{liar.url}", '),
    ):
        wallet.deposit(bound.url, (bound.vault, bound.usdc), [bytes([7]) * 20], 7_654_321)
        yield


@contextmanager
def fast_deposits_without_a_stopper(cluster: Terminal) -> Iterator[None]:
    """Deposits should be fast, but the settlers lack the key that could halt the exchange."""
    bound = bound_vault(cluster.data)
    assert bound is not None
    second_provider = bound.url.replace("127.0.0.1", "localhost")
    with (
        _other_settings(cluster, "[chain]", 'stopper = "missing.key"\n[chain]'),
        _other_settings(cluster, "urls = [", f'deposits = "fast"\nurls = ["{second_provider}", '),
    ):
        yield


@contextmanager
def wrong_signer(cluster: Terminal) -> Iterator[None]:
    """A settler has a key that the vault does not know, until it gets the right one."""
    key = cluster.data / "settler-2" / "signer.key"
    right = key.rename(key.with_suffix(".right"))
    make_key(key)
    try:
        restart(cluster, {"settler-2"})
        yield
    finally:  # The later tests need the key.
        right.replace(key)
        restart(cluster, {"settler-2"})


@contextmanager
def ended_settler(cluster: Terminal) -> Iterator[None]:
    """A settler has ended, until `up` starts it."""
    stop_side_processes(cluster.data, {"settler-3"})
    yield
    cluster("up", "--detach")


@contextmanager
def ended_chain(cluster: Terminal) -> Iterator[None]:
    """No chain node answers, until `up` starts it."""
    stop_side_processes(cluster.data, {"chain"})
    yield
    cluster("up", "--detach")


class BoundVault(Development):
    """A cluster's vault, used by an attacker who has two settlers' keys."""

    def __init__(self, cluster: Terminal) -> None:
        bound = bound_vault(cluster.data)
        assert bound is not None
        self.url = bound.url
        self.web3 = Web3(HTTPProvider(bound.url))
        keys = [read_key(cluster.data / name / "signer.key") for name in SETTLERS[:2]]
        self.signers = sorted((KeySigner(key) for key in keys), key=lambda one: one.address)
        self.deployed = deploy.Deployed(Web3.to_checksum_address(bound.vault), 0)
        self.accounts = [deploy.local_account(key) for key in development_keys()]
        self.vault = self._contract("VaultV3", self.deployed.address)


@contextmanager
def unannounced_keys(cluster: Terminal) -> Iterator[None]:
    """Somebody proposes another signer with a quorum's keys, until the guardian vetoes that."""
    bound = bound_vault(cluster.data)
    assert bound is not None
    own_key = development_keys()[_OUTSIDER]
    keys = [own_key, *(read_key(cluster.data / name / "signer.key") for name in SETTLERS[:2])]
    signers = [deploy.local_account(own_key).address]
    proposal = rotation.prepare(bound.url, bound.vault, signers, None)
    rotation.propose(bound.url, proposal, [proposal.sign(key) for key in keys], own_key)
    yield
    cluster("settlement", "guardian", "veto")


@contextmanager
def stolen_keys(cluster: Terminal) -> Iterator[None]:
    """Somebody settles a batch with a quorum's keys. The vault cannot be used any more."""
    await_settled(cluster.data)  # No other batch comes in between.
    vault = BoundVault(cluster)
    chunk = b"data that gives no root"
    vault.do(_OUTSIDER, vault.vault.functions.publish(chunk))
    header = vault.next_header()
    payload = write(RootPayload(is_whole=False, accounts=1, chunks=(keccak(chunk),)))
    signatures = vault.sign(header, payload)
    vault.run(lambda chain: chain.settle(header, payload, signatures), sender=_OUTSIDER)
    yield
