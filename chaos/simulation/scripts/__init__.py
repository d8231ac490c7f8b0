"""Scripted schedules that random faults would take long to find."""
