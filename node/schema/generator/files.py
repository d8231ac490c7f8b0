"""Lists every file that is generated, with its contents."""

from collections.abc import Iterator

from quorumbook.node.schema.generator import constants, decoders, encoders
from quorumbook.node.schema.generator.definitions import ROOT
from quorumbook.node.schema.generator.layouts import Schema


def generated_modules(schema: Schema) -> dict[str, str]:
    """Return the modules that are generated completely, by their paths."""
    outputs = schema.outputs
    return {
        **{one.path: constants.constants_module(schema, one) for one in outputs.constants},
        "node/domain/command_senders.py": constants.command_senders(schema),
        "node/domain/command_sizes.py": constants.command_sizes(schema),
        "node/domain/command_types.py": constants.command_types(schema),
        outputs.encoders.path: encoders.encoders_module(schema, outputs.encoders),
        **{one.path: decoders.decoders_module(schema, one) for one in outputs.decoders},
        "client/formats/voted_commands.py": constants.voted_commands(schema),
        "client/event_types/events.py": decoders.events_module(schema),
        **{
            f"client/formats/{kind}.py": decoders.formats_module(schema, kind)
            for kind in ("events", "messages", "records")
        },
    }


def generated_files(schema: Schema) -> Iterator[tuple[str, str]]:
    """Yield the path and the contents of each file, including those that are partly generated."""
    yield from generated_modules(schema).items()
    package = "quorumbook/__init__.py"
    yield package, decoders.with_exported_events(schema, (ROOT / package).read_text())
    # This imports the generated modules, so the caller must have written them before.
    from quorumbook.node.schema.generator.manual import rewritten  # noqa: PLC0415

    page = "docs/protocol.md"
    yield page, rewritten(schema, (ROOT / page).read_text())
