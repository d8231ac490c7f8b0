"""What all long-running programs share: logs, metrics, health, and the way to the cluster."""
