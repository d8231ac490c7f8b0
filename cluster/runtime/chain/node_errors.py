"""What a node's error means for a transaction, such as a revert or too low a price."""

from typing import Any, Final

from web3.exceptions import ContractLogicError, Web3RPCError

from quorumbook.cluster.runtime.chain.rpc_nodes import BadNodeError
from quorumbook.cluster.runtime.chain.vault_chain import RefusedError
from quorumbook.cluster.runtime.output.visible_text import visible
from quorumbook.contracts import reverts
from quorumbook.contracts.json_rpc import Answer
from quorumbook.contracts.providers.answers import is_revert

_TEXT_MAX: Final = 200
"""Longest part of a node's message that is shown."""
_TOO_LARGE: Final = (
    "gas required exceeds",
    "out of gas",
    "block gas limit",
    "gas limit too high",
    "oversized data",
)
"""Messages of several kinds of nodes for a transaction that no block can hold."""
_KNOWN: Final = ("already known", "already imported", "alreadyknown", "already exists")
_NONCE_USED: Final = ("nonce too low", "nonce is too low", "oldnonce")
_TOO_CHEAP: Final = ("underpriced", "less than block base fee", "feetoolow", "fee too low")
_NO_ROOM: Final = ("deadline", "pool is full", "queue is full")


class TooLargeError(BadNodeError):
    """A node reports that the transaction is too large; another node may allow more."""


def is_too_large(error: Web3RPCError) -> bool:
    """Return whether a node refuses a transaction because of its size or its gas."""
    return any(one in _message(error).lower() for one in _TOO_LARGE)


def explain(error: Web3RPCError) -> None:
    """Raise the meaning of an error about the transaction. Errors about the node are ignored."""
    if is_too_large(error):
        raise TooLargeError(
            f"no transaction can be so large, says its node: {_message(error)}"
        ) from error
    if "reverted" in _message(error).lower():
        raise refusal(error) from error


def explain_answer(answer: Any) -> None:  # noqa: ANN401 - web3's type is no more than a dict
    """Do the same for a node's answer, if it is an error."""
    if "error" not in answer:
        return
    fields = answer["error"]
    error = Web3RPCError(str(fields["message"]), rpc_response=answer)
    if is_revert(answer) and not (is_too_large(error) and "data" not in fields):
        raise refusal(error)
    explain(error)


def refusal(error: ContractLogicError | Web3RPCError) -> RefusedError:
    """Return a revert by the vault's name for it, or with another contract's text."""
    data = error.data if isinstance(error, ContractLogicError) else _answer(error).get("data")
    return RefusedError(visible(reverts.reason_told(data, _message(error))))


def _message(error: ContractLogicError | Web3RPCError) -> str:
    said = _answer(error).get("message") if isinstance(error, Web3RPCError) else None
    return visible(str(said or error.message))[:_TEXT_MAX]


def _answer(error: Web3RPCError) -> dict[str, Any]:
    """Return the error object of a node's answer."""
    answer: Any = (error.rpc_response or {}).get("error")
    return answer if isinstance(answer, dict) else {}


def is_accepted(answer: Answer) -> bool:
    """Return whether a node has taken a transaction, now or earlier."""
    return "error" not in answer or _mentions(answer, _KNOWN)


def is_nonce_used(answer: Answer) -> bool:
    """Return whether an error says that a block has a transaction with this nonce."""
    return _mentions(answer, _NONCE_USED)


def is_too_cheap(answer: Answer) -> bool:
    """Return whether an error asks for a higher gas price."""
    return _mentions(answer, _TOO_CHEAP)


def is_outbid_by_pending(answer: Answer) -> bool:
    """Return whether an error says that a pending transaction has this nonce, and its tip."""
    return is_too_cheap(answer) and _mentions(answer, ("replacement",))


def is_crowded_out(answer: Answer) -> bool:
    """Return whether an error says that other transactions were in the way."""
    return _mentions(answer, _NO_ROOM) or is_outbid_by_pending(answer)


def _mentions(answer: Answer, phrases: tuple[str, ...]) -> bool:
    return any(one in answer["error"]["message"].lower() for one in phrases)
