"""An MCP server with which an AI agent trades through the web API, within its budget."""
