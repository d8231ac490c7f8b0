"""Anvil as Arbitrum One, with Circle's USDC, the Safe, and providers in front of it."""
