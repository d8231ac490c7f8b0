"""Secret files are written atomically, and only their owner can read them."""

import threading
from collections.abc import Callable
from pathlib import Path

import pytest

from quorumbook.chaos.disks.ext4_disk import Ext4Disk, missing_for_ext4_disk
from quorumbook.chaos.disks.workplace import workplace
from quorumbook.cluster.runtime.local import secret_files


def test_only_one_concurrent_creator_of_a_secret_file_succeeds(tmp_path: Path) -> None:
    file, made, refused = tmp_path / "a.key", list[int](), list[str]()
    ready = threading.Barrier(8)

    def create(number: int) -> None:
        ready.wait()
        try:
            secret_files.create(file, b"%d" % number)
        except FileExistsError as error:
            refused.append(error.filename)
        else:
            made.append(number)

    threads = [threading.Thread(target=create, args=(number,)) for number in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert [file.read_bytes()] == [b"%d" % number for number in made]
    assert refused == 7 * [str(file)]
    assert file.stat().st_mode & 0o777 == 0o600
    assert list(tmp_path.iterdir()) == [file]


def test_missing_folder_error_names_the_requested_file(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError, match=r"none/a\.key'$"):
        secret_files.create(tmp_path / "none" / "a.key", b"")


@pytest.mark.integration
@pytest.mark.skipif(
    bool(missing_for_ext4_disk()), reason=f"no disk to cut: {missing_for_ext4_disk()}"
)
@pytest.mark.parametrize("write", [secret_files.create, secret_files.replace])
def test_secret_file_survives_a_power_loss(write: Callable[[Path, bytes], None]) -> None:
    with (
        workplace() as folder,
        Ext4Disk(folder / "disk", folder / "image", image_bytes=64 << 20) as disk,
    ):
        for number in range(6):
            place = disk.path / f"folder-{number}"
            secret_files.make_folder(place)
            write(place / "a.key", b"%064d" % number)
            disk.lose_power()
            disk.restore_power()
            assert (place / "a.key").read_bytes() == b"%064d" % number


def test_secret_file_is_created_on_a_file_system_without_hard_links(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Keys may be created on USB sticks."""

    def refuse(*_names: object, **_options: object) -> None:
        raise PermissionError(1, "Operation not permitted")

    monkeypatch.setattr("os.link", refuse)
    secret_files.create(tmp_path / "a.key", b"first")

    with pytest.raises(FileExistsError):
        secret_files.create(tmp_path / "a.key", b"second")
    assert [file.read_bytes() for file in tmp_path.iterdir()] == [b"first"]
