"""The one webhook to which the granter posts questions and results."""

import re
from typing import Final, NamedTuple
from urllib.parse import urlsplit

from quorumbook.client.history.database import Transaction

_OF_CHATS: Final = re.compile(
    r"https://(((ptb|canary)\.)?discord(app)?\.com/api(/v\d+)?/webhooks/\d+/[\w-]+"
    r"(\?thread_id=\d+)?|hooks\.slack(-gov)?\.com/services(/\w+)+)",
    re.ASCII,
)


class Webhook(NamedTuple):
    """Whoever knows `url` can post, so nothing shows it. Links in messages begin with `site`."""

    url: str
    site: str
    posted: str = ""
    """JSON in which the granter keeps how far it is."""
    trouble: str = ""

    @property
    def host(self) -> str:
        """The part of the address that is no secret."""
        return urlsplit(self.url).hostname or ""


def is_of_chat(url: str) -> bool:
    """Return whether an address is a webhook of Discord or Slack."""
    return _OF_CHATS.fullmatch(url) is not None


def read_webhook(transaction: Transaction) -> Webhook | None:
    """Return the webhook, if there is one."""
    if not transaction.has_table("web_webhook"):
        return None
    row = transaction.row("SELECT url, site, posted, trouble FROM web_webhook WHERE url <> ''")
    return Webhook(*row) if row else None


def set_webhook(transaction: Transaction, url: str, site: str) -> None:
    """Post what happens from now on to `url`; nothing if it is empty."""
    row = (1, *Webhook(url, site))
    transaction.upsert("web_webhook", ("id", *Webhook._fields), [row], key=("id",))


def note_posted(transaction: Transaction, webhook: Webhook) -> None:
    """Store how far the granter is, unless the address was changed meanwhile."""
    transaction.execute(
        "UPDATE web_webhook SET posted = ?, trouble = ? WHERE url = ?",
        (webhook.posted, webhook.trouble, webhook.url),
    )
