"""Moderators of a running exchange with play money."""

import secrets
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from typing import Any

from quorumbook.client.history.database import Transaction, open_database
from quorumbook.client.history.location import history_address
from quorumbook.cluster.runtime.catalogue.moderation_tables import Role, set_role
from tests.support.waiting import wait_until
from tests.support.web.browser import Answer, Wallet
from tests.support.web.play_exchange import PlayExchange

QUESTIONS = "/v1/moderation/questions"


def soon(check: Callable[[], object]) -> None:
    """Wait for something, and ask seldom enough for the rate limits."""

    def slowly() -> bool:
        time.sleep(0.15)
        return bool(check())

    wait_until(slowly, 120)


@contextmanager
def tables_of(exchange: PlayExchange) -> Iterator[Transaction]:
    """Yield a transaction in an exchange's database."""
    address = history_address(exchange.terminal.data)
    with closing(open_database(address)) as database, database.transaction() as transaction:
        yield transaction


class Moderator:
    """A new member with a role. Its methods wait for the granter, however slow that is."""

    def __init__(self, exchange: PlayExchange, role: Role = "moderator") -> None:
        """Join, and get the role."""
        self.wallet = wallet = Wallet(secrets.token_bytes(32))
        self.browser, self.address = exchange.user(wallet), bytes.fromhex(wallet.address[2:])
        with tables_of(exchange) as transaction:
            set_role(transaction, self.address, role)

    def outcome(self, answer: Answer) -> Any:
        """Return a request once it has run."""
        if answer.status != 200:
            return {"state": "failed", "reason": answer.json["message"]}
        path = f"/v1/moderation/requests/{answer.json['id']}"
        soon(lambda: (one := self.browser("GET", path).json)["state"] == "failed" or one["summary"])
        return self.browser("GET", path).json

    def ask(self, title: str, *answers: str, **more: object) -> tuple[int, list[int]]:
        """Return a new event and its markets, once they have quotes."""
        body = {"title": title, "answers": answers, "challenge_seconds": 3_600, **more}
        event = int(self.outcome(self.browser("POST", QUESTIONS, body))["subject"].split()[1])
        soon(lambda: self.event(event).get("name") == title)
        soon(lambda: self.shown(event, "state").count("open") == max(1, len(answers)))
        soon(lambda: all(self.shown(event, "ask") + self.shown(event, "bid")))
        return event, self.shown(event, "id")

    def do(self, action: str, event: int, **body: object) -> str:
        """Return the record of an action, or why it has failed."""
        found = self.outcome(self.browser("POST", f"{QUESTIONS}/{event}/{action}", body))
        return str(found["reason" if found["state"] == "failed" else "summary"])

    def event(self, number: int) -> Any:
        """Return an event as members see it."""
        return self.browser("GET", f"/v1/events/{number}").json

    def shown(self, event: int, field: str) -> list[Any]:
        """Return a field of each market of an event."""
        return [one[field] for one in self.event(event)["markets"]]

    def proposed(self, event: int) -> list[str | None]:
        """Return the price that is proposed for each market of an event."""
        return [one and one["price"] for one in self.shown(event, "proposal")]
