"""Run as a module, this writes the files that come from the programs' table."""

from pathlib import Path

from quorumbook.cluster.operations.machines.generated import generated_files

if __name__ == "__main__":
    for file, text in generated_files(Path(__file__).resolve().parents[3]).items():
        file.write_text(text)
