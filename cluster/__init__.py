"""The programs around the nodes: command line, web server, settler and history."""

if __name__ == "cluster":  # Imported from a checkout by its old name.
    from quorumbook._old_names import answer_to

    answer_to(__name__)
