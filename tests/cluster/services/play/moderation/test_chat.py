"""Messages for Discord and Slack. They are sent only to a server on loopback."""

import asyncio
import json

import pytest

from quorumbook.cluster.runtime.catalogue.webhook import is_of_chat
from quorumbook.cluster.services.play.moderation.chat import message_for, post
from tests.support.web_server import Act, answers, sends, web_server

TEXT = "@everyone <@&12> <!channel>\n[a](b) *x*"


def test_text_is_neither_a_mention_nor_markup() -> None:
    assert message_for("/api/webhooks/1/a", TEXT, "LINK") == {
        "content": "@\u200beveryone \\<@\u200b&12\\> \\<!channel\\> \\[a\\](b) \\*x\\*\nLINK",
        "allowed_mentions": {"parse": []},
    }
    assert message_for("/services/T/B/c", TEXT, "LINK") == {
        "text": "@\u200beveryone &lt;@\u200b&amp;12&gt; &lt;!channel&gt; [a](b) *x*\nLINK",
        "mrkdwn": False,
    }


@pytest.mark.parametrize("character", ["*", "@", "\U0001f389"])
def test_longest_message_fits_discord(character: str) -> None:
    content = str(message_for("", character * 1_000, "x" * 300)["content"])
    assert len(content.encode("utf-16-le")) // 2 <= 2_000


def test_page_takes_only_the_addresses_of_the_two_chats() -> None:
    assert is_of_chat("https://discord.com/api/webhooks/1/a-b_C?thread_id=2")
    assert is_of_chat("https://hooks.slack.com/services/T0/B0/x")
    for start in (
        "http://discord.com",
        "https://discord.com.example",
        "https://discord.com@example",
    ):
        assert not is_of_chat(f"{start}/api/webhooks/1/a")


@pytest.mark.integration
@pytest.mark.parametrize(
    ("act", "trouble", "again_s"),
    [
        (answers(200), "", 0),
        (answers(429, Retry_After="7"), "429", 7),
        (answers(503), "503", 15),
        (answers(400), "left out", 0),
        (answers(404), "make a new webhook", 600),
        (answers(307, Location="/other"), "307", 600),
        (sends(b""), "without an answer", 0),
    ],
)
def test_message_is_repeated_only_if_that_can_help(act: Act, trouble: str, again_s: int) -> None:
    with web_server(act) as chat:
        delivery = asyncio.run(post(f"{chat.url}/services/secret", "Hello", "LINK"))

    assert [json.loads(one.body)["text"] for one in chat.asked] == ["Hello\nLINK"]
    assert (bool(delivery.trouble), delivery.again_s) == (bool(trouble), again_s)
    assert trouble in delivery.trouble
