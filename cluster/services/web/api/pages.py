"""The files of the trading page."""

import re
import secrets
from collections.abc import Mapping
from contextlib import suppress
from mimetypes import guess_type
from pathlib import Path
from typing import Final

from starlette.exceptions import HTTPException
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.api.link_previews import preview_tags
from quorumbook.cluster.services.web.api.services import Services
from quorumbook.cluster.services.web.settings.site.appearance import Appearance
from quorumbook.cluster.services.web.transport.http.headers import combine
from quorumbook.cluster.services.web.transport.http.page_headers import PAGE_HEADERS, POLICY
from quorumbook.cluster.services.web.transport.http.problems import Problem
from quorumbook.cluster.services.web.transport.http.shared_answers import Content

EMBED_POLICY: Final = POLICY.replace("frame-ancestors 'none'; ", "")
"""Only embed.html may be framed. It has no login and no action that a click could trigger."""
OVERLAY_POLICY: Final = EMBED_POLICY.replace("style-src 'self'", "style-src 'self' 'unsafe-inline'")
"""OBS adds a streamer's custom CSS as an inline style."""
_FOR_EVER: Final = {**PAGE_HEADERS, "Cache-Control": "max-age=31536000, immutable"}
_BRIEFLY: Final = {**PAGE_HEADERS, "Cache-Control": "public, max-age=0, s-maxage=5"}
_WAY_OUT: Final = {**_BRIEFLY, "Content-Security-Policy": "frame-ancestors 'none'"}
"""The rest of its policy is in the file, because it must hold on other hosts too."""
_EMBEDDED: Final = {**_BRIEFLY, "Content-Security-Policy": EMBED_POLICY}
_OVERLAID: Final = {**_BRIEFLY, "Content-Security-Policy": OVERLAY_POLICY}
_NEVER: Final = {**PAGE_HEADERS, "Cache-Control": "no-store"}
PAGE_NAMES: Final = (
    *("events", "sports", "search", "parlay", "leaderboard", "portfolio", "agents"),
    *("account", "login", "operator", "moderate", "members"),
)
"""The proxy's configuration in docs/operate/site.md lists them too."""
_PAGES: Final = re.compile(
    rf"(index\.html|(events|series|moderate|members)/[^/]+|{'|'.join(PAGE_NAMES)})?/?"
)
"""The paths that page/src/main.ts shows something for."""
_EMBEDS: Final = re.compile(r"(embed|overlay)/(events|series)/[^/]+")
_TITLE: Final = b"<title>Quorumbook</title>"
_ICON: Final = b'<link rel="icon" href="/icon.svg" />'
_MISSING: Final = b"The trading page is not built here. The API is described at /docs.\n"
_BUSY: Final = (
    b'<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">'
    b"<title>Too many visitors</title><h1>Too many visitors</h1>"
    b"<p>This page tries again in a few seconds. Your money and orders are safe."
)


class Pages:
    """Serves a folder from memory; the page's own paths get `index.html`."""

    def __init__(self, folder: Path, services: Services) -> None:
        """Read all files: there are few, and they do not change while the server runs."""
        self._services = services
        self._appearance = Appearance(services.settings.site)
        self._tags, self._headers = self._appearance.tags, _BRIEFLY
        if port := services.settings.demo_port:  # Only the browser talks to the demo.
            demo = f"http://127.0.0.1:{port}"
            self._tags += f'<meta name="demo" content="{demo}" />'
            policy = POLICY.replace("connect-src 'self'", f"connect-src 'self' {demo}")
            self._headers = {**_BRIEFLY, "Content-Security-Policy": policy}
        built = {
            str(file.relative_to(folder)): file.read_bytes()
            for file in folder.rglob("*")
            if file.is_file()
            and file.parent != folder / "desk"  # Only `quorumbook desk` serves it.
        }
        if "embed.html" in built:
            built["embed.html"] = built["embed.html"].replace(_ICON, self._appearance.tags.encode())
        self._files: Mapping[str, Content] = {
            path: Content(plain) for path, plain in (built | self._appearance.files).items()
        }

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        path = scope["path_params"]["path"]
        if path.startswith("v1/"):
            raise HTTPException(404)
        hop = scope["client"][0] if scope["client"] else ""
        query = scope["query_string"].decode("latin-1")
        answer = await self._answer(path, query, combine(scope["headers"]), hop)
        await answer(scope, receive, send)

    async def _answer(
        self, path: str, query: str, asked: Mapping[bytes, bytes], hop: str
    ) -> Response:
        services, content = self._services, self._files.get(path)
        if content is not None and path != "index.html":
            # Names below assets/ change with their content.
            headers = _FOR_EVER if path.startswith("assets/") else _BRIEFLY
            headers = _WAY_OUT if path == "way-out.html" else headers
            kind = guess_type(path)[0] or "application/octet-stream"
            return file_response(content, kind, headers, asked)
        if _EMBEDS.fullmatch(path) and (embed := self._files.get("embed.html")):
            # It is the same for every event, so it shows nothing of a closed exchange.
            headers = _OVERLAID if path.startswith("overlay/") else _EMBEDDED
            return file_response(embed, "text/html", headers, asked)
        index = self._files.get("index.html")
        if index is None:
            return Response(_MISSING, 404, _NEVER, "text/plain")
        if "." in path.rpartition("/")[2] and not _PAGES.fullmatch(path):
            # During an upgrade, the next web process may have the file.
            return Response(b"There is no such file.\n", 404, _NEVER, "text/plain")
        if not await self._is_logged_in(asked):  # A trader may need the page to cancel.
            try:
                visitor = services.share_of(asked, hop)
                await services.read_queue.turn_of_visitor(visitor.name)
            except Problem as problem:
                return _come_again(problem)
        tags = await preview_tags(services, path, self._appearance, query)
        page = index.plain.replace(_ICON, self._tags.encode())
        page = page.replace(_TITLE, tags.encode())
        if _PAGES.fullmatch(path):
            return file_response(Content(page), "text/html", self._headers, asked)
        # The page tells people that the path is wrong, and the status tells programs.
        return Response(page, 404, _NEVER, "text/html")

    async def _is_logged_in(self, asked: Mapping[bytes, bytes]) -> bool:
        """Check only while reads wait: the page must load without cluster and database."""
        if self._services.read_queue.waiting:
            with suppress(ClientError):
                return bool((await self._services.logins.of_cookie(asked)).access)
        return False


def file_response(
    content: Content, kind: str, headers: Mapping[str, str], asked: Mapping[bytes, bytes]
) -> Response:
    """Return a file for a request with the headers `asked`: compressed, or as not modified."""
    extra: list[tuple[bytes, bytes]] = []
    status, body = content.for_request(asked, extra)
    response = Response(body, status, headers, kind)
    response.raw_headers += extra
    return response


def _come_again(problem: Problem) -> Response:
    """Return a page that loads again by itself, and not in all browsers at the same moment."""
    least = problem.retry_after_ms // 1_000
    seconds = str(least + secrets.randbelow(3 * least + 1))
    return Response(_BUSY, 503, {**_NEVER, "Retry-After": seconds, "Refresh": seconds}, "text/html")
