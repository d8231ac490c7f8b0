"""Prometheus, Alertmanager, and faults that raise alerts."""
