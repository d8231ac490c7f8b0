"""The parts of `sender.py` that keep no state: transactions, and offers for their gas."""
