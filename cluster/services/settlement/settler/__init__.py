"""The settler: the process beside a node that reports the chain, and signs and submits batches."""
