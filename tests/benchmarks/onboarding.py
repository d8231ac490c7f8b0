"""One backend onboards new wallets with the TypeScript client, on a real exchange with anvil.

`USERS` sets their number, and `AT_ONCE` how many are on their way. Each has an address of its own,
and all quotas are the defaults. It fails if the exchange refuses a single request. It needs npm and
anvil.
"""

import json
import os
import secrets
import subprocess
import sys
from itertools import batched
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from web3 import HTTPProvider

from quorumbook.cluster.runtime.local.processes import stop_all
from quorumbook.cluster.runtime.output.console import print_lines
from quorumbook.cluster.services.settlement.bound_vault import bound_vault
from quorumbook.cluster.services.web.settings.backend_tokens import hash_of, new_token
from quorumbook.contracts import anvil
from quorumbook.node.wallet.keccak import keccak
from tests.benchmarks.figures import setting
from tests.cluster.services.web.conftest import Venue
from tests.cluster.services.web.test_typescript_client import PROGRAMS, new_package
from tests.support.terminal import Terminal
from tests.support.web.browser import Wallet

_USDC: Final = 25_000_000
_ANVIL: Final = """#!{python}
import os, sys
words = sys.argv[1:]
os.execv({program!r}, [{program!r}, *words[: words.index("--state")], "--prune-history", "300"])
"""
"""`up` has anvil write all its blocks and states to the disk, which alone slows a long run down."""


def _use_anvil_without_file(folder: Path) -> None:
    program = anvil.find()
    if program is None:
        raise SystemExit(anvil.MISSING)
    (folder / "anvil").write_text(_ANVIL.format(python=sys.executable, program=program))
    (folder / "anvil").chmod(0o700)
    os.environ["PATH"] = f"{folder}{os.pathsep}{os.environ['PATH']}"


def _ask(url: str, method: str, arguments: list[Any]) -> list[Any]:
    provider, results = HTTPProvider(url, {"timeout": 300}), list[Any]()
    for some in batched(arguments, 100, strict=False):
        answers: Any = provider.make_batch_request([(method, one) for one in some])  # type: ignore[misc]
        assert all("result" in one for one in answers), answers
        results += [one["result"] for one in answers]
    return results


def _funded_wallets(url: str, usdc: str, count: int) -> list[Wallet]:
    wallets = [Wallet(secrets.token_bytes(32)) for _ in range(count)]
    # The balances are the contract's first mapping. Thousands of transactions at once stall anvil.
    places = (
        keccak(bytes.fromhex(one.address[2:]).rjust(32, b"\0") + bytes(32)) for one in wallets
    )
    balance = f"0x{_USDC:064x}"
    _ask(url, "anvil_setStorageAt", [[usdc, f"0x{one.hex()}", balance] for one in places])
    return wallets


def _measure(venue: Venue, package: Path, users: int) -> int:
    data, token = venue.terminal.data, new_token()
    file = data.with_name("changed.toml")
    backend = f'[web]\nbackends.shop = "{hash_of(token)}"\n'
    file.write_text(f"{(data / 'exchange.toml').read_text()}\n{backend}")
    venue.terminal("apply", str(file), "--yes")
    vault = bound_vault(data)
    assert vault is not None
    keys = ["0x" + one.secret.hex() for one in _funded_wallets(vault.url, vault.usdc, users)]
    job = {
        "url": venue.url,
        "token": token.decode(),
        "keys": keys,
        "atOnce": setting("AT_ONCE", 32),
    }
    words = ["node", (PROGRAMS / "many-users.mjs").copy_into(package)]
    printed = subprocess.check_output(words, input=json.dumps(job), text=True)
    result = json.loads(printed)
    ends, part = [0.0, *result["seconds"]], users // 5
    receipts = _ask(
        vault.url, "eth_getTransactionReceipt", [[one] for one in result["transactions"]]
    )
    gas = sum(int(one["gasUsed"], 16) for one in receipts)
    rates = [part / (ends[at + part] - ends[at]) for at in range(0, 5 * part, part)]
    print_lines(
        f"{result['accounts']:,} accounts in {ends[-1]:.0f} s: {users / ends[-1]:.1f} a second",
        f"each {part:,} in turn: {', '.join(f'{one:.1f}' for one in rates)} a second",
        f"{result['requests']:,} requests; refused or failed: {result['refusals'] or 'none'}",
        f"gas of {len(receipts):,} deposits: {gas:,}, or {gas // len(receipts):,} each",
    )
    return int(bool(result["refusals"]) or result["accounts"] != users)


def main() -> int:
    """Start the exchange, give each wallet USDC, and onboard them all."""
    with TemporaryDirectory() as name:
        folder = Path(name)
        _use_anvil_without_file(folder)
        package, data = new_package(folder), folder / "cluster"
        subprocess.run(["npm", "run", "--silent", "build"], cwd=package, check=True)
        try:
            venue = Venue(data, "--claimer", "--kind=real", "--chain=anvil")
            return _measure(venue, package, setting("USERS", 5_000))
        finally:
            if data.exists():
                stop_all(Terminal(data).deployment)
