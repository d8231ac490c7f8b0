"""Commands with Circle's USDC, real Safes, and providers that follow Arbitrum's rules."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from quorumbook.cluster.cli.commands.settlement.settler import _check_binding
from quorumbook.cluster.runtime.chain.executing import execute
from quorumbook.cluster.runtime.chain.node_errors import TooLargeError
from quorumbook.cluster.runtime.chain.sender import Transaction
from quorumbook.cluster.runtime.chain.vault_reader import open_vault
from quorumbook.cluster.runtime.local.settings_files import write_values
from quorumbook.cluster.runtime.output.failure import DeploymentError
from quorumbook.cluster.runtime.venue.clients import trade
from quorumbook.cluster.services.settlement.procedures import chain_findings
from quorumbook.contracts import deploy
from quorumbook.contracts.addresses import parse_address
from quorumbook.contracts.devchain.accounts import development_keys
from tests.support.arbitrum.chain import USDC, running_arbitrum
from tests.support.arbitrum.provider import DOWN, ArbitrumProvider
from tests.support.arbitrum.site import Site, running_site
from tests.support.settlement.rpc_provider import CannedResponse
from tests.support.terminal import running_cluster

pytestmark = [pytest.mark.integration, pytest.mark.slow]
UNUSED = "0x" + "44" * 20
PAYER = deploy.local_account(development_keys()[7])


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    """Return a vault without an exchange."""
    with running_site(tmp_path_factory.mktemp("arbitrum")) as found:
        yield found


def _troubles(site: Site, **senders: str) -> str:
    found = chain_findings.check_payments(site.urls.split(), site.vault, senders)
    return "\n".join(one.found for one in found if one.status != "ok")


def test_token_has_the_domain_of_usdc_on_arbitrum(site: Site) -> None:
    domain = site.chain.usdc.functions.DOMAIN_SEPARATOR().call().hex()
    assert (domain[:8], domain[-4:]) == ("08d11903", "2c78")


def test_deploy_refuses_wrong_terms_before_it_sends_anything(site: Site) -> None:
    count = site.chain.web3.eth.get_transaction_count
    before = count(site.addresses[0])
    assert "not Circle's USDC" in site.deploy("--usdc", site.safe.address, code=1)
    assert "also a signer" in site.deploy("--guardian", site.addresses[1], code=1)
    assert "the token itself" in site.deploy("--fee-owner", USDC, code=1)
    assert count(site.addresses[0]) == before


def test_deploy_warns_of_a_guardian_that_this_chain_does_not_know(site: Site) -> None:
    (warning,) = site.deploy("--guardian", UNUSED)["warnings"]
    assert f"guardian {UNUSED} has no code" in warning


def test_doctor_names_a_paused_or_blocking_token_and_too_little_gas(site: Site) -> None:
    call = site.chain.usdc.functions
    for fault, repair, word in (
        (call.pause(), call.unpause(), "paused"),
        (call.blacklist(site.vault), call.unBlacklist(site.vault), "blacklisted"),
    ):
        site.chain.do(fault)
        assert word in _troubles(site)
        site.chain.do(repair)
    assert "cannot pay" not in _troubles(site)
    assert "settler has only 0.000000 ETH" in _troubles(site, settler=UNUSED)


def test_doctor_names_the_provider_that_is_down_or_on_a_fork(site: Site) -> None:
    with running_arbitrum(site.chain) as fork:
        fork.deposit(site.vault, UNUSED, 10**6)
        site.chain.ask("anvil_mine", 5)
        liar, dead = ArbitrumProvider(fork.url), ArbitrumProvider(fork.url)
        dead.outage = DOWN
        with liar.running(), dead.running():
            urls = [liar.url, dead.url, *site.urls.split()]
            down, forked = chain_findings.check_each(urls, site.vault)
    assert down.found.startswith(dead.url.split("/")[2])
    assert forked.found == f"{liar.url.split('/')[2]} has a block that no other has"


def test_bind_refuses_wrong_terms_and_account_show_explains_a_plain_transfer(site: Site) -> None:
    owner, chain = site.guardian.address, site.chain
    with running_cluster(site.folder / "bound") as terminal:
        bind = ["settlement", "bind", "--vault", site.vault, "--chain-id", "42161", "--fee-owner"]
        assert f"fee owner is {owner}" in terminal(*bind, UNUSED, code=1)
        assert "not 1" in terminal(*bind, owner, "--chain-id", "1", code=1)
        assert "has no vault" in terminal(*bind, owner, "--vault", USDC, code=1)
        assert "`quorumbook launch`" in terminal(*bind, owner, code=1)
        addresses = parse_address(site.vault), parse_address(owner)
        trade(terminal.data, lambda client: client.vault.bind(42161, *addresses))

        chain.deposit(site.vault, UNUSED, 5_000_000)
        sent = chain.do(chain.usdc.functions.transfer(site.vault, 7_000_000))["transactionHash"]
        (warning,) = terminal("account", "show", chain.circle)["warnings"]
    assert f"sent straight to the vault, in {sent.to_0x_hex()}" in warning
    assert "sent straight to the vault" in _troubles(site)


def test_bind_needs_both_of_two_providers_once_the_settlers_do(site: Site, tmp_path: Path) -> None:
    dead, file = ArbitrumProvider(site.chain.url), tmp_path / "settler-1" / "settler.toml"
    dead.outage = DOWN
    file.parent.mkdir()
    with dead.running():
        chain = {"urls": [dead.url, site.providers[0].url], "chain_id": 42161, "vault": site.vault}
        values = {"node": "../node-1/node.toml", "key": "settler.key", "ledger": "ledger"}
        values |= {"signer": "file:signer.key", "sender": "file:gas.key"}
        write_values(file, values | {"chain": chain | {"agree": True}})
        with pytest.raises(DeploymentError, match="two providers must agree"):
            _check_binding(tmp_path, None, 42161, site.vault, site.guardian.address)
        write_values(file, values | {"chain": chain})
        _check_binding(tmp_path, None, 42161, site.vault, site.guardian.address)


def test_command_finds_its_transaction_after_an_outage_that_took_the_answer(site: Site) -> None:
    provider, failures = ArbitrumProvider(site.chain.url), list[Any]()

    def lose(calls: list[dict[str, Any]]) -> CannedResponse | None:
        if not failures and calls[0]["method"] != "eth_sendRawTransaction":
            return None
        failures.append(provider.answer(calls[0]["method"], list(calls[0]["params"])))
        return DOWN if len(failures) < 14 else None

    provider.before = lose
    with provider.running(), deploy.connect(provider.url) as web3:
        (receipt,) = execute(web3, PAYER, [Transaction(PAYER.address, b"")])
    assert receipt.transaction == failures[0]


def test_transactions_pass_a_chain_without_a_pool_unless_they_are_too_large(site: Site) -> None:
    with deploy.connect(site.urls) as web3:
        assert len(execute(web3, PAYER, [Transaction(PAYER.address, b"")] * 8)) == 8
        with pytest.raises(TooLargeError):
            execute(web3, PAYER, [Transaction(PAYER.address, bytes(95_000))])


def test_safes_exit_and_pause_with_printed_transactions(site: Site) -> None:
    vault = site.deploy()["vault"]
    site.chain.deposit(vault, site.safe.address, 5_000_000)
    leave = ["settlement", "exit", "--vault", vault, "--print"]
    site.terminal(*leave, "--owner", UNUSED, code=1)
    site.safe.execute(*site.terminal(*leave))
    assert site.terminal(*leave, "--owner", site.safe.address)["freeze_at"]

    site.guardian.execute(
        *site.terminal("settlement", "guardian", "pause", "--vault", vault, "--print")
    )
    with open_vault(site.urls, vault) as found:
        assert found.call("paused")
