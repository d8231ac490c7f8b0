"""The benchmark of a whole exchange with a crowd. `__main__` describes it."""
