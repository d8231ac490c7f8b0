"""Checks that the Caddy in front of this exchange writes no credentials into its log."""

import os
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from quorumbook.cluster.operations.deploy.programs import WEB
from quorumbook.cluster.operations.machines.server_settings import WEB_PROCESSES, logs_credentials
from quorumbook.cluster.runtime.local.deployment import (
    DEFAULT_BASE_PORT,
    holds_cluster,
    open_deployment,
)
from quorumbook.cluster.runtime.service.finding import Finding

CADDYFILE: Final = Path("/etc/caddy/Caddyfile")
_ADVICE: Final = (
    "add the option `log` of docs/operate/site.md#your-own-proxy, run `systemctl reload "
    "caddy`, and delete Caddy's old log"
)


def check_proxy(root: Path, caddyfile: Path = CADDYFILE) -> Iterator[Finding]:
    """Yield a finding if this machine's Caddy serves the exchange in `root`."""
    if not os.access(caddyfile, os.R_OK):
        return
    text = caddyfile.read_text(errors="replace")
    base_port = open_deployment(root).base_port if holds_cluster(root) else DEFAULT_BASE_PORT
    signs = (f":{WEB.port_of(base_port)}", WEB_PROCESSES, "`quorumbook create`")
    if not any(sign in text for sign in signs):
        return
    if logs_credentials(text):
        found = f"with {caddyfile}, Caddy logs the API keys of requests that fail"
        yield Finding("proxy log", "error", found, _ADVICE)
    else:
        yield Finding("proxy log", "ok", "Caddy logs no headers")
