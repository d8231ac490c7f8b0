"""Makes a rehearsal's public file from a founder's. No real host, key or address stays in it."""

import re
import secrets
from collections.abc import Mapping
from ipaddress import IPv4Address
from pathlib import Path
from typing import Final

from nacl.signing import SigningKey

from quorumbook.cluster.demo.load.demonstration import free_base_port
from quorumbook.cluster.operations.launch.messages import public_of
from quorumbook.cluster.operations.public_file.exchange_file import ExchangeFile, Hosts, VaultTerms
from quorumbook.cluster.operations.releases.installed import own_release
from quorumbook.contracts.devchain.accounts import CHAIN_ID

_FIRST_HOST: Final = IPv4Address("127.0.74.1")
_BATCH_SECONDS: Final = 3


def without_placeholders(text: str) -> str:
    """Fill in the guide's placeholders. A rehearsal would throw the real values away anyway."""
    text = re.sub(r'"KEY_OF_\w+"', lambda _: f'"{public_of(SigningKey.generate())}"', text)
    text = re.sub(r'"(GUARDIAN|FEE_OWNER)"', lambda _: f'"0x{secrets.token_hex(20)}"', text)
    return text.replace('"RELEASE"', f'"{secrets.token_hex(32)}"')


def local_hosts(file: ExchangeFile) -> dict[str, str]:
    """Return a loopback address for each host."""
    return {host: str(_FIRST_HOST + number) for number, host in enumerate(file.hosts.all)}


def local_file(
    file: ExchangeFile, bucket: Path, operators: Mapping[str, str], addresses: Mapping[str, str]
) -> ExchangeFile:
    """Return the file. It copies fields by name, so that a new one is never copied by mistake.

    Markets, alerts, webhooks and links to the chain are left out: they lead to real services.
    """
    hosts, vault, local = file.hosts, file.vault, {"": "", **local_hosts(file)}
    return ExchangeFile(
        url="https://rehearsal.invalid",
        release=own_release() or file.release,
        backups=str(bucket),
        encrypt_backups=file.encrypt_backups,
        base_port=free_base_port(),
        profile=file.profile,
        late_limit=file.late_limit,
        keep_unfilled_orders_days=file.keep_unfilled_orders_days,
        passkeys=file.passkeys,
        named_outcomes=file.named_outcomes,
        access=file.access,
        site=file.site,
        rates=file.rates,
        operators=dict(operators),
        hosts=Hosts(
            nodes=tuple(local[one] for one in hosts.nodes),
            web=tuple(local[one] for one in hosts.web),
            proxy=local[hosts.proxy],
            database=local[hosts.database],
            recorder=local[hosts.recorder],
            prometheus=local[hosts.prometheus],
            claimer=local[hosts.claimer],
            payer=local[hosts.payer],
            audit=local[hosts.audit],
        ),
        vault=VaultTerms(
            chain_id=CHAIN_ID,
            guardian=addresses["guardian"],
            fee_owner=addresses["fee_owner"],
            usdc=addresses["usdc"],
            threshold=vault.threshold,
            least_amount=vault.least_amount,
            least_cap=vault.least_cap,
            withdrawal_delay=vault.withdrawal_delay,
            providers=1,
        ),
        limits=file.limits | {"batch_seconds": _BATCH_SECONDS},
    )
