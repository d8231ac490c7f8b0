"""How all our programs send HTTP requests: one policy for proxies, time limits and retries.

`messages`, `proxies`, `retries` and `certificates` have the policy and need no other package.
`blocking` and `asynchronous` send requests by it. A library with an HTTP client of its own gets its
settings from the policy.
"""
