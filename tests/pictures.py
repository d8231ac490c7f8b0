"""Makes the project's pictures with Chromium: `python -m tests.pictures examples`."""

import shutil
from pathlib import Path

from playwright.sync_api import Page, sync_playwright

_EXAMPLES = Path(__file__).parent.parent / "config" / "examples" / "pictures"


def draw_examples(page: Page) -> None:
    """Save each drawing of the example markets as a PNG, which chats can show."""
    page.goto((_EXAMPLES / "drawings.html").as_uri())
    for drawing in page.locator("body > svg").all():
        drawing.screenshot(path=_EXAMPLES / f"{drawing.get_attribute('id')}.png")


def main() -> None:
    """Make the pictures."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=shutil.which("chromium"), args=["--no-sandbox"]
        )
        draw_examples(browser.new_page())


if __name__ == "__main__":
    main()
