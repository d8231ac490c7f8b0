"""What only the leader of a change does, before and after the steps that `leading` takes."""
