"""Expand wildcards and ``~`` in the words of a command that are file names.

The terminals of Windows leave this to each program. click would expand all words, also the value in
``put key "READ*"``.
"""

from collections.abc import Iterator, Sequence

import click

from raftviz.core.scenario.typed_text import keyword
from raftviz.system.platforms.terminal import expand_file_name

FILE_OR_NAME = click.types.StringParamType()
"""The type of a word that names a file, or a scenario or lesson that comes with raftviz."""


def with_files_expanded(command: click.Command, words: Sequence[str]) -> Iterator[str]:
    """Yield the words that follow the name of a command, with each file name expanded."""
    if isinstance(command, click.Group):
        chosen = command.get_command(click.Context(command), keyword(words[0])) if words else None
        yield from words[:1]
        yield from with_files_expanded(chosen, words[1:]) if chosen else words[1:]
        return
    options = {
        name: option
        for option in command.params
        if isinstance(option, click.Option) and not option.is_flag
        for name in option.opts
    }
    arguments = [parameter for parameter in command.params if isinstance(parameter, click.Argument)]
    are_files = all(map(_is_file, arguments))
    rest, has_options = iter(words), True
    for word in rest:
        if not (has_options and word.startswith("-")):
            yield from expand_file_name(word) if are_files else [word]
            continue
        has_options = word != "--"
        name, equals, attached = word.partition("=")
        option = options.get(f"--{keyword(name[2:])}")
        value = attached if equals or option is None else next(rest, None)
        if option is None or value is None:
            yield word
            continue
        values = expand_file_name(value) if _is_file(option) else [value]
        if option.multiple:
            yield from (word for value in values for word in (name, value))
        else:
            yield from (name, *values)


def _is_file(parameter: click.Parameter) -> bool:
    return isinstance(parameter.type, click.Path) or parameter.type is FILE_OR_NAME
