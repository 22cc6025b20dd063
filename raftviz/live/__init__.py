"""Real clusters: processes that run the Raft algorithm with sockets, clocks and disks.

This program starts three server processes, and stores a value in them::

    folder = create_or_open(Path("my-cluster"), live_settings(3))
    with LiveCluster(folder, Path("events")), BlockingClient(folder) as client:
        client.put("city", "Berlin")  # the command "city=Berlin"
        client.get("city")  # returns "Berlin"

Folder
    The files of a cluster: its settings in ``cluster.json``, and databases such as ``S1/raft.sqlite``.
Token
    A secret in the folder. In the *greeting* that begins a connection, both ends prove that they know it.
Frame
    One unit of data on a connection, such as a message: its length, its kind and its content.
Link
    One direction between two servers, such as from S1 to S2. It numbers its messages, and a user can cut it.
Round
    A server handles all waiting inputs, writes once to its disk, and sends the messages that waited for it.
Recorded event
    An input that a server has written to a file. The first *part* (file) of S2 is ``000002-2-000000.events``.
Replay
    For equal inputs, the algorithm returns equal results. So a ``LiveWorld`` computes the complete history
    of the cluster from the recorded events. The *present* is the end of this history.
Session
    A ``LiveSession`` is this history, opened in the window. In ``client``, the word has Raft's meaning:
    the address and the serial numbers by which the cluster recognizes a repeated command (§8).

Read in this order:

1. ``server`` passes inputs to the algorithm in ``raftviz.raft``, and does what the algorithm returns.
2. ``server_process`` connects this server to the network (``connections``) and the disk (``database``).
3. ``cluster`` starts and stops the processes. ``client`` sends commands, and ``admin`` changes the members.
4. For the window: ``event_file``, ``replay`` and ``session``, which passes the user's actions to
   ``background_cluster``.

Clients and servers send data only to servers of their cluster, even if another program takes the port
of a stopped server. A server that receives invalid data closes the connection, and ``status`` counts
this. The cluster confirms a value only after a majority has written it to the disk. Servers raise their
limit of open files as far as the system permits, and refuse clients beyond it.
"""
