"""Parts of the benchmark of a crowd. Each has `measure`, and runs alone with `python -m`."""
