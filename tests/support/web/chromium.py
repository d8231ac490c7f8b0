"""How tests and benchmarks start Chromium."""

from typing import Final

FLAGS: Final = ("--no-sandbox", "--disable-background-networking", "--disable-component-update")
"""It then talks only to the exchange under test."""
