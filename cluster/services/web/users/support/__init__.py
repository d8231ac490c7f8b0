"""What support and finance ask, for the operator's page and the command line. It only reads."""
