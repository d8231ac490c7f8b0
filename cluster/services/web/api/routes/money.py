"""Operations on money that comes from the vault's chain and goes there.

A wallet sends the transactions. A withdrawal needs its approval, or a key that it has registered.
"""

import secrets
from typing import Annotated, Any, Final

import msgspec
from msgspec import Meta

from quorumbook.client import LoginRefusedError
from quorumbook.client.commands.depositing import Call as ChainCall
from quorumbook.client.commands.depositing import deposit_calls
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.client.wallet import KeyRegistry
from quorumbook.cluster.runtime.chain.vault_interface import vault_interface
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Operations,
    Weight,
    require_wallet,
)
from quorumbook.cluster.services.web.api.trading.acting import act_once, require_admission
from quorumbook.cluster.services.web.exchange.venue.forwarded_login import ForwardedLogin
from quorumbook.cluster.services.web.exchange.venue.vault_queue import OwnWithdrawals
from quorumbook.cluster.services.web.transport.http.json_input import JsonDecoder
from quorumbook.cluster.services.web.transport.http.problems import Problem, invalid, not_found
from quorumbook.cluster.services.web.users.login.exchange_orders import signer_of
from quorumbook.cluster.services.web.views.amounts import MONEY_PLACES, Amount, money_text
from quorumbook.cluster.services.web.views.choices import one_of
from quorumbook.cluster.services.web.views.order_views import read_units
from quorumbook.config import clocks
from quorumbook.node.domain.rights import Rights
from quorumbook.node.wallet.registration import Registration, SigningDomain
from quorumbook.node.wallet.signature import V_FIRST

operations: Final = Operations("Deposits and withdrawals")
KEY_DAYS: Final = 365
LATE_SECONDS: Final = 120
"""A withdrawal that has been payable for so long is no longer promised to arrive by itself."""
_MS: Final = 1_000_000
PublicKey = Annotated[str, Meta(pattern="^[0-9a-f]{64}$", description="An Ed25519 key in hex")]
HexSignature = Annotated[str, Meta(pattern="^(0x)?(?:[0-9a-fA-F]{2})*$")]


class AmountRequest(msgspec.Struct, forbid_unknown_fields=True):
    """An amount of USDC."""

    amount: Amount


class Transaction(msgspec.Struct, frozen=True):
    """A call for `eth_sendTransaction`. `what` is `approve`, `deposit`, `bind` or `claim`."""

    to: str
    data: str
    what: str

    @classmethod
    def of(cls, call: ChainCall, what: str) -> Transaction:
        """Return a call as the API writes it."""
        return cls("0x" + call.to.hex(), "0x" + call.data.hex(), what)


class Transactions(msgspec.Struct, frozen=True):
    """Calls that the wallet sends, each when the one before is in a block."""

    chain_id: int
    transactions: list[Transaction]


class KeyPreparation(msgspec.Struct, forbid_unknown_fields=True):
    """The public half of a key that the browser made."""

    public_key: PublicKey


class PreparedKey(msgspec.Struct, frozen=True):
    """What the wallet signs with `eth_signTypedData_v4`; send `registration` back as it is."""

    registration: str
    typed_data: dict[str, Any]


class KeyRegistration(msgspec.Struct, forbid_unknown_fields=True):
    """The registration with the wallet's signature."""

    registration: str
    signature: HexSignature


class WithdrawalKey(msgspec.Struct, frozen=True):
    """A key that may withdraw to the owner's wallet."""

    public_key: str
    expires_at: int


class WithdrawalKeys(msgspec.Struct, frozen=True):
    """The keys of the account that may withdraw."""

    data: list[WithdrawalKey]


class Registered(msgspec.Struct, frozen=True):
    """The exchange knows the key."""

    log_index: int
    status: str = "accepted"


class WithdrawalPreparation(msgspec.Struct, forbid_unknown_fields=True):
    """How much is to be withdrawn, and whose signature will come."""

    amount: Amount
    public_key: PublicKey


class PreparedWithdrawal(msgspec.Struct, frozen=True):
    """Sign the bytes of `challenge` with the Ed25519 key, within ten seconds."""

    id: str
    challenge: str


class SignedWithdrawal(msgspec.Struct, forbid_unknown_fields=True):
    """An amount, or the id and the signature of a prepared withdrawal."""

    amount: Amount | None = None
    id: str | None = None
    signature: Annotated[str, Meta(pattern="^[0-9a-f]{128}$")] | None = None


class Withdrawn(msgspec.Struct, frozen=True):
    """The money is set aside for the next batch."""

    log_index: int
    withdrawal: str
    status: str = "accepted"
    repeated: bool = False


class Withdrawal(msgspec.Struct, frozen=True):
    """Money on its way out.

    `requested`: it waits for the next batch. `batched`: the batch is on its way to the chain.
    `queued`: the vault keeps it until `payable_at`. `payable`: have the wallet claim it,
    unless it is `automatic`: then the exchange has it paid. That ends if it is two minutes late.
    """

    id: str
    amount: str
    state: Annotated[str, one_of(("requested", "batched", "queued", "payable"))]
    payable_at: int | None
    automatic: bool = False


class PaidWithdrawal(msgspec.Struct, frozen=True):
    """Money that has arrived in the wallet, with the hash of its transaction."""

    id: str
    amount: str
    transaction: str


class Withdrawals(msgspec.Struct, frozen=True):
    """Withdrawals that are not paid yet, and those of the last day that are, the newest first."""

    data: list[Withdrawal]
    paid: list[PaidWithdrawal] = []


class _Signed(msgspec.Struct, array_like=True):
    """What a browser keeps of a registration between its two steps."""

    public_key: bytes
    expiry_ns: int
    nonce: int


@operations.post("/v1/deposits/prepare", Access.READ, Weight.READ)
async def prepare_deposit(call: Call, body: AmountRequest) -> Transactions:
    """Prepare a deposit: two transactions for the wallet.

    The cash arrives once the nodes have seen the deposit. A first deposit opens the account.
    """
    await require_admission(call, "deposit")
    await _require_not_frozen(call)
    vault, owner = await require_vault(call), await owner_of(call)
    chain = call.services.chain
    if chain is None:
        raise Problem(503, "chain_unavailable", "this server knows no node of the vault's chain")
    usdc = bytes.fromhex((await chain.usdc(vault.address))[2:])
    amount = read_units("amount", body.amount, MONEY_PLACES)
    approve, deposit = deposit_calls(vault, usdc, owner, amount)
    return Transactions(
        vault.chain_id, [Transaction.of(approve, "approve"), Transaction.of(deposit, "deposit")]
    )


@operations.get("/v1/withdrawal-keys", Access.READ, for_play_money=True)
async def list_withdrawal_keys(call: Call) -> WithdrawalKeys:
    """List the keys that may withdraw from the account."""
    found = await call.services.exchange.client.queries.keys(call.account)
    return WithdrawalKeys(
        [
            WithdrawalKey(one.public_key.hex(), one.expiry_ns // _MS)
            for one in found
            if one.rights == Rights.WITHDRAW and not one.revoked
        ]
    )


@operations.post("/v1/withdrawal-keys/prepare", Access.READ, Weight.READ)
async def prepare_withdrawal_key(call: Call, body: KeyPreparation) -> PreparedKey:
    """Prepare to register a key that may withdraw, for the wallet to sign."""
    await _refuse_key_if_writes_are_signed(call)
    domain = await _domain(call)
    said = await registry_of(call).prepare(
        await owner_of(call),
        bytes.fromhex(body.public_key),
        Rights.WITHDRAW,
        days=KEY_DAYS,
        vault=(domain.chain_id, domain.vault),
    )
    kept = msgspec.json.encode(_Signed(said.public_key, said.expiry_ns, said.nonce))
    return PreparedKey(kept.decode(), said.typed_data())


@operations.post("/v1/withdrawal-keys")
async def register_withdrawal_key(call: Call, body: KeyRegistration) -> Registered:
    """Register a key that may withdraw, with the wallet's signature."""
    await _refuse_key_if_writes_are_signed(call)
    try:
        kept = JsonDecoder(_Signed).decode(body.registration)
    except msgspec.DecodeError as error:
        raise invalid("registration", "send it as it came") from error
    domain, owner = await _domain(call), await owner_of(call)
    said = Registration(domain, owner, kept.public_key, Rights.WITHDRAW, kept.expiry_ns, kept.nonce)
    signature = bytes.fromhex(body.signature.removeprefix("0x"))
    if signer_of(said.digest(), signature) != owner:
        raise await _wrong_signature(call, owner, said.digest(), signature)
    if signature[-1] < V_FIRST:  # Hardware wallets write 0 and 1 for 27 and 28.
        signature = signature[:-1] + bytes([signature[-1] + V_FIRST])
    try:
        done = await registry_of(call).register(said, signature)
    except LoginRefusedError as error:
        raise Problem(401, "signature_invalid", "the wallet has not signed this") from error
    return Registered(done.log_index)


@operations.post("/v1/withdrawals/prepare", Access.READ, Weight.READ)
async def prepare_withdrawal(call: Call, body: WithdrawalPreparation) -> PreparedWithdrawal:
    """Prepare a withdrawal: the exchange's challenge, for the browser's key to sign."""
    await _refuse_key_if_writes_are_signed(call)
    services = call.services
    amount = read_units("amount", body.amount, MONEY_PLACES)
    login = await ForwardedLogin.begin(
        services.exchange.leader, services.authorities, bytes.fromhex(body.public_key)
    )
    name = secrets.token_hex(16)
    services.waiting_logins.add(name, call.account, amount, login)
    return PreparedWithdrawal(name, login.statement.hex())


@operations.post("/v1/withdrawals", shares_answer=True)
async def withdraw(call: Call, body: SignedWithdrawal) -> Withdrawn:
    """Withdraw to the owner's wallet.

    An amount alone needs the wallet's login, and its approval in slot 0.
    """
    await _require_not_frozen(call)
    if body.amount is not None and body.id is None and body.signature is None:
        return await _withdraw_as_approved(call, read_units("amount", body.amount, MONEY_PLACES))
    if body.amount is not None or body.id is None or body.signature is None:
        raise invalid("amount", "give an amount, or else an id and a signature")
    found = call.services.waiting_logins.take(body.id, call.account)
    if found is None:
        raise not_found("prepared withdrawal: it has expired, or was used")
    amount, login = found
    try:
        reply = await login.withdraw(bytes.fromhex(body.signature), amount)
    except LoginRefusedError as error:
        raise Problem(
            401, "signature_invalid", "the exchange does not accept this key or signature"
        ) from error
    return Withdrawn(reply.log_index, str(reply.result))


@operations.get("/v1/withdrawals", Access.READ, for_play_money=True)
async def list_withdrawals(call: Call) -> Withdrawals:
    """List withdrawals that are not paid yet, and those that were paid lately."""
    queue = await _at_vault(call)
    unsettled, chain = call.services.exchange.withdrawals, call.services.chain
    least = chain.settings.least_claimed if chain else None
    now = clocks.time()

    def view(name: str, amount: int, state: str, payable_at: int | None = None) -> Withdrawal:
        is_late = payable_at is not None and payable_at + LATE_SECONDS < now
        is_automatic = least is not None and amount >= least and not is_late
        at_ms = None if payable_at is None else payable_at * 1_000
        return Withdrawal(name, money_text(amount), state, at_ms, is_automatic)

    requested, batched = await unsettled.of_owner([call.account], [queue.account], queue.batch)
    found = [view(f"r{one.number}", one.amount, "requested") for one in requested]
    found += [view(f"b{batch}", amount, "batched") for batch, amount in batched]
    found += [
        view(
            f"v{one.number}",
            one.amount,
            "payable" if one.is_payable(queue.block) else "queued",
            one.payable_at,
        )
        for one in queue.waiting
    ]
    paid = [
        PaidWithdrawal(f"v{one.number}", money_text(one.amount), one.transaction)
        for one in queue.paid
    ]
    return Withdrawals(found, paid)


@operations.post("/v1/withdrawals/{withdrawal}/claim", Access.READ, Weight.READ)
async def claim_withdrawal(call: Call) -> Transactions:
    """Prepare the transaction with which the vault pays a withdrawal."""
    queue = await _at_vault(call, is_claiming=True)
    for one in queue.waiting:
        if f"v{one.number}" == call.path["withdrawal"]:
            if not one.is_payable(queue.block):
                when = "after `payable_at`, once the chain has made enough blocks"
                raise Problem(409, "not_payable_yet", f"the vault pays it {when}")
            vault, data = await require_vault(call), vault_interface().call("claim", one.number)
            claim = Transaction("0x" + vault.address.hex(), "0x" + data.hex(), "claim")
            return Transactions(vault.chain_id, [claim])
    raise not_found("withdrawal at the vault")


async def _require_not_frozen(call: Call) -> None:
    await call.services.vault_condition.refresh()
    call.services.vault_condition.require_not_frozen()


async def _withdraw_as_approved(call: Call, amount: int) -> Withdrawn:
    require_wallet(call.caller)
    accounts = call.services.exchange.client.accounts
    reply = await act_once(
        call, lambda _: accounts.request_withdrawal(amount, account=call.account), "withdraw"
    )
    return Withdrawn(reply.log_index, str(reply.result))


async def _refuse_key_if_writes_are_signed(call: Call) -> None:
    """Raise a problem if the exchange requires signatures: a withdrawal key signs only a login."""
    if (await call.services.exchange.client.queries.signing()).required:
        raise Problem(
            409,
            "withdrawal_key_unsupported",
            "this exchange requires signed commands: approve withdrawals with "
            "POST /v1/approvals/prepare, and send only an amount to POST /v1/withdrawals",
        )


async def _wrong_signature(call: Call, owner: bytes, digest: bytes, signature: bytes) -> Problem:
    """Return why a signature that is not by the owner's key registers nothing."""
    chain = call.services.chain
    if chain is not None and await chain.is_valid_signature(owner, digest, signature):
        # The nodes cannot ask a chain, so they cannot check such a signature.
        return Problem(
            422,
            "contract_wallet_unsupported",
            "a contract wallet cannot register a key for withdrawals: it sends the transaction of "
            "POST /v1/approvals/prepare, or withdraws everything with `requestExit` on the vault",
        )
    return Problem(401, "signature_invalid", "the wallet has not signed this")


async def _at_vault(call: Call, *, is_claiming: bool = False) -> OwnWithdrawals:
    """Return the owner's withdrawals at the vault; none if nobody can ask it."""
    vault, chain = await call.services.vault(), call.services.chain
    if vault is None:
        return OwnWithdrawals()
    account = await call.services.exchange.withdrawals.holder_of(call.account)
    if chain is None:
        return OwnWithdrawals(account)
    return await chain.queue.of_account(vault, account, is_claiming=is_claiming)


async def require_vault(call: Call) -> VaultRecord:
    """Return the vault. Raises Problem if the exchange has none."""
    vault = await call.services.vault()
    if vault is None:
        raise Problem(
            409, "vault_missing", "this exchange has no vault: its operator moves money in and out"
        )
    return vault


async def _domain(call: Call) -> SigningDomain:
    vault = await require_vault(call)
    cluster_id = call.services.exchange.client.cluster_id
    return SigningDomain(cluster_id, vault.chain_id, vault.address)


async def owner_of(call: Call) -> bytes:
    """Return the address of the account's owner: that of the wallet, or the one on record."""
    if call.caller.address:
        return call.caller.address
    record = await call.services.exchange.client.queries.account(call.account)
    if record is None:
        raise not_found("account")
    return record.address


def registry_of(call: Call) -> KeyRegistry:
    """Return what sends a wallet's signatures to the cluster."""
    services = call.services
    return KeyRegistry(services.nodes, tls=services.authorities)
