"""The settings of the servers that an exchange needs: Caddy, Prometheus and PostgreSQL.

Administrators may edit the Caddyfile and prometheus.yml. So the addresses, which change with the
hosts, are in files of their own. Those are always written whole, and the other two include them.
"""

import json
import re
from collections.abc import Mapping, Sequence
from typing import Final

from quorumbook.cluster.operations.machines.database_roles import roles_script
from quorumbook.cluster.operations.machines.generated import ALERTMANAGER_JOB, job_entry
from quorumbook.cluster.operations.public_file.placement import DATABASE_PORT, PORTS
from quorumbook.config import Endpoint

CERTIFICATE: Final = "/etc/caddy/certificate.pem"
"""The proxy's key and certificates, unless it obtains its own."""
WEB_PROCESSES: Final = "web-processes.caddy"
TARGETS: Final = "targets.json"
ALERTMANAGER_PORT: Final = 9093
CONNECTIONS_OF_A_WEB_PROCESS: Final = 16
"""Each of its threads for the history and for its own tables can have one."""
_OTHER_CONNECTIONS: Final = 100
"""PostgreSQL's default is enough for all other programs, dumps and operators."""
_OPTIONS: Final = "{\n\tskip_install_trust\n"
_LOG_FILTER: Final = """\
	# Caddy logs each request that fails. Headers have API keys, and a query may have an invitation.
	log {
		format filter {
			wrap json
			fields {
				request>headers delete
				request>uri regexp \\?.* ?
			}
		}
	}
"""
_CADDYFILE: Final = """\
# Written from exchange.toml, until you edit it. Caddy passes WebSockets on, and replaces
# X-Forwarded-For with the client's address. Behind a CDN, see docs/operate/site.md.
{options}}}

(web) {{
	# Rate limits are counted by each web process, so a client stays with one.
	lb_policy ip_hash
	import {web_processes}
	transport http {{
		dial_timeout 1s
		# A web process closes an idle connection after 75 s, which could meet a new request.
		keepalive 60s
		keepalive_idle_conns_per_host 1024
	}}
}}

{url} {{
{tls}	reverse_proxy {{
		import web
		health_uri /readyz
		health_interval 1s
		health_timeout 1s
	}}

	# No process is ready (503). One that is not ready still takes cancels, and says what is wrong.
	handle_errors {{
		@unready expression {{err.status_code}} == 503
		reverse_proxy @unready {{
			import web
			health_uri /livez
			health_interval 1s
			health_timeout 5s
		}}
	}}
}}
"""
_PROMETHEUS_HEAD: Final = """\
# You may edit this file. targets.json is written from exchange.toml, and gives each target the
# job that alerts.yml needs.

global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
"""
_PROMETHEUS: Final = f"""{_PROMETHEUS_HEAD}\
  - job_name: quorumbook
    file_sd_configs:
      - files: [{TARGETS}]
{ALERTMANAGER_JOB}"""
_TRANSLATION: Final = """\
# Written by `quorumbook join --public-address`.
[Unit]
Description=Quorumbook's public address {address}
After=network.target nftables.service
Before=network-online.target
# That service deletes all rules when it starts or reloads.
PartOf=nftables.service
ReloadPropagatedFrom=nftables.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=ip address replace {address}/32 dev lo
ExecStart=nft "{rules}"
ExecReload=nft "{rules}"

[Install]
WantedBy=multi-user.target
"""
_DATABASE: Final = """\
-- For psql. It may be run again, and keeps a database that exists.
SELECT 'CREATE ROLE quorumbook' WHERE to_regrole('quorumbook') IS NULL \\gexec
ALTER ROLE quorumbook LOGIN PASSWORD {};
SELECT 'CREATE DATABASE quorumbook OWNER quorumbook TEMPLATE template0 ENCODING ''UTF8'''
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'quorumbook') \\gexec
\\connect quorumbook
"""


def proxy_files(url: str, web: Sequence[Endpoint], *, has_certificate: bool) -> dict[str, str]:
    """Return the files in /etc/caddy by name, for a site and its web processes."""
    tls = f"\ttls {CERTIFICATE} {CERTIFICATE}\n\n" * has_certificate
    values = {"options": _OPTIONS + _LOG_FILTER, "web_processes": WEB_PROCESSES}
    return {
        WEB_PROCESSES: f"to {' '.join(map(str, web))}\n",
        "Caddyfile": _CADDYFILE.format(url=url, tls=tls, **values),
    }


def logs_credentials(caddyfile: str) -> bool:
    """Return whether Caddy would write the headers of requests into its log."""
    return not re.search(r"(?m)^\s*request>headers\s+delete\b", caddyfile)


def prometheus_files(jobs: Mapping[str, list[str]]) -> dict[str, str]:
    """Return the files in /etc/prometheus by name, for the targets of each job."""
    groups = [{"labels": {"job": job}, "targets": targets} for job, targets in jobs.items()]
    return {TARGETS: f"{json.dumps(groups, indent=2)}\n", "prometheus.yml": _PROMETHEUS}


def is_edited_prometheus(text: str, jobs: Mapping[str, list[str]]) -> bool:
    """Return whether a prometheus.yml is neither this release's, nor that of 0.8.0 for `jobs`."""
    entries = (job_entry(job, targets) for job, targets in jobs.items())
    released = _PROMETHEUS_HEAD + "".join(entries) + ALERTMANAGER_JOB
    return _words(text) not in (_words(_PROMETHEUS), _words(released))


def _words(text: str) -> list[str]:
    """Return Prometheus's settings without comments, and in any order of jobs and targets."""
    return sorted(re.findall(r'[^\s\[\],"]+', re.sub(r"(?m)^\s*#.*", "", text)))


def database_setup(password: str, of_programs: Mapping[str, str] | None = None) -> str:
    """Return the script that creates the database, its owner and the roles of programs.

    An owner without a password can log in only on the database's machine.
    """
    roles = roles_script("quorumbook", of_programs) if of_programs else ""
    return _DATABASE.format(f"'{password}'" if password else "NULL") + roles


def connections_for(web_processes: int) -> int:
    """Return PostgreSQL's max_connections. A standby needs as many as its primary."""
    return _OTHER_CONNECTIONS + CONNECTIONS_OF_A_WEB_PROCESS * web_processes


def listening_at(host: str) -> str:
    """Return the line that lets other machines reach PostgreSQL."""
    return f"listen_addresses = 'localhost,{host}'\n"


def translation_unit(address: str, base_port: int) -> str:
    """Return the unit that lets a machine behind one-to-one NAT listen on its public address.

    The cloud rewrites that address to a private one, and the unit's rule rewrites it back.
    """
    ports = f"tcp dport {{ {DATABASE_PORT}, {base_port}-{base_port + PORTS - 1} }}"
    rules = (
        "add table ip quorumbook",
        "flush table ip quorumbook",
        "add chain ip quorumbook incoming { type nat hook prerouting priority -100; }",
        f"add rule ip quorumbook incoming fib daddr type local {ports} dnat to {address}",
    )
    return _TRANSLATION.format(address=address, rules="; ".join(rules))
