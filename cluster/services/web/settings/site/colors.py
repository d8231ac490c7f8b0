"""A founder's colours, as the page's style sheet needs them in its light and its dark theme."""

import re
from typing import Final, NamedTuple

Color = tuple[int, int, int]
WHITE: Final[Color] = (255, 255, 255)
BLACK: Final[Color] = (0, 0, 0)
_HEXADECIMAL: Final = re.compile(r"#?([0-9a-f]{3}|[0-9a-f]{6})", re.IGNORECASE)
_READABLE: Final = 4.5
"""The least contrast of text with its background (WCAG 2, level AA)."""


class Theme(NamedTuple):
    """What a colour is shown on. `page` and `raised` are those of the page's theme.css."""

    page: Color
    raised: Color
    opposite: Color
    tint_share: float
    button_contrast: float
    """Enough to see a button. A higher one would turn a yellow brand brown."""


LIGHT: Final = Theme(WHITE, (0xF5, 0xF6, 0xF8), BLACK, 0.1, 1.25)
DARK: Final = Theme((0x0F, 0x12, 0x17), (0x19, 0x1D, 0x25), WHITE, 0.2, 2.5)


def read_color(text: str) -> Color:
    """Return red, green and blue of a colour such as #1557c0. Raises ValueError."""
    found = _HEXADECIMAL.fullmatch(text.strip())
    if found is None:
        raise ValueError(f'{text!r} is not a colour: write it like "#1557c0"')
    digits = found[1] if len(found[1]) > 3 else "".join(2 * one for one in found[1])
    red, green, blue = bytes.fromhex(digits)
    return red, green, blue


def written(color: Color) -> str:
    """Return a colour as CSS writes it."""
    return "#" + bytes(color).hex()


def contrast(one: Color, other: Color) -> float:
    """Return the contrast ratio of WCAG 2, from 1 to 21."""
    low, high = sorted((_luminance(one), _luminance(other)))
    return (high + 0.05) / (low + 0.05)


def accent_variables(color: Color) -> dict[str, str]:
    """Return the CSS variables for main buttons and their text."""
    fills = [_set_off(color, one, one.button_contrast, one.page) for one in (LIGHT, DARK)]
    texts = [WHITE if contrast(one, WHITE) >= _READABLE else BLACK for one in fills]
    return {"--accent": _both(fills), "--on-accent": _both(texts)}


def side_variables(side: str, color: Color) -> dict[str, str]:
    """Return the CSS variables for the text and the background of `yes` or `no`."""
    themes = (LIGHT, DARK)
    tints = [_mixed(one.page, color, one.tint_share) for one in themes]
    texts = [
        _set_off(color, one, _READABLE, tint, one.raised)
        for one, tint in zip(themes, tints, strict=True)
    ]
    return {f"--{side}": _both(texts), f"--{side}-tint": _both(tints)}


def _set_off(color: Color, theme: Theme, least: float, *backgrounds: Color) -> Color:
    """Return the nearest darker or lighter shade that has enough contrast."""
    shades = (_mixed(color, theme.opposite, percent / 100) for percent in range(101))
    return next(one for one in shades if all(contrast(one, on) >= least for on in backgrounds))


def _mixed(one: Color, other: Color, share: float) -> Color:
    red, green, blue = (round(a + (b - a) * share) for a, b in zip(one, other, strict=True))
    return red, green, blue


def _luminance(color: Color) -> float:
    parts = [one / 255 for one in color]
    red, green, blue = (
        one / 12.92 if one <= 0.04045 else ((one + 0.055) / 1.055) ** 2.4 for one in parts
    )
    return float(0.2126 * red + 0.7152 * green + 0.0722 * blue)


def _both(colors: list[Color]) -> str:
    return f"light-dark({', '.join(map(written, colors))})"
