"""Operations on who may trade."""

import asyncio
from contextlib import suppress
from typing import Final

import msgspec

from quorumbook.client import ClientError
from quorumbook.cluster.runtime.catalogue.store import now_ms
from quorumbook.cluster.services.web.api.serving.operations import Call, Operations
from quorumbook.cluster.services.web.api.trading.acting import is_stopped
from quorumbook.cluster.services.web.transport.http.problems import Problem, explain
from quorumbook.cluster.services.web.users.admission.terms import Acceptance, Terms
from quorumbook.node.domain.codes import Code

operations: Final = Operations("Who may trade")
_NODES_SECONDS: Final = 3.0


class Standing(msgspec.Struct, frozen=True):
    """Whether the caller may buy, split, convert and deposit.

    `code` is `ok`, `terms_not_accepted`, `country_blocked`, `country_unknown`, `network_blocked`,
    `wallet_blocked` or `on_break`. Without a login, only country and network are checked.
    All else is allowed, except with `account_stopped`: a ban or a kill switch also stops sales.
    """

    code: str
    message: str
    country: str | None


class TermsOfUse(msgspec.Struct, frozen=True):
    """The terms, as plain text. `accepted_at` is null until the caller accepts this version."""

    version: str
    text: str
    accepted_at: int | None


class TermsVersion(msgspec.Struct, forbid_unknown_fields=True):
    """The version that was read."""

    version: str


@operations.get(
    "/v1/access", knows_caller=True, for_strangers=True, for_play_money=True, fast_path=True
)
async def get_access(call: Call) -> Standing:
    """Get whether the caller may buy and deposit."""
    admission = call.services.admission
    refusal, country = await admission.refusal(call), admission.place_of(call).country or None
    # Without the nodes nobody trades, and the rest is still true.
    with suppress(ClientError, TimeoutError):
        if await asyncio.wait_for(is_stopped(call, linearizable=False), _NODES_SECONDS):
            return Standing("account_stopped", explain(Code.ACCOUNT_STOPPED), country)
    if refusal is None:
        return Standing("ok", "", country)
    return Standing(refusal.code, refusal.message, country)


@operations.get("/v1/terms", knows_caller=True, for_strangers=True, for_play_money=True)
async def get_terms(call: Call) -> TermsOfUse:
    """Get the exchange's terms. An exchange without terms answers 404."""
    terms, wallet = _terms(call), await call.services.admission.wallet_of(call.caller)
    accepted_at = await terms.accepted_at(wallet) if wallet else 0
    return TermsOfUse(terms.version, terms.text, accepted_at or None)


@operations.post("/v1/terms", for_strangers=True, for_play_money=True)
async def accept_terms(call: Call, body: TermsVersion) -> TermsOfUse:
    """Accept the terms, for the wallet with all its keys, subaccounts and agents.

    A key with a budget of its own cannot do this.
    """
    admission, terms = call.services.admission, _terms(call)
    if body.version != terms.version:
        message = f"the terms are now version {terms.version}: read them, and accept that"
        raise Problem(409, "terms_changed", message, field="version")
    wallet = await admission.wallet_of(call.caller)
    if not wallet:
        raise Problem(403, "wallet_login_required", "only a trader accepts the terms")
    evidence = (terms.text_sha256, call.caller.key, call.peer, admission.place_of(call).country)
    await terms.record(Acceptance(wallet, terms.version, now_ms(), *evidence))
    return await get_terms(call)


def _terms(call: Call) -> Terms:
    terms = call.services.admission.terms
    if terms is None:
        raise Problem(404, "not_found", "this exchange has no terms to accept")
    return terms
