"""A founder's own name, texts, colours and pictures on the trading page."""
