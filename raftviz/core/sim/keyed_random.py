"""Random numbers that depend on their purpose and time, not on earlier random numbers.

Each random number is computed from a key: the seed, the purpose, the server or link, and the time.
If a user drops a message, all other events keep their keys and their random numbers. So two
branches differ only by the effects of the user's actions.

The key contains the time and not a counter. With a counter, one missing message would change all
later random numbers of the same link.
"""

from collections.abc import Callable

Series = Callable[[int, int], int]
"""A function that returns the random number for a time and a salt."""

_MASK = (1 << 64) - 1

# Odd 64-bit constants. The first three belong to SplitMix64 (Steele, Lea and Flood, 2014). Each of
# the others belongs to one part of a key, such as the source or the target of a message.
_GOLDEN = 0x9E3779B97F4A7C15
_MIX_1 = 0xBF58476D1CE4E5B9
_MIX_2 = 0x94D049BB133111EB
_SOURCE = 0xD6E8FEB86659FD93
_TARGET = 0xA0761D6478BD642F
_TIME = 0xE7037ED1A0B428DB
_SALT = 0x8EBC6AF09C88C6E3


class Purpose:
    """What a random number is used for.

    The purposes are plain integers, because enums are slower.
    """

    LATENCY = 1
    LOSS = 2
    LOSS_PLACE = 3
    DUPLICATE = 4
    REORDER = 5
    ELECTION_TIMEOUT = 6
    DISK = 7
    CLIENT_CHOICE = 8
    WORKLOAD = 9
    FAULTS = 10
    DRIFT = 11
    DAMAGE = 12
    REDRAW = 13


def mix(key: int) -> int:
    """Return 64 pseudo-random bits for an integer, computed as in SplitMix64."""
    key = (key + _GOLDEN) & _MASK
    key = ((key ^ (key >> 30)) * _MIX_1) & _MASK
    key = ((key ^ (key >> 27)) * _MIX_2) & _MASK
    return key ^ (key >> 31)


class KeyedRandom:
    """The random numbers of one simulation, computed from its seed and a key.

    The key consists of the ``purpose``, the ``source`` and ``target`` of a link, and the time. For
    a number that belongs to a server, ``source`` is this server and ``target`` is 0. ``salt``
    distinguishes several numbers with the same key. Each ``reseed`` gives other numbers for all keys.
    """

    __slots__ = ("_seed",)

    def __init__(self, seed: int, reseed: int = 0) -> None:
        self._seed = mix(mix(seed) + reseed * _SALT) if reseed else mix(seed)

    def bits(self, purpose: int, source: int, target: int, time_us: int, salt: int = 0) -> int:
        """Return 64 random bits for this key."""
        key = purpose * _GOLDEN + source * _SOURCE + target * _TARGET + time_us * _TIME
        if salt:
            key += salt * _SALT
        return mix(self._seed ^ key)

    def series(self, low: int, high: int, purpose: int, source: int, target: int) -> Series:
        """Return a function of the time and the salt, which has the same results as ``between``.

        This function is faster, because it does not repeat the work that is equal for all times.
        """
        seed, size = self._seed, high - low + 1
        start = purpose * _GOLDEN + source * _SOURCE + target * _TARGET

        def draw(time_us: int, salt: int) -> int:
            key = start + time_us * _TIME
            if salt:
                key += salt * _SALT
            # These lines repeat the code of ``mix``, because a function call for each message would be slow.
            key = ((seed ^ key) + _GOLDEN) & _MASK
            key = ((key ^ (key >> 30)) * _MIX_1) & _MASK
            key = ((key ^ (key >> 27)) * _MIX_2) & _MASK
            return low + (key ^ (key >> 31)) % size

        return draw

    def between(
        self,
        low: int,
        high: int,
        purpose: int,
        source: int,
        target: int,
        time_us: int,
        salt: int = 0,
    ) -> int:
        """Return a random integer from ``low`` to ``high``, including both."""
        # The modulo operation makes small results slightly more likely. This error is negligible
        # for ranges below 2**32.
        return low + self.bits(purpose, source, target, time_us, salt) % (high - low + 1)

    def happens(
        self,
        probability: float,
        purpose: int,
        source: int,
        target: int,
        time_us: int,
        salt: int = 0,
    ) -> bool:
        """Return True or False at random. True has the given probability."""
        return (self.bits(purpose, source, target, time_us, salt) >> 11) < probability * (1 << 53)
