"""Run the Raft lab of MIT's course 6.5840 with the driver in the ``go`` folder."""

from raftviz.extras.check.go_lab.lab_program import built_lab, seeded
from raftviz.extras.check.go_lab.layout import source_files

__all__ = ["built_lab", "seeded", "source_files"]
