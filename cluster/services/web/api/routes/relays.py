"""Operations that move a wallet's USDC with a signature alone. The relayer pays the gas."""

import asyncio
import ipaddress
import secrets
from contextlib import suppress
from typing import Annotated, Any, Final, Literal

import msgspec
import structlog
from msgspec import UNSET, Meta, UnsetType

from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.lookups.batch_transactions import HASH
from quorumbook.cluster.runtime.chain.relaying import (
    EXPIRED,
    Authorization,
    Obstacle,
    Progress,
    SendRequest,
    Terms,
    TermsRequest,
    read_state,
    usdc_interface,
)
from quorumbook.cluster.services.web.api.routes.money import HexSignature, owner_of, require_vault
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations, Weight
from quorumbook.cluster.services.web.api.trading.acting import require_admission
from quorumbook.cluster.services.web.exchange.venue.chain import Chain, ChainError
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.problems import (
    REFUSED,
    UNKNOWN,
    Problem,
    invalid,
)
from quorumbook.cluster.services.web.views.amounts import MONEY_PLACES, Amount, money_text
from quorumbook.cluster.services.web.views.order_views import read_units
from quorumbook.config import clocks
from quorumbook.contracts.addresses import AddressError, parse_address
from quorumbook.node.wallet.signature import SIGNATURE_SIZE, V_FIRST

operations: Final = Operations("Deposits and withdrawals")
VALID_SECONDS: Final = 600
_CLOCKS_DIFFER_SECONDS: Final = 60
_RETRY_MS: Final = 2_000
_IPV6_PREFIX: Final = 56
"""What one household usually has."""
_log = structlog.get_logger()


class RelayTerms(msgspec.Struct, frozen=True):
    """The exchange pays the gas from `minimum` USDC on, unless an `obstacle` says why not now."""

    minimum: str
    obstacle: str | None


class WalletView(msgspec.Struct, frozen=True):
    """What the owner's wallet holds. `relay` is null if no relayer answers.

    A deposit is in the cash once `booked_entry` has reached the deposit's `entry`.
    """

    usdc: str
    booked_entry: int
    relay: RelayTerms | None


class RelayPreparation(msgspec.Struct, forbid_unknown_fields=True):
    """A deposit, or with `to` a transfer from the wallet to that address.

    USDC takes each `nonce` of a wallet once. So a deposit that always gets the same one is safe to
    prepare and sign again. It counts as done once any deposit with that nonce is paid.
    """

    amount: Amount
    to: str | None = None
    nonce: Annotated[str, Meta(pattern="^0x[0-9a-fA-F]{64}$")] | None = None


class PreparedRelay(msgspec.Struct, frozen=True):
    """What the wallet signs with `eth_signTypedData_v4`; send `authorization` back as it is.

    With `paid_entry`, the nonce is used, so sign nothing. That deposit is in the cash once the
    wallet's `booked_entry` has reached this number.
    """

    authorization: str
    typed_data: dict[str, Any]
    paid_entry: int | UnsetType = UNSET


class SignedRelay(msgspec.Struct, forbid_unknown_fields=True):
    """The authorization with the wallet's signature."""

    authorization: str
    signature: HexSignature


class Relay(msgspec.Struct, frozen=True):
    """`waiting` and `sent`: ask again. `done`: it is in a block. `failed`: no money has moved.

    A failure has a `code` and a `message`. `transaction` is null if its hash is not known. An
    authorization that the wallet has cancelled at USDC is `done`, too. A signed transfer that the
    relayer refuses stays `waiting`, with a `code`, until its signature has expired.
    """

    state: Literal["waiting", "sent", "done", "failed"]
    code: str | None
    message: str | None
    transaction: str | None
    entry: int | None


@operations.get("/v1/wallet", Access.READ, for_play_money=True)
async def get_wallet(call: Call) -> WalletView:
    """Get the USDC in the owner's wallet, and whether the exchange pays its gas."""
    vault, owner, chain = await require_vault(call), await owner_of(call), _chain(call)
    usdc = parse_address(await chain.usdc(vault.address))
    (word,), terms, record = await asyncio.gather(
        chain.call(usdc, [usdc_interface().call("balanceOf", owner)]),
        _terms(call, owner, vault),
        call.services.exchange.client.vault.state(),
    )
    relay = None
    if terms is not None:
        obstacle = terms.obstacle.message if terms.obstacle else None
        relay = RelayTerms(money_text(terms.least), obstacle)
    return WalletView(money_text(int.from_bytes(word)), (record or vault).inbox_cursor, relay)


@operations.post("/v1/relays/prepare", Access.READ, Weight.READ)
async def prepare_relay(call: Call, body: RelayPreparation) -> PreparedRelay:
    """Prepare a deposit or a transfer that needs no ETH, for the wallet to sign (EIP-3009).

    The signature lasts ten minutes. A payment that the relayer would not send is rejected now.
    """
    if body.to is None:
        await require_admission(call, "deposit")
    elif body.nonce:
        raise invalid("nonce", "only a deposit takes a nonce")
    vault, owner, chain = await require_vault(call), await owner_of(call), _chain(call)
    amount = read_units("amount", body.amount, MONEY_PLACES)
    if not amount:
        raise invalid("amount", "it must be more than 0")
    try:
        to = vault.address if body.to is None else parse_address(body.to.strip())
    except AddressError as error:
        raise invalid("to", str(error)) from error
    _require_unlisted(call, owner, to)
    if chain.relayer is None:
        raise Problem(409, "relayer_missing", "this exchange pays no gas: use /v1/deposits/prepare")
    terms = await _terms(call, owner, vault)
    if terms is None:
        raise _unavailable(REFUSED)
    ends = terms.time + VALID_SECONDS
    nonce = bytes.fromhex(body.nonce[2:]) if body.nonce else secrets.token_bytes(32)
    one = Authorization(body.to is None, owner, to, amount, ends, nonce)
    state = await chain.run(read_state(terms.token.address, vault.address, one))
    if terms.time > max(state.time, clocks.time()) + _CLOCKS_DIFFER_SECONDS:
        _log.warning("relayer_not_believed", reason="it names a time in the future")
        raise _unavailable(REFUSED)
    prepared = msgspec.json.encode(one).decode(), one.typed_data(terms.token)
    if state.is_used:
        # Nobody should wait for the newest entries of others if this one has long been final.
        with suppress(ChainError):
            final = await chain.run(
                read_state(terms.token.address, vault.address, one, "finalized")
            )
            state = final if final.is_used else state
        return PreparedRelay(*prepared, state.entries)
    if obstacle := state.obstacle(one, terms):
        raise Problem(422, *obstacle)
    return PreparedRelay(*prepared)


@operations.post("/v1/relays", Access.READ, Weight.READ)
async def relay(call: Call, body: SignedRelay) -> Relay:
    """Have a signed deposit or transfer sent, and get how far it is.

    Repeat the same request until it is `done` or has `failed`. It is executed at most once.
    """
    try:
        one = JsonDecoder(Authorization).decode(body.authorization)
    except msgspec.DecodeError as error:
        raise invalid("authorization", "send it as it came") from error
    if one.wallet != await owner_of(call):
        raise invalid("authorization", "it is that of another wallet")
    if one.is_deposit:
        await require_admission(call, "deposit")
    _require_unlisted(call, one.wallet, one.to)
    signature = bytes.fromhex(body.signature.removeprefix("0x"))
    if len(signature) != SIGNATURE_SIZE:
        raise invalid("signature", f"it must have {SIGNATURE_SIZE} bytes")
    if signature[-1] < V_FIRST:  # Hardware wallets write 0 and 1 for 27 and 28.
        signature = signature[:-1] + bytes([signature[-1] + V_FIRST])
    relayer = _chain(call).relayer
    answer = await relayer.send(SendRequest(one, signature, _network(call))) if relayer else None
    progress = await _checked(call, one, signature, answer)
    code, message = progress.obstacle or (None, None)
    return Relay(progress.state, code, message, progress.transaction, progress.entry)


async def _checked(
    call: Call, one: Authorization, signature: bytes, told: Progress | None
) -> Progress:
    """Return how far a payment is. Only the chain can say that a valid transfer has ended.

    The relayer has the signature. If it could call a transfer failed and still send it, the user
    would sign another one, and pay twice. A second deposit would stay the user's money.
    """
    name = told.transaction if told and HASH.fullmatch(told.transaction or "") else None
    is_refused = (
        told and told.state == "failed" and told.obstacle and told.obstacle.code != EXPIRED.code
    )
    if told and is_refused and (one.is_deposit or await _is_unsigned(call, one, signature)):
        return Progress("failed", told.obstacle)
    is_open = is_refused or (told and told.state in {"waiting", "sent"})
    if (not is_open or clocks.time() > one.valid_before) and (
        outcome := await _outcome_on_chain(call, one, name)
    ):
        return outcome
    if told is None:
        raise _unavailable(UNKNOWN)
    if told.state in {"sent", "done"}:
        return Progress("sent", transaction=name)
    return Progress("waiting", told.obstacle if is_refused else None)


async def _is_unsigned(call: Call, one: Authorization, signature: bytes) -> bool:
    terms = await _terms(call, one.wallet, await require_vault(call))
    return terms is not None and not one.is_signed(terms.token, signature)


async def _outcome_on_chain(call: Call, one: Authorization, name: str | None) -> Progress | None:
    """Return how a payment has ended, if it has. Raises Problem."""
    vault, chain = await require_vault(call), _chain(call)
    try:
        usdc = parse_address(await chain.usdc(vault.address))
        return (await chain.run(read_state(usdc, vault.address, one))).outcome(one, name)
    except ChainError as error:
        raise _unavailable(UNKNOWN) from error


async def _terms(call: Call, owner: bytes, vault: VaultRecord) -> Terms | None:
    """Return the relayer's terms; None without an answer, or with one about another token."""
    chain = _chain(call)
    relayer = chain.relayer
    terms = await relayer.terms(TermsRequest(owner, _network(call))) if relayer else None
    if terms and not await chain.is_vaults_token(terms.token, vault.chain_id, vault.address):
        _log.warning("relayer_not_believed", reason="it names another chain or token")
        return None
    if terms and terms.vault != vault.address:  # As after a move to a new vault.
        other = Obstacle("relayer_unavailable", "the exchange's relayer serves another vault")
        return msgspec.structs.replace(terms, vault=vault.address, obstacle=other)
    return terms


def _require_unlisted(call: Call, *addresses: bytes) -> None:
    """Raise Problem if the exchange would pay for a transfer from or to a blocked wallet."""
    listed = call.services.admission.block_list
    if listed is not None and any(map(listed.has_wallet, addresses)):
        raise Problem(403, "relay_blocked", "the exchange pays no gas for these addresses")


def _chain(call: Call) -> Chain:
    if call.services.chain is None:
        raise Problem(503, "chain_unavailable", "this server knows no node of the vault's chain")
    return call.services.chain


def _network(call: Call) -> str:
    """Return a name for the caller's IP network. The relayer stores it, so it hides the address."""
    network = call.peer
    if ":" in network:
        address = ipaddress.IPv6Address(network.partition("%")[0])
        household = ipaddress.ip_network((address, _IPV6_PREFIX), strict=False)
        network = str(address.ipv4_mapped or household)
    return call.services.key.derive("relay network", network)[:32]


def _unavailable(status: str) -> Problem:
    message = "the exchange cannot pay for gas at the moment: try again later"
    return Problem(503, "relayer_unavailable", message, status=status, retry_after_ms=_RETRY_MS)
