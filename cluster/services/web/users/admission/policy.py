"""Decides whether a caller may open or grow a position. Nothing else is ever restricted."""

import asyncio
from collections.abc import Mapping
from pathlib import Path
from typing import Final, NamedTuple, Protocol

from quorumbook.client.queries import Queries
from quorumbook.cluster.runtime.catalogue.store import Store
from quorumbook.cluster.services.web.settings.countries import COUNTRIES
from quorumbook.cluster.services.web.settings.web_settings import WebSettings
from quorumbook.cluster.services.web.transport.http.backends import (
    USER_COUNTRY,
    USER_IP,
    USER_REGION,
    Backends,
)
from quorumbook.cluster.services.web.transport.http.callers import Caller
from quorumbook.cluster.services.web.transport.http.headers import Proxies
from quorumbook.cluster.services.web.transport.http.problems import Problem, not_found
from quorumbook.cluster.services.web.users.admission.block_list import BlockList
from quorumbook.cluster.services.web.users.admission.breaks import Breaks
from quorumbook.cluster.services.web.users.admission.terms import Terms

_STILL: Final = "You can still cancel orders, sell and withdraw"
_MESSAGES: Final = {
    "country_blocked": f"buying and depositing are not available where you are. {_STILL}",
    "country_unknown": f"we cannot tell where you are, so you cannot buy or deposit. {_STILL}",
    "network_blocked": f"buying and depositing are not available from your network. {_STILL}",
    "wallet_blocked": f"buying and depositing are not available for this wallet. {_STILL}",
    "on_break": f"you are taking a break, so you cannot buy or deposit. {_STILL}",
    "terms_not_accepted": (
        "accept the exchange's terms before you buy or deposit: on its page, or with GET and "
        "POST /v1/terms"
    ),
}


class Request(Protocol):
    """What is looked at of a request."""

    caller: Caller
    peer: str
    hop: str
    headers: Mapping[bytes, bytes]


class Place(NamedTuple):
    """Where a request comes from; "" for what is not known."""

    country: str = ""
    region: str = ""


class Admission:
    """The settings under `[access]` and the traders' own breaks, applied."""

    def __init__(
        self, settings: WebSettings, store: Store, queries: Queries, backends: Backends
    ) -> None:
        """Read the terms and the list. Raises ConfigError."""
        given = settings.access
        self.terms: Final = (
            Terms(Path(given.terms), given.terms_version, store) if given.terms else None
        )
        self.block_list: Final = BlockList(Path(given.block_list)) if given.block_list else None
        self._places = given.blocked_places
        self._with_regions = {one[:2] for one in self._places if "-" in one}
        self._blocks_unknown = given.unknown_country == "block"
        self._country_header = given.country_header.lower().encode()
        self._region_header = given.region_header.lower().encode()
        self._is_proxy = Proxies(settings.proxies).includes
        self._backends = backends
        self._queries = queries
        self._has_settings = bool(given.terms or given.block_list or self._places)
        self._wallets: dict[int, bytes] = {}
        self.breaks: Final = Breaks(store, Path(settings.state or Path(settings.server_key).parent))

    @property
    def has_rules(self) -> bool:
        """Whether anybody can be refused."""
        return self._has_settings or self.breaks.may_exist

    @property
    def blocks_origins(self) -> bool:
        """Whether a country or a network can be refused."""
        return bool(self._places) or self.block_list is not None

    async def run(self) -> None:
        """Follow the list, acceptances and breaks, for as long as the process runs."""
        parts = [one.run() for one in (self.terms, self.block_list) if one is not None]
        await asyncio.gather(*parts, self.breaks.run())

    async def refusal(self, request: Request) -> Problem | None:
        """Return why the caller may not buy or deposit, if so. Raises ClientError."""
        code = self.blocked_origin(request) or await self._blocked_owner(request.caller)
        return Problem(403, code, _MESSAGES[code]) if code else None

    def blocked_origin(self, request: Request) -> str:
        """Return the code with which anybody from this country or network is refused, or ""."""
        if self.block_list is not None and self.block_list.has_peer(request.peer):
            return "network_blocked"
        if not self._places:
            return ""
        country, region = self.place_of(request)
        if country in self._places or f"{country}-{region}" in self._places:
            return "country_blocked"
        is_unknown = not country or (not region and country in self._with_regions)
        # Or a backend could lift every block by leaving its users out.
        hides_user = USER_IP not in request.headers and self._backends.name_of(request.headers)
        return "country_unknown" if is_unknown and (self._blocks_unknown or hides_user) else ""

    def place_of(self, request: Request) -> Place:
        """Return what a backend or a trusted proxy says. Others' headers count as missing."""
        if self._backends.name_of(request.headers):  # A proxy knows only where the backend is.
            if USER_IP not in request.headers:
                return Place()
            country_header, region_header = USER_COUNTRY, USER_REGION
        elif self._country_header and self._is_proxy(request.hop):
            country_header, region_header = self._country_header, self._region_header
        else:
            return Place()
        country = _last_value(request.headers, country_header)
        if country not in COUNTRIES:
            return Place()
        region = _last_value(request.headers, region_header)
        return Place(country, region.removeprefix(f"{country}-"))

    async def wallet_of(self, caller: Caller) -> bytes:
        """Return the owner's address, also for a subaccount; empty for nobody."""
        account = caller.account
        if not account:
            return caller.address
        if account not in self._wallets:  # It changes only in a restore, which ends the process.
            links = await self._queries.subaccounts(account)
            owner = next((one.owner for one in links if one.account == account), 0)
            record = await self._queries.account(owner or account)
            if record is None:
                raise not_found("account")
            self._wallets[account] = record.address
        return self._wallets[account]

    async def _blocked_owner(self, caller: Caller) -> str:
        if self.terms is None and self.block_list is None and not self.breaks.may_exist:
            return ""
        wallet = caller.address or await self.wallet_of(caller)
        if wallet and await self.breaks.end_of(wallet):
            return "on_break"
        if self.block_list is not None and self.block_list.has_wallet(wallet):
            return "wallet_blocked"
        if wallet and self.terms is not None and not await self.terms.accepted_at(wallet):
            return "terms_not_accepted"
        return ""


def _last_value(headers: Mapping[bytes, bytes], name: bytes) -> str:
    """Return the proxy's value: one that adds its header puts it behind the client's."""
    return headers.get(name, b"").rpartition(b",")[2].strip().upper().decode("latin-1")
