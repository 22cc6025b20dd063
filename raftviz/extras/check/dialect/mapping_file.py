"""The TOML file in which raftviz shows what it has learned, and in which the user corrects it."""

import json
import re
from collections.abc import Collection, Mapping
from difflib import get_close_matches
from typing import Any

import attrs

from raftviz.core.scenario.toml_text import read_toml
from raftviz.extras.check.dialect.dialect import (
    MEANINGS,
    Dialect,
    Field,
    Meaning,
    MessageFormat,
    MessagePart,
)
from raftviz.extras.check.program import ProgramError, Trouble
from raftviz.system.input_errors import ScriptError

_NULL = "null"
"""TOML has no null, so this text stands for it."""

_HEADER = """\
# What the fields in your messages mean. Fix any mistakes. raftviz relearns anything you delete.
# A numeric field can have extra settings: { means = "prev_index", offset = 1, nothing = 0 }.
# Your first index or first server ID is 1 + offset. "nothing" is the value for an empty log.
# raftviz copies the value of a "constant" from one of your messages.
"""

_DETAILS: dict[str, tuple[type, ...]] = {
    "means": (str,),
    "offset": (int,),
    "nothing": (int, str),
    "yes": (bool, int, str),
    "no": (bool, int, str),
    "of": (str,),
}
_KEYS: dict[str, tuple[type, ...]] = {
    "type": (str,),
    "heartbeat_type": (str,),
    "when": (dict,),
    "fields": (dict,),
}
_TYPE_NAMES = {str: "a string", int: "an integer", bool: "true or false", dict: "a table"}


@attrs.frozen
class StatedPart:
    """What a mapping says about a part. ``fields`` has the arguments of ``Field`` by the path."""

    type: str = ""
    heartbeat_type: str = ""
    when: Mapping[str, Any] = attrs.Factory(dict)
    fields: Mapping[str, Mapping[str, Any]] = attrs.Factory(dict)
    places: Mapping[str, str] = attrs.Factory(dict)

    @property
    def layout(self) -> MessageFormat:
        """The layout that consists of these statements only."""
        fields = {path: Field(**stated) for path, stated in self.fields.items()}
        return MessageFormat(self.type, fields, self.when, self.heartbeat_type)

    def place_of(self, path: str) -> str:
        """Return where the mapping describes a field, as the beginning of a sentence."""
        return self.places[path]


def mapping_text(dialect: Dialect) -> str:
    """Return a dialect as TOML."""
    lines = [_HEADER]
    for part, layout in dialect.layouts.items():
        if layout.type:
            lines += [f"[{part}]", f"type = {_toml(layout.type)}"]
        if layout.heartbeat_type:
            lines.append(f"heartbeat_type = {_toml(layout.heartbeat_type)}")
        if layout.when:
            lines.append(f"when = {_toml(layout.when)}")
        lines += [f"[{part}.fields]", f"# {', '.join(_choices(part))}"]
        lines += [
            f"{_key(path)} = {_toml(_details(field))}" for path, field in layout.fields.items()
        ]
        lines.append("")
    return "\n".join(lines)


def _choices(part: MessagePart) -> list[str]:
    return [meaning for meaning in MEANINGS[part] if meaning is not Meaning.UNKNOWN]


def _details(field: Field) -> Any:
    usual = attrs.asdict(Field(field.means, field.offset)) | {"offset": 0}
    details = {
        key: field_value
        for key, field_value in attrs.asdict(field).items()
        if repr(field_value) != repr(usual[key])
    }
    return {"means": field.means, **details} if details else field.means


def _key(key: str) -> str:
    return key if re.fullmatch(r"[A-Za-z0-9_-]+", key) else _toml(key)


def _toml(value: Any) -> str:
    if isinstance(value, Mapping):
        return f"{{ {', '.join(f'{_key(key)} = {_toml(field_value)}' for key, field_value in value.items())} }}"
    return json.dumps(_NULL if value is None else value, ensure_ascii=False)


def read_mapping(text: str) -> dict[MessagePart, StatedPart]:
    """Return what a mapping states. Raises ProgramError with the line of the first mistake."""
    try:
        tables = read_toml(text)
    except ScriptError as error:
        place = (
            f"Mapping file, line {error.line}, column {error.column}"
            if error.line
            else "Mapping file"
        )
        sentence = f"{place}: {error.message.removesuffix('.')}."
        raise ProgramError(Trouble.NOT_UNDERSTOOD, sentence) from None
    reader = _MappingReader(text)
    reader.check(tables, dict.fromkeys(MessagePart, (dict,)), ())
    return {
        MessagePart(name): reader.part(MessagePart(name), table) for name, table in tables.items()
    }


class _MappingReader:
    def __init__(self, text: str) -> None:
        self._lines = [line.split("#")[0] for line in text.split("\n")]

    def part(self, part: MessagePart, table: Mapping[str, Any]) -> StatedPart:
        self.check(table, {"fields": (dict,)} if part is MessagePart.ENTRY else _KEYS, (part,))
        stated = table.get("fields", {})
        fields = {
            path: self._field(part, path, stated_field) for path, stated_field in stated.items()
        }
        return StatedPart(
            table.get("type", ""),
            table.get("heartbeat_type", ""),
            {
                path: None if field_value == _NULL else field_value
                for path, field_value in table.get("when", {}).items()
            },
            fields,
            {path: self._place((part, path)) for path in fields},
        )

    def _field(self, part: MessagePart, path: str, stated: Any) -> dict[str, Any]:
        keys = (part, path)
        details = stated if isinstance(stated, dict) else {"means": stated}
        if "means" not in details:
            raise self._error(
                keys, f'{path} is missing "means". If the path contains dots, put it in quotes'
            )
        self.check(details, _DETAILS, keys)
        if details["means"] not in MEANINGS[part]:
            raise self._unknown(keys, "meaning", details["means"], _choices(part))
        if isinstance(details.get("nothing"), str) and details["nothing"] != _NULL:
            raise self._error(keys, f'"nothing" must be an integer or "{_NULL}"')
        details = {
            key: None if field_value == _NULL and key != "of" else field_value
            for key, field_value in details.items()
        }
        return details | {"means": Meaning(details["means"])}

    def check(
        self, table: Mapping[str, Any], types: Mapping[Any, tuple[type, ...]], keys: tuple[str, ...]
    ) -> None:
        for key, value in table.items():
            if key not in types:
                raise self._unknown((*keys, key), "key", key, types)
            if type(value) not in types[key]:
                expected = " or ".join(_TYPE_NAMES[kind] for kind in types[key])
                raise self._error((*keys, key), f'"{key}" must be {expected}')

    def _unknown(
        self, keys: tuple[str, ...], kind: str, word: str, known: Collection[str]
    ) -> ProgramError:
        close = get_close_matches(word, known, 1)
        advice = f'Did you mean "{close[0]}"?' if close else f"Use one of: {', '.join(known)}"
        return self._error(keys, f'unknown {kind} "{word}". {advice}')

    def _error(self, keys: tuple[str, ...], text: str) -> ProgramError:
        end = "" if text.endswith("?") else "."
        return ProgramError(Trouble.NOT_UNDERSTOOD, f"{self._place(keys)}: {text}{end}")

    def _place(self, keys: tuple[str, ...]) -> str:
        """Search for one key after the other, because tomllib reports no positions."""
        found = None
        for key in keys:
            pattern = re.compile(rf"""(^|[\s\[{{,.])["']?{re.escape(key)}["']?\s*[=.\]]""")
            later = range(found or 0, len(self._lines))
            found = next((at for at in later if pattern.search(self._lines[at])), found)
        return "Mapping file" if found is None else f"Mapping file, line {found + 1}"
