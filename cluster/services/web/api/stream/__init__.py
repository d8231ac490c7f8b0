"""WebSocket streams: the whole state first, then what changes."""
