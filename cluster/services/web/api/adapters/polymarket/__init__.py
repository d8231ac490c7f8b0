"""The API of Polymarket, for programs that were written for it.

Its paths, fields and signatures are Polymarket's; the orders meet those of all others in the same
books.
"""
