"""Backups of the whole exchange: in a folder or in S3, and restored to a point in time."""
