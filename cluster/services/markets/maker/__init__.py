"""The market maker: a ladder of orders in each market that has `liquidity`."""
