"""A chain node and the key for gas, from a settler's configuration.

web3 loads slowly, so it is imported only when it is needed.
"""

from contextlib import suppress

from quorumbook.config.settler import ChainConfig, SettlerConfig


def answering(chain: ChainConfig) -> str:
    """Return the first node that answers for the right chain; if none does, the first one."""
    from quorumbook.contracts import deploy

    for url in chain.urls:
        with suppress(*deploy.FAILURES), deploy.connect(url) as web3:
            if web3.eth.chain_id == chain.chain_id:
                return url
    return chain.urls[0]


def payer(config: SettlerConfig) -> bytes | None:
    """Return the key that pays a settler's gas."""
    from quorumbook.cluster.settlement.signers.key_signers import private_key

    return private_key(config.sender) if config.sender else None
