"""A person's `quorumbook desk` as a real process, and that person in front of its page."""

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

from playwright.sync_api import Browser as Chromium
from playwright.sync_api import Locator, expect

from tests.support.waiting import PATIENCE_SECONDS
from tests.support.web.browser import Answer, Browser


class RunningDesk(NamedTuple):
    """A desk whose link is not used yet."""

    link: str
    process: int

    @property
    def origin(self) -> str:
        """Its address without the secret."""
        return self.link.partition("/#")[0]

    @property
    def secret(self) -> str:
        """What the link is traded with."""
        return self.link.partition("=")[2]

    def post(self, path: str, secret: str, body: object = None, **headers: str) -> Answer:
        """Send what its own page would, with some headers changed."""
        own = {"Origin": self.origin, "Authorization": f"Bearer {secret}"}
        return Browser(self.origin)("POST", path, body, **own | headers)


@contextmanager
def running_desk(data: Path, browser: Path | None = None) -> Iterator[RunningDesk]:
    """Run a desk, which starts the program `browser` if there is one. End it as Ctrl-C does."""
    words = [sys.executable, "-m", "quorumbook.cluster", "desk", "--json", "--data", str(data)]
    words += [] if browser else ["--no-browser"]
    variables = {**os.environ, "BROWSER": str(browser or "")}
    with subprocess.Popen(words, stdout=subprocess.PIPE, env=variables) as process:
        try:
            assert process.stdout is not None
            yield RunningDesk(json.loads(process.stdout.readline())["link"], process.pid)
        finally:
            process.send_signal(signal.SIGINT)
            try:
                process.wait(PATIENCE_SECONDS)
            finally:
                process.kill()
    assert process.returncode == 0


class Person:
    """Somebody who has opened their desk. `errors` has those of the page."""

    def __init__(self, chromium: Chromium, desk: RunningDesk, address: str = "") -> None:
        """Open the desk's link, or an address that leads there."""
        self.desk, self.errors, self.signatures = desk, list[Exception](), 0
        self.context = chromium.new_context(viewport={"width": 1_280, "height": 900})
        self.page = self.context.new_page()
        self.page.set_default_timeout(PATIENCE_SECONDS * 1_000)
        expect.set_options(timeout=PATIENCE_SECONDS * 1_000)
        self.page.on("pageerror", lambda error: self.errors.append(error))  # noqa: PLW0108 - it takes no built-in
        self.page.goto(address or desk.link)
        expect(self.page.get_by_role("heading", name="What needs a person now")).to_be_visible()
        self.dialog = self.page.get_by_role("dialog")

    @property
    def token(self) -> str:
        """What the tab keeps."""
        return str(self.page.evaluate("sessionStorage.token"))

    def call(self, call: str, **more: Any) -> Answer:
        """Ask the desk as the page does."""
        return self.desk.post("/call", self.token, {"call": call, **more})

    def go(self, screen: str) -> None:
        """Follow a link of the navigation."""
        self.page.get_by_role("navigation").get_by_role("link", name=screen, exact=True).click()

    def press(self, name: str, within: Locator | None = None) -> None:
        """Press a button."""
        (within or self.page).get_by_role("button", name=name, exact=True).click()

    def search(self, words: str) -> None:
        """Search among the events."""
        self.go("Markets")
        self.page.get_by_role("searchbox").fill(words)
        self.press("Search")

    def find(self, title: str) -> None:
        """Search for an event, and open it."""
        self.search(title)
        self.page.get_by_role("link", name=title, exact=True).click()
        expect(self.page.get_by_role("heading", name=title, exact=True)).to_be_visible()

    def need(self, kind: str, title: str) -> Locator:
        """Return a row of the first screen."""
        self.go("To do")
        link = self.page.get_by_role("link", name=title, exact=True)
        return self.page.locator(".need", has_text=kind).filter(has=link)

    def fill(self, fields: dict[str, str], *choices: str) -> None:
        """Fill in the dialog's form, and ask for the review."""
        for label, text in fields.items():
            self.dialog.get_by_label(label).fill(text)
        for label in choices:
            self.dialog.get_by_label(label, exact=True).first.check()
        self.press("Review", self.dialog)

    def sign(self, outcome: str) -> None:
        """Sign the review, and close the dialog."""
        self.press("Sign", self.dialog)
        answer = self.dialog.locator(".success, .failure")
        assert outcome in answer.inner_text(), answer.inner_text()
        self.signatures += 1
        self.press("Close", self.dialog)
