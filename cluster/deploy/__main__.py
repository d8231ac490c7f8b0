"""`python -m quorumbook.cluster.deploy`: writes the project's files that come from the table."""

from pathlib import Path

from quorumbook.cluster.deploy.generated import generated_files

if __name__ == "__main__":
    for file, text in generated_files(Path(__file__).resolve().parents[2]).items():
        file.write_text(text)
