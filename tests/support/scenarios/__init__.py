"""The parser and runner of scenario transcripts."""
