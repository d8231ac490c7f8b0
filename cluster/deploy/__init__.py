"""What the autostart of an installed exchange calls. Its script has this path."""
