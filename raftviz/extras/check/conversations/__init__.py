"""Random conversations between the tested server and a simulated cluster with faults.

They run only if raftviz has found no fault. A lab that needs much processor time gets fewer of them.
"""
