"""`quorumbook create --url` gives each machine what it needs, and nothing else."""

import re
import shutil
import stat
import subprocess
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

import pytest
import yaml  # type: ignore[import-untyped]
from click.testing import CliRunner

from quorumbook.client.local_cluster import find_cluster
from quorumbook.cluster.cli.app import app
from quorumbook.cluster.operations.deploy.programs import ProgramKind
from quorumbook.cluster.operations.machines.folders import create_exchange
from quorumbook.cluster.operations.machines.kept_keys import KeptKeys
from quorumbook.cluster.operations.machines.placement import Placement, Vault, checked_url
from quorumbook.cluster.operations.machines.roles import read_grants
from quorumbook.cluster.runtime.local.certificates import make_authority, make_client_port
from quorumbook.cluster.runtime.local.deployment import Plan, open_deployment, read_key
from quorumbook.cluster.runtime.service.backup_progress import backup_folders
from quorumbook.cluster.services.backups.backup_key import key_in
from quorumbook.cluster.services.settlement.signers.key_signers import read_key as read_wallet_key
from quorumbook.cluster.services.web.settings import load_settings
from quorumbook.config.secp256k1 import PrivateKey
from quorumbook.config.settler import load_settler
from quorumbook.node.wallet.signature import address_of
from tests.support.paths import ROOT
from tests.support.series_file import SERIES
from tests.support.sports import EXAMPLES
from tests.support.terminal import Terminal

NODES: Final = "--host 10.0.0.1 --host 10.0.0.2 --host 10.0.0.3"
SMALLEST: Final = f"{NODES} --url trade.example --web 10.0.0.4 --backups none"
VAULT: Final = "0x" + "11" * 20
EVERYTHING: Final = (
    f"{SMALLEST} --web 10.0.0.5 --proxy 10.0.0.6 --database db.example --prometheus 10.0.0.8 "
    f"--recorder 10.0.0.7 --publish --backups s3://bucket/first --vault {VAULT} --chain-id 31337"
)
VARIABLES: Final = {
    "AWS_ACCESS_KEY_ID": "id",
    "AWS_SECRET_ACCESS_KEY": "secret/+=",
    **dict.fromkeys(("AWS_SESSION_TOKEN", "SSL_CERT_FILE", "SSL_CERT_DIR"), ""),
    **dict.fromkeys(("AWS_CA_BUNDLE", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE"), ""),
    "QUORUMBOOK_NATS": "nats://10.0.0.10:4222",
    "QUORUMBOOK_RPC": "https://one.example/key https://two.example",
}


@pytest.fixture(autouse=True)
def _variables(monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in VARIABLES.items():
        monkeypatch.setenv(name, value)


def create(folder: Path, options: str = EVERYTHING) -> Path:
    """Create an exchange, and return its folder."""
    Terminal(folder)("create", *options.split())
    return folder


def secrets_in(folder: Path) -> set[str]:
    """Return the files with private keys, apart from those in the machines' folders below."""
    files = [*folder.rglob("*.key"), *folder.rglob("*.pem")]
    names = {str(file.relative_to(folder)) for file in files if file.name != "authorities.pem"}
    return {name for name in names if not name.startswith("machines/")}


@pytest.mark.parametrize(
    ("options", "hosts", "folder", "seen_as"),
    [
        (EVERYTHING, ("10.0.0.1", "10.0.0.2", "10.0.0.7"), "env", "/etc/quorumbook"),
        ("--compose --backups s3://bucket/first", ("node-1", "node-2"), "data", "/data"),
    ],
)
def test_backups_get_the_settings_of_s3_and_the_authority_without_its_key(
    tmp_path: Path, options: str, hosts: tuple[str, ...], folder: str, seen_as: str
) -> None:
    certificate = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
    (tmp_path / "own.pem").write_text(f"a private key\n{certificate}")
    given = {"AWS_VIRTUAL_HOSTED_STYLE_REQUEST": "true", "AWS_SERVER_SIDE_ENCRYPTION": "AES256"}
    with pytest.MonkeyPatch.context() as patch:
        for name, value in {**given, "SSL_CERT_FILE": str(tmp_path / "own.pem")}.items():
            patch.setenv(name, value)
        root = create(tmp_path / "new", options)

    for host in hosts:
        machine = root / "machines" / host
        written = dict(
            one.split("=", 1) for one in (machine / "env/backup.env").read_text().split()
        )
        assert given.items() <= written.items()
        assert written["SSL_CERT_FILE"] == f"{seen_as}/backup-authorities.pem"
        assert (machine / folder / "backup-authorities.pem").read_text() == certificate


def test_containers_publish_an_address_of_this_machine_only_to_it(tmp_path: Path) -> None:
    assert "HTTPS_ON=127.0.0.1:\n" in (create(tmp_path / "a", "--compose") / ".env").read_text()
    public = create(tmp_path / "b", "--compose --url https://play.example")
    assert "HTTPS_ON=\n" in (public / ".env").read_text()


def test_each_machine_has_only_its_own_keys_and_nobody_else_reads_them(tmp_path: Path) -> None:
    root = create(tmp_path / "new")
    found = {one.name: secrets_in(one / "data") for one in (root / "machines").iterdir()}

    assert secrets_in(root) == {
        *("operator.key", "authority/authority.pem", "authority/cluster.key", "web/server.key"),
        "backup.key",
    }
    assert found["10.0.0.2"] == {
        *("node-2/cluster.key", "node-2/tls/peers.pem", "node-2/tls/clients.pem"),
        *("keys/stopper.key", "settler-2/settler.key", "settler-2/gas.key", "backup.key"),
    }
    assert found["10.0.0.5"] == {"web-2/broker.key", "web/server.key"}
    assert found["10.0.0.7"] == {"keys/history.key"}
    assert found["10.0.0.6"] == found["10.0.0.8"] == found["db.example"] == set()
    assert {stat.S_IMODE(path.stat().st_mode) for path in root.rglob("*")} == {0o600, 0o700}


def test_every_quorum_of_five_signers_has_a_settler_that_waits_for_backups(tmp_path: Path) -> None:
    root = create(tmp_path / "new", f"{EVERYTHING} --host 10.0.2.4 --host 10.0.2.5")
    settlers = sorted(root.glob("machines/*/data/settler-*/settler.toml"))
    units = [(file.parents[2] / "units").read_text().split() for file in settlers]

    assert [file.parent.name for file in settlers] == [f"settler-{n}" for n in range(1, 6)]
    assert all(load_settler(file).backup_wait_minutes for file in settlers)
    assert len({(file.parent / "gas.key").read_text() for file in settlers}) == 5
    assert all("quorumbook-signer" in names for names in units)
    # Three of five must sign, so no three may be without backups.
    assert [f"quorumbook-backup@{n}" in names for n, names in enumerate(units, 1)] == [
        *(True, True, True, False, False)
    ]
    # They wait before `backup run` has started, which it may never do.
    assert [len(backup_folders(file.parents[1])) for file in settlers] == [1, 1, 1, 0, 0]


def test_only_machines_that_make_backups_can_sign_them_also_after_a_restore(tmp_path: Path) -> None:
    old = create(tmp_path / "old", EVERYTHING)
    key = key_in(old)
    assert key is not None
    assert key.encrypts
    plain = key_in(create(tmp_path / "plain", f"{EVERYTHING} --plain-backups"))
    assert plain is not None
    assert not plain.encrypts

    for root in (old, create(tmp_path / "new", f"{EVERYTHING} --secrets {old}")):
        files = [one for one in (root / "machines").rglob("*") if one.is_file()]
        holders = [one for one in files if key.secret.hex().encode() in one.read_bytes()]
        assert sorted(one.parts[-3] for one in holders) == ["10.0.0.1", "10.0.0.2"]
        assert key_in(root) == key_in(holders[0].parent) == key
        trial = (root / "machines/10.0.0.7/env/backup.env").read_text().split()
        assert f"QUORUMBOOK_BACKUP_KEY={key.for_reading().line}" in trial


def test_settings_of_every_program_load_and_name_files_that_exist(tmp_path: Path) -> None:
    root = create(tmp_path / "new")
    webs = [load_settings(file) for file in sorted(root.glob("machines/*/data/web-*/web.toml"))]
    settler = load_settler(root / "machines/10.0.0.3/data/settler-3/settler.toml")

    assert [web.listen for web in webs] == ["10.0.0.4:7500", "10.0.0.5:7501"]
    assert {(web.urls, web.proxies) for web in webs} == {
        (("https://trade.example",), ("10.0.0.6/32",))
    }
    assert len({(Path(web.key).read_text(), Path(web.server_key).read_text()) for web in webs}) == 1
    assert settler.chain.urls == ("https://one.example/key", "https://two.example")
    assert all(Path(name).exists() for name in (settler.node, settler.key, webs[1].authorities))
    for data in (root, *root.glob("machines/*/data")):
        cluster = find_cluster(data)
        assert len(cluster.addresses) == 3
        assert cluster.tls is not None
        assert cluster.tls.exists()
        assert open_deployment(data).cluster_id == open_deployment(root).cluster_id


def test_printed_gas_address_is_that_of_the_settlers_key(tmp_path: Path) -> None:
    output = Terminal(tmp_path / "new")("create", *EVERYTHING.split())
    key = read_wallet_key(tmp_path / "new/machines/10.0.0.1/data/settler-1/gas.key")

    assert (
        output["gas_addresses"]["1"].lower() == f"0x{address_of(PrivateKey(key).public_key).hex()}"
    )


def test_every_unit_exists_and_prometheus_scrapes_every_program(tmp_path: Path) -> None:
    root = create(tmp_path / "new")
    units = {unit for file in root.glob("machines/*/units") for unit in file.read_text().split()}
    shipped = {file.name.split("@")[0] for file in (ROOT / "config" / "deployment").iterdir()}
    settings = yaml.safe_load((root / "machines/10.0.0.8/prometheus/prometheus.yml").read_text())
    jobs = {
        job["job_name"]: job["static_configs"][0]["targets"] for job in settings["scrape_configs"]
    }

    assert {one for one in units if not {one.split("@")[0], f"{one}.service"} & shipped} == set()
    assert jobs == {
        "quorumbook-alertmanager": ["127.0.0.1:9093"],
        "quorumbook": ["10.0.0.1:7412", "10.0.0.2:7422", "10.0.0.3:7432"],
        "quorumbook-settler": ["10.0.0.1:7413", "10.0.0.2:7423", "10.0.0.3:7433"],
        "quorumbook-web": ["10.0.0.4:7500", "10.0.0.5:7501"],
        "quorumbook-history": ["10.0.0.7:7404", "10.0.0.7:7415"],
        "quorumbook-backup": ["10.0.0.1:7403", "10.0.0.2:7403"],
    }


@pytest.fixture
def markets(tmp_path: Path) -> str:
    """Return the options of an exchange with all programs, on a development chain."""
    (tmp_path / "pictures").mkdir()
    (tmp_path / "pictures" / "btc.gif").write_bytes(b"GIF89a")
    (tmp_path / "m.toml").write_text(f'{SERIES}picture = "pictures/btc.gif"')
    more = f"--markets {tmp_path / 'm.toml'} --maker 10.0.1.1 --claimer 10.0.1.2 --audit 10.0.1.3"
    return f"{EVERYTHING} {more}"


def test_markets_file_claimer_and_audit_get_units_keys_and_jobs(
    tmp_path: Path, markets: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORUMBOOK_FEED_KEY", "Bearer abc")
    root = tmp_path / "new"
    output = Terminal(root)("create", *markets.split())
    machines, roles = root / "machines", read_grants(root)
    jobs = (machines / "10.0.0.8/prometheus/prometheus.yml").read_text()

    assert output["machines"]["10.0.0.7"][-4:] == [
        *("scheduler", "resolver@1", "resolver@2", "resolver@3")
    ]
    assert [output["machines"][f"10.0.1.{n}"] for n in (1, 2, 3)] == [
        *(["maker"], ["claimer"], ["vault-audit"])
    ]
    assert (roles["creator"].role, roles["resolver-3"].role) == ("creator", "resolver")
    assert secrets_in(machines / "10.0.1.1") == {"data/maker/wallet.key"}
    assert secrets_in(machines / "10.0.1.2") == {"claimer/gas.key"}
    assert secrets_in(machines / "10.0.1.3") == set()
    assert (machines / "10.0.0.7/markets/pictures/btc.gif").read_bytes() == b"GIF89a"
    variables = (machines / "10.0.0.7/env/resolver-2.env").read_text().splitlines()
    assert {"METRICS=10.0.0.7:7424", "QUORUMBOOK_FEED_KEY=Bearer abc"} <= set(variables)
    assert (
        f"QUORUMBOOK_MAKER_VAULT=31337:{VAULT}" in (machines / "10.0.1.1/env/maker.env").read_text()
    )
    assert all(end in jobs for end in ("0.7:7406", "0.7:7434", "1.1:7407", "1.2:7408", "1.3:7402"))
    web = load_settings(machines / "10.0.0.5/data/web-2/web.toml")
    assert web.chain is not None
    assert web.chain.claimed_from == 1


@pytest.mark.parametrize(("example", "name"), [("football", "FOOTBALL"), ("esports", "PANDASCORE")])
def test_all_programs_that_ask_a_provider_of_matches_get_its_token(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, example: str, name: str
) -> None:
    monkeypatch.setenv(f"QUORUMBOOK_FEED_{name}", "token")
    monkeypatch.setenv("QUORUMBOOK_FEED_OTHER", "other")
    root = create(tmp_path / "new", f"{EVERYTHING} --markets {EXAMPLES / example}.toml")

    def holders(line: str) -> set[str]:
        files = root.glob("machines/*/env/*.env")
        return {one.stem for one in files if line in one.read_text().splitlines()}

    resolvers = {"resolver-1", "resolver-2", "resolver-3"}
    assert holders(f"QUORUMBOOK_FEED_{name}=token") == {"scheduler", "maker", *resolvers}
    assert holders("QUORUMBOOK_FEED_OTHER=other") == resolvers


def test_create_says_that_the_payer_needs_usdc(tmp_path: Path) -> None:
    words = f"create {EVERYTHING} --payer 10.0.1.1 --data {tmp_path / 'new'}"
    output = CliRunner().invoke(app, words.split(), env=VARIABLES).output

    (wallet,) = re.findall(r"send ETH for the gas of the payer to (\w+)", output)
    assert f"send USDC for a few days' rewards to {wallet}" in output


def test_new_row_is_deployed_with_its_key_wallet_variables_and_job(tmp_path: Path) -> None:
    kind = ProgramKind(
        name="new",
        title="",
        page="",
        command="new run --metrics {metrics}",
        role="reader",
        key="new",
        wallet="data/new/gas.key",
        variables="VAULT={chain_id}:{vault}",
        port=9,
        job="quorumbook-new",
    )
    placement = Placement(
        *("https://trade.example", ("web",), "proxy", "10.0.0.6", "db", "db", "db", "db", 7400),
        vault=Vault(VAULT, 1, ("http://chain",)),
        others={kind: "own"},
    )
    plan = Plan(3, 7400, "dev", hosts=("a", "b", "c"))
    folders = create_exchange(tmp_path, plan, placement, KeptKeys())
    machine = folders.folder("own")

    assert secrets_in(machine) == {"data/keys/new.key", "data/new/gas.key"}
    assert read_grants(tmp_path)["new"].role == "reader"
    assert (machine / "units").read_text() == "quorumbook-new\n"
    assert (machine / "env/new.env").read_text() == f"METRICS=own:7409\nVAULT=1:{VAULT}\n"
    assert "own:7409" in (folders.folder("db") / "prometheus/prometheus.yml").read_text()


def test_each_machine_gets_only_its_programs_database_logins_and_only_resolvers_their_feeds(
    tmp_path: Path, markets: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("QUORUMBOOK_FEED_KEY", "feed-secret")
    root = create(tmp_path / "new", f"{markets} --resolver 10.0.1.4 --resolver 10.0.1.5")
    password = urlsplit((root / "history/address").read_text()).password or ""

    def holders(secret: str) -> set[str]:
        files = (one for one in root.glob("machines/**/*") if one.is_file())
        having = (one for one in files if secret.encode() in one.read_bytes())
        return {one.relative_to(root).parts[1] for one in having}

    assert holders("feed-secret") == {"10.0.1.4", "10.0.1.5"}
    assert holders(password) == {"db.example"}
    setup = (root / "machines/db.example/postgresql/setup.sql").read_text()
    logins = re.findall(r"ROLE quorumbook_(\w+) LOGIN PASSWORD '(\w+)'", setup)
    assert {name: holders(secret) - {"db.example"} for name, secret in logins} == {
        "web": {"10.0.0.4", "10.0.0.5"},
        "recorder": {"10.0.0.7"},
        "publisher": {"10.0.0.7"},
        "scheduler": {"10.0.0.7"},
        "resolver": {"10.0.1.4", "10.0.1.5"},
        "backup": {"10.0.0.1", "10.0.0.2"},
        "granter": set(),
        "payer": set(),
        "maker": {"10.0.1.1"},
        "operator": set(),
    }
    for name in ("recorder", "publisher", "scheduler"):
        variables = (root / f"machines/10.0.0.7/env/{name}.env").read_text()
        assert f"QUORUMBOOK_HISTORY=postgresql://quorumbook_{name}:" in variables
    assert {stat.S_IMODE(path.stat().st_mode) for path in root.rglob("*")} == {0o600, 0o700}


def test_keys_of_maker_and_resolvers_beside_a_web_process_are_warned_of(tmp_path: Path) -> None:
    (tmp_path / "m.toml").write_text(SERIES)
    words = f"create {SMALLEST} --markets {tmp_path / 'm.toml'} --data {tmp_path / 'new'}"

    assert "warning: a web process shares" in CliRunner().invoke(app, words.split()).output


def test_restored_exchange_keeps_the_wallets_of_maker_and_claimer(
    tmp_path: Path, markets: str
) -> None:
    old = Terminal(tmp_path / "old")("create", *markets.split())
    new = Terminal(tmp_path / "new")("create", *markets.split(), "--secrets", str(tmp_path / "old"))

    assert list(new["wallets"]) == ["maker", "claimer"]
    assert new["wallets"] == old["wallets"]
    assert read_grants(tmp_path / "new") == read_grants(tmp_path / "old")


@pytest.mark.parametrize(
    ("options", "reason"),
    [("--chain-id 42161", "`quorumbook launch`"), ("--resolver 10.0.1.4", "the quorum is 2")],
)
def test_markets_that_could_not_resolve_are_refused(
    tmp_path: Path, markets: str, options: str, reason: str
) -> None:
    assert reason in Terminal(tmp_path / "new")("create", *f"{markets} {options}".split(), code=1)


def test_parts_without_a_host_share_the_first_web_machine(tmp_path: Path) -> None:
    output = Terminal(tmp_path / "new")("create", *SMALLEST.split())

    assert output["machines"]["10.0.0.4"] == [
        "web@1",
        "recorder",
        "postgresql",
        "caddy",
        "prometheus",
    ]


@pytest.mark.integration
@pytest.mark.parametrize("host", ["10.0.0.4", "2001:db8::4"])
def test_caddy_and_prometheus_accept_their_settings(tmp_path: Path, host: str) -> None:
    if not (shutil.which("caddy") and shutil.which("promtool")):
        pytest.skip("apt install caddy prometheus")
    machine = (
        create(tmp_path / "new", f"{NODES} --url trade.example --web {host} --backups none")
        / "machines"
        / host
    )

    # `caddy adapt` only translates: it asks nobody for a certificate.
    for words in (
        "caddy adapt --config caddy/Caddyfile",
        "promtool check config prometheus/prometheus.yml",
    ):
        result = subprocess.run(words.split(), cwd=machine, capture_output=True, check=False)
        assert (result.returncode, result.stderr) == (0, b"")


def test_secrets_of_a_lost_exchange_reach_machines_with_other_addresses(tmp_path: Path) -> None:
    old = create(tmp_path / "old")
    new = create(tmp_path / "new", f"{EVERYTHING.replace('10.0.0.', '10.1.1.')} --secrets {old}")

    assert read_grants(new) == read_grants(old)
    for name in ("4/data/web/server.key", "5/data/web-2/broker.key", "2/data/settler-2/gas.key"):
        kept = (old / f"machines/10.0.0.{name}").read_text()
        assert (new / f"machines/10.1.1.{name}").read_text() == kept
    stopper = read_key(new / "machines/10.1.1.3/data/keys/stopper.key")
    assert bytes(stopper.verify_key).hex() == read_grants(new)["stopper-3"].public_key


def test_secrets_without_the_machines_folders_are_refused(tmp_path: Path) -> None:
    old = create(tmp_path / "old")
    shutil.rmtree(old / "machines" / "10.0.0.7")

    refusal = Terminal(tmp_path / "new")("create", *SMALLEST.split(), "--secrets", str(old), code=1)

    assert "lacks these keys: history." in refusal


def test_certificate_needs_its_own_key(tmp_path: Path) -> None:
    file, pem = tmp_path / "trade.pem", make_client_port(make_authority(), "trade.example")
    file.write_bytes(pem[pem.index(b"-----BEGIN CERTIFICATE") :])
    words = [*SMALLEST.split(), "--certificate", str(file)]
    assert "a certificate and its key" in Terminal(tmp_path / "new")("create", *words, code=1)

    file.write_bytes(pem)
    Terminal(tmp_path / "new")("create", *words)

    assert (tmp_path / "new/machines/10.0.0.4/caddy/certificate.pem").read_bytes() == pem


@pytest.mark.parametrize(
    ("typed", "url"),
    [
        (" HTTPS://Trade.Example:443/ ", "https://trade.example"),
        ("localhost:8443", "https://localhost:8443"),
        ("https://[2001:db8::1]", "https://[2001:db8::1]"),
    ],
)
def test_url_is_written_as_browsers_write_it(typed: str, url: str) -> None:
    assert checked_url(typed) == url


@pytest.mark.parametrize(
    ("options", "variable", "reason"),
    [
        (f"{NODES} --web 10.0.0.4", "", "--web needs --url"),
        (f"{NODES} --url trade.example", "", "--url needs --web"),
        (f"{NODES} --url trade.example --web web.example", "", "give --proxy"),
        (f"{SMALLEST} --url http://trade.example", "", "with TLS"),
        (f"{SMALLEST} --url https://trade.example/app", "", "without a path"),
        (f"{SMALLEST} --database db:5432", "", "is no host"),
        (f"{NODES} --url trade.example --web 10.0.0.4", "", "--url needs --backups"),
        (f"{SMALLEST} --encrypt-backups", "", "needs --backups"),
        (f"{SMALLEST} --backups /mnt/backups", "", "s3://BUCKET"),
        (f"{SMALLEST} --vault {VAULT}", "", "need each other"),
        (f"{SMALLEST} --vault 0x11 --chain-id 1337", "", "not an address"),
        (f"{SMALLEST} --claimer 10.0.0.5", "", "--claimer needs --vault"),
        (f"{SMALLEST} --resolver 10.0.0.5", "", "--resolver needs --markets"),
        (f"{SMALLEST} --base-port 65500", "", "base port 65500"),
        (EVERYTHING.replace("10.0.0.2", "10.0.0.1"), "", "needs its own machine"),
        ("--compose --web 10.0.0.4", "", "--web does not go with --compose"),
        ("--compose --base-port 8000", "", "--base-port does not go with --compose"),
        (EVERYTHING, "AWS_SECRET_ACCESS_KEY=", "set AWS_SECRET_ACCESS_KEY"),
        (EVERYTHING, "AWS_SESSION_TOKEN=token", "does not expire"),
        (EVERYTHING, "SSL_CERT_FILE=missing.pem", "SSL_CERT_FILE names missing.pem"),
        (EVERYTHING, "AWS_ENDPOINT_URL_S3=s3.example", "must be like https://HOST"),
        (EVERYTHING, "QUORUMBOOK_RPC=wss://one.example", "http:// or https://"),
        (EVERYTHING, "QUORUMBOOK_NATS=nats://a:b$c@host", "QUORUMBOOK_NATS cannot contain"),
    ],
)
def test_wrong_options_are_refused_and_leave_no_files(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, options: str, variable: str, reason: str
) -> None:
    if variable:
        monkeypatch.setenv(*variable.split("="))

    assert reason in Terminal(tmp_path / "new")("create", *options.split(), code=1)
    assert list(tmp_path.glob("new/*")) == []
