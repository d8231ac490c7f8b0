"""Logins of wallets, and API keys."""
