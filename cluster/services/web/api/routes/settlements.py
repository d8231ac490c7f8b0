"""The operation that names the transactions which have settled an order's fills."""

from collections.abc import Mapping
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta

from quorumbook.client.event_types.vault_events import BatchCut
from quorumbook.client.history import History
from quorumbook.client.history.records import FillRecord
from quorumbook.client.record_types.vault_records import VaultRecord
from quorumbook.cluster.runtime.chain.lookups.batch_transactions import (
    BatchTransaction,
    explorer_url,
)
from quorumbook.cluster.runtime.chain.vault_versions import contract_of
from quorumbook.cluster.services.web.api.routes.money import require_vault
from quorumbook.cluster.services.web.api.routes.past_orders import current_order
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.transport.http.lists import Page
from quorumbook.cluster.services.web.views.market_views import MS

operations: Final = Operations("History")
_LIMIT_MAX: Final = 10
"""Each fill may cost two calls to the chain."""
State = Literal["pending", "sealed", "posted", "final"]


class SettlementsQuery(msgspec.Struct, frozen=True):
    """Which page of the fills. With the `log_index` of an activity, only those of that moment."""

    log_index: Annotated[int, Meta(ge=0, le=1 << 53)] = 0
    cursor: Annotated[str, Meta(pattern="^[0-9-]*$", max_length=100)] = ""
    limit: Annotated[int, Meta(ge=1, le=_LIMIT_MAX)] = _LIMIT_MAX


class FillSettlement(msgspec.Struct, frozen=True):
    """How far a fill is on its way to the vault.

    It is `pending` until its `batch` is `sealed`, and `posted` once a block has that batch. From
    then on it has a `transaction`, unless the vault is older than version 3. The chain can still
    replace that transaction until the state is `final`.
    """

    fill_id: str
    log_index: int
    time: int
    state: State
    batch: int | None
    transaction: str | None
    explorer_url: str | None


@operations.get("/v1/orders/{order_id:int}/settlements", Access.READ, for_play_money=True)
async def list_settlements(call: Call, query: SettlementsQuery) -> Page[FillSettlement]:
    """List an order's fills with the transactions that have settled them, the oldest first."""
    services, known = call.services, await require_vault(call)
    order = await current_order(
        call, lambda history: history.order(call.account, call.path["order_id"])
    )

    def find(history: History) -> tuple[dict[FillRecord, BatchCut | None], str]:
        page = history.fills_of(order, **msgspec.structs.asdict(query))
        return history.batches_of(page.items), page.cursor

    batches, cursor = await services.past.ask(find)
    vault, chain = await services.exchange.client.vault.state() or known, services.chain
    posted = {one.sequence for one in batches.values() if one and one.sequence <= vault.posted}
    found: Mapping[int, BatchTransaction] = {}
    if chain is not None and posted and contract_of(vault.version).has_root:
        found = await chain.transactions(vault, sorted(posted))
    shown = []
    for fill, batch in batches.items():
        name = url = None
        sent = found.get(batch.sequence) if batch else None
        if chain and batch and sent and sent.log_index == batch.header.log_index:
            name, url = sent.hash, explorer_url(vault.chain_id, sent.hash, chain.settings.explorer)
        place = str(fill.fill_id), fill.log_index, fill.stamp_ns // MS
        sequence = batch.sequence if batch else None
        shown.append(FillSettlement(*place, _state(sequence, vault), sequence, name, url))
    return Page(shown, cursor or None)


def _state(batch: int | None, vault: VaultRecord) -> State:
    if batch is None:
        return "pending"
    if batch > vault.posted:
        return "sealed"
    return "posted" if batch > vault.final else "final"
