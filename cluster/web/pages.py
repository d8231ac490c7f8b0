"""The files of the trading page."""

import re
from collections.abc import Mapping
from mimetypes import guess_type
from pathlib import Path
from typing import Final

from starlette.exceptions import HTTPException
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from quorumbook.cluster.web.link_previews import preview_tags
from quorumbook.cluster.web.services import Services

POLICY: Final = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
    "connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; "
    "frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types lit-html"
)
_HEADERS: Final = {
    "Content-Security-Policy": POLICY,
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "no-referrer",
}
_PAGES: Final = re.compile(
    r"(index\.html|events(/[^/]+)?|series/[^/]+|leaderboard|agents|portfolio|operator)?/?"
)
"""The paths that page/src/main.ts shows something for."""
_TITLE: Final = b"<title>Quorumbook</title>"
_MISSING: Final = b"The trading page is not built here. The API is described at /docs.\n"


class Pages:
    """Serves a folder from memory; the page's own paths get `index.html`."""

    def __init__(self, folder: Path, services: Services) -> None:
        """Read all files: there are few, and they do not change while the server runs."""
        self._services = services
        self._files: Mapping[str, bytes] = {
            str(file.relative_to(folder)): file.read_bytes()
            for file in folder.rglob("*")
            if file.is_file()
        }

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        path = scope["path_params"]["path"]
        if path.startswith("v1/"):
            raise HTTPException(404)
        answer = await self._answer(path)
        await answer(scope, receive, send)

    async def _answer(self, path: str) -> Response:
        content = self._files.get(path)
        if content is not None and path != "index.html":
            # Names below assets/ change with their content.
            cache = "max-age=31536000, immutable" if path.startswith("assets/") else "no-cache"
            kind = guess_type(path)[0] or "application/octet-stream"
            return Response(content, media_type=kind, headers={**_HEADERS, "Cache-Control": cache})
        index = self._files.get("index.html")
        if index is None:
            return Response(_MISSING, 404, media_type="text/plain")
        if "." in path.rpartition("/")[2] and path != "index.html":
            return Response(b"There is no such file.\n", 404, media_type="text/plain")
        # For any other path the page tells people that it is wrong, and the status tells programs.
        status = 200 if _PAGES.fullmatch(path) else 404
        index = index.replace(_TITLE, (await preview_tags(self._services, path)).encode())
        return Response(index, status, {**_HEADERS, "Cache-Control": "no-cache"}, "text/html")
