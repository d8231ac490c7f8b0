"""Makes the reference exchange's public file from the one in the launch guide."""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

from msgspec import structs

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.demo.rehearsal.local_file import without_placeholders
from quorumbook.cluster.operations.deploy.resolvers import check_sources
from quorumbook.cluster.operations.launch.settings import limits_of
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, parse_exchange
from quorumbook.cluster.services.markets.file import read_markets_file
from quorumbook.cluster.services.web.settings.web_settings import RateSettings
from quorumbook.node.domain.limits import Limit
from tests.support.paths import ROOT
from tests.support.reference.differences import WAITS, Differences

GUIDE: Final = ROOT / "docs/start/real-money-launch.md"
SERVER: Final = "127.0.0.1"
"""The guide's fourth server. Without TLS, passkeys work only on localhost."""
_RESOLVERS: Final = (SERVER, "127.0.0.21", "127.0.0.22")
_NO_UPPER_BOUNDS: Final = re.compile(r"rate_cost_.*|.*_(ms|seconds|quorum)|conversion_fee_bps")
"""A higher value of these limits does not allow more."""


def guide_text() -> str:
    """Return the guide's file, with random values for its placeholders."""
    (text,) = re.findall(r"(?s)```toml\n(.*?)```", GUIDE.read_text())
    return without_placeholders(text)


def local_file(bucket: Path, operators: list[str], vault: Mapping[str, Any]) -> ExchangeFile:
    """Return the guide's file with the differences of `ON_ONE_MACHINE`."""
    text = guide_text().replace('"10.0.0.8"', f'"{SERVER}"').replace('"10.0.0.', '"127.0.0.')
    file = parse_exchange(text, str(GUIDE))
    assert all(host.startswith("127.") for host in file.hosts.all), file.hosts
    return structs.replace(
        file,
        backups=str(bucket),
        base_port=free_base_port(),
        operators=dict(zip(file.operators, operators, strict=True)),
        vault=structs.replace(file.vault, **vault),
    )


def with_differences(file: ExchangeFile, differences: Differences) -> ExchangeFile:
    """Return a file with a test's choices. Raises ValueError for one that the list forbids."""
    _check(file, differences)
    waits, markets = dict(differences.waits), differences.markets
    delay = waits.pop("withdrawal_delay", file.vault.withdrawal_delay)
    has_sources = markets and check_sources(read_markets_file(markets), None, reads_here=False)
    return structs.replace(
        file,
        markets=str(markets.resolve()) if markets else "",
        passkeys=differences.passkeys,
        named_outcomes=differences.named_outcomes,
        parlays=dict(differences.parlays),
        webhooks=dict(differences.webhooks),
        web={**file.web, **differences.web},
        hosts=structs.replace(
            file.hosts,
            database_url=differences.database[0],
            web=file.hosts.web * differences.web_processes,
            maker=_RESOLVERS[1] if differences.parlays or differences.maker else file.hosts.maker,
            resolvers=_RESOLVERS if has_sources else (),
        ),
        vault=structs.replace(file.vault, withdrawal_delay=delay),
        limits={**file.limits, **waits, **differences.limits},
        rates={**file.rates, **differences.rates},
    )


def _check(file: ExchangeFile, differences: Differences) -> None:
    limits = {one.name.lower(): value for one, value in zip(Limit, limits_of(file), strict=True)}
    waits = limits | {"withdrawal_delay": file.vault.withdrawal_delay}
    usual = RateSettings(**file.rates)
    rates = structs.asdict(usual) | {"processor": usual.cores}
    for name, seconds in differences.waits.items():
        if name not in WAITS or seconds > waits[name]:
            raise ValueError(f"{name} = {seconds} does not shorten one of {', '.join(WAITS)}")
    bounds = {name: one for name, one in limits.items() if not _NO_UPPER_BOUNDS.fullmatch(name)}
    for chosen, launched in ((differences.limits, bounds), (differences.rates, rates)):
        for name, value in chosen.items():
            if name not in launched or value < launched[name]:
                raise ValueError(f"{name} = {value} does not raise a limit of a launch")
    if differences.web_processes not in {1, 2}:
        raise ValueError("the reference exchange has one or two web processes")
