"""The API's errors. Programs rely on the codes, so never change one."""

from http import HTTPStatus
from typing import Final, NamedTuple

import msgspec

from quorumbook.client import ClientError, RejectedError
from quorumbook.client.errors import ArgumentError
from quorumbook.cluster.runtime.output.error_hints import advised
from quorumbook.cluster.runtime.output.failure import DeploymentError, reason_of
from quorumbook.cluster.services.markets.life.signing import RejectedStepError
from quorumbook.cluster.services.markets.model import ExternalIdError, MarketsFileError


class Meaning(NamedTuple):
    """What goes with a code."""

    status: HTTPStatus
    text: str


CODES: Final = {
    "invalid_request": Meaning(HTTPStatus.BAD_REQUEST, "The body or a parameter is wrong."),
    "unauthorized": Meaning(HTTPStatus.UNAUTHORIZED, "The token is missing or wrong."),
    "forbidden": Meaning(
        HTTPStatus.FORBIDDEN, "The request comes from a web page, or names another host."
    ),
    "not_found": Meaning(HTTPStatus.NOT_FOUND, "There is no such route, event or signature."),
    "external_id_conflict": Meaning(HTTPStatus.CONFLICT, "The ID was listed with other content."),
    "result_conflict": Meaning(
        HTTPStatus.CONFLICT, "Another result is signed, proposed, disputed or paid."
    ),
    "needs_person": Meaning(
        HTTPStatus.CONFLICT, "Somebody has signed this step, so only a person can add to that."
    ),
    "refused": Meaning(
        HTTPStatus.CONFLICT, "The step does not fit the event or the staff's limits."
    ),
    "rejected": Meaning(HTTPStatus.CONFLICT, "The nodes have rejected it. `rejection` says why."),
    "internal": Meaning(HTTPStatus.INTERNAL_SERVER_ERROR, "This is a bug. The log has more."),
    "unavailable": Meaning(
        HTTPStatus.SERVICE_UNAVAILABLE,
        "The nodes or the database have failed. A part may be done, so repeat the request.",
    ),
}


class Error(msgspec.Struct, frozen=True):
    """What went wrong. `message` is for people, and may change."""

    code: str
    message: str
    rejection: str | None = None
    """The name of the nodes' code."""


class Failure(msgspec.Struct, frozen=True):
    """The body of every answer that is no success."""

    error: Error


class ApiError(Exception):
    """A request ends with one of the codes."""

    def __init__(self, code: str, message: str) -> None:
        """Keep the code."""
        assert code in CODES
        super().__init__(message)
        self.code: Final = code


_CODE_OF: Final[tuple[tuple[type[Exception], str], ...]] = (
    (ExternalIdError, "external_id_conflict"),
    (MarketsFileError, "invalid_request"),
    (msgspec.DecodeError, "invalid_request"),
    (ArgumentError, "invalid_request"),
    (DeploymentError, "refused"),
    (ClientError, "unavailable"),
    (OSError, "unavailable"),
)


def explained(error: Exception) -> Error | None:
    """Return what to answer for an exception; None for a bug."""
    if isinstance(error, ApiError):
        return Error(error.code, str(error))
    if isinstance(error, RejectedStepError):
        return Error("rejected", str(error), error.rejections[0].code.name)
    if isinstance(error, RejectedError):
        return Error("rejected", advised(error), error.code.name)
    code = next((code for kind, code in _CODE_OF if isinstance(error, kind)), None)
    return Error(code, reason_of(error)) if code else None
