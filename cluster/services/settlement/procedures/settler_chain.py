"""A chain node and the key for gas, from a settler's configuration.

web3 loads slowly, so it is imported only when it is needed.
"""

from contextlib import suppress

from quorumbook.config.chain_providers import ADVISED
from quorumbook.config.settler import ChainConfig, SettlerConfig


def answering(chain: ChainConfig) -> str:
    """Return a settler's providers as one list, which begins with one on the right chain."""
    from quorumbook.contracts import deploy

    for url in chain.urls if len(chain.urls) < ADVISED else ():  # Two outvote a wrong one.
        with suppress(*deploy.FAILURES), deploy.connect(url) as web3:
            if web3.eth.chain_id == chain.chain_id:
                return " ".join(dict.fromkeys([url, *chain.urls]))
    return " ".join(chain.urls)


def payer(config: SettlerConfig) -> bytes | None:
    """Return the key that pays a settler's gas."""
    from quorumbook.cluster.services.settlement.signers.key_signers import private_key

    return private_key(config.sender) if config.sender else None
