"""A stored exchange of the kind `real`, and one of the kind `play`."""
