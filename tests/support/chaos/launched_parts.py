"""The reference exchange, with a launch's election timeouts, for `chaos real`."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any, Final

from nacl.signing import SigningKey

from quorumbook.chaos.real.half_working.parts import Parts
from quorumbook.chaos.real.half_working.relay import Relay
from quorumbook.cluster.runtime.chain import wallet
from quorumbook.config import Endpoint, load_profile
from tests.support.reference.differences import Differences
from tests.support.reference.exchange import ReferenceExchange
from tests.support.web.browser import Browser, Wallet, approve

_DIFFERENCES: Final = Differences(waits={"batch_seconds": 3}, slow_elections=False)
_COUNTS: Final = {"node": 3, "settler": 3, "recorder": 1, "web": 1, "backup": 1}
_USDC: Final = 10**6


@contextmanager
def launched_parts(folder: Path, python: Path) -> Iterator[Parts]:
    """Run it with an open market and its users."""
    with ExitStack() as ending:
        yield _LaunchedParts(_WithRelay(folder.resolve(), _DIFFERENCES, str(python), ending))


class _WithRelay(ReferenceExchange):
    def _launch(self, keys: list[SigningKey]) -> None:
        host, port = self.chain.providers[-1].removeprefix("http://").split(":")
        self.relay = Relay(Endpoint(host, int(port)))
        self._ending.callback(self.relay.close)
        self.chain.providers[-1] = f"http://{self.relay.address}"
        super()._launch(keys)


class _LaunchedParts(Parts):
    def __init__(self, exchange: _WithRelay) -> None:
        exchange.await_ready()
        self._exchange, self.data, self.provider = exchange, exchange.data, exchange.relay
        self.election_seconds = load_profile("production").timing.election_max_ms / 1_000
        self.health = {
            f"{program} {number}": exchange.address(program, number)
            for program, count in _COUNTS.items()
            for number in range(1, count + 1)
        }
        event = exchange.command("event", "create", "Weather", "--independent")["event"]
        self.market = exchange.command("market", "create", event, "Rain", "--open")["market"]
        self._bot = exchange.add_trader("bot", 1_000 * _USDC)
        wallets = [Wallet(bytes([number]) * 32) for number in (1, 2)]
        exchange.deposit([one.address for one in wallets], 5_000 * _USDC)
        self._users = [Browser(exchange.url) for _ in wallets]
        for user, owner in zip(self._users, wallets, strict=True):
            user.log_in(owner)
            if version := user("GET", "/v1/terms").json.get("version"):
                user("POST", "/v1/terms", {"version": version})
            approved = approve(user, owner, budget="5000")
            assert approved.status == 200, approved

    def processes(self, name: str) -> list[int]:
        if name == "database":
            first = self._exchange.postgresql.process
            found = (int(one.name) for one in Path("/proc").glob("[0-9]*"))
            return [first, *(one for one in found if _parent_of(one) == first)]
        program, number = name.split()
        process = self._exchange.process(program, int(number)).pid
        return [process] if _parent_of(process) else []

    def start(self, name: str) -> None:
        program, number = name.split()
        self._exchange.process(program, int(number)).restart()

    def request(self, user: int, method: str, path: str, body: object) -> tuple[int, Any]:
        answer = self._users[user](method, path, body)
        return answer.status, answer.json

    def deposit(self) -> None:
        exchange = self._exchange
        place = exchange.vault, exchange.usdc
        wallet.deposit(exchange.chain_url, place, [self._bot.address], 10 * _USDC)


def _parent_of(process: int) -> int:
    """Return 0 for a process that has ended."""
    with suppress(OSError):
        state, parent, *_ = Path(f"/proc/{process}/stat").read_text().rpartition(") ")[2].split()
        return 0 if state == "Z" else int(parent)
    return 0
