"""Operations with which the founder connects a channel of Discord or Slack."""

from typing import Annotated, Final

import msgspec
from msgspec import Meta

from quorumbook.client.history.database import Transaction
from quorumbook.cluster.runtime.catalogue.moderation_tables import add_request
from quorumbook.cluster.runtime.catalogue.webhook import is_of_chat, read_webhook, set_webhook
from quorumbook.cluster.services.web.api.moderation.requests import require_founder
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations
from quorumbook.cluster.services.web.settings.web_settings import origin_of
from quorumbook.cluster.services.web.transport.http.problems import invalid
from quorumbook.cluster.services.web.users.members.dismissal import require_rights

operations: Final = Operations("Moderators")


class WebhookRequest(msgspec.Struct, forbid_unknown_fields=True):
    """The address of a webhook of Discord or Slack; empty to post nothing."""

    url: Annotated[str, Meta(max_length=500)]


class WebhookView(msgspec.Struct, frozen=True):
    """Where messages go, and why the last one has failed. Both may be empty."""

    host: str = ""
    trouble: str = ""


@operations.get("/v1/moderation/webhook", Access.TRADE, for_play_money=True)
async def get_webhook(call: Call) -> WebhookView:
    """Get the state of the webhook. Only for a founder."""
    await require_founder(call)
    found = await call.services.store.read(read_webhook)
    return WebhookView(found.host, found.trouble) if found else WebhookView()


@operations.put("/v1/moderation/webhook", for_play_money=True)
async def change_webhook(call: Call, body: WebhookRequest) -> WebhookView:
    """Post new questions and results to a channel. Only for a founder."""
    who, url = await require_founder(call), body.url.strip()
    if url and not is_of_chat(url):  # A login must not reach the server's own network.
        raise invalid(
            "url",
            "paste an address that begins with https://discord.com/api/webhooks/ or "
            "https://hooks.slack.com/services/",
        )

    def change(transaction: Transaction) -> None:
        require_rights(transaction, who)
        set_webhook(transaction, url, origin_of(call.services.settings.url))
        record = {"summary": "set the webhook" if url else "removed the webhook"}
        add_request(transaction, who, "webhook", "", record, state="done")

    await call.services.store.write(change)
    return await get_webhook(call)
