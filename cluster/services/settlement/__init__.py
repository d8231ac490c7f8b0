"""Settlement: the process beside a node that watches the vault, signs batches and sends them."""

from quorumbook import contracts as contracts  # before web3, which it makes faster to import
