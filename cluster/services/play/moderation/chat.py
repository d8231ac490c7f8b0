"""Sends one message to a webhook of Discord or Slack. No text in it mentions anybody."""

import html
import re
from http import HTTPStatus
from typing import Final, NamedTuple
from urllib.parse import urlsplit

from quorumbook.config.json_text import encode_json
from quorumbook.config.outgoing.asynchronous import fetch
from quorumbook.config.outgoing.messages import Request, RequestError, Retry
from quorumbook.config.outgoing.retries import PASSING_STATUSES, retry_after_s

_MARKUP: Final = re.compile(r"[\\*_~`|\[\]<>]")
_CHARACTERS_MAX: Final = 800
"""Discord takes 2,000 units of UTF-16. An emoji or an escaped character needs two."""
_SOON_SECONDS: Final = 15.0
_LATER_SECONDS: Final = 600.0
"""Discord blocks an IP address that keeps calling a deleted webhook."""


class Delivery(NamedTuple):
    """What became of a message."""

    trouble: str = ""
    again_s: float = 0.0
    """When to send it again; 0 for never."""


def message_for(url: str, text: str, link: str) -> dict[str, object]:
    """Return a message in Slack's format if the address looks like Slack's, else in Discord's."""
    # Other chats take these formats too, and find mentions in plain text.
    text = " ".join(text.split()).replace("@", "@\u200b")[:_CHARACTERS_MAX]
    path = urlsplit(url).path
    if path.startswith(("/services/", "/hooks/")) or path.endswith("/slack"):
        return {"text": f"{html.escape(text, quote=False)}\n{link}", "mrkdwn": False}
    escaped = _MARKUP.sub(r"\\\g<0>", text)
    return {"content": f"{escaped}\n{link}", "allowed_mentions": {"parse": []}}


async def post(url: str, text: str, link: str) -> Delivery:
    """Send a message. One that may have arrived is not repeated: a slow chat would fill up."""
    body, headers = encode_json(message_for(url, text, link)), {"Content-Type": "application/json"}
    try:
        answer = await fetch(Request(url, "POST", body, headers, retry=Retry.NEVER))
    except RequestError as error:
        return Delivery(error.failure.value, 0 if error.may_have_arrived else _SOON_SECONDS)
    if HTTPStatus.OK <= answer.status < HTTPStatus.MULTIPLE_CHOICES:
        return Delivery()
    trouble = f"answers with the status {answer.status}"
    if answer.status == HTTPStatus.BAD_REQUEST:  # Such as for a word that the chat forbids.
        return Delivery(f"{trouble}: one message is left out")
    if answer.status in PASSING_STATUSES:
        return Delivery(trouble, retry_after_s(answer.headers) or _SOON_SECONDS)
    return Delivery(
        f"{trouble}: make a new webhook in the chat, and set its address", _LATER_SECONDS
    )
