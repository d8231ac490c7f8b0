"""The demonstration and the benchmark: recorded or generated order flow, sent to a cluster."""
