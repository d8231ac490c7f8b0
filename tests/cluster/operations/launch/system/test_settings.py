"""`machine sync` installs a release's settings, and `doctor` notices old ones and stopped units."""

import json
import shutil
from contextlib import ExitStack

import pytest

from quorumbook.cluster.operations.launch.machine import ALERTMANAGER
from quorumbook.cluster.operations.launch.people import Person
from quorumbook.cluster.operations.launch.system.units import HAS_SERVED
from quorumbook.cluster.operations.launch.updating.servers import Servers
from quorumbook.cluster.operations.launch.upkeep.readiness import servers_obstacles
from quorumbook.cluster.operations.launch.upkeep.reporter import STATUS, Reporter, read_status
from quorumbook.cluster.operations.machines.generated import ALERTMANAGER_JOB, job_entry
from quorumbook.cluster.operations.machines.plan import Needs
from quorumbook.cluster.operations.machines.server_settings import (
    TARGETS,
    WEB_PROCESSES,
    proxy_files,
)
from quorumbook.cluster.operations.machines.units import REPORTER
from quorumbook.cluster.releases.installing import Releases
from quorumbook.cluster.runtime.service.health import serve
from quorumbook.config import Endpoint
from tests.cluster.operations.launch.system.conftest import HOST, OLD_RULES, Server
from tests.support.monitoring.rule_file import RULES

pytestmark = pytest.mark.integration

PACKAGED = {
    "etc/caddy/Caddyfile": ":80 {\n\troot * /usr/share/caddy\n\tfile_server # Or a proxy.\n}\n",
    "etc/prometheus/prometheus.yml": "scrape_configs:\n  - job_name: node\n",
    "etc/default/prometheus-alertmanager": 'ARGS=""\n',
}


def test_old_server_gets_the_releases_settings_once(server: Server) -> None:
    before = server.findings()["server settings"]
    assert before.status == "error"
    assert "alerts.yml" in before.found

    assert server.sync() == set()

    etc = server.root / "etc"
    assert (etc / "prometheus/alerts.yml").read_text() == RULES.read_text()
    assert (etc / "prometheus/alerts.yml.before").read_text() == OLD_RULES
    for name in ("caddy", "prometheus", "prometheus-alertmanager", "postgresql@"):
        assert (
            "\nRestart=" in (etc / f"systemd/system/{name}.service.d/quorumbook.conf").read_text()
        )
    assert "^quorumbook-" in (etc / "needrestart/conf.d/quorumbook.conf").read_text()
    restarted = ["prometheus", "prometheus-alertmanager"]
    assert server.take_calls() == ["daemon-reload", *restarted]
    assert server.findings()["server settings"].status == "ok"
    server.output.clear()
    assert (server.sync(), server.take_calls()) == (set(), [])
    assert not any("was written" in line for line in server.output)


def test_nothing_is_restarted_while_an_upgrade_runs(server: Server) -> None:
    with Releases(server.root).locked():
        assert (server.sync(), server.take_calls()) == (set(), [])
    server.sync()
    assert "prometheus" in server.take_calls()


def test_failed_reload_is_reported_and_repeated(server: Server) -> None:
    (broken := server.root / "bin/broken").touch()
    assert server.sync() == {"restarts"}
    assert server.findings()["server settings"].found == "not yet read by systemd"
    assert "restarts" in server.findings()["sync"].found
    server.take_calls()
    broken.unlink()
    assert (server.sync(), server.take_calls()) == (set(), ["daemon-reload"])


def test_files_that_a_package_has_replaced_come_back_with_their_edits(server: Server) -> None:
    server.sync()
    for name in PACKAGED:
        (server.root / name).write_text((server.root / name).read_text() + "# Mine.\n")
    server.sync()
    edited = {name: (server.root / name).read_text() for name in PACKAGED}
    assert server.findings()["proxy"].status == "warning"
    server.take_calls()

    for name, text in PACKAGED.items():
        (server.root / name).write_text(text)
    assert server.findings()["server settings"].status == "error"
    assert server.sync() == set()

    options = "etc/default/prometheus-alertmanager"
    edited[options] = edited[options].removesuffix("# Mine.\n")
    assert {name: (server.root / name).read_text() for name in PACKAGED} == edited
    restarted = ["try-reload-or-restart caddy", "prometheus", "prometheus-alertmanager"]
    assert server.take_calls() == restarted


def test_proxy_follows_the_public_file_and_an_edited_caddyfile_stays(server: Server) -> None:
    server.sync()
    public, caddyfile = server.settings / "exchange.toml", server.root / "etc/caddy/Caddyfile"
    behind_cdn = "\ttrusted_proxies 203.0.113.0/24\n\tlb_policy"
    caddyfile.write_text(edited := caddyfile.read_text().replace("\tlb_policy", behind_cdn))
    public.write_text(public.read_text().replace('"127.0.0.4"', '"127.0.0.4", "127.0.0.5"'))
    server.take_calls()
    server.sync()
    addresses = caddyfile.with_name(WEB_PROCESSES).read_text()
    assert addresses.endswith(f" 127.0.0.5:{server.base_port + 101}\n")
    assert (caddyfile.read_text(), server.take_calls()) == (edited, ["try-reload-or-restart caddy"])

    caddyfile.write_text(closed := PACKAGED["etc/caddy/Caddyfile"].replace(":80", server.url))
    server.sync()
    assert caddyfile.read_text() == closed
    assert server.findings()["caddy"].status == "ok"  # It may be behind a tunnel.
    (server.progress / HAS_SERVED).touch()
    assert "no TLS connection" in server.findings()["caddy"].found


def change(server: Server, old: Needs, new: Needs) -> str:
    """Take a change of the hosts, and return its warnings."""
    server.output.clear()
    person = Person({}, server.output.append, str, server.root)
    Servers(server, person, old, new, b"").write(server.file)
    return " ".join(server.output)


@pytest.mark.parametrize("is_released", [False, True])
@pytest.mark.parametrize("own_job", ["", job_entry("mine", ["127.0.0.1:9100"])])
def test_new_targets_reach_prometheus_and_its_edited_settings_stay(
    server: Server, own_job: str, *, is_released: bool
) -> None:
    file = server.root / "etc/prometheus/prometheus.yml"
    old, new = ({"quorumbook-web": [f"{host}:7500"]} for host in (HOST, "127.0.0.5"))
    text = generated = file.read_text()
    if is_released:  # 0.8.0 has the targets in this file.
        head, mark, _ = text.partition("scrape_configs:\n")
        text = head + mark + ALERTMANAGER_JOB + job_entry("quorumbook-web", old["quorumbook-web"])
    file.write_text(text + own_job)

    warnings = change(server, Needs(jobs=old), Needs(jobs=new))

    assert json.loads(file.with_name(TARGETS).read_text()) == [
        {"labels": {"job": "quorumbook-web"}, "targets": ["127.0.0.5:7500"]}
    ]
    assert file.read_text() == (text + own_job if own_job else generated)
    assert ("does not follow changes" in warnings) == (is_released and bool(own_job))


def test_change_that_an_edited_caddyfile_cannot_follow_is_named(server: Server) -> None:
    def needs(url: str, port: int) -> Needs:
        return Needs(proxy=proxy_files(url, [Endpoint(HOST, port)], has_certificate=False))

    server.sync()
    file, old = server.root / "etc/caddy/Caddyfile", needs(server.url, 1)
    assert "edited" not in change(server, old, needs("https://new.example", 2))
    file.write_text(f"{file.read_text()}# Mine.\n")
    assert "edited" not in change(server, old, needs(server.url, 2))
    assert "does not follow" in change(server, old, needs("https://new.example", 1))
    file.write_text(f"{server.url} {{\n\treverse_proxy {HOST}:1\n}}\n")
    assert "does not follow" in change(server, old, needs(server.url, 2))


def test_reformatted_rules_are_replaced_only_if_none_is_lost(server: Server) -> None:
    file = server.root / "etc/prometheus/alerts.yml"
    flat = OLD_RULES.replace("\n  ", "\n")
    file.write_text(own := f"{flat}    - expr: up == 0\n      alert: Mine\n")
    assert (server.sync(), file.read_text()) == ({"rules"}, own)
    assert "would lose Mine" in server.findings()["rules"].found
    file.write_text(flat)
    assert (server.sync(), file.read_text()) == (set(), RULES.read_text())


def test_own_alert_rules_and_the_prefix_of_links_stay(server: Server) -> None:
    rule = "      - alert: {}\n        expr: up == 0\n"
    own = rule.format("QuorumbookLowGas")
    own += f"  - name: quorumbook-mine\n    rules:\n{rule.format('Mine')}"
    file, prefix = server.root / "etc/prometheus/alerts.yml", "runbook_url: https://git.example/"
    file.write_text(OLD_RULES.replace("runbook_url: ", prefix) + own)
    for _ in range(2):
        assert server.sync() == set()
        assert file.read_text() == RULES.read_text().replace("runbook_url: ", prefix) + own


@pytest.mark.skipif(
    not shutil.which("promtool"),
    reason="alert rules need promtool, from Debian's package prometheus",
)
def test_files_that_cannot_be_updated_stay_and_are_named(server: Server) -> None:
    texts = {
        server.root / "etc/prometheus/alerts.yml": OLD_RULES + "      - alert: Mine\n",
        server.root / "etc/prometheus/prometheus.yml": "scrape_configs:\n- job_name: quorumbook\n",
    }
    for file, text in texts.items():
        file.write_text(text)
    assert server.sync() == {"rules", "prometheus"}
    assert {file: file.read_text() for file in texts} == texts
    findings = server.findings()
    assert "do not load" in findings["rules"].found
    assert "add the job quorumbook-alertmanager" in findings["prometheus"].found


def test_doctor_tells_stopped_silent_and_disabled_units_apart(server: Server) -> None:
    def signer(properties: str) -> tuple[str, str]:
        (server.root / "bin/quorumbook-signer").write_text(properties)
        return server.findings()["quorumbook-signer"][1:3]

    assert signer("") == ("ok", "runs")
    assert signer("ActiveState=inactive") == ("error", "is stopped")
    assert signer("ActiveState=activating\nSubState=auto-restart")[0] == "error"
    assert signer("UnitFileState=disabled") == (
        "warning",
        "runs, but would not start after a reboot",
    )
    (server.root / "bin/quorumbook-sync").write_text("Result=exit-code")
    findings = server.findings()
    assert findings["quorumbook-sync.timer"].status == "warning"
    silent = ("quorumbook-resolver@2", "caddy", "prometheus", ALERTMANAGER, "postgresql")
    assert {findings[name].status for name in silent} == {"error"}
    server.sync()
    assert read_status(server.reported).servers == dict.fromkeys(silent[1:], False)


def test_operators_see_whether_a_server_is_ready_for_new_trading_rules(server: Server) -> None:
    def obstacle() -> str:
        (found,) = (text for text in servers_obstacles(server.file) if HOST in text)
        return found

    assert "does not answer" in obstacle()
    reporter, port = Reporter(server.reported), REPORTER.port_of(server.base_port)
    with ExitStack() as ending:
        ending.callback(serve(reporter, HOST, port, reporter.trouble, reporter.pages))
        (server.reported / STATUS).write_text("{}")
        assert "older release" in obstacle()
        (server.root / "bin/quorumbook-signer").write_text("ActiveState=inactive\n")
        server.sync()
        assert "quorumbook-signer" in obstacle()
