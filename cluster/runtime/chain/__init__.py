"""Access to the chain for all services: RPC nodes, the vault, its events and transactions."""

from quorumbook import contracts as contracts  # before web3, which it makes faster to import
