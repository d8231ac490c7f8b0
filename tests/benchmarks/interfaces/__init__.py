"""Every interface that users call, with a small and a large input, nearby and far away."""
