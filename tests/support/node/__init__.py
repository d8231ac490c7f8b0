"""Single nodes, raw clients and data directories."""
