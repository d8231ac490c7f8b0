"""The two programs that every release has at this path, because other releases call them."""
