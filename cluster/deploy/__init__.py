"""The table of all programs, and what starts, upgrades and deploys them."""
