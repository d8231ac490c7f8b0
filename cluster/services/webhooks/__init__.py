"""Sends what happens at the exchange to the operator's own systems, as Standard Webhooks."""
