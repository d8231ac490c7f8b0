"""The error of a request to the web API."""

from typing import Any

from quorumbook.client.errors import ClientError

Json = dict[str, Any]


class ApiError(ClientError):
    """A request did not succeed. `status` is `rejected`, `refused` or `unknown`, as in the API."""

    def __init__(self, status: str, code: str, message: str, answer: Json | None = None) -> None:
        super().__init__(message)
        self.status = status
        self.code = code
        self.wait_seconds: float = (answer or {}).get("retry_after_ms", 0) / 1_000
        self.is_from_engine = bool((answer or {}).get("log_index"))
        self.idempotency_key = ""
        """Of a write. With it, the same request runs at most once."""


def error_of(answer: Json) -> ApiError | None:
    """Return the error that an answer describes."""
    if not ("code" in answer and "status" in answer and "message" in answer):
        return None
    where = f"{answer['field']}: " if answer.get("field") else ""
    return ApiError(answer["status"], answer["code"], where + answer["message"], answer)


def copy_of(error: ApiError) -> ApiError:
    """Return the same error for another call, which adds its own idempotency key."""
    copy = type(error)(error.status, error.code, str(error))
    copy.wait_seconds = error.wait_seconds
    return copy


def closed_error() -> ApiError:
    """Return the error of a request that is not sent any more."""
    return ApiError("rejected", "client_closed", "the client is closed")
