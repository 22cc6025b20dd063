raft 1
title "One slow disk"
cluster 3 seed=1 machine=seats latency=20ms disk=0ms pipeline=8 client_timeout=2s heartbeat=1s election_timeout=2s..3s

about "Three passengers book a seat. A ticket needs the entry on two of the three disks."
about "The leader S1 writes each entry to its own disk before it sends the entry to the followers."
omits "A write takes equally long for any number of entries here. Some real leaders send an entry while they write it, which hides their slow disk."

slider disk 0..100ms by 10ms for S3 "disk of the follower S3"
slider disk 0..100ms by 10ms for S1 "disk of the leader S1"
show 500..950ms
measure wait tickets

timeout S1
at 500ms request book Ann to S1 from C1
at 610ms request book Bob to S1 from C2
at 720ms request book Cy to S1 from C3
