"""The operator's side of changing a cluster's members."""
