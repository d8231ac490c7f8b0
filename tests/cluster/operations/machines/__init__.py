"""The files of an exchange on several machines."""
