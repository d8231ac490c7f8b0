"""Who may open or grow a position: accepted terms, countries, and a list of blocked addresses."""
