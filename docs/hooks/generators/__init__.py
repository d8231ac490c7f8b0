"""One module for each reference. A generator yields the blocks of its page, in Markdown."""
