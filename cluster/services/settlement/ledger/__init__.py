"""The vault's balances, computed again from its inbox and batches."""
