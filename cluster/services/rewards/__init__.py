"""The payer: calculates liquidity rewards and referrals from the history, and pays them."""
