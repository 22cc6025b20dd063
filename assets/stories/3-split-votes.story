raft 1
title "Random timeouts and split votes"
cluster 5 seed=1 machine=seats latency=15ms disk=0ms

about "The leader S1 crashes just as Ann books a seat. Each follower has chosen a random timeout from the range."
about "Followers that time out together vote for themselves, and may leave no majority for any candidate."
omits "Each message takes exactly 15 ms here, and all clocks run equally fast. In a real cluster, small differences also separate the candidates."

slider election_timeout 150ms 150..155ms 150..160ms 150..175ms 150..200ms 150..250ms 150..300ms 150..450ms 150..600ms 150..900ms "election timeout"
show 100..2100ms
measure leader split_votes
timers
seeds 30
prepare 150ms
prepare 150..175ms
prepare 150..300ms

timeout S1
at 100ms crash S1
request book Ann to S2 from C1
