"""Taps that follow each other quickly, however slow the test's machine is."""

from playwright.sync_api import Locator, expect


def tap_three_times(button: Locator, result: Locator) -> None:
    """Tap a button, and its spot twice more when the result is there. The result must stay.

    The page times its guard against double taps with an animation, so animations stand still.
    """
    page = button.page
    expect(button).to_be_enabled()
    button.hover()
    box, devtools = button.bounding_box(), page.context.new_cdp_session(page)
    assert box
    spot = box["x"] + box["width"] / 2, box["y"] + box["height"] / 2
    devtools.send("Animation.setPlaybackRate", {"playbackRate": 0})
    for _ in range(3):
        page.mouse.click(*spot)
        expect(result).to_be_visible()
    assert (
        page.evaluate("spot => document.elementFromPoint(...spot).className", spot) == "tap-shield"
    )
    devtools.send("Animation.setPlaybackRate", {"playbackRate": 1})
