"""A signed exchange on such a vault, with every program that follows the chain."""

import re
import subprocess
import sys
from contextlib import ExitStack, closing, suppress
from functools import partial
from http.client import HTTPConnection

from quorumbook.client import Client, RejectedError, SyncClient
from quorumbook.cluster.operations.deploy.settlement import METRICS_PORT, SettlementOptions
from quorumbook.cluster.runtime.local.side_processes import stop_side_processes
from quorumbook.node.domain.limits import Limit
from tests.support.arbitrum.site import Site
from tests.support.exchanges import running_exchange
from tests.support.free_ports import free_ports


class Exchange:
    """Three nodes with their settlers, a web process, the claimer and the audit."""

    def __init__(self, site: Site, ending: ExitStack) -> None:
        """Start them with their default settings. They stop when `ending` closes."""
        self.site, self._ending = site, ending
        signers = tuple(f"file:{site.key(number)}" for number in (1, 2, 3))
        vault = SettlementOptions(site.urls, site.vault, signers)
        terminal = ending.enter_context(
            running_exchange(
                site.terminal.data,
                None,
                "default",
                settlement=vault,
                web=True,
                signed_commands=True,
            )
        )
        for name in ("operator", "operator-2"):  # The first is only a vote.
            with (
                SyncClient(partial(Client.local, terminal.data, name)) as operator,
                suppress(RejectedError),
            ):
                operator.admin.configure(Limit.BATCH_SECONDS, 5)
        self.url: str = terminal("status")["web"][0]["url"]
        self.settlers = [one.client_port + METRICS_PORT for one in terminal.deployment.members]
        self.claimer = self._start("claimer", "--wallet", site.key(6), "--relay")
        self.audit = self._start("audit", "--follow")

    def _start(self, *words: str) -> int:
        (port,) = free_ports(1)
        place = ["--data", str(self.site.terminal.data), "--metrics", f"127.0.0.1:{port}"]
        command = [sys.executable, "-m", "quorumbook.cluster", "settlement", *words, *place]
        log = self._ending.enter_context((self.site.folder / f"{words[0]}.log").open("wb"))
        process = self._ending.enter_context(subprocess.Popen(command, stdout=log, stderr=log))
        self._ending.callback(process.kill)
        return port

    def hurry(self) -> None:
        """Let the settlers look at the chain each second."""
        data = self.site.terminal.data
        files = list(data.glob("settler-*/settler.toml"))
        if "every_ms = 1000" in files[0].read_text():
            return
        for file in files:
            file.write_text(re.sub(r"every_ms = \d+", "every_ms = 1000", file.read_text()))
        stop_side_processes(data, {file.parent.name for file in files})
        self.site.terminal("up", "--detach")

    def deposits(self) -> int:
        """Return all micro-USDC that the exchange has credited."""
        with SyncClient(lambda: Client.local(self.site.terminal.data)) as client:
            return int(client.queries.treasury().deposits)


def metric(port: int, pattern: str) -> float:
    """Return the sum of a program's series that match a pattern; 0 while it starts."""
    with closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
        try:
            connection.request("GET", "/metrics")
        except ConnectionRefusedError:
            return 0
        text = connection.getresponse().read().decode()
    return sum(map(float, re.findall(rf"(?m)^quorumbook_{pattern}\S* (\S+)$", text)))
