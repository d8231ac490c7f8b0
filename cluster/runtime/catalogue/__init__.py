"""The tables of texts, keys and logins, which several programs use."""
