"""Loses machines of the reference exchange, and brings them back as the manual says."""

import shutil
from collections.abc import Callable
from contextlib import closing
from dataclasses import replace

from quorumbook.cluster.operations.launch import operator_folder
from quorumbook.cluster.operations.launch.approving import approve
from quorumbook.cluster.operations.launch.invitations import invitations_in
from quorumbook.cluster.operations.launch.joining import join
from quorumbook.cluster.operations.launch.leading import launch
from quorumbook.cluster.operations.launch.people import Operator, Person
from quorumbook.cluster.operations.launch.proposing import operators_secrets
from quorumbook.cluster.operations.launch.restored_data import confirmed_point, open_backups
from quorumbook.cluster.operations.launch.settings import replicas_of
from quorumbook.cluster.operations.public_file.exchange_file import FILE
from quorumbook.cluster.services.backups.files import StoreError
from quorumbook.config.sealed_files import read_unsealed
from tests.support.reference.exchange import ReferenceExchange
from tests.support.reference.public_file import SERVER

Loss = Callable[[ReferenceExchange], object]


def lose_and_restore(exchange: ReferenceExchange) -> None:
    """Keep only the chain, the bucket and the safes. All earlier commands survive."""
    lose_all_and_resume(exchange)
    exchange.await_ready()


def _drop_database(exchange: ReferenceExchange) -> None:
    exchange.postgresql.sql("postgres", "DROP DATABASE quorumbook WITH (FORCE)")


def lose_all_and_resume(exchange: ReferenceExchange, lose_database: Loss = _drop_database) -> None:
    """Do the same without waiting for the programs, such as a recorder that waits for a dump."""
    _await_backup_of_all(exchange)
    for machine in exchange.machines.values():
        machine.lose_power()
    for folder in (*exchange.operators, *(one.root for one in exchange.machines.values())):
        shutil.rmtree(folder)
    lose_database(exchange)
    _restore(exchange)
    for data in exchange.operators:
        file = data / "history/address"
        address = exchange.postgresql.moved(read_unsealed(file).decode())
        operator_folder.write_secret(data, file, address.encode())
    exchange.command("pause", "none")


def lose_server(exchange: ReferenceExchange, lose_database: Loss = _drop_database) -> None:
    """Lose the machine with the database, the recorder and the web process. The nodes go on."""
    _await_backup_of_all(exchange)
    exchange.machines[SERVER].lose_power()
    shutil.rmtree(exchange.machines[SERVER].root)
    lose_database(exchange)


def replace_server(exchange: ReferenceExchange) -> None:
    """Return when the new machine's programs are started. Its history is not loaded yet."""
    first, *others = exchange.file.operators
    person = replace(exchange.person(SERVER), safe=max(exchange.folder.glob(f"{SERVER}-*.safe")))
    leading = launch(exchange.data / FILE, exchange.as_operator(first), replace=SERVER, anew=True)
    with closing(leading):
        next(leading)
        invited = invitations_in(exchange.data)
        exchange.follow(
            leading,
            join(invited[SERVER], exchange.new_machine(SERVER), person),
            *(approve(invited[name], exchange.as_operator(name)) for name in others),
        )


def _await_backup_of_all(exchange: ReferenceExchange) -> None:
    index = exchange.read(lambda client: client.queries.status(linearizable=True)).log_index
    data, agreement = exchange.data, exchange.agreement
    key = operators_secrets(data, is_first=False).backup_key
    store, person = open_backups(agreement.proposal.store, key, {}), exchange.person(data.name)

    def confirmed() -> int:
        try:
            return confirmed_point(store, replicas_of(agreement), data, person).log_index
        except StoreError, FileNotFoundError:  # The first backup is not complete yet.
            return 0

    exchange.wait(lambda: "the backups" * (confirmed() < index))


def _restore(exchange: ReferenceExchange) -> None:
    def person(name: str) -> Person:
        return replace(exchange.person(name), safe=max(exchange.folder.glob(f"{name}-*.safe")))

    def operator(name: str) -> Operator:
        return replace(exchange.as_operator(name), person=person(name))

    first, *others = exchange.file.operators
    with closing(launch(exchange.folder / FILE, operator(first))) as leading:
        next(leading)
        invited, hosts = invitations_in(exchange.data), exchange.file.hosts.all
        exchange.follow(
            leading,
            *(join(invited[one], exchange.new_machine(one), person(one)) for one in hosts),
            *(approve(invited[name], operator(name)) for name in others),
            until="a confirmed backup",
        )
