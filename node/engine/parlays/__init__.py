"""Parlays: bets on several markets at once, against the house."""
