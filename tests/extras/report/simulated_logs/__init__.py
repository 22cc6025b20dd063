"""Check the report on logs against runs of the simulator, for which the truth is known.

``random_run`` simulates a cluster. ``truth`` notes what happens, and ``etcd_log`` or ``hashicorp_log`` writes
the lines that these programs would write. ``damage`` turns the lines into files as people bring them, and
``oracle`` compares the report with the truth. Only ``campaign`` imports the code of the report.
"""
