"""Real clusters: processes that run the Raft algorithm with sockets, clocks and disks.

To learn how a real server works, read ``server`` first. It passes inputs to the algorithm in
``raftviz.raft``, and does what the algorithm returns: send messages, set a timer, and write to the disk.
``server_process`` connects this server to the network. ``cluster`` starts and stops the server processes, and
``client`` sends commands to them.

Each server also writes its inputs to a file. For equal inputs, the algorithm always returns equal
results. So ``replay`` can compute the complete history of the cluster from these files.

Clients and servers send data only to servers of their cluster, even if another program takes the port
of a stopped server. A server that receives invalid data closes the connection, and ``status`` counts
this. The cluster confirms a value only after a majority has written it to the disk. Servers raise their
limit of open files as far as the system permits, and refuse clients beyond it.
"""
