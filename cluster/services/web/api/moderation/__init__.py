"""The operations of moderators. They only store requests, which the granter executes."""
