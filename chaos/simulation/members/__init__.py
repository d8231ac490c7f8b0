"""The member lists of a simulated cluster, and the operator who changes them."""
