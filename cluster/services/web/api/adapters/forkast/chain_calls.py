"""What Forkast's client asks a node of the chain before it trades, as far as it matters here.

It wants to know whether exchange contracts may take a wallet's tokens. Here the vault has the money
already, so that every owner of an account may trade.
"""

from typing import Any, Final

import msgspec

from quorumbook.client import ClientError
from quorumbook.cluster.services.web.api.adapters.forkast.orders import order_domain
from quorumbook.cluster.services.web.api.serving.operations import Access, Call, Operations, Weight
from quorumbook.cluster.services.web.transport.http.problems import Problem, problem_of
from quorumbook.contracts.addresses import checksummed
from quorumbook.node.wallet.keccak import keccak

operations: Final = Operations("Forkast: chain")
_ALLOWANCE: Final = keccak(b"allowance(address,address)")[:4].hex()
_IS_APPROVED: Final = keccak(b"isApprovedForAll(address,address)")[:4].hex()
_DECIMALS: Final = keccak(b"decimals()")[:4].hex()
_USDC_DECIMALS: Final = 6
_ALL: Final = (1 << 256) - 1
_METHOD_UNKNOWN: Final = -32601
_REFUSED: Final = 3


class RpcRequest(msgspec.Struct):
    """A request as in JSON-RPC 2.0."""

    method: str
    id: int | str | None = None
    params: list[Any] = msgspec.field(default_factory=list)


class RpcError(Exception):
    """An answer that is no result."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code


@operations.post("/forkast/rpc", Access.PUBLIC, Weight.READ, skips_queue=True)
async def answer(call: Call, body: RpcRequest) -> dict[str, Any]:
    """Answer a question about the chain."""
    said: dict[str, Any] = {"jsonrpc": "2.0", "id": body.id}
    try:
        return {**said, "result": await _result(call, body)}
    except RpcError as error:
        return {**said, "error": {"code": error.code, "message": str(error)}}
    except (Problem, ClientError) as error:
        problem = problem_of(error) if isinstance(error, ClientError) else error
        return {**said, "error": {"code": _REFUSED, "message": problem.message}}


async def _result(call: Call, body: RpcRequest) -> str:
    domain = await order_domain(call.services)
    if body.method == "eth_chainId":
        return hex(domain.chain_id)
    if body.method == "web3_clientVersion":
        return "quorumbook"
    asked = body.params[0] if body.params else None
    data = str(asked.get("data") or asked.get("input")) if isinstance(asked, dict) else ""
    function, words = data[2:10], data[10:]
    if body.method != "eth_call" or function not in {_ALLOWANCE, _IS_APPROVED, _DECIMALS}:
        raise RpcError(
            _METHOD_UNKNOWN, "this exchange answers only what its users' programs need to trade"
        )
    if function == _DECIMALS:
        return _word(_USDC_DECIMALS)
    try:
        owner, spender = (bytes.fromhex(words[at : at + 40]) for at in (24, 88))
    except ValueError as error:
        raise RpcError(_REFUSED, "the call holds no two addresses") from error
    if spender != domain.contract:
        raise RpcError(
            _REFUSED,
            f"set CTF_EXCHANGE to this exchange's contract: {checksummed(domain.contract)}",
        )
    if not await call.services.owners.account_of(owner):
        raise RpcError(
            _REFUSED, f"{checksummed(owner)} owns no account here: its first deposit opens one"
        )
    return _word(_ALL if function == _ALLOWANCE else 1)


def _word(number: int) -> str:
    return f"0x{number:064x}"
