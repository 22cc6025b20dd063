"""Tests that ``value`` and ``frequent_value`` work like ``attrs.frozen``."""

import copy
import pickle
import subprocess
import sys

import attrs
import pytest

from raftviz.system.immutable import Replaceable, frequent_value, replace, value


@value
class Point:
    x: int
    y: int = 0
    seen: list[int] = attrs.field(factory=list, eq=False, repr=False)


@value
class Spot(Point):
    name: str = attrs.field(default="", kw_only=True)


@value
class Alone:
    it: object


@value
class Nothing:
    pass


@value
class Same:
    log: list[int] = attrs.field(eq=id)


@value(eq=False)
class Thing:
    x: int


@attrs.frozen
class AttrsPoint:
    x: int
    y: int = 0


def test_instances_with_equal_fields_are_equal() -> None:
    assert Point(1, 2) == Point(1, 2)
    assert Point(1, 2) != Point(2, 1)
    assert hash(Point(1, 2)) == hash(Point(1, 2))
    assert Point(1, 2, [3]) == Point(1, 2, [4])
    assert Nothing() == Nothing()
    assert hash(Nothing()) == hash(Nothing())
    assert Alone((1, 2)) == Alone((1, 2)) != Alone((2, 1))


def test_instances_of_different_classes_are_not_equal() -> None:
    assert Point(1, 2) != Spot(1, 2)
    assert Spot(1, 2) != Point(1, 2)
    others: tuple[object, ...] = (1, ())
    assert Alone(1) not in others
    assert Nothing() not in others


def test_a_subclass_also_compares_its_own_fields() -> None:
    assert Spot(1, 2, name="a") == Spot(1, 2, name="a") != Spot(1, 2, name="b")


def test_a_field_can_be_compared_with_a_key_function() -> None:
    log = [1]
    assert Same(log) == Same(log)
    assert Same(log) != Same([1])


def test_without_eq_an_instance_is_equal_only_to_itself() -> None:
    thing = Thing(1)
    assert thing == thing != Thing(1)  # noqa: PLR0124 - the test compares an object with itself
    assert len({thing, Thing(1)}) == 2


def test_the_repr_of_an_instance_is_the_same_as_with_attrs() -> None:
    assert repr(Point(1, 2)) == "Point(x=1, y=2)"
    assert repr(AttrsPoint(1, 2)).replace("AttrsPoint", "Point") == repr(Point(1, 2))
    assert repr(Nothing()) == "Nothing()"
    assert repr(Spot(1, name="a")) == "Spot(x=1, y=0, name='a')"


def test_value_does_not_replace_methods_that_the_class_defines() -> None:
    @value
    class Own:
        x: int

        def __repr__(self) -> str:
            return "mine"

        def __eq__(self, other: object) -> bool:
            return True

        def __hash__(self) -> int:
            return 7

    assert (repr(Own(1)), Own(1) == Own(2), hash(Own(1))) == ("mine", True, 7)


def test_instances_support_evolve_copy_pickle_and_pattern_matching() -> None:
    spot = Spot(1, 2, name="a")
    assert attrs.evolve(spot, x=5) == Spot(5, 2, name="a")
    assert copy.deepcopy(spot) == pickle.loads(pickle.dumps(spot)) == spot
    assert [field.name for field in attrs.fields(Spot)] == ["x", "y", "seen", "name"]
    match spot:
        case Spot(1, y=y):
            assert y == 2
        case _:
            pytest.fail("the pattern did not match")


def test_an_instance_accepts_no_further_attributes() -> None:
    with pytest.raises(AttributeError):
        Point(1).z = 3


@frequent_value
class Note:
    number: int
    text: str = ""
    seen: list[int] = attrs.Factory(list)

    @property
    def twice(self) -> int:
        return 2 * self.number


@frequent_value
class Reply(Note):
    to: int = 0


def test_a_frequent_value_keeps_its_defaults_and_methods() -> None:
    assert (Note(2).text, Note(2).twice, Reply(3).twice) == ("", 4, 6)
    assert Note(1).seen == []
    assert Note(1).seen is not Note(1).seen


def test_attrs_describes_the_fields_of_a_frequent_value() -> None:
    assert [(field.name, field.type) for field in attrs.fields(Reply)] == [
        ("number", int),
        ("text", str),
        ("seen", list[int]),
        ("to", int),
    ]


def test_replace_and_evolve_make_the_same_copy_of_a_frequent_value() -> None:
    reply = Reply(1, "a", [2], 3)
    assert replace(reply, text="b") == attrs.evolve(reply, text="b") == Reply(1, "b", [2], 3)


def test_replace_copies_every_class_that_its_type_accepts() -> None:
    class Undecorated(Replaceable):
        x: int

    assert replace(Undecorated(1), x=2) == Undecorated(2)


@pytest.mark.slow
def test_mypy_refuses_to_replace_a_field_of_another_class(clone, tmp_path) -> None:
    pytest.importorskip("mypy")
    program = """if True:
        from raftviz.system.immutable import replace, value
        @value
        class Point:
            x: int
        replace(Point(1), x=2)"""
    options = ["--config-file=", "--follow-imports=silent", f"--cache-dir={tmp_path}"]

    # In this process, mypy would raise the recursion limit for all later tests.
    command = [sys.executable, "-m", "mypy", *options, "-c", program]
    output = subprocess.run(command, cwd=clone, capture_output=True, text=True, check=False).stdout

    assert "<string>:6:" in output


def test_a_frequent_value_can_be_sent_to_another_process() -> None:
    assert pickle.loads(pickle.dumps(Reply(1, "a", [2], 3))) == Reply(1, "a", [2], 3)


def test_a_method_can_call_the_method_of_its_base_class() -> None:
    @value
    class Loud(Point):
        def __repr__(self) -> str:
            return super().__repr__().upper()

    assert repr(Loud(1)) == "LOUD(X=1, Y=0)"


def test_an_object_that_both_instances_share_is_not_compared() -> None:
    unequal_to_itself = float("nan")
    assert Point(1, unequal_to_itself) == Point(1, unequal_to_itself)
