"""What the owner has allowed the server: real money, and each order after a question."""

from mcp.server.mcpserver import AcceptedElicitation, Context, ElicitationResult
from mcp.server.mcpserver.exceptions import ToolError
from pydantic import BaseModel, Field

from quorumbook.client.agent.exchange import Exchange
from quorumbook.client.agent.market_answers import in_words
from quorumbook.client.web.requests import Json


class Consent(BaseModel):
    """The owner's answer."""

    place: bool = Field(title="Place this order")


async def check_may_order(exchange: Exchange, *, with_subaccount: bool = False) -> Json:
    """Return the caller's budget. Raises ToolError or ApiError unless it may place orders."""
    budget = await exchange.budget(with_subaccount=with_subaccount)
    if not exchange.allows_real_money and await exchange.has_real_money():
        raise ToolError(
            "This exchange has real money, and orders are switched off. "
            "Only your owner can allow them, by starting this server with --real-money."
        )
    return budget


async def question(
    exchange: Exchange, context: Context, action: str, market: int, outcome: str = ""
) -> str:
    """Return what to ask the owner. Raises ToolError if the MCP client cannot ask."""
    declared = context.client_capabilities
    ways = declared.elicitation if declared else None
    # A client that names no way can show forms.
    if ways is None or (ways.form is None and ways.url is not None):
        raise ToolError(
            "Your owner wants to confirm each order, but this MCP client cannot ask. "
            "Tell your owner to use another client, or to start this server without --confirm."
        )
    if not market:
        return f"The agent wants to {action}."
    shown = in_words(await exchange.client.market(market), outcome)
    return f"The agent wants to {action}. The market is {shown}."


def check_consent(consent: ElicitationResult[Consent]) -> None:
    """Raise ToolError unless the owner has said yes."""
    if consent.action == "cancel":
        raise ToolError(
            "Your owner has closed the question without an answer, and this call has placed "
            "nothing. Ask your owner before you try again."
        )
    if not (isinstance(consent, AcceptedElicitation) and consent.data.place):
        raise ToolError("Your owner has declined this order. Do not offer it again.")
