"""Replays recorded days on the real engine, with or without a bot."""
