"""docs/exchange/deployment.md, block by block, on machines that are namespaces."""

import json
import os
import re
import shlex
from collections.abc import Mapping
from pathlib import Path
from typing import Final

import pytest
from cryptography.hazmat.primitives.serialization import Encoding

from quorumbook.cluster.chain.vault_wallet import opened
from quorumbook.cluster.chain.wallet import deploy_development_vault, deposit
from quorumbook.cluster.local.certificates import make_authority, make_client_port
from quorumbook.cluster.settlement.signers.key_signers import read_key
from quorumbook.contracts.addresses import parse_address
from quorumbook.contracts.devchain.server import CHAIN_ID
from tests.support.history.postgresql_server import find_programs
from tests.support.namespaces.guide import WAIT_SECONDS, await_targets, blocks_of, first_book
from tests.support.namespaces.network import Machine, Network, isolated_network
from tests.support.paths import ROOT
from tests.support.s3_server import running_s3
from tests.support.series_file import SERIES
from tests.support.terminal import settle

pytestmark = [pytest.mark.soak, pytest.mark.timeout(1_800)]

PAGE: Final = ROOT / "docs" / "exchange" / "deployment.md"
CREATE, INSTALL, START, PREPARE, ORDER, RESTORE, RESTORE_DATABASE = blocks_of("deployment.md")
URL: Final = "https://trade.example"
PROXY, DATABASE, OPERATOR, S3 = 6, 7, 9, "10.0.0.254"
PROGRAMS: Final = ("caddy", "curl", "openssl", "pg_createcluster", "prometheus", "systemd-sysusers")
FORBIDDEN_CALLS: Final = "find /tmp -name 'forbidden-calls-*' -exec sed /PROCESS,.0,.19/d {} +"
"""The unit of the backups allows the call with which a thread lowers its priority."""
JOBS: Final = {
    "quorumbook": 3,
    "quorumbook-web": 2,
    "quorumbook-history": 1,
    "quorumbook-backup": 2,
}
READY: Final = (
    *((DATABASE, port) for port in (7406, 7407, 7414, 7424, 7434)),
    (5, 7408),
    (4, 7402),
)
"""Scheduler, maker, three resolvers, claimer and audit."""


@pytest.fixture(autouse=True)
def _postgresql() -> None:
    if find_programs() is None:
        pytest.skip("PostgreSQL is not installed: apt install postgresql")


class Site:
    """The page's machines, as they are after its step 1. Each has a user ID of its own."""

    def __init__(
        self,
        network: Network,
        outside: Path,
        variables: Mapping[str, str],
        *,
        has_systemd: bool = False,
    ) -> None:
        """Start them. `outside` has what outlives them: the safe, and the proxy's certificate."""
        self.variables = {**variables, "CURL_CA_BUNDLE": "/media/authority.pem"}
        self.machines: dict[int, Machine] = {}
        for number in range(1, DATABASE + 1):
            users = {"quorumbook": 7_400 + number}
            users |= {"caddy": 7_420} if number == PROXY else {}
            users |= {"postgres": 7_421, "prometheus": 7_422} if number == DATABASE else {}
            self.machines[number] = network.start(
                f"10.0.0.{number}", users, has_systemd=has_systemd
            )
        media = [(str(outside), "/media", True)]
        self.machines[OPERATOR] = network.start(f"10.0.0.{OPERATOR}", {"operator": 7_409}, media)
        self.machines[PROXY].run("mkdir /etc/caddy")
        self.machines[DATABASE].run(
            "mkdir -p /etc/prometheus /etc/ssl/certs /etc/ssl/private; cd /etc/ssl\n"
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db "
            "-keyout private/ssl-cert-snakeoil.key -out certs/ssl-cert-snakeoil.pem\n"
            "chown postgres private/*; install -d -o postgres /run/postgresql\n"
            "pg_createcluster $(ls /usr/lib/postgresql | tail -1) main -- --no-sync"
        )
        self.type("cp /media/trade.pem .")

    def type(self, commands: str) -> str:
        """Run commands in the operator's shell, which keeps what they export."""
        given = "".join(f"export {n}={shlex.quote(v)}\n" for n, v in self.variables.items())
        script = f"{given}touch .shell; . ./.shell\n{commands}\nexport -p >.shell"
        limited = f"timeout {WAIT_SECONDS} bash -euo pipefail -c {shlex.quote(script)}"
        return self.machines[OPERATOR].run(limited, "operator")

    def order(self, key: str = "alice.api-key", options: str = "") -> dict[str, object]:
        """Send the page's order with an API key, and return the answer, whatever its status is."""
        block = ORDER.replace("alice.api-key", key).replace("--fail-with-body", options)
        answer: dict[str, object] = json.loads(self.type(block) or "{}")
        return answer


def prepare_outside(folder: Path) -> None:
    """Write the proxy's certificate and its authority, and make an empty safe."""
    (folder / "safe").mkdir(parents=True)
    os.chown(folder / "safe", 7_409, 7_409)
    authority = make_authority()
    (folder / "authority.pem").write_bytes(authority.certificate.public_bytes(Encoding.PEM))
    (folder / "trade.pem").write_bytes(make_client_port(authority, "trade.example"))


def check_client_address(site: Site) -> None:
    """A key's networks are compared with the client's address, which the client cannot choose."""
    site.type("quorumbook web key alice --network 10.0.0.9/32 >here")
    site.type("quorumbook web key alice --network 10.0.0.6/32 --network 192.0.2.0/24 >elsewhere")
    settle(lambda: site.order("here").get("status") == "accepted", WAIT_SECONDS)
    assert site.order("elsewhere", "-H 'X-Forwarded-For: 192.0.2.1'")["status"] == "rejected"


def check_second_installation(site: Site) -> None:
    """A node's folder is never replaced."""
    with pytest.raises(AssertionError, match="is not empty; nothing was changed"):
        site.type(f"(QUORUMBOOK_DATA=/media/safe/exchange; {INSTALL})")


def check_keys_and_users(site: Site) -> None:
    """Only the operator has the operator's key, and only a node has its own TLS keys."""
    search = "find /var/lib -name operator.key -o -name peers.pem -o -name broker.key"
    found = {
        number: [Path(line).name for line in machine.run(search).split()]
        for number, machine in site.machines.items()
    }
    assert found == {
        **{number: ["peers.pem"] for number in (1, 2, 3)},
        **{number: ["broker.key"] for number in (4, 5)},
        PROXY: [],
        DATABASE: [],
        OPERATOR: ["operator.key"],
    }
    for number in (1, 2, 3, 4, 5, DATABASE):
        owners = site.machines[number].run("find /var/lib/quorumbook -printf '%U\\n' | sort -u")
        assert owners == f"{7_400 + number}\n"


def test_exchange_trades_loses_all_machines_and_trades_again_with_the_same_api_key(
    tmp_path: Path,
) -> None:
    outside = tmp_path / "outside"
    with (
        isolated_network(tmp_path / "machines", S3, PROGRAMS) as network,
        running_s3(tmp_path / "s3", host=S3) as s3,
    ):
        prepare_outside(outside)
        network.names["trade.example"] = f"10.0.0.{PROXY}"
        site = Site(network, outside, s3.environment)
        for block in (CREATE, INSTALL, START, PREPARE):
            site.type(block)
        assert json.loads(site.type(ORDER))["order_id"] == "1"
        check_second_installation(site)
        check_client_address(site)
        check_keys_and_users(site)
        await_targets(site.machines[DATABASE], JOBS)
        assert site.type("quorumbook web login").startswith(URL)
        site.machines[3].run("quorumbook risk stop venue --data /var/lib/quorumbook")
        assert site.order()["status"] == "rejected"
        site.type("quorumbook risk lift venue")
        api_key, last = site.type("cat alice.api-key"), site.order()
        book = first_book(URL, f"10.0.0.{PROXY}", outside / "authority.pem")
        await_backup(site, last["log_index"])
        site.machines[DATABASE].run("systemctl start quorumbook-backup-trial")

        for machine in site.machines.values():
            assert machine.run(FORBIDDEN_CALLS) == ""
            machine.destroy()

        site = Site(network, outside, s3.environment)
        for block in (RESTORE, INSTALL, RESTORE_DATABASE, START):
            site.type(block)
        restored = first_book(URL, f"10.0.0.{PROXY}", outside / "authority.pem")
        assert restored["bids"] == book["bids"] != []
        site.type(f"echo {api_key.strip()} >alice.api-key")
        assert int(json.loads(site.type(ORDER))["order_id"]) > int(str(last["order_id"]))
        await_targets(site.machines[DATABASE], JOBS)


@pytest.mark.parametrize("has_systemd", [False, True], ids=["traced", "systemd"])
def test_exchange_with_a_vault_and_a_series_credits_deposits_and_all_programs_are_ready(
    tmp_path: Path, *, has_systemd: bool
) -> None:
    outside, trader = tmp_path / "outside", "0x" + "33" * 20
    chain = f"http://10.0.0.{OPERATOR}:8546"
    with (
        isolated_network(tmp_path / "machines", S3, PROGRAMS) as network,
        running_s3(tmp_path / "s3", host=S3) as s3,
    ):
        prepare_outside(outside)
        network.names["trade.example"] = f"10.0.0.{PROXY}"
        variables = {**s3.environment, "QUORUMBOOK_RPC": chain}
        site = Site(network, outside, variables, has_systemd=has_systemd)
        site.type(
            "quorumbook settlement devchain &>chain.log &\n"
            "caddy reverse-proxy --from :8546 --to 127.0.0.1:8545 &>relay.log &\n"
            "until grep -q mnemonic chain.log; do sleep 1; done"
        )
        (make_key,) = re.findall(r"`(install -d .+signer.key)`", PAGE.read_text())
        signers = [site.machines[number].run(make_key).split()[-1] for number in (1, 2, 3)]
        deployed = deploy_development_vault(chain, signers, 3)
        vault = f"--vault {deployed.vault} --chain-id {CHAIN_ID}"
        (outside / "markets.toml").write_text(SERIES.replace("1h", "1d"))
        more = "--markets /media/markets.toml --claimer 10.0.0.5 --audit 10.0.0.4 --json"
        created = json.loads(site.type(CREATE.replace("--backups", f"{vault} {more} --backups")))
        for block in (INSTALL, START):
            site.type(block)
        site.type(f"quorumbook settlement bind {vault} --fee-owner {deployed.fee_owner}")
        owners = [parse_address(one) for one in (trader, created["wallets"]["maker"])]
        deposit(chain, (deployed.vault, deployed.usdc), owners, 10**9)
        gas_key = read_key(outside / "safe/exchange/machines/10.0.0.5/claimer/gas.key")
        with opened(chain, deployed.vault, gas_key):  # On a development chain, this gives it ETH.
            pass
        site.type(f"until quorumbook web key {trader} >alice.api-key; do sleep 1; done")

        # Market 1 is the scheduler's, and its offers are the maker's.
        proxy = f"10.0.0.{PROXY}"
        for host, port in READY:
            site.type(f"until curl -fsS http://10.0.0.{host}:{port}/readyz; do sleep 2; done")
        settle(
            lambda: bool(first_book(URL, proxy, outside / "authority.pem")["asks"]), WAIT_SECONDS
        )
        settle(lambda: site.order().get("status") == "accepted", WAIT_SECONDS)
        jobs = {**JOBS, "quorumbook-settler": 3, "quorumbook-resolver": 3}
        jobs |= {f"quorumbook-{one}": 1 for one in ("scheduler", "maker", "claimer", "vault-audit")}
        await_targets(site.machines[DATABASE], jobs)
        assert {machine.run(FORBIDDEN_CALLS) for machine in site.machines.values()} == {""}
        if has_systemd:
            check_units(site)


def check_units(site: Site) -> None:
    """The maker's wallet is hidden, the trial runs, a killed program restarts, and all stop."""
    machine = site.machines[DATABASE]
    files = "/proc/$(systemctl show -P MainPID quorumbook-{})/root/var/lib/quorumbook/maker"
    assert machine.run(f"ls {files.format('maker')}").split() == ["wallet.key"]
    assert machine.run(f"ls {files.format('resolver@1')}") == ""
    site.type("until ssh root@10.0.0.7 systemctl start quorumbook-backup-trial; do sleep 5; done")
    machine.run("systemctl kill -s KILL quorumbook-scheduler")
    site.type(
        "until [ $(ssh root@10.0.0.7 systemctl show -P NRestarts quorumbook-scheduler) != 0 ] && "
        "curl -fsS http://10.0.0.7:7406/readyz; do sleep 2; done"
    )
    for number in (DATABASE, 5, 4, 3, 2, 1):
        site.machines[number].run("xargs -a /etc/quorumbook/units systemctl stop")
        failed = site.machines[number].run("systemctl --failed --no-legend")
        assert failed == "", failed


def await_backup(site: Site, log_index: object) -> None:
    """Wait until the units have stored the log up to an index, and the API keys."""

    def is_stored() -> bool:
        trial = json.loads(site.type("quorumbook backup try s3://backups/first --json || sleep 5"))
        return bool(trial.get("api_keys") == 3 and trial["log_index"] >= log_index)

    settle(is_stored, WAIT_SECONDS)
