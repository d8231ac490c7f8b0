"""Write everything that is generated from the schema: `python -m schema`."""

import os
import sys

from schema.generator.definitions import ROOT, SchemaError
from schema.generator.files import generated_files
from schema.generator.layouts import load


def main() -> None:
    """Write the files that differ, and print their names."""
    # The manual's tables import the core, whose compiled form is older than the new sources.
    os.environ["QUORUMBOOK_PURE"] = "1"
    try:
        for name, text in generated_files(load()):
            path = ROOT / name
            if not path.exists() or path.read_text() != text:
                path.write_text(text)
                sys.stdout.write(f"wrote {name}\n")
    except SchemaError as error:
        sys.exit(f"schema: {error}")


if __name__ == "__main__":
    main()
