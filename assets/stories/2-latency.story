raft 1
title "Latency against the election timeout"
cluster 3 seed=14 machine=seats disk=0ms client_timeout=500ms

about "Ann wants a seat, but the servers need a leader first. S1 starts an election."
about "Its request must travel to a voter, and the vote must travel back, before its election timer expires."
omits "All messages take equally long here, none is lost, and disks need no time. Real delays vary, so real timeouts need a wide margin."

slider latency 10..160ms by 10ms "latency, one way"
slider election_timeout 150..200ms 225..300ms 300..400ms 450..600ms "election timeout"
show 0..2s
measure leader round_trip timeouts
timers
seeds 20
prepare 40ms 150..200ms
prepare 80ms 150..200ms
prepare 110ms 150..200ms
prepare 110ms 300..400ms

timeout S1
request book Ann to S1 from C1
