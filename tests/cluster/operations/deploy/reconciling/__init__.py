"""A model of `apply` for an exchange from `up`."""
