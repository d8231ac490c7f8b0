"""Who may do what: the limits of narrow roles, the votes of operators, and protection."""
