"""`quorumbook join` on a server that runs already: it takes part in a change."""
