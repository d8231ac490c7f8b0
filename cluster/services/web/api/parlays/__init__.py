"""Parlays in the web API: the house's offer, bids and sales, and an account's lists."""
