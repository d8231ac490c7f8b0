"""Serves the Python client, so that a user can install it without a copy of the project."""

import asyncio
from typing import Final

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from quorumbook.cluster.runtime.client_package.wheel import make_wheel, wheel_name
from quorumbook.cluster.services.web.transport.fairness.metering import shared_task

FOLDER: Final = "/v1/client/"
_HEADERS: Final = {"X-Content-Type-Options": "nosniff", "Cache-Control": "public, max-age=300"}


def client_path(version: str) -> str:
    """Return the path of the wheel."""
    return FOLDER + wheel_name(version)


def client_route(version: str) -> Route:
    """Return the route to the wheel, which is made once, when somebody first asks for it."""
    making: asyncio.Task[bytes] | None = None

    async def answer(request: Request) -> Response:
        nonlocal making
        if request.path_params["name"] != wheel_name(version):
            raise HTTPException(410, f"this exchange serves its client at {client_path(version)}")
        if making is None or (making.done() and making.exception()):
            making = shared_task(asyncio.to_thread(make_wheel, version))
        return Response(await asyncio.shield(making), 200, _HEADERS, "application/zip")

    return Route(FOLDER + "{name}", answer)
