"""A simple, slow model of the exchange, with which the engine is compared."""
