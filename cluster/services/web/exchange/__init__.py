"""What a web process knows of the exchange: its state, history, chain and texts."""
