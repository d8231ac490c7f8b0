"""What a web process is told: its TOML file."""

import ipaddress
from collections.abc import Mapping
from copy import deepcopy
from pathlib import Path
from typing import Annotated, Any, Final, Literal
from urllib.parse import urlsplit

from msgspec import Meta, Struct, field

from quorumbook.cluster.services.web.settings.backend_tokens import check_backends
from quorumbook.cluster.services.web.settings.countries import read_place
from quorumbook.cluster.services.web.settings.site.settings import SiteSettings, load_site, site_of
from quorumbook.config import ConfigError, Endpoint, fast_deposits
from quorumbook.config.chain_providers import provider_urls
from quorumbook.config.loading import convert, read
from quorumbook.config.settler import Deposits

_LOOPBACK: Final = ("127.0.0.1", "[::1]", "localhost")
_PRIVATE_NETWORKS: Final = (
    *("127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"),
    *("::1/128", "fc00::/7"),
)
_HEADERS_OF_BACKENDS: Final = ("x-user-ip", "x-user-country", "x-user-region")
_FINALIZED_SECONDS: Final = 1_200
_SECONDS_A_REQUEST: Final = 0.000_5
Positive = Annotated[float, Meta(gt=0)]
HeaderName = Annotated[str, Meta(pattern="^[A-Za-z0-9_-]*$")]


class ChainSettings(Struct, frozen=True, forbid_unknown_fields=True):
    """The chain of the vault, for deposits and for wallets that are contracts."""

    url: str
    """Providers, with spaces between them, or as a list. They are told to nobody."""
    usdc: str = ""
    """The address of USDC; asked of the vault if it is missing."""
    is_development: bool = False
    """Whether people without a wallet get one for tests."""
    public_url: Annotated[str, Meta(pattern="^(https?://.+)?$")] = ""
    """A node that everybody may use, for wallets that do not know the chain."""
    claimed_from: Annotated[float, Meta(ge=0, le=1e9)] | None = None
    """If a claimer runs: its `--least`, in USDC. Users are told that such amounts will arrive."""
    relayer: str = ""
    """Where a claimer with `--relay` answers, as host:port. It pays the gas of users' wallets."""
    deposit_seconds: Annotated[int, Meta(ge=0, le=1 << 20)] | None = None
    """How long the page says that a deposit takes. By default, `deposits` decides."""
    agree: bool = False
    """Whether two providers must agree on a login. Of three or more, two always must."""
    deposits: Deposits = "final"
    """What the settlers have. With `fast`, the page tells users that trades can be undone."""
    explorer: Annotated[str, Meta(pattern=r"^(https?://\S+)?$")] = ""
    """A block explorer with pages at `/tx/HASH`. On Arbitrum, the default is Arbiscan."""
    funding_url: Annotated[str, Meta(pattern=r"^(https://[\w.-]+([/?#]\S*)?)?$")] = ""
    """A bridge or an on-ramp that the deposit form links to. `{address}` becomes the user's."""

    @property
    def deposit_wait(self) -> int:
        """Return `deposit_seconds`, or the usual time until a deposit is credited."""
        if self.deposit_seconds is not None:
            return self.deposit_seconds
        if self.deposits == "fast":
            return fast_deposits.USUAL_SECONDS
        return 0 if self.is_development else _FINALIZED_SECONDS

    @property
    def least_claimed(self) -> int | None:
        """Return `claimed_from` in micro-USDC."""
        return None if self.claimed_from is None else round(self.claimed_from * 1_000_000)

    @property
    def url_for_wallets(self) -> str | None:
        """Return `public_url`, or else the address of a development chain on this machine."""
        first = next(iter(provider_urls(self.url)), "")
        parts = urlsplit(first)
        is_local = parts.netloc.rpartition(":")[0] in _LOOPBACK
        has_no_key = not (parts.path.strip("/") or parts.query)
        is_public = self.is_development and is_local and has_no_key
        return self.public_url or (first if is_public else None)


class RateSettings(Struct, frozen=True, forbid_unknown_fields=True):
    """What each owner may use of one process, and each address that sends without an account."""

    reads: Positive = 100.0
    """Requests a second that only read."""
    writes: Positive = 500.0
    """Requests a second that change something. Cancels do not count."""
    burst_seconds: Positive = 4.0
    """The requests and the processor time of this many seconds may be used at once."""
    processor: Positive | None = None
    """Seconds of processor time a second. By default 0.0005 for each of `reads` and `writes`."""
    connections: Annotated[int, Meta(ge=1)] = 2_000
    """Open WebSockets, and as many HTTP connections."""
    rows_an_hour: Annotated[int, Meta(ge=1)] = 600
    """New logins, API keys and other rows in the database."""
    megabytes_an_hour: Annotated[int, Meta(ge=1)] = 4_000
    """Downloads of finished days' files."""
    api_keys: Annotated[int, Meta(ge=1)] = 2_000
    """Working API keys of an owner, in all processes together. Then unused ones are replaced."""
    chain_calls: Positive = 3.0
    """Calls a second to the chain's providers. An address may cause ten times as many."""
    backend_factor: Annotated[int, Meta(ge=1, le=1_000_000)] = 100
    """Each of `backends` may send the requests and logins of so many addresses."""

    @property
    def cores(self) -> float:
        """Return `processor`, or its default."""
        return self.processor or (self.reads + self.writes) * _SECONDS_A_REQUEST


class AccessSettings(Struct, frozen=True, forbid_unknown_fields=True):
    """Who may buy and deposit. Everybody may cancel, sell and withdraw."""

    terms: str = ""
    """The text file with the terms that users must accept."""
    terms_version: Annotated[str, Meta(max_length=64)] = ""
    """The name of these terms. After a change, everybody accepts again."""
    country_header: HeaderName = ""
    """The header in which `proxies` name the client's country."""
    region_header: HeaderName = ""
    """The header in which they name its state or province."""
    blocked_countries: tuple[str, ...] = ()
    """Codes of countries and regions, such as US or CA-ON."""
    unknown_country: Literal["block", "allow"] = "block"
    """What holds for a request whose country no trusted proxy names."""
    block_list: str = ""
    """The file with blocked wallets and IP networks."""
    polygon_signatures: bool = False
    """Whether Polymarket's API accepts orders that are signed for Polygon (chain 137)."""

    @property
    def blocked_places(self) -> frozenset[str]:
        """Return `blocked_countries` in capitals. Raises ValueError."""
        return frozenset(map(read_place, self.blocked_countries))

    def check(self, *, has_proxies: bool, has_backends: bool, has_other_origins: bool) -> None:
        """Raise ValueError for a setting that could have no effect."""
        if bool(self.terms) != bool(self.terms_version):
            raise ValueError("access: `terms` and `terms_version` need each other")
        # Otherwise the requests that pass no backend would all be allowed, or a page's all refused.
        backends_suffice = (
            has_backends and self.unknown_country == "block" and not has_other_origins
        )
        if self.blocked_places and not (self.country_header or backends_suffice):
            raise ValueError("access: `blocked_countries` needs `country_header`")
        for name in (self.country_header, self.region_header):
            if has_backends and name.lower() in _HEADERS_OF_BACKENDS:
                raise ValueError(f"access: {name} is a header of backends: give the proxy another")
        has_regions = any("-" in one for one in self.blocked_places)
        if has_regions and self.country_header and not self.region_header:
            raise ValueError("access: a region in `blocked_countries` needs `region_header`")
        if self.country_header and not has_proxies:
            raise ValueError("access: `country_header` needs `proxies`, who alone may send it")


class WebSettings(Struct, frozen=True, forbid_unknown_fields=True):
    """All that one web process needs. Paths are absolute once loaded."""

    nodes: Annotated[tuple[str, ...], Meta(min_length=1)]
    """Where the cluster's nodes take clients, as host:port."""
    key: str
    """The file with the broker's key."""
    server_key: str
    """The file with the key that API secrets are derived from: the same for all processes."""
    database: str
    """The database of the history: a file, or postgresql://..."""
    listen: str = "127.0.0.1:7500"
    """Where it accepts connections, as host:port."""
    urls: tuple[str, ...] = ()
    """Under which addresses people open it, such as https://trade.example."""
    status: tuple[str, ...] = ()
    """Where the nodes answer HTTP (status and metrics), as host:port; for the operator's page."""
    settlers: tuple[str, ...] = ()
    """Where the settlers answer HTTP, as host:port. By default at each node's client port + 3."""
    prometheus: str = ""
    """The address of a Prometheus, whose alerts the operator's page shows."""
    maker: Annotated[str, Meta(pattern="^(0x[0-9a-fA-F]{40})?$")] = ""
    """The address of the market maker's wallet, whose result the operator's page shows.

    By default that in `maker.address` beside `server_key`, which `up --markets` writes.
    """
    authorities: str = ""
    """Whom to believe where nodes speak TLS."""
    proxies: tuple[str, ...] = ()
    """Networks of reverse proxies, whose X-Forwarded-For counts."""
    cors_origins: tuple[str, ...] = ()
    """Origins of other sites whose pages may log wallets in, and call the API without cookies."""
    backends: dict[str, str] = {}
    """Your servers that forward users: each name with its hash from `quorumbook web backend`."""
    connections: Annotated[int, Meta(ge=10)] = 20_000
    """Open at one time, WebSockets included; fewer if the limit of open files requires it."""
    accounts: Annotated[int, Meta(ge=1)] = 20_000
    """That stream or trade at one time."""
    books: Annotated[int, Meta(ge=1)] = 10_000
    """Markets whose order book or trades are followed at one time."""
    state: str = ""
    """The folder of this machine's copy of keys and logins; by default that of `server_key`."""
    database_outage_seconds: Positive = 3_600.0
    """For how long keys and logins work without the database. After that they only cancel."""
    metrics_networks: tuple[str, ...] = _PRIVATE_NETWORKS
    """From where /metrics may be read."""
    passkeys: bool | None = None
    """Whether the page makes wallets from passkeys. By default only where no money is real."""
    named_outcomes: bool = False
    """Whether Polymarket's API names the teams, or Up and Down, instead of Yes and No."""
    chain: ChainSettings | None = None
    rates: RateSettings = RateSettings()
    access: AccessSettings = AccessSettings()
    site: SiteSettings = field(default_factory=SiteSettings)
    demo_port: Annotated[int, Meta(ge=0, le=65_535)] = 0
    """Set by `quorumbook demo` while it runs: the local port at which it reports on the nodes."""
    drain_seconds: Annotated[float, Meta(ge=0, le=60)] = 3.0
    """With `proxies`: for how long it still serves after SIGTERM, while /readyz answers 503."""

    @property
    def own(self) -> Endpoint:
        """Return where it listens."""
        return endpoint_of(self.listen)

    @property
    def offers_passkeys(self) -> bool:
        """Return `passkeys`, or its default."""
        if self.passkeys is not None:
            return self.passkeys
        return self.chain is not None and self.chain.is_development

    @property
    def origins(self) -> frozenset[str]:
        """Return the origins of its own pages, as browsers write them."""
        port = self.own.port
        return frozenset(
            {*map(origin_of, self.urls), *(f"http://{host}:{port}" for host in _LOOPBACK)}
        )

    @property
    def other_origins(self) -> frozenset[str]:
        """Return `cors_origins`, as browsers write them."""
        return frozenset(map(origin_of, self.cors_origins))

    @property
    def public_origins(self) -> frozenset[str]:
        """Return the origins that only this server has: not its port on the own machine.

        Without `urls` people open just that.
        """
        return frozenset(map(origin_of, self.urls)) or self.origins

    @property
    def url(self) -> str:
        """Return the address to open."""
        return self.urls[0] if self.urls else f"http://{self.own}"


def endpoint_of(text: str) -> Endpoint:
    """Return a host and a port. Raises ValueError."""
    host, _, port = text.rpartition(":")
    if not host or not port.isdigit() or not 0 < int(port) < 1 << 16:
        raise ValueError(f"{text!r} is not host:port")
    return Endpoint(host.strip("[]"), int(port))


def origin_of(url: str) -> str:
    """Return scheme, host and port of an address, as browsers write them in `Origin`."""
    parts = urlsplit(url)
    default_port = ":443" if parts.scheme == "https" else ":80"
    return f"{parts.scheme}://{parts.netloc}".lower().removesuffix(default_port)


def _check_relayer(settings: WebSettings) -> None:
    chain = settings.chain
    if chain and chain.relayer:
        endpoint_of(chain.relayer)
    elif chain and settings.passkeys:
        raise ValueError("`passkeys` needs `relayer` under [chain]: such wallets have no ETH")


def load_settings(file: Path) -> WebSettings:
    """Return the settings in a file; relative paths start at its folder. Raises ConfigError."""
    return settings_of(read(file), file)


def settings_of(values: Mapping[str, Any], file: Path) -> WebSettings:
    """Return the settings that `file` would have with these values. Raises ConfigError."""
    given = deepcopy(dict(values))
    for name in ("key", "server_key", "authorities", "database", "state"):
        value = given.get(name)
        if isinstance(value, str) and value and "://" not in value:
            given[name] = str((file.parent / value).resolve())
    access = given.get("access")
    for name in ("terms", "block_list"):
        if isinstance(access, dict) and isinstance(access.get(name), str) and access[name]:
            # Not resolved: the list may be a link that is pointed at each new version.
            access[name] = str((file.parent / access[name]).absolute())
    site = given.get("site")
    if isinstance(site, str | dict):
        given["site"] = (
            load_site(file.parent / site) if isinstance(site, str) else site_of(site, file)
        )
    chain = given.get("chain")
    if isinstance(chain, dict) and isinstance(chain.get("url"), list):
        chain["url"] = " ".join(map(str, chain["url"]))
    loaded = convert(given, WebSettings, str(file))
    try:
        loaded.access.check(
            has_proxies=bool(loaded.proxies),
            has_backends=bool(loaded.backends),
            has_other_origins=bool(loaded.cors_origins),
        )
        check_backends(loaded.backends)
        for one in (loaded.listen, *loaded.nodes, *loaded.status, *loaded.settlers):
            endpoint_of(one)
        _check_relayer(loaded)
        for one in (*loaded.proxies, *loaded.metrics_networks):
            ipaddress.ip_network(one)
        addresses = (*loaded.urls, *loaded.cors_origins, *filter(None, [loaded.prometheus]))
        for one in addresses:
            if urlsplit(one).scheme not in {"http", "https"} or not urlsplit(one).hostname:
                raise ValueError(f"{one!r} is not an address with http:// or https://")  # noqa: TRY301
    except ValueError as error:
        raise ConfigError(str(file), str(error)) from error
    return loaded
