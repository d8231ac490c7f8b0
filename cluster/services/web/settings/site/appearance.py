"""What a web process serves for its `[site]`: pictures, the manifest, and tags in the page."""

from html import escape
from pathlib import Path
from typing import Final

import msgspec

from quorumbook.cluster.services.web.settings.site.colors import (
    DARK,
    LIGHT,
    accent_variables,
    read_color,
    side_variables,
    written,
)
from quorumbook.cluster.services.web.settings.site.languages import read_languages
from quorumbook.cluster.services.web.settings.site.settings import DEFAULT_NAME, SiteSettings
from quorumbook.config import ConfigError

MANIFEST: Final = "manifest.json"
_DEFAULT_DESCRIPTION: Final = "Buy shares in the answer you believe."


class Appearance:
    """A site's settings, with its pictures read."""

    def __init__(self, site: SiteSettings) -> None:
        """Read the pictures. Raises ConfigError."""
        self.name: Final = " ".join(site.name.split())
        self.description: Final = site.description or _DEFAULT_DESCRIPTION
        self._languages = read_languages(Path(site.translations)) if site.translations else []
        languages = {one.path: one.content for one in self._languages}
        self.files: Final = {**languages, **_pictures(site), MANIFEST: self._manifest()}
        """By path. They take the place of the built page's files of the same names."""
        self.preview: Final = self._preview()
        """The path of the picture for link previews."""
        self.tags: Final = self._tags(site)
        """For the head of the page. page/src/frame/site.ts reads the tag `site`."""

    def _preview(self) -> str:
        if "preview.jpg" in self.files:
            return "/preview.jpg"
        # The built picture shows the default name.
        has_wide_one = "preview.png" in self.files or self.name == DEFAULT_NAME
        return "/preview.png" if has_wide_one else "/icon-512.png"

    def _manifest(self) -> bytes:
        icons = [
            {"src": f"/icon-{size}.png", "sizes": f"{size}x{size}", "purpose": purpose}
            for size in (192, 512)
            for purpose in ("any", "maskable")
        ]
        manifest = {
            "id": "/",
            "name": self.name,
            "short_name": self.name,
            "description": self.description,
            "start_url": "/",
            "display": "standalone",
            "background_color": written(LIGHT.page),
            "theme_color": written(LIGHT.page),
            "icons": [{**one, "type": "image/png"} for one in icons],
        }
        return msgspec.json.encode(manifest)

    def _tags(self, site: SiteSettings) -> str:
        colors = accent_variables(read_color(site.color)) if site.color else {}
        for side, color in (("yes", site.yes_color), ("no", site.no_color)):
            colors |= side_variables(side, read_color(color)) if color else {}
        for_page = {
            "name": self.name,
            "headline": site.headline,
            "description": site.description,
            "logo": "/logo.png" if site.logo else "",
            "dark_logo": "/dark-logo.png" if site.dark_logo else "",
            "colors": colors,
            "links": list(site.links.items()),
            "languages": {one.tag: f"/{one.path}" for one in self._languages},
        }
        tags = [
            f'<meta name="site" content="{escape(msgspec.json.encode(for_page).decode())}" />',
            f'<link rel="icon" href="{"/favicon.png" if site.logo else "/icon.svg"}" />',
            '<link rel="apple-touch-icon" href="/apple-touch-icon.png" />',
            f'<link rel="manifest" href="/{MANIFEST}" />',
            *(
                f'<meta name="theme-color" media="(prefers-color-scheme: {scheme})" '
                f'content="{written(theme.page)}" />'
                for scheme, theme in (("light", LIGHT), ("dark", DARK))
            ),
        ]
        return "\n  ".join(tags)


def _pictures(site: SiteSettings) -> dict[str, bytes]:
    if not (site.logo or site.preview):
        return {}
    try:  # Only here, so that an installation of an earlier version needs no new package.
        from quorumbook.cluster.services.web.settings.site.pictures import site_pictures
    except ModuleNotFoundError as error:
        reason = "pictures need more packages: pip install 'quorumbook[web]'"
        raise ConfigError("site", reason) from error
    return site_pictures(site)
