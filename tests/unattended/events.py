"""The ordinary things that happen to an exchange. Each lasts as long as its block."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from typing import Final, NamedTuple

from tests.support.namespaces.hosts import DATABASE
from tests.unattended.site import NODES, SERVERS, Site
from tests.unattended.watching import leader


class Outage(NamedTuple):
    """A kind of event. It lasts `seconds`, but at most half of the time between events."""

    during: Callable[[Site], AbstractContextManager[None]]
    seconds: int


@contextmanager
def _provider(site: Site, failure: str) -> Iterator[None]:
    site.services.first_provider = failure
    yield
    site.services.first_provider = "works"


@contextmanager
def _sources(site: Site) -> Iterator[None]:
    site.services.are_sources_down = True
    yield
    site.services.are_sources_down = False


@contextmanager
def _database(site: Site) -> Iterator[None]:
    site.team.machines[DATABASE].run("systemctl stop postgresql 'postgresql@*'")
    yield
    site.team.machines[DATABASE].run("systemctl start postgresql")


def _leaders_machine(site: Site) -> AbstractContextManager[None]:
    return site.switched_off([leader() or NODES[0]], is_orderly=True)


def _leaders_power(site: Site) -> AbstractContextManager[None]:
    return site.switched_off([leader() or NODES[0]], is_orderly=False)


EVENTS: Final = {
    "reboot-all": Outage(lambda site: site.switched_off(SERVERS, is_orderly=True), 30),
    "provider-hangs": Outage(lambda site: _provider(site, "hangs"), 240),
    "crash-leader": Outage(_leaders_power, 90),
    "sources": Outage(_sources, 240),
    "database": Outage(_database, 30),
    "reboot-leader": Outage(_leaders_machine, 90),
    "provider-refuses": Outage(lambda site: _provider(site, "refuses"), 240),
    "bucket": Outage(lambda site: site.bucket.frozen(), 120),
    "crash-all": Outage(lambda site: site.switched_off(SERVERS, is_orderly=False), 30),
}
"""An hour has the first six."""
