"""What only runs that change members have: their operator, and their probes."""
