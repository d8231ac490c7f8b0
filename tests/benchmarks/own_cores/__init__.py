"""A model of nodes with a core each, a few milliseconds apart, on a machine with two cores."""
