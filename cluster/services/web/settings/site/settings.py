"""The table `[site]` of a web process's settings, which may also be a file of its own."""

import re
from collections.abc import Mapping
from difflib import get_close_matches
from pathlib import Path
from typing import Any, Final

from msgspec import Struct, field

from quorumbook.cluster.services.web.settings.site.colors import read_color
from quorumbook.config import ConfigError
from quorumbook.config.loading import convert, read

DEFAULT_NAME: Final = "Quorumbook"
PICTURES: Final = ("logo", "dark_logo", "preview")
FILES: Final = (*PICTURES, "translations")
COLORS: Final = ("color", "yes_color", "no_color")
_LONGEST: Final = {"name": 40, "headline": 100, "description": 200}
_LONGEST_LABEL: Final = 40
_LINK: Final = re.compile(r"(https?://[^\s/?#]+|mailto:[^\s@]+@[^\s@]+|/(?![/\\]))\S*")


class SiteSettings(Struct, frozen=True, forbid_unknown_fields=True):
    """The exchange's own name and look. All texts are plain: markup in them has no effect."""

    name: str = DEFAULT_NAME
    """In the header, titles, link previews and the login's text, and on the home screen."""
    headline: str = ""
    """The heading of the front page."""
    description: str = ""
    """The line below the headline, and the text of link previews."""
    logo: str = ""
    """A PNG, JPEG, WebP, GIF or SVG file. The icons of tabs and home screens are made from it."""
    dark_logo: str = ""
    """The logo for the dark theme, if `logo` is hard to see there."""
    preview: str = ""
    """The picture of link previews, best 1200 by 630 pixels. By default it shows the logo."""
    color: str = ""
    """The colour of main buttons, such as `#7a1fa2`."""
    yes_color: str = ""
    """The colour of YES. It is made darker or lighter until text in it can be read."""
    no_color: str = ""
    """The same for NO."""
    links: dict[str, str] = field(default_factory=dict)
    """The footer's links: each label with its address."""
    translations: str = ""
    """A JSON file with further languages of the page, or with corrections to its own."""


def load_site(file: Path) -> SiteSettings:
    """Return the settings in a file, with or without the heading `[site]`. Raises ConfigError."""
    given = read(file)
    inner = given.get("site")
    return site_of(inner if len(given) == 1 and isinstance(inner, dict) else given, file)


def site_of(table: Mapping[str, Any], file: Path) -> SiteSettings:
    """Return a table of `file`, checked, with absolute paths. Raises ConfigError."""
    try:
        for name, value in table.items():
            _check(name, value)
    except ValueError as error:
        raise ConfigError(str(file), f"site: {error}") from error
    if table.get("dark_logo") and not table.get("logo"):
        raise ConfigError(str(file), "site: `dark_logo` needs `logo`")
    paths = {
        name: str((file.parent / Path(table[name]).expanduser()).absolute())
        for name in FILES
        if table.get(name)
    }
    return convert({**table, **paths}, SiteSettings, str(file))


def _check(name: str, value: object) -> None:
    """Raise ValueError, with what to write instead."""
    known = SiteSettings.__struct_fields__
    if name not in known:
        similar = get_close_matches(name, known, n=1)
        hint = f"did you mean `{similar[0]}`?" if similar else f"there are {', '.join(known)}"
        raise ValueError(f"there is no setting `{name}`; {hint}")
    if name == "links":
        _check_links(value)
    elif not isinstance(value, str):
        raise ValueError(f"`{name}` must be a text in quotes")
    elif name == "name" and not value.strip():
        raise ValueError("`name` is empty")
    elif name in _LONGEST and len(value) > _LONGEST[name]:
        raise ValueError(f"`{name}` has {len(value)} characters, and may have {_LONGEST[name]}")
    elif name in COLORS and value:
        try:
            read_color(value)
        except ValueError as error:
            raise ValueError(f"`{name}`: {error}") from None
    elif name in FILES and "://" in value:
        raise ValueError(f"`{name}` must be a file: the page loads nothing from other hosts")


def _check_links(links: object) -> None:
    if not isinstance(links, dict):
        raise ValueError('write `links` as a table: links = { Help = "https://example.org/help" }')  # noqa: TRY004 - a user's input
    for label, address in links.items():
        if not 0 < len(label.strip()) <= _LONGEST_LABEL:
            raise ValueError(f"a link's label has 1 to {_LONGEST_LABEL} characters, not {label!r}")
        if not (isinstance(address, str) and _LINK.fullmatch(address)):
            # In TOML, all lines below the heading [links] are links.
            is_setting = label in SiteSettings.__struct_fields__
            hint = f"; if `{label}` is a setting, move it above the links" if is_setting else ""
            raise ValueError(
                f"the link {label!r} needs an address that begins with https://, mailto: or /, "
                f"not {address!r}{hint}"
            )
