"""The APIs of other exchanges, so that their clients work here."""
