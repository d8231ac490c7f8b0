"""Checks an exchange for `doctor`, and shows its figures in `top` and in dashboards."""
