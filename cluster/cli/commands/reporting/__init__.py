"""How commands report results and failures: as text or JSON, with an exit code."""
