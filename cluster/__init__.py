"""The programs around the nodes: command line, web server, settler and history."""
