"""Liquidity rewards and referrals: what is earned, and that it is paid once."""
