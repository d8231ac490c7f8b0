"""What a valid public file may still get wrong: choices that are unsafe, or that fail later.

Reading a file does not check these, because an exchange that was launched with such a choice must
still be able to upgrade and to restore.
"""

import re
from collections import Counter
from collections.abc import Iterator
from ipaddress import ip_address
from pathlib import PurePosixPath
from typing import Final

from quorumbook.cluster.operations.public_file.alert_settings import NO_PAGER
from quorumbook.cluster.operations.public_file.exchange_file import (
    LAUNCH_LIMITS,
    TRIAL,
    ExchangeFile,
    Mistake,
)
from quorumbook.cluster.operations.public_file.placement import (
    DATABASE_PORT,
    PORTS,
    PROMETHEUS_PORT,
    is_address,
)
from quorumbook.cluster.runtime.local.deployment import LOCAL_HOST, genesis_limits
from quorumbook.cluster.runtime.output.console import usdc
from quorumbook.cluster.services.markets.secret_addresses import public
from quorumbook.cluster.services.webhooks.settings import VARIABLE_ADVICE
from quorumbook.node.confirmation.late_entries import share_of
from quorumbook.node.domain.limits import Limit
from quorumbook.node.domain.units import MICRO_USDC_PER_USDC

_LEAST_CHALLENGE_SECONDS: Final = 600
_MOST_USDC: Final = {"least_amount": 1_000, "least_cap": 100_000_000}
"""A larger number was probably meant as micro-USDC."""
BACKUPS_FOLDER: Final = "/var/backups/quorumbook"
"""The only one into which the units may write backups."""
_OTHER_PORTS: Final = (DATABASE_PORT, PROMETHEUS_PORT, 9_093, 9_094)


def errors_of(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield what no new exchange may have."""
    if file.kind == TRIAL:
        yield "kind", 'only "real" and "play" are launched. `quorumbook up` runs a trial'
    for name in ("web", "proxy", "claimer") if file.has_vault else ():
        hosts = file.hosts.web if name == "web" else [getattr(file.hosts, name)]
        if shared := [host for host in file.hosts.nodes if host in hosts]:
            reason = (
                "this program faces the internet, so it must not share a machine with a node and "
                f"its signer, as on {', '.join(shared)}. Use a further server"
            )
            yield f"hosts.{name}", reason
    if taken := [port for port in _OTHER_PORTS if 0 <= port - file.base_port < PORTS]:
        yield "base_port", f"the {PORTS} ports from here on include {taken[0]}, which is in use"
    yield from errors_of_administrators(file)
    yield from errors_of_limits(file)
    yield from errors_of_webhooks(file)
    if file.has_real_money:
        yield from _with_real_money(file)
    if not file.has_vault:
        yield from _with_play_money(file)


def errors_of_administrators(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield the part of those that is about who is root on which server."""
    for name, hosts in file.administrators.items():
        if len(nodes := sorted({*hosts} & {*file.hosts.nodes})) > 1:
            reason = f"one person must not have two nodes, as {' and '.join(nodes)} would be"
            yield f"administrators.{name}", reason
        if unknown := [one for one in hosts if one not in file.hosts.all]:
            yield f"administrators.{name}", f"[hosts] does not have {', '.join(unknown)}"


def errors_of_webhooks(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield the receivers whose path looks like a secret. A saved file with one still opens."""
    for name, receiver in file.webhooks.get("receivers", {}).items():
        if public(receiver["url"]) != receiver["url"]:
            reason = f"the file is public, and this path looks like a secret. {VARIABLE_ADVICE}"
            yield f"webhooks.receivers.{name}.url", reason


def errors_of_limits(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield the part of those that `apply` could bring in later."""
    if file.passkeys and file.has_vault and not file.hosts.claimer:
        yield "passkeys", "such wallets have no ETH, so they need `claimer` under [hosts]"
    if file.limits.get("resolver_quorum", 2) < 2:
        yield "limits.resolver_quorum", "one resolver could decide a result alone: write 2 or more"
    if file.has_real_money and file.limits["challenge_seconds"] < _LEAST_CHALLENGE_SECONDS:
        reason = f"people need at least {_LEAST_CHALLENGE_SECONDS} seconds to dispute a result"
        yield "limits.challenge_seconds", reason
    if file.has_real_money:
        yield from _omissions(file)
    yield from errors_of_parlays(file)


def _with_play_money(file: ExchangeFile) -> Iterator[Mistake]:
    is_in_folder = file.is_on_one_server and PurePosixPath(file.backups).is_relative_to(
        BACKUPS_FOLDER
    )
    if not is_in_folder and not file.backups.startswith("s3://"):
        reason = f"write s3://BUCKET/PREFIX, or with one server {BACKUPS_FOLDER} on another disk"
        yield "backups", reason
    if LOCAL_HOST in file.hosts.all and not file.is_on_one_server:
        yield "hosts.nodes", f"no other machine can reach {LOCAL_HOST}: name each server's address"


def _with_real_money(file: ExchangeFile) -> Iterator[Mistake]:
    vault = file.vault
    if file.profile != "production":
        yield "profile", 'real money needs "production"'
    if vault.threshold == len(file.hosts.nodes):
        yield (
            "vault.threshold",
            "one lost signer would stop all withdrawals: write a smaller number",
        )
    for name, most in _MOST_USDC.items():
        if (amount := getattr(vault, name)) > most:
            yield f"vault.{name}", f"this means {amount:,} USDC, permanently. The most is {most:,}"
    if vault.least_cap < vault.least_amount:
        yield "vault.least_cap", "the daily limit is below `least_amount`"
    for name in ("resolvers", "scheduler", "maker"):
        if not file.markets and not getattr(file.hosts, name):
            continue
        chosen = getattr(file.hosts, name) or file.hosts.recorder
        if set(file.hosts.nodes).intersection([chosen] if isinstance(chosen, str) else chosen):
            yield (
                f"hosts.{name}",
                "it reads data from the internet, so it must not run beside a signer",
            )
    for host, count in Counter(file.hosts.resolvers).items():
        if count >= file.limits.get("resolver_quorum", 2):
            yield "hosts.resolvers", f"{host} has a quorum of them, and could decide results alone"
    seen = set()
    for name in file.hosts.__struct_fields__:
        value = getattr(file.hosts, name)
        for host in [value] if isinstance(value, str) else value:
            if _is_local(host) and host not in seen:
                seen.add(host)
                key = "database" if name == "standby" else name
                yield f"hosts.{key}", f"no other machine can reach {host}"


def _omissions(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield the protections that founders may do without, but only by saying so."""
    if not file.alerts:
        reason = (
            "without it, nobody hears of a theft in time. Name a `pager` under [alerts], or write "
            f'pager = "{NO_PAGER}" if you set up Alertmanager by hand'
        )
        yield "alerts", reason
    if "resume_seconds" not in file.limits:
        reason = (
            "without it, makers have no time to cancel old prices after an outage. "
            f"Write {LAUNCH_LIMITS['resume_seconds']}, or 0 to accept that"
        )
        yield "limits.resume_seconds", reason


def _is_local(host: str) -> bool:
    return ip_address(host).is_loopback if is_address(host) else host.endswith("localhost")


def warnings_of(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield the risks that founders may accept."""
    hosts = file.hosts
    if file.receivers and "heartbeat" not in file.receivers:
        yield (
            "alerts.heartbeat",
            "without it, nobody hears that the machine with the alerts is down",
        )
    if not file.has_vault:
        return
    if not file.late_limit:
        yield "late_limit", "with 0, withdrawals may wait for administrators after each outage"
    yield from warnings_of_parlays(file)
    if not hosts.claimer:
        yield "hosts.claimer", "without it, users need ETH to deposit and to get a withdrawal"
    if file.passkeys:
        reason = (
            "whoever can change the page, such as a thief on a web server, can steal all the money "
            "of these wallets, and they work only at this domain. See docs/operate/site.md"
        )
        yield "passkeys", reason
    yield from _warnings_of_database(file)
    if file.access.get("polygon_signatures"):
        reason = (
            "a thief on a web server could collect orders that are valid at Polymarket, so tell "
            "users who sign for chain 137 to use a separate wallet"
        )
        yield "access.polygon_signatures", reason
    if header := file.access.get("country_header"):
        reason = (
            f"visitors can forge {header}, unless only your CDN can reach the proxy. Without a "
            "CDN, every honest visitor's country is unknown, which is blocked by default"
        )
        yield "access.country_header", reason


def _trusts_any_server(address: str) -> bool:
    is_switched_off = re.search("sslmode=disable|channel_binding=(disable|prefer)", address)
    return bool(is_switched_off) and "sslmode=verify-full" not in address


def _warnings_of_database(file: ExchangeFile) -> Iterator[Mistake]:
    hosts = file.hosts
    if _trusts_any_server(hosts.database_url):
        yield "hosts.database", "with these options, a false server could learn the passwords"
    if not hosts.standby:
        if hosts.recorder != hosts.database:
            reason = "the database is dumped only if the recorder runs on its machine"
            yield "hosts.recorder", reason
        return
    places = {"the site": {hosts.proxy}, "all web processes": {*hosts.web}}
    places["the alerts"] = {hosts.prometheus}
    if file.markets:
        places["the scheduler"] = {hosts.scheduler or hosts.recorder}
    if file.markets or hosts.maker:
        places["the maker"] = {hosts.maker or hosts.recorder}
    for host in hosts.databases:
        if lost := [name for name, at in places.items() if at == {host}]:
            yield "hosts.database", f"losing {host} would also stop {', '.join(lost)}"


def permanent_terms(file: ExchangeFile) -> list[str]:
    """Return the amounts that nobody can change after the launch, with their units."""
    vault = file.vault
    if not file.has_vault:
        return [f"Permanent: the currency is {file.currency}, and passkeys work only at this url."]
    return [
        f"Permanent: the smallest deposit is {vault.least_amount:,} USDC.",
        f"Permanent: the daily limit of withdrawals is at least {vault.least_cap:,} USDC.",
        f"Permanent: each withdrawal waits {vault.withdrawal_delay:,} seconds for the guardian.",
    ]


def errors_of_parlays(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield what `check`, `launch` and `apply` refuse."""
    if not file.parlays:
        return
    hosts = file.hosts
    if file.has_vault and (maker := hosts.maker or hosts.recorder) in {*hosts.web, hosts.proxy}:
        reason = (
            f"the house would run on the web server {maker}, where a thief could sell parlays to "
            "users at any price. Name another server as `maker` under [hosts]"
        )
        yield "parlays", reason
    yield from errors_of_house_limit(file)


def errors_of_house_limit(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield the mistake of a house that may have more parlays than positions."""
    most = genesis_limits(file.profile, file.limits)[Limit.POSITIONS_PER_ACCOUNT]
    if file.open_parlays > most:
        reason = (
            f"the house needs a position for each of {file.open_parlays} parlays, and "
            f"`positions_per_account` is {most}: lower this, or raise that under [limits]"
        )
        yield "parlays.open_parlays", reason


def warnings_of_parlays(file: ExchangeFile) -> Iterator[Mistake]:
    """Yield the risks that founders may accept."""
    share = share_of(file.late_limit * MICRO_USDC_PER_USDC, len(file.hosts.nodes))
    if file.house and 0 < share < file.house.bet_payout:
        reason = (
            f"it is above a node's share of `late_limit`, {usdc(share)} USDC. So one parlay just "
            "before an outage can make withdrawals wait for administrators"
        )
        yield "parlays.bet_payout", reason
