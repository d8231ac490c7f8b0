"""Operations on approvals: what an owner's wallet allows this server."""

import asyncio
import secrets
from typing import Annotated, Any, Final

import msgspec
from msgspec import Meta

from quorumbook.client import LoginRefusedError
from quorumbook.client.commands.depositing import bind_call
from quorumbook.client.errors import NotRegisteredError
from quorumbook.client.parlay_legs import is_parlay
from quorumbook.client.record_types.owner_records import ApprovalRecord
from quorumbook.cluster.services.web.api.routes.money import (
    HexSignature,
    Transaction,
    owner_of,
    registry_of,
)
from quorumbook.cluster.services.web.api.serving.operations import (
    Access,
    Call,
    Operations,
    Weight,
    require_wallet,
)
from quorumbook.cluster.services.web.api.trading.acting import act, require_admission
from quorumbook.cluster.services.web.api.trading.approvals import (
    approval_in,
    approvals_of,
    end_slot,
)
from quorumbook.cluster.services.web.exchange.venue.account_worth import Worth, worth_of
from quorumbook.cluster.services.web.transport.http.problems import (
    Problem,
    code_name,
    explain,
    invalid,
    refused,
)
from quorumbook.cluster.services.web.users.login.refusals import RefusedAttempt
from quorumbook.cluster.services.web.views.amounts import money_text, shares_text
from quorumbook.cluster.services.web.views.approval_views import (
    AgentHolding,
    Approval,
    ApprovalRequest,
    KeyName,
    Subaccount,
    Tightening,
    approval_view,
)
from quorumbook.cluster.services.web.views.order_views import Outcome
from quorumbook.node.domain.codes import Code
from quorumbook.node.domain.commands import APPROVE_SIZE, MAX_SLOT, REGISTER_OWNER
from quorumbook.node.wallet.approval import read_approval
from quorumbook.node.wallet.registration import NO_VAULT
from quorumbook.node.wallet.signature import SIGNATURE_SIZE

operations: Final = Operations("Approvals")
_DIGITS: Final = 2 * (APPROVE_SIZE - REGISTER_OWNER)


class Approvals(msgspec.Struct, frozen=True):
    """`available` is always true. `required`: no order runs without one."""

    available: bool
    required: bool
    data: list[Approval]


class PreparedApproval(msgspec.Struct, frozen=True):
    """What the wallet signs with `eth_signTypedData_v4`; send `approval` back as it is.

    A contract wallet sends `transaction` instead. That ends a key which it has bound before.
    """

    approval: str
    slot: int
    typed_data: dict[str, Any]
    chain_id: int | None
    transaction: Transaction | None


class SignedApproval(msgspec.Struct, forbid_unknown_fields=True):
    """A prepared approval with the wallet's signature. A contract wallet gives none."""

    approval: Annotated[str, Meta(pattern=f"^[0-9a-f]{{{_DIGITS}}}$")]
    signature: HexSignature | None = None


class RefusedAttempts(msgspec.Struct, frozen=True):
    """The last 100 within 30 days, the newest first."""

    data: list[RefusedAttempt]


@operations.get("/v1/approvals", Access.READ, for_play_money=True)
async def list_approvals(call: Call) -> Approvals:
    """List the approvals of the account. A key with a budget of its own sees only that one."""
    found, is_protected = await asyncio.gather(approvals_of(call), _is_protected(call))
    views = await _views(call, found, is_protected=is_protected)
    return Approvals(available=True, required=is_protected, data=views)


@operations.post("/v1/approvals/prepare", Access.READ, Weight.READ, for_play_money=True)
async def prepare_approval(call: Call, body: ApprovalRequest) -> PreparedApproval:
    """Prepare an approval, for the wallet to sign. It replaces the one in its slot."""
    if body.deposit is not None:  # Selling and withdrawing may need any other approval.
        await require_admission(call, "give cash to an agent")
    broker = call.services.broker
    known = await approvals_of(call)
    slot = await _free_slot(call, known) if body.slot == "new" else body.slot
    is_own = any(one.has_own_account for one in known if (one.slot, one.broker) == (slot, broker))
    terms = body.terms(broker, slot, has_own_account=is_own)
    vault = await call.services.vault()
    approval = await registry_of(call).prepare_approval(
        await owner_of(call),
        terms,
        vault=(vault.chain_id, vault.address) if vault else (0, NO_VAULT),
    )
    binding = None if vault is None else bind_call(vault, approval.commitment())
    return PreparedApproval(
        approval.body().hex(),
        slot,
        approval.typed_data(),
        vault.chain_id if vault else None,
        Transaction.of(binding, "bind") if binding else None,
    )


@operations.post("/v1/approvals", for_play_money=True)
async def submit_approval(call: Call, body: SignedApproval) -> Approval:
    """Submit an approval. It counts once, however often it is sent.

    After a contract wallet's transaction, it is refused until the nodes have seen that.
    """
    approval = read_approval(bytes(REGISTER_OWNER) + bytes.fromhex(body.approval))
    grant = approval.grant
    if (grant.owner, grant.public_key) != (await owner_of(call), call.services.broker):
        raise invalid("approval", "it was not prepared for this wallet by this server")
    signature = bytes(SIGNATURE_SIZE)
    if body.signature is not None:
        signature = bytes.fromhex(body.signature.removeprefix("0x"))
    try:
        if len(signature) != SIGNATURE_SIZE:
            raise _not_signed()
        await registry_of(call).register(approval, signature)
    except LoginRefusedError as error:
        raise _not_signed() from error
    except NotRegisteredError as error:
        name, why = code_name(error.code), explain(error.code)
        if error.code is Code.APPROVAL_NOT_ON_CHAIN:
            raise refused(name, why, wait_ms=1_000) from error
        raise Problem(422, name, why) from error
    return await _view_of_slot(call, approval.slot)


@operations.patch("/v1/approvals/{slot:int}", for_play_money=True)
async def tighten_approval(call: Call, body: Tightening) -> Approval:
    """Lower the limits of an approval. This needs no signature. Needs a wallet's login."""
    require_wallet(call.caller)
    return await _tighten(call, call.path["slot"], body)


@operations.delete("/v1/approvals/{slot:int}", for_play_money=True)
async def end_approval(call: Call) -> Approval:
    """End an approval. Needs a wallet's login.

    Its orders are cancelled, and the cash of its subaccount returns, as do later payouts. Above
    slot 0, API keys that trade in the owner's own account are revoked.
    """
    require_wallet(call.caller)
    slot, logins = call.path["slot"], call.services.logins
    found = await approval_in(call, slot)
    await end_slot(call, slot)
    if slot and not found.has_own_account:
        for key in await logins.keys_of(found.account):
            if key.slot == slot:
                await logins.revoke_key(found.account, key.id)
    return await _view_of_slot(call, slot)


@operations.get("/v1/approvals/{slot:int}/refusals", Access.READ, for_play_money=True)
async def list_refusals(call: Call) -> RefusedAttempts:
    """List what the API keys of a slot above 0 have tried in vain, previews included."""
    found = await approval_in(call, call.path["slot"])
    return RefusedAttempts(await call.services.refusals.of(found.account, found.slot))


class BudgetQuery(msgspec.Struct, frozen=True):
    """With `brief`, `subaccount` is null, and the answer does not wait for the value of shares."""

    brief: bool = False


@operations.get("/v1/budget", Access.READ, for_play_money=True)
async def get_budget(call: Call, query: BudgetQuery) -> Approval:
    """Get the approval under which the caller trades, with what remains of its budget."""
    return await _view_of_slot(call, call.caller.slot, is_brief=query.brief)


@operations.patch("/v1/budget", takes_budget_keys=True, for_play_money=True)
async def tighten_budget(call: Call, body: Tightening) -> Approval:
    """Lower the limits under which the caller trades. Only the wallet can raise them again."""
    return await _tighten(call, call.caller.slot, body)


async def _tighten(call: Call, slot: int, body: Tightening) -> Approval:
    found, exchange = await approval_in(call, slot), call.services.exchange
    limits, accounts = body.limits(found), exchange.client.accounts
    await act(
        call,
        lambda _: accounts.tighten_approval(found.key, account=found.account, **limits),
        "change its limits",
    )
    return await _view_of_slot(call, slot)


async def _free_slot(call: Call, known: list[ApprovalRecord]) -> int:
    """Return a slot that nothing uses. It is random, so two unsigned approvals differ."""
    keys = await call.services.logins.keys_of(call.account)
    taken = {0, *(one.slot for one in known), *(one.slot for one in keys)}
    return secrets.choice([one for one in range(MAX_SLOT + 1) if one not in taken])


async def _is_protected(call: Call) -> bool:
    return (await call.services.exchange.client.queries.protection()).operators > 0


async def _view_of_slot(call: Call, slot: int, *, is_brief: bool = False) -> Approval:
    found = await approval_in(call, slot)
    (view,) = await _views(call, [found], is_protected=await _is_protected(call), is_brief=is_brief)
    return view


async def _views(
    call: Call, found: list[ApprovalRecord], *, is_protected: bool, is_brief: bool = False
) -> list[Approval]:
    services = call.services
    subaccounts = {one.account for one in found if one.has_own_account and not is_brief}
    worth = await worth_of(services.exchange.client.queries, subaccounts)
    views = []
    for one in found:
        keys = await services.logins.keys_of(one.account, with_revoked=one.has_own_account)
        own = [key for key in keys if key.slot == one.slot]
        names = [KeyName(key.id, key.label) for key in own if not key.revoked_at]
        money = None
        if one.has_own_account and not is_brief:
            money = _subaccount(one, worth[one.account], own[0].label if own else "")
        views.append(approval_view(one, services.broker, money, names, is_protected=is_protected))
    return views


def _subaccount(one: ApprovalRecord, worth: Worth, name: str) -> Subaccount:
    holdings = (
        AgentHolding(market, outcome, shares_text(held), money_text(value))
        for market, lots in sorted(worth.lots.items())
        for outcome, held, value in zip(
            (Outcome.YES, Outcome.NO), lots, worth.value_in(market)[:2], strict=True
        )
        if held and not is_parlay(market)
    )
    return Subaccount(
        deposited=money_text(one.deposited),
        returned=money_text(one.returned),
        cash=money_text(worth.cash),
        positions_value=money_text(worth.value),
        result=money_text(worth.cash + worth.value + one.returned - one.deposited),
        shares_without_bid=shares_text(worth.lots_without_bid),
        name=name,
        holdings=tuple(holdings),
    )


def _not_signed() -> Problem:
    message = "the wallet has not signed this; a contract wallet sends `transaction` instead"
    return Problem(401, "signature_invalid", message)
