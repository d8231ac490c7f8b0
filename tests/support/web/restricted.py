"""A web process with terms, blocked countries and a list, and clients behind its proxy."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from quorumbook.cluster.services.web.settings.web_settings import load_settings
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Browser
from tests.support.web.web_process import OtherWeb

TERMS: Final = "1. You are of age.\n\n2. <b>Prices</b> can fall."


class Proxied(Browser):
    """A client whose requests get a proxy's headers."""

    def __init__(self, url: str, same_as: Browser | None = None) -> None:
        """Begin in a country that is allowed, with the login or key of another client."""
        super().__init__(url)
        self.added = {"X-Country": "NZ"}
        if same_as is not None:
            self.cookie, self.token, self.key = same_as.cookie, same_as.token, same_as.key

    def send(self, method: str, path: str, content: bytes, headers: dict[str, str]) -> Answer:
        """Send a request with those headers."""
        return super().send(method, path, content, {**headers, **self.added})


class Restricted(OtherWeb):
    """Blocks the United States, Ontario and 192.0.2.0/24. Its proxy is 127.0.0.1."""

    def __init__(self, data: Path, folder: Path, version: str = "2026-12") -> None:
        """Write its files."""
        chain = load_settings(data / "web-1" / "web.toml").chain
        assert chain is not None
        settings = {
            "proxies": ["127.0.0.1/32"],
            "chain.url": chain.url,
            "chain.usdc": chain.usdc,
            "chain.is_development": True,
            "access.terms": "terms.txt",
            "access.terms_version": version,
            "access.country_header": "X-Country",
            "access.region_header": "X-Region",
            "access.blocked_countries": ["us", "CA-ON"],
            "access.block_list": "blocked.csv",
        }
        super().__init__(data, folder, **settings)
        (folder / "terms.txt").write_text(TERMS)
        (folder / "blocked.csv").write_text("192.0.2.0/24\n")

    def add_line(self, line: str) -> None:
        """Append a line to the list."""
        with (self.folder / "blocked.csv").open("a") as file:
            file.write(f"{line}\n")

    def block(self, address: str, client: Browser) -> None:
        """Block a wallet, and wait until its client is refused."""
        self.add_line(address.upper())
        wait_until(lambda: client("GET", "/v1/access").json["code"] == "wallet_blocked")


@contextmanager
def restricted_web(data: Path, folder: Path, version: str = "2026-12") -> Iterator[Restricted]:
    """Run such a process."""
    web = Restricted(data, folder, version)
    with web.running():
        yield web
