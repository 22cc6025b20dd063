"""Make Python's garbage collector run rarely, so that the window does not freeze.

A history of 100,000 events has 800,000 objects. If the garbage collector checked all of them, the
window would not respond for a quarter of a second. The check is not necessary, because these
objects do not form reference cycles.
"""

import gc

_YOUNG = 200_000
"""The number of new objects after which Python starts a garbage collection.

With this number, a garbage collection takes about 50 ms. With Python's default, drawing one frame
of the window would cause two garbage collections.
"""

_OLDER = 250
"""After this number of collections of new objects, the garbage collector also checks older objects.
"""


def relax_gc() -> None:
    """Run the garbage collector rarely. Otherwise it takes a third of a simulation's time."""
    gc.set_threshold(_YOUNG, _OLDER, _OLDER)


def promote_new_objects() -> None:
    """Let all objects count as old without checking them. Use this after imports, whose objects stay anyway."""
    gc.freeze()
    gc.unfreeze()  # This puts them into the oldest generation.


def collect_finished_runs() -> None:
    """Free the runs that a worker no longer needs, if the garbage collector has run since the last call.

    A run that survives a collection of new objects would otherwise stay for hundreds of collections.
    """
    if gc.get_count()[1]:
        gc.collect()
