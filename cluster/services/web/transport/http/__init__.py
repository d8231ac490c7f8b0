"""HTTP requests: connections, limits, and functions that answer them."""
