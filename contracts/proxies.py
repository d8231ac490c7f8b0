"""The released place of two functions of `quorumbook.config.outgoing.proxies`."""

from quorumbook.config.outgoing.proxies import is_local, proxy_of

__all__ = ["is_local", "proxy_of"]
