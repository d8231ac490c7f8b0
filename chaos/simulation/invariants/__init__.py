"""The invariants of a simulated cluster; `registry` lists them."""
