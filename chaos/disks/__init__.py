"""Disks that lose unsynced data, and damage to stored files."""
