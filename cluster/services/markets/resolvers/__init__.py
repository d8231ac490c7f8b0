"""Resolvers: programs that read the sources of markets, and attest or dispute their results."""
