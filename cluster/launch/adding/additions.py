"""Decides which programs a running exchange may add, and which servers must take part."""

from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

from msgspec import structs, to_builtins

from quorumbook.cluster.deploy.programs import AUDIT, CLAIMER, MAKER, OF_MARKETS, PAYER, WEB
from quorumbook.cluster.deploy.settings_text import dotted
from quorumbook.cluster.launch.messages import Addition, Proposal
from quorumbook.cluster.launch.settings import Needs, needs_of
from quorumbook.cluster.launch.waiting import FixedTextError, RefusedError
from quorumbook.cluster.machines.database_roles import ROLES
from quorumbook.cluster.public_file.exchange_file import ExchangeFile

MARKET_PROGRAMS: Final = frozenset(kind.name for kind in OF_MARKETS)
_ADDABLE: Final = MARKET_PROGRAMS | {CLAIMER.name, PAYER.name, AUDIT.name}
_HOSTS: Final = ("claimer", "payer", "audit", "scheduler", "maker", "resolvers")
KEYS: Final = ("markets", *(f"hosts.{name}" for name in _HOSTS))
_TOLD_OF: Final = {CLAIMER.name: (WEB.name,), MAKER.name: (WEB.name, PAYER.name)}
"""For a program: the others whose settings name it."""
MISSED: Final = (
    "If programs were added while you were away, first catch up: see "
    "docs/exchange/changing-settings.md#add-a-program"
)


def name_of(part: str) -> str:
    """Return the program of a part such as resolver@2."""
    return part.partition("@")[0]


def with_programs(own: ExchangeFile, other: ExchangeFile) -> ExchangeFile:
    """Return `own` with the only keys of `other` that an addition may change."""
    hosts = structs.replace(own.hosts, **{name: getattr(other.hosts, name) for name in _HOSTS})
    return structs.replace(own, hosts=hosts, markets=other.markets)


def require_only_programs(own: ExchangeFile, proposed: ExchangeFile) -> None:
    """Raise RefusedError if a file changes anything else, apart from naming a newer release."""
    wanted, allowed = (dotted(to_builtins(one)) for one in (proposed, with_programs(own, proposed)))
    names = {name for name in wanted | allowed if wanted.get(name) != allowed.get(name)}
    if others := sorted(names - {"release"}):
        raise RefusedError(
            f"adding programs cannot change {', '.join(others)}. It changes only `markets`, and "
            f"these [hosts]: {', '.join(_HOSTS)}"
        )


def addition_between(before: Proposal, after: Proposal) -> Addition:
    """Return what the later proposal adds. Raises FixedTextError unless that is all it does."""
    with TemporaryDirectory() as scratch:
        old, new = (needs_of(one, Path(scratch)) for one in (before, after))
    had, has = set(_processes(old)), set(_processes(new))
    if lost := sorted({part for _, part in had - has}):
        raise FixedTextError(
            f"the file removes or moves {', '.join(lost)}, which only a restore can do"
        )
    if not (added := sorted(has - had)):
        raise FixedTextError(
            "the file adds no program. Name its server under [hosts], or a markets file that "
            "needs it"
        )
    nodes, changes_markets = after.file.hosts.nodes, after.markets != before.markets
    for host, part in added:
        if name_of(part) not in _ADDABLE:
            raise FixedTextError(f"only a restore can add {part}")
        if host in nodes:
            raise FixedTextError(f"{part} must not run beside a node's signer: use another server")
    if changes_markets and not any(name_of(part) in MARKET_PROGRAMS for _, part in added):
        raise FixedTextError(
            "the markets file has changed, but adds no program. Keep `markets` as it is, and move "
            "the edited markets file away: the agreed one then stays"
        )
    affected = {"prometheus", *told_of((one for _, one in added), changes_markets=changes_markets)}
    hosts = {host for host, _ in added} | {host for host, part in has if name_of(part) in affected}
    programs = {host: [part for at, part in added if at == host] for host in sorted(hosts)}
    return Addition(programs, sorted(new.keys() - old.keys()), changes_markets)


def told_of(added: Iterable[str], *, changes_markets: bool) -> set[str]:
    """Return the running programs whose settings an addition changes."""
    told = {name for part in added for name in _TOLD_OF.get(part, ())}
    return told | MARKET_PROGRAMS if changes_markets else told


def _processes(needs: Mapping[str, Needs]) -> Iterator[tuple[str, str]]:
    return ((host, part) for host, one in needs.items() for part in one.parts)


def logins_for(addition: Addition, host: str) -> list[str]:
    """Return the database roles of a server's new programs."""
    return sorted({*map(name_of, addition.programs[host])} & {*ROLES})
