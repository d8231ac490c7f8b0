"""MCP clients for the tests of the agents' server."""
