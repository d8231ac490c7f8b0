"""The committed code of the vault, and its comparison with what is on a chain.

Whoever is to trust a vault compares it alone, through a node of their own.
"""

import json
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from typing import Any, Final, NamedTuple
from urllib.parse import urlsplit

from eth_account import Account
from eth_account.signers.local import LocalAccount
from eth_typing import ChecksumAddress, HexStr
from eth_utils.address import to_checksum_address
from hexbytes import HexBytes
from web3 import Web3
from web3.exceptions import Web3Exception

from quorumbook.config.chain_providers import must_agree, provider_urls
from quorumbook.contracts import artefacts
from quorumbook.contracts.addresses import AddressError, parse_address
from quorumbook.contracts.devchain import accounts
from quorumbook.contracts.devchain.accounts import development_keys
from quorumbook.contracts.json_rpc import NodeError
from quorumbook.contracts.node_provider import NodeProvider
from quorumbook.contracts.providers.provider_list import ProviderList

USDC: Final = {
    42_161: "0xaf88d065e77c8cC2239327C5EDb3A432268e5831",
    421_614: "0x75faf114eafb1BDbe2F0316DF893fd58CE46AA4d",
}
"""Circle's USDC by chain: Arbitrum One, and its test chain Sepolia."""
DEVELOPMENT_CHAINS: Final = accounts.DEVELOPMENT_CHAINS
WITHDRAWAL_DELAY_S: Final = 600
"""The delay of versions 1 and 2. Version 3 takes a shorter one only on a development chain."""
_SETS_DELAY_SINCE: Final = 3
_CODES: Final = {
    1: ("Vault",),
    2: ("VaultV2",),
    3: ("VaultV3", "VaultV3Revision2", "VaultV3Revision3"),
}
"""Artefacts by the vault's version, one for each revision. New vaults get the last."""
_ARBITRUM_BLOCKS_PER_S: Final = 4
_ARB_SYS: Final = to_checksum_address(f"0x{100:040x}")
"""Every Arbitrum chain has code there, and no other."""
_WORD: Final = 32
_TIMEOUT_S: Final = 30
_TIMEOUT_IN_LIST_S: Final = 10
_TRIES: Final = 4


class DeploymentRefusedError(Exception):
    """Nothing was deployed, or what was is not what was asked for."""


FAILURES: Final = (DeploymentRefusedError, Web3Exception)


class Terms(NamedTuple):
    """What the vault's constructor takes."""

    usdc: ChecksumAddress
    guardian: ChecksumAddress
    fee_owner: ChecksumAddress
    least_amount: int
    least_cap: int
    threshold: int
    signers: tuple[ChecksumAddress, ...]
    version: int = 1
    """Of the contract; its constructor does not take this."""
    withdrawal_delay: int = WITHDRAWAL_DELAY_S
    """In seconds."""


class Deployed(NamedTuple):
    """A contract that a chain has."""

    address: ChecksumAddress
    block: int


class Code(NamedTuple):
    """Which committed code a vault has. A revision keeps the interface of those before it."""

    version: int
    revision: int

    @property
    def artefact(self) -> str:
        """Return the name of its artefact."""
        return _CODES[self.version][self.revision - 1]

    @property
    def is_outdated(self) -> bool:
        """Return whether its version has a later revision."""
        return self.revision < len(_CODES[self.version])

    @property
    def sets_delay(self) -> bool:
        """Return whether its constructor takes the delay of withdrawals."""
        return self.version >= _SETS_DELAY_SINCE


class Finding(NamedTuple):
    """One thing that was compared."""

    what: str
    found: object
    holds: bool


@contextmanager
def connect(url: str, *, needs_two: bool = False, agree: bool = False) -> Iterator[Web3]:
    """Give a connection to one or more providers. Errors name hosts, and never a whole address.

    `ProviderList.ask` explains `needs_two`. Two providers are then compared while both answer.
    With `agree`, the exchange has opted in, and both must answer.
    """
    is_list = len(provider_urls(url)) > 1
    seconds = _TIMEOUT_IN_LIST_S if is_list else _TIMEOUT_S
    providers = ProviderList(url, agree=needs_two, tries=_TRIES)
    needs_two = needs_two and must_agree(len(providers.health), is_wanted=agree)
    web3 = Web3(NodeProvider(providers, seconds, needs_two=needs_two))
    web3.middleware_onion.remove("validation")  # It asks for the chain's ID before every call.
    try:
        yield web3
    except NodeError as error:
        who = "the list of providers" if is_list else f"the node at {urlsplit(url).hostname}"
        raise DeploymentRefusedError(f"{who} {error}") from error


def local_account(key: bytes | str) -> LocalAccount:
    """Return the account of a private key."""
    account: LocalAccount = Account.from_key(key)
    return account


def payer(web3: Web3, key: bytes | None) -> LocalAccount:
    """Return the account of a key, or the first one of a development chain."""
    if key is not None:
        return local_account(key)
    if web3.eth.chain_id not in DEVELOPMENT_CHAINS:
        raise DeploymentRefusedError("who pays the gas? Name a file with a key")
    return local_account(development_keys()[0])


def address(text: str) -> ChecksumAddress:
    """Return an address as web3 writes it. Raises DeploymentRefusedError for a typing error."""
    try:
        return to_checksum_address(parse_address(text))
    except AddressError as error:
        raise DeploymentRefusedError(str(error)) from error


def ascending(signers: Sequence[str]) -> tuple[ChecksumAddress, ...]:
    """Return addresses in the order in which the vault wants them."""
    return tuple(sorted((address(signer) for signer in signers), key=str.lower))


def creation_code(web3: Web3, name: str, *arguments: object) -> bytes:
    """Return the data of a transaction that creates the contract of an artefact."""
    return bytes(HexBytes(_contract(web3, name).constructor(*arguments).data_in_transaction))


def newest_code(version: int) -> Code:
    """Return the code that a new vault of a version gets."""
    return Code(version, len(_CODES[version]))


def code_at(web3: Web3, vault: str) -> Code | None:
    """Return which committed code is at an address; None for any other code."""
    found = bytes(web3.eth.get_code(address(vault)))
    for version, names in _CODES.items():
        for revision, name in enumerate(names, 1):
            if is_committed(name, found):
                return Code(version, revision)
    return None


def version_at(web3: Web3, vault: str | None) -> int:
    """Return the version whose code a vault has; the default for other code, or for no vault."""
    code = code_at(web3, vault) if vault else None
    return code.version if code else artefacts.DEFAULT_VERSION


def compare(web3: Web3, vault: Deployed, terms: Terms) -> Iterator[Finding]:
    """Compare a vault's code with the artefact, and what it was made with with `terms`."""
    code = code_at(web3, vault.address)
    wanted = f"that of version {terms.version} in contracts/artifacts"
    if code is None or code.version != terms.version:
        yield Finding("code", f"not {wanted}", holds=False)
        return
    note = f", in revision {code.revision}, which has known limits" if code.is_outdated else ""
    yield Finding("code", wanted + note, holds=True)
    if code.artefact in artefacts.EXTENSIONS:
        yield from _compare_extension(web3, vault, terms, code)
    contract = _contract(web3, "Vault", vault.address)
    call = contract.functions
    yield Finding("USDC", found := call.usdc().call(), found == terms.usdc)
    symbol = _contract(web3, "MockUsdc", terms.usdc).functions.symbol().call()
    yield Finding("its symbol", symbol, symbol == "USDC")
    yield Finding("guardian", found := call.guardian().call(), found == terms.guardian)
    (found, _) = call.accounts(1).call()
    yield Finding("fee owner", found, found == terms.fee_owner)
    yield Finding(
        "least amount, micro-USDC", found := call.leastAmount().call(), found == terms.least_amount
    )
    yield Finding(
        "least cap, micro-USDC", found := call.leastCap().call(), found == terms.least_cap
    )
    yield Finding("set of keys", found := call.keySet().call(), found == 1)
    events = contract.events.KeysInstalled().get_logs(from_block=vault.block, to_block=vault.block)
    if not events:
        raise DeploymentRefusedError(
            f"the vault was not deployed in block {vault.block}: name its block with --block"
        )
    installed = [(event["args"]["threshold"], *event["args"]["signers"]) for event in events]
    threshold, *signers = installed[0] if len(installed) == 1 else (0,)
    yield Finding("threshold", threshold, threshold == terms.threshold)
    yield Finding("signers", " ".join(signers), tuple(signers) == terms.signers)


def _compare_extension(web3: Web3, vault: Deployed, terms: Terms, code: Code) -> Iterator[Finding]:
    name = code.artefact
    call = _contract(web3, name, vault.address).functions
    extension = call.extension().call()
    is_right = is_committed(artefacts.EXTENSIONS[name], bytes(web3.eth.get_code(extension)))
    yield Finding("code of its extension", extension, is_right)
    if code.sets_delay:
        found = call.WITHDRAWAL_DELAY().call()
        yield Finding("withdrawal delay, seconds", found, found == terms.withdrawal_delay)
        # The extension has copies of these, and pays by them after a freeze.
        own = _contract(web3, name, extension).functions
        copies = (own.usdc().call(), own.leastCap().call())
        yield Finding("USDC of its extension", copies[0], copies[0] == terms.usdc)
        yield Finding("least cap of its extension", copies[1], copies[1] == terms.least_cap)
    blocks = _ARBITRUM_BLOCKS_PER_S * terms.withdrawal_delay if web3.eth.get_code(_ARB_SYS) else 0
    found = call.withdrawalBlocks().call()
    yield Finding("blocks before a payment", found, found == blocks)


def is_committed(name: str, code: bytes) -> bool:
    """Return whether a contract's code is the artefact's, but for what its constructor filled."""
    artefact = _artefact(name)
    masked = bytearray(code)
    for start in artefact["immutables"]:
        masked[start : start + _WORD] = bytes(_WORD)
    return bytes(masked) == HexBytes(artefact["runtime"])


def _artefact(name: str) -> dict[str, Any]:
    artefact: dict[str, Any] = json.loads(artefacts.committed(name).read_text())
    return artefact


def _contract(web3: Web3, name: str, address: ChecksumAddress | None = None) -> Any:  # noqa: ANN401 - its functions are the artefact's
    artefact = _artefact(name)
    if address is None:
        return web3.eth.contract(abi=artefact["abi"], bytecode=HexStr(artefact["bytecode"]))
    return web3.eth.contract(address=address, abi=artefact["abi"])
