"""deployment.md and the launch by hand, block by block, on machines that are namespaces.

No machine logs in to another. The test carries files between them, as people would.
"""

import json
import re
import shlex
import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Final

import pytest

from quorumbook.cluster.operations.machines.roles import read_roles
from quorumbook.cluster.runtime.chain.vault_interface import Interface
from quorumbook.cluster.runtime.chain.vault_wallet import opened
from quorumbook.cluster.runtime.chain.wallet import send
from quorumbook.cluster.services.settlement.signers.key_signers import read_key
from quorumbook.contracts.addresses import checksummed
from quorumbook.contracts.deploy import local_account
from quorumbook.contracts.devchain.accounts import CHAIN_ID, development_keys
from tests.support.history.postgresql_server import find_programs
from tests.support.namespaces.by_hand import (
    BIND,
    CREATE_WITH_VAULT,
    DEPLOY,
    DEPOSIT,
    GRANT_OPERATORS,
    OPERATOR_KEY,
    PROTECT,
    SIGNER_KEY,
)
from tests.support.namespaces.guide import WAIT_SECONDS, await_targets, blocks_of, first_book
from tests.support.namespaces.hosts import (
    DATABASE,
    FORBIDDEN_CALLS,
    JOBS,
    OPERATOR,
    OPERATORS,
    PROGRAMS,
    PROXY,
    S3,
    SECOND_OPERATOR,
    SECOND_WEB,
    THIRD_OPERATOR,
    URL,
    WEB,
    prepare_outside,
    small_files,
    start_machine,
)
from tests.support.namespaces.network import Network, isolated_network
from tests.support.paths import ROOT
from tests.support.s3_server import running_s3
from tests.support.series_file import SERIES
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.soak, pytest.mark.timeout(1_800)]

BY_HAND: Final = blocks_of("deployment.md")[:-1]  # The last block is for containers.
CREATE, PACK, INSTALL, GRANT_DATABASE, START, GRANT, FILL_SAFE = BY_HAND[:7]
PREPARE, API_KEY, ORDER = BY_HAND[7:]
RESTORE, RESTORE_DATABASE = blocks_of("../on-call/restore.md")
STOP_REPLICA, NEW_SETTLER, REPLACE_REPLICA = blocks_of("../on-call/stolen-keys.md")
READY: Final = (
    *((DATABASE, port) for port in (7406, 7407, 7414, 7424, 7434)),
    (SECOND_WEB, 7408),
    (WEB, 7402),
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
        nodes: int = 3,
        has_systemd: bool = False,
    ) -> None:
        """Start them. `outside` has what outlives them: the safes, and the proxy's certificate."""
        self.variables = {**variables, "CURL_CA_BUNDLE": "/media/authority.pem"}
        self.outside = outside
        self.nodes = tuple(range(11, 11 + nodes))
        self.servers = (*self.nodes, WEB, SECOND_WEB, PROXY, DATABASE)
        self.machines = {
            number: start_machine(
                network, number, outside, has_systemd=has_systemd and number in self.servers
            )
            for number in (*self.servers, *OPERATORS)
        }

    def home(self, number: int) -> Path:
        """Return the folder in which a machine's person works."""
        return self.machines[number].root / ("var/lib/operator" if number in OPERATORS else "root")

    def type(self, commands: str, number: int = OPERATOR) -> str:
        """Run commands in the shell of a machine's person, which keeps what they export."""
        is_operator = number in OPERATORS
        variables = self.variables.items() if is_operator else [("HOME", "/root")]
        given = "".join(f"export {name}={shlex.quote(value)}\n" for name, value in variables)
        # Without it, the proxy would ask Let's Encrypt.
        commands = commands.replace("--url", "--certificate /media/trade.pem --url")
        script = f"{given}cd; touch .shell; . ./.shell\n{commands}\nexport -p >~/.shell"
        limited = f"timeout {WAIT_SECONDS} bash -euo pipefail -c {shlex.quote(script)}"
        return self.machines[number].run(limited, "operator" if is_operator else "root")

    def carry(self, source: int, name: str, target: int, new_name: str) -> None:
        """Send a file from one person to another."""
        file = self.home(target) / new_name
        file.parent.mkdir(exist_ok=True)
        shutil.copyfile(self.home(source) / name, file)

    def install(self) -> None:
        """Do step 5. A machine whose administrator has keys in the safe gets them first."""
        self.type(PACK)
        for number in self.servers:
            self.carry(OPERATOR, f"outgoing/10.0.0.{number}.tar", number, "machine.tar")
            safe = self.outside / f"keys-{WEB if number == SECOND_WEB else number}"
            if safe.exists():
                shutil.copytree(safe, self.home(number) / "keys")
            self.type(INSTALL, number)
            shutil.rmtree(safe, ignore_errors=True)
            shutil.move(self.home(number) / "keys", safe)
            self.carry(number, "report.json", OPERATOR, f"reports/10.0.0.{number}.json")
        self.carry(WEB, "report.json", DATABASE, "web.json")
        self.type(GRANT_DATABASE, DATABASE)

    def start(self) -> None:
        """Do step 6."""
        for number in self.servers:
            self.type(START, number)
        self.type(GRANT)

    def make_key(self, options: str, name: str) -> None:
        """Make an API key on a web machine, and give it to the operator."""
        self.type(API_KEY.replace("> alice.api-key", f"{options} > {name}"), WEB)
        self.carry(WEB, name, OPERATOR, name)

    def order(self, key: str = "alice.api-key", options: str = "") -> dict[str, object]:
        """Send the page's order with an API key, and return the answer, whatever its status is."""
        block = ORDER.replace("alice.api-key", key).replace("--fail-with-body", options)
        answer: dict[str, object] = json.loads(self.type(block) or "{}")
        return answer


def check_client_address(site: Site) -> None:
    """A key's networks are compared with the client's address, which the client cannot choose."""
    site.make_key(f"--network 10.0.0.{OPERATOR}/32", "here")
    site.make_key("--network 10.0.0.6/32 --network 192.0.2.0/24", "elsewhere")
    wait_until(lambda: site.order("here").get("status") == "accepted", WAIT_SECONDS)
    assert site.order("elsewhere", "-H 'X-Forwarded-For: 192.0.2.1'")["status"] == "rejected"


def check_second_installation(site: Site) -> None:
    """A node's folder is never replaced."""
    site.type("tar -C /media/safe/exchange/machines/10.0.0.11 -cf again.tar .")
    site.carry(OPERATOR, "again.tar", 11, "machine.tar")
    with pytest.raises(AssertionError, match="is not empty; nothing was changed"):
        site.type(INSTALL, 11)


def check_keys_and_users(site: Site) -> None:
    """Each key is only where it is used, and only root logs in as the database's owner."""
    contents: dict[int | str, bytes] = {"safe": small_files(site.outside / "safe")}
    for number, machine in site.machines.items():
        contents[number] = small_files(*(machine.root / one for one in ("etc", "root", "var/lib")))

    def holders(file: Path) -> set[int | str]:
        secret = file.read_bytes().strip()
        return {place for place, content in contents.items() if secret in content}

    for number in (*site.nodes, WEB, DATABASE):
        files = list((site.outside / f"keys-{number}").iterdir())
        assert files
        for file in files:
            users = {WEB, SECOND_WEB} if number == WEB or "claimer" in file.name else {number}
            assert set() < holders(file) <= users, file
    assert holders(site.home(OPERATOR) / "exchange/operator.key") == {OPERATOR, "safe"}
    for number in site.servers:
        owners = site.machines[number].run("find /var/lib/quorumbook -printf '%U\\n' | sort -u")
        assert owners == f"{7_400 + number}\n"
    with pytest.raises(AssertionError, match="Peer authentication failed"):
        site.machines[DATABASE].run("psql -X quorumbook -c 'SELECT 1'", "quorumbook")
    with pytest.raises(AssertionError, match="permission denied"):
        site.type("psql -X $(cat exchange/history/address) -c 'UPDATE web_keys SET account = 1'")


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
        site.type(CREATE)
        site.install()
        site.start()
        for block in (FILL_SAFE, PREPARE):
            site.type(block)
        site.make_key("", "alice.api-key")
        assert json.loads(site.type(ORDER))["order_id"] == "1"
        check_second_installation(site)
        check_client_address(site)
        check_keys_and_users(site)
        await_targets(site.machines[DATABASE], JOBS)
        assert site.type("quorumbook web login", SECOND_WEB).startswith(URL)
        assert "Rainy" in site.type("quorumbook web describe market 1 --title Rainy")
        site.type("quorumbook risk stop venue", 13)
        assert site.order()["status"] == "rejected"
        site.type("quorumbook risk lift venue")
        api_key, last = site.type("cat alice.api-key"), site.order()
        book = first_book(URL, f"10.0.0.{PROXY}", outside / "authority.pem")
        await_backup(site, last["log_index"])
        site.machines[DATABASE].run("systemctl start quorumbook-backup-{trial,dump}")

        for machine in site.machines.values():
            assert machine.run(FORBIDDEN_CALLS) == ""
            machine.destroy()

        site = Site(network, outside, s3.environment)
        site.type(RESTORE)
        site.install()
        assert "from the newest dump" in site.type(f"exec 2>&1\n{RESTORE_DATABASE}", DATABASE)
        site.start()
        site.type("quorumbook pause none")
        restored = first_book(URL, f"10.0.0.{PROXY}", outside / "authority.pem")
        assert restored["bids"] == book["bids"] != []
        site.type(f"echo {api_key.strip()} >alice.api-key")
        assert int(json.loads(site.type(ORDER))["order_id"]) > int(str(last["order_id"]))
        await_targets(site.machines[DATABASE], JOBS)


def deploy_vault(site: Site, chain: str) -> None:
    """Do steps 2 and 3 on a development chain, and give `wallet.key` USDC."""
    site.type(
        "quorumbook settlement devchain &>chain.log &\n"
        "caddy reverse-proxy --from :8546 --to 127.0.0.1:8545 &>relay.log &\n"
        "until grep -q mnemonic chain.log; do sleep 1; done"
    )
    key = development_keys()[0]
    site.type(f"(umask 077; echo {key.hex()} >wallet.key)")
    signers = [site.type(SIGNER_KEY, number).split()[-1] for number in site.nodes]
    site.variables["SIGNERS"] = " ".join(f"--signer {one}" for one in signers)
    site.variables |= {"GUARDIAN": "0x" + "44" * 20, "FEE_OWNER": "0x" + "55" * 20}
    deployed = json.loads(site.type(f"{DEPLOY.strip()} --json"))
    site.variables |= {"VAULT": deployed["vault"]}
    with opened(chain, deployed["vault"], key) as wallet:
        site.variables["OWNER"] = owner = checksummed(wallet.address)
        mint = Interface("MockUsdc").call("mint", owner, 10**10)
        send(wallet.web3, local_account(key), deployed["usdc"], [mint])


def protect(site: Site) -> None:
    """Do step 8."""
    for number, name in ((SECOND_OPERATOR, "SECOND"), (THIRD_OPERATOR, "THIRD")):
        site.carry(OPERATOR, "outgoing/operator.tar", number, "operator.tar")
        site.variables[name] = site.type(OPERATOR_KEY, number).split()[-1]
    site.type(GRANT_OPERATORS)
    for number in (OPERATOR, SECOND_OPERATOR):
        with pytest.raises(AssertionError, match="exit code 3"):
            site.type(PROTECT, number)
    site.type(PROTECT)


@pytest.mark.parametrize(
    ("nodes", "has_systemd"), [(3, False), (5, True)], ids=["traced", "systemd"]
)
def test_launch_with_a_series_credits_the_first_deposit_and_all_programs_are_ready(
    tmp_path: Path, nodes: int, *, has_systemd: bool
) -> None:
    outside, chain = tmp_path / "outside", f"http://10.0.0.{OPERATOR}:8546"
    with (
        isolated_network(tmp_path / "machines", S3, PROGRAMS) as network,
        running_s3(tmp_path / "s3", host=S3) as s3,
    ):
        prepare_outside(outside)
        network.names["trade.example"] = proxy = f"10.0.0.{PROXY}"
        variables = {**s3.environment, "QUORUMBOOK_RPC": chain}
        site = Site(network, outside, variables, nodes=nodes, has_systemd=has_systemd)
        deploy_vault(site, chain)
        (outside / "markets.toml").write_text(SERIES.replace("1h", "1d"))
        more = f"{CHAIN_ID} --markets /media/markets.toml --claimer 10.0.0.5 --audit 10.0.0.4"
        create = CREATE_WITH_VAULT.replace("42161", more)
        site.type(create if nodes == 5 else re.sub(r" --host 10.0.0.1[45]", "", create))
        site.install()
        site.start()
        site.type(BIND.replace("42161", str(CHAIN_ID)))
        protect(site)
        site.type(FILL_SAFE)
        assert (outside / "safe/exchange/replicas.txt").exists()
        site.type(DEPOSIT)

        maker = read_roles(site.home(OPERATOR) / "exchange").others["maker-wallet"]
        site.type(f"quorumbook account deposit {maker} 1000 --wallet wallet.key")
        for file in (*outside.glob("keys-*/settler-*-wallet.key"), *outside.glob("*/claimer-*")):
            with opened(chain, site.variables["VAULT"], read_key(file)):  # This gives it ETH.
                pass
        show = "quorumbook account show $OWNER --json"
        wait_until(lambda: json.loads(site.type(show))["account"] is not None, WAIT_SECONDS)
        site.type(DEPOSIT)  # Now the address has an account.
        # Market 1 is the scheduler's, and its offers are the maker's.
        for host, port in READY:
            site.type(f"until curl -fsS http://10.0.0.{host}:{port}/readyz; do sleep 2; done")
        wait_until(
            lambda: bool(first_book(URL, proxy, outside / "authority.pem")["asks"]), WAIT_SECONDS
        )
        check_keys_and_users(site)
        jobs = {**JOBS, "quorumbook": nodes, "quorumbook-settler": nodes, "quorumbook-resolver": 3}
        jobs |= {f"quorumbook-{one}": 1 for one in ("scheduler", "maker", "claimer", "vault-audit")}
        await_targets(site.machines[DATABASE], jobs | {"quorumbook-backup": nodes // 2 + 1})
        assert {machine.run(FORBIDDEN_CALLS) for machine in site.machines.values()} == {""}
        if has_systemd:
            check_units(site)
        else:
            replace_stolen_node(site, network)


def agree(site: Site, block: str) -> None:
    """Let two operators run each command of a block."""
    for command in block.splitlines():
        with pytest.raises(AssertionError, match="exit code 3"):
            site.type(command, SECOND_OPERATOR)
        site.type(command)


def await_next_batch(site: Site) -> None:
    """Withdraw, and wait until the vault has a batch with that withdrawal."""

    def state() -> dict[str, int]:
        vault: dict[str, int] = json.loads(
            site.type("sleep 1; quorumbook settlement status --json")
        )["vault"]
        return vault

    before = state()["sequence"]
    site.type("quorumbook account withdraw own 1")
    wait_until(lambda: state()["posted"] > before, WAIT_SECONDS)


def change_authority(site: Site) -> None:
    """Follow certificates.md, while node 3 is off."""
    for step in ("announce", "switch", "drop"):
        site.type(f"quorumbook keys rotate --authority {step}; quorumbook keys export 3 >/dev/null")
        for number in (11, 12):
            site.type(f"quorumbook keys export {number - 10} >keys.json")
            site.carry(OPERATOR, "keys.json", number, "keys.json")
            site.type("quorumbook keys install <keys.json", number)
        for number in (WEB, SECOND_WEB, DATABASE, SECOND_OPERATOR):
            site.carry(OPERATOR, "exchange/authority/authorities.pem", number, "new.pem")
            site.type("cat new.pem >$QUORUMBOOK_DATA/authority/authorities.pem", number)


def replace_stolen_node(site: Site, network: Network) -> None:
    """Follow "A node's machine" in stolen-keys.md. The rotation of signers has its own tests."""
    site.type("quorumbook keys register own --wallet wallet.key --rights withdraw")
    site.machines.pop(13).destroy()
    stolen = read_roles(site.home(OPERATOR) / "exchange").public("settler-3")
    keys = json.loads(site.type("quorumbook keys roles --json"))
    (number,) = (one["key"] for one in keys if one["public_key"] == stolen)
    site.variables |= {"NUMBER": str(number), "STOLEN": stolen}
    agree(site, STOP_REPLICA)
    await_next_batch(site)
    change_authority(site)

    site.machines[14] = network.start("10.0.0.14", {"quorumbook": 7_414})
    site.home(14).mkdir(exist_ok=True)
    page = (ROOT / "docs/exchange/members.md").read_text().replace("10.0.0.4", "10.0.0.14")
    _, prepare, replace, *_ = re.findall(r"```\n(.*?)```", page, re.DOTALL)
    site.type(prepare, 14)
    for line in replace.splitlines():
        if "members install" in line:
            site.carry(OPERATOR, "node-4.json", 14, "node-4.json")
        site.type(line, 14 if "# root" in line else OPERATOR)
    site.carry(12, "../var/lib/quorumbook/settler-2/settler.toml", 14, "settler.toml")
    site.variables["NEW"] = re.findall(
        r"settler.key: public key (\w+)", site.type(NEW_SETTLER, 14)
    )[0]
    agree(site, REPLACE_REPLICA)
    site.type("quorumbook members list --accept 10.0.0.14:7440; quorumbook require-signatures")

    replicas = (site.home(OPERATOR) / "exchange/replicas.txt").read_text()
    assert site.variables["NEW"] in replicas
    assert stolen not in replicas
    await_next_batch(site)  # All three nodes must confirm it.


def check_units(site: Site) -> None:
    """The maker's wallet is hidden, the trial runs, a killed program restarts, and all stop."""
    machine = site.machines[DATABASE]
    files = "/proc/$(systemctl show -P MainPID quorumbook-{})/root/var/lib/quorumbook/maker"
    assert machine.run(f"ls {files.format('maker')}").split() == ["wallet.key"]
    assert machine.run(f"ls {files.format('resolver@1')}") == ""
    site.type("until systemctl start quorumbook-backup-trial; do sleep 5; done", DATABASE)
    machine.run("systemctl kill -s KILL quorumbook-scheduler")
    site.type(
        "until [ $(systemctl show -P NRestarts quorumbook-scheduler) != 0 ] && "
        "curl -fsS http://10.0.0.7:7406/readyz; do sleep 2; done",
        DATABASE,
    )
    for number in reversed(site.servers):
        site.machines[number].run("xargs -r -a /etc/quorumbook/units systemctl stop")
        failed = site.machines[number].run("systemctl --failed --no-legend")
        assert failed == "", failed


def await_backup(site: Site, log_index: object) -> None:
    """Wait until the units have stored the log up to an index, and the API keys."""

    def is_stored() -> bool:
        trial = json.loads(site.type("quorumbook backup try s3://backups/first --json || sleep 5"))
        return bool(trial.get("api_keys") == 3 and trial["log_index"] >= log_index)

    wait_until(is_stored, WAIT_SECONDS)
