"""The base classes of `Queries`, by subject."""
