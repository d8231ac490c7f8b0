"""Turns events of the log into those of the webhooks, with titles and wallets instead of codes."""

from collections.abc import Iterator, Sequence
from typing import Any, Final

from quorumbook.client.event_types.private_events import Deposited, WithdrawalChanged
from quorumbook.client.event_types.public_events import MarketStateChanged
from quorumbook.client.event_types.vault_events import InboxConsumed
from quorumbook.client.event_types.venue_events import AccountOpened
from quorumbook.client.history.database import Transaction
from quorumbook.cluster.services.web.users.support.titles import read_titles
from quorumbook.cluster.services.web.users.support.users import users_of
from quorumbook.cluster.services.web.views.amounts import money_text, price_text
from quorumbook.cluster.services.webhooks import trades
from quorumbook.cluster.services.webhooks.notice import Notice
from quorumbook.cluster.services.webhooks.recorded_log import Logged
from quorumbook.cluster.services.webhooks.settings import Topic, WebhookSettings
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.domain.events import EventType
from quorumbook.node.domain.terms import (
    FIRST_PARLAY,
    EntryKind,
    MarketState,
    WithdrawalState,
)
from quorumbook.node.domain.units import LOTS_PER_SHARE, PRICE_SCALE

KINDS: Final = frozenset(
    {
        *(EventType.ACCOUNT_OPENED, EventType.MARKET_STATE, EventType.ORDER_FILLED),
        *(EventType.DEPOSITED, EventType.WITHDRAWAL, EventType.INBOX_CONSUMED),
        *(EventType.FEE_RECEIVED, EventType.REDEEMED),
    }
)
"""The events of the log that `notices_of` needs."""
_WITHDRAWALS: Final[dict[int, Topic]] = {
    WithdrawalState.REQUESTED: Topic.WITHDRAWAL_REQUESTED,
    WithdrawalState.CONFIRMED: Topic.WITHDRAWAL_CONFIRMED,
    WithdrawalState.REJECTED: Topic.WITHDRAWAL_REJECTED,
}
_RESULTS: Final = {PRICE_SCALE: "yes", 0: "no"}


def notices_of(
    transaction: Transaction, events: Sequence[Logged], settings: WebhookSettings
) -> list[Notice]:
    """Return the notices of some whole log entries."""
    notices = [
        *_markets(transaction, events),
        *_new_users(transaction, events),
        *_transfers(events, settings),
        *trades.large_fills(events, settings.large_fill * LOTS_PER_SHARE),
    ]
    # There are many of these, so they cost nothing unless a receiver asks for them.
    for topic, find in ((Topic.FILL, trades.fills), (Topic.POSITION_PAID, trades.payouts)):
        if any(topic in receiver.events for receiver in settings.receivers.values()):
            notices += find(events)
    _name_users(transaction, [notice.data for notice in notices if "user" in notice.data])
    _name_markets(transaction, [notice.data for notice in notices if notice.data.get("market")])
    return notices


def _markets(transaction: Transaction, events: Sequence[Logged]) -> Iterator[Notice]:
    for mark, event in events:
        market = event.header.stream
        if not isinstance(event, MarketStateChanged) or market >= FIRST_PARLAY:
            continue
        if event.state in {MarketState.RESOLVED, MarketState.VOIDED}:
            is_voided = event.state == MarketState.VOIDED
            result = "voided" if is_voided else _RESULTS.get(event.price, "split")
            data = {"market": market, "result": result, "yes_pays": price_text(event.price)}
            yield Notice(mark, Topic.MARKET_RESOLVED, data)
        elif event.state == MarketState.OPEN and not transaction.row(
            "SELECT 1 FROM history_market_states WHERE market = ? AND state = ? AND log_index < ?",
            (market, event.state, mark.log_index),
        ):
            yield Notice(mark, Topic.MARKET_OPENED, {"market": market})


def _new_users(transaction: Transaction, events: Sequence[Logged]) -> Iterator[Notice]:
    opened = {event.account: mark for mark, event in events if isinstance(event, AccountOpened)}
    for account, user in users_of(transaction, opened).items():
        if user.account == account:  # Subaccounts and agents are no users.
            yield Notice(opened[account], Topic.USER_CREATED, {"user": account})


def _transfers(events: Sequence[Logged], settings: WebhookSettings) -> Iterator[Notice]:
    inbox = {event.entry: event.kind for _, event in events if isinstance(event, InboxConsumed)}
    for mark, event in events:
        if not isinstance(event, WithdrawalChanged | Deposited):
            continue
        data: dict[str, Any] = {"user": event.header.stream, "amount": money_text(event.amount)}
        if isinstance(event, WithdrawalChanged):
            data |= {"withdrawal": event.id, "fee": money_text(event.fee)}
            yield Notice(mark, _WITHDRAWALS[event.state], data)
        elif inbox.get(event.cursor) == EntryKind.RETURNED:
            yield Notice(mark, Topic.WITHDRAWAL_RETURNED, data)
        else:
            # Without an entry in the vault's inbox, there is no chain that could remove it.
            is_final = event.cursor not in inbox or settings.deposits == "final"
            data |= {"deposit": event.cursor, "is_final": is_final}
            yield Notice(mark, Topic.DEPOSIT_CREDITED, data)


def _name_users(transaction: Transaction, subjects: Sequence[dict[str, Any]]) -> None:
    users = users_of(transaction, {data["user"] for data in subjects})
    for data in subjects:
        account, wallet, name = users[data["user"]]
        data["user"] = {"account": account, "wallet": checksummed(wallet), "name": name or None}


def _name_markets(transaction: Transaction, subjects: Sequence[dict[str, Any]]) -> None:
    titles = read_titles(transaction, [*{data["market"] for data in subjects}])
    for data in subjects:
        title = titles[data["market"]]
        yes, no = title.sides or ("Yes", "No")
        names = {"title": title.market, "event_title": title.event, "yes": yes, "no": no}
        own_ids = {"external_id": title.external_id, "event_external_id": title.event_external_id}
        data["market"] = {"id": data["market"], **own_ids, **names}
