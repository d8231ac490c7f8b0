"""Routes to operations: one for each path, with all its methods."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from http import HTTPStatus

from starlette.convertors import IntegerConvertor, register_url_convertor
from starlette.exceptions import HTTPException
from starlette.routing import BaseRoute, Match, Route, compile_path
from starlette.types import Receive, Scope, Send

from quorumbook.cluster.services.web.api.serving.endpoint import Endpoint
from quorumbook.cluster.services.web.api.serving.operations import Operation


class _Number(IntegerConvertor):
    """A number in a path. Python refuses to convert thousands of digits."""

    regex = "[0-9]{1,100}"


register_url_convertor("number", _Number())


def routes_of(endpoints: Iterable[Endpoint]) -> list[Route]:
    """Return the routes to operations, in their order: the first that fits gets a request."""
    by_path: dict[str, dict[str, Endpoint]] = {}
    for one in endpoints:
        by_path.setdefault(one.operation.path, {})[one.operation.method] = one
    return [Route(route_path(path), ByMethod(methods)) for path, methods in by_path.items()]


def route_path(path: str) -> str:
    """Return an operation's path as Starlette takes it."""
    return path.replace(":int}", ":number}")


class Requests:
    """Recognises the requests for some operations by their first line, before they are routed."""

    def __init__(self, operations: Iterable[Operation]) -> None:
        """Prepare the patterns of their paths."""
        self._patterns: dict[bytes, list[re.Pattern[str]]] = {}
        for operation in operations:
            pattern, _, _ = compile_path(route_path(operation.path))
            self._patterns.setdefault(operation.method.encode(), []).append(pattern)

    def includes(self, method: bytes, target: bytes) -> bool:
        """Return whether a request is for one of the operations."""
        path = target.partition(b"?")[0].decode("latin-1")
        return any(pattern.match(path) for pattern in self._patterns.get(method, ()))


class ByMethod:
    """The operations of one path."""

    def __init__(self, endpoints: dict[str, Endpoint]) -> None:
        """Serve these methods."""
        self.operations = [one.operation for one in endpoints.values()]
        self._endpoints = dict(endpoints)
        get = endpoints.get("GET")
        if get is not None:  # uvicorn leaves the body out.
            self._endpoints["HEAD"] = type(get)(replace(get.operation, method="HEAD"), get.services)
        self._allowed = ", ".join(endpoints)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        endpoint = self._endpoints.get(scope["method"])
        if endpoint is None:
            raise HTTPException(HTTPStatus.METHOD_NOT_ALLOWED, headers={"Allow": self._allowed})
        await endpoint(scope, receive, send)


class FixedPaths(BaseRoute):
    """Routes to paths without parameters, found at once.

    Starlette tries one route after the other: with a hundred of them, the last one costs 0.1 ms.
    """

    def __init__(self, routes: Iterable[Route]) -> None:
        """Serve these paths."""
        self._routes = {one.path: one for one in routes}

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        """Return whether one of the routes fits."""
        route = self._routes.get(scope["path"])
        return (Match.NONE, {}) if route is None else route.matches(scope)

    async def handle(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request."""
        await self._routes[scope["path"]].handle(scope, receive, send)


def fixed_first(routes: Sequence[Route]) -> list[BaseRoute]:
    """Return the same routes, those without parameters as one."""
    others = [one for one in routes if one.param_convertors]
    return [FixedPaths(one for one in routes if not one.param_convertors), *others]
