"""Invalid scenarios, with the positions and messages of their errors."""

from collections.abc import Callable
from functools import partial

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.tokens import MAX_LINE
from raftviz.system.input_errors import ScriptError

FIVE = "raft 1\ncluster 5\n"

WRONG = [
    # The first line
    ("", 1, 1),
    ("# nothing\n\n", 2, 1),
    ("cluster 5", 1, 1),
    ("raft", 1, 1),
    ("raft 3\ncluster 5", 1, 6),
    ("raft 2\ncaption Hello\ncluster 5", 2, 1),
    ("raft 2\ncluster 5\nat 5ms caption Hello", 3, 1),
    ("raft 2\ncluster 5\ncaption Hello\nnote Mine", 4, 1),
    ("raft one", 1, 6),
    ("raft 1 2", 1, 8),
    ("raft 1", 1, 1),
    ("raft 1\ncrash S1", 2, 1),
    ("raft 1\ncluster 5\ncluster 3", 3, 1),
    # The cluster
    ("raft 1\ncluster", 2, 8),
    ("raft 1\ncluster 0", 2, 9),
    ("raft 1\ncluster 1000", 2, 9),
    ("raft 1\ncluster -3", 2, 9),
    ("raft 1\ncluster 5 sead=3", 2, 11),
    ("raft 1\ncluster 5 seed", 2, 11),
    ("raft 1\ncluster 5 seed=x", 2, 11),
    ("raft 1\ncluster 5 seed=1 seed=2", 2, 18),
    ("raft 1\ncluster 5 latency=15..10ms", 2, 11),
    ("raft 1\ncluster 5 latency=1..2..3ms", 2, 11),
    ("raft 1\ncluster 5 latency=10", 2, 11),
    ("raft 1\ncluster 5 latency=-10ms", 2, 11),
    ("raft 1\ncluster 5 latency=99999s", 2, 11),
    ("raft 1\ncluster 5 election_timeout=0", 2, 11),
    ("raft 1\ncluster 5 heartbeat=0ms", 2, 11),
    ("raft 1\ncluster 5 loss=101%", 2, 11),
    ("raft 1\ncluster 5 loss=-1", 2, 11),
    ("raft 1\ncluster 5 loss=nan", 2, 11),
    ("raft 1\ncluster 5 loss=1", 2, 11),
    ("raft 1\ncluster 5 requests=10us", 2, 11),
    ("raft 1\ncluster 5 no_op=maybe", 2, 11),
    ("raft 1\ncluster 5 members=6", 2, 1),
    ("raft 1\ncluster 5 members=0", 2, 11),
    ("raft 1\ncluster 5 reads=slow", 2, 11),
    # Initial state of servers
    (f"{FIVE}server", 3, 7),
    (f"{FIVE}server S6", 3, 8),
    (f"{FIVE}server leader", 3, 1),
    (f"{FIVE}server S1 turm=3", 3, 11),
    (f"{FIVE}server S1 term=x", 3, 11),
    (f"{FIVE}server S1 log=1:x = 1", 3, 19),
    (f"{FIVE}server S1 vote=S9", 3, 11),
    (f"{FIVE}server S1 vote=leader", 3, 11),
    (f"{FIVE}server S1 term=3 log=1,4", 3, 1),
    (f"{FIVE}server S1 term=3 log=2,1", 3, 18),
    (f"{FIVE}server S1 term=2\nserver S1 term=3", 4, 11),
    (f"{FIVE}server S1 term=2 log=2\nserver S1 log=1", 4, 11),
    (f"{FIVE}server S1 log=1,zwei", 3, 11),
    (f"{FIVE}run 1s\nserver S1", 4, 1),
    # Actions
    (f"{FIVE}crsh S1", 3, 1),
    (f"{FIVE}dance", 3, 1),
    (f'{FIVE}"crash" S1', 3, 1),
    (f"{FIVE}crash", 3, 6),
    (f"{FIVE}crash S1 S2", 3, 10),
    (f"{FIVE}crash S0", 3, 7),
    (f"{FIVE}crash S6", 3, 7),
    (f"{FIVE}crash S9999999", 3, 7),
    (f"{FIVE}crash leder", 3, 7),
    (f"{FIVE}crash the", 3, 10),
    (f'{FIVE}crash "the old king"', 3, 1),
    (f'{FIVE}crash S1 as "leader"', 3, 13),
    (f'{FIVE}heal as "x"', 3, 1),
    (f"{FIVE}crash S1 as king", 3, 13),
    (f'{FIVE}crash S1 as ""', 3, 13),
    (f"{FIVE}request", 3, 8),
    (f"{FIVE}request x=1 from S1", 3, 18),
    (f"{FIVE}request x=1 from C1000000", 3, 18),
    (f"{FIVE}request {'x' * 201}", 3, 9),
    (f"{FIVE}partition", 3, 10),
    (f"{FIVE}partition | S1", 3, 11),
    (f"{FIVE}partition S1 |", 3, 15),
    (f"{FIVE}partition S1 | S1", 3, 16),
    (f"{FIVE}partition S1 | S2 -> S3", 3, 19),
    (f"{FIVE}partition S1 -> S2 | S3", 3, 20),
    (f"{FIVE}cut S1 S2", 3, 8),
    (f"{FIVE}cut S1 ->", 3, 10),
    (f"{FIVE}drop Vote S1 -> S2", 3, 6),
    (f"{FIVE}drop RequestVotes S1 -> S2", 3, 6),
    (f"{FIVE}drop RequestVote S1 <-> S2", 3, 21),
    (f"{FIVE}drop ClientResponse S1 -> C0", 3, 27),
    (f"{FIVE}delay RequestVote S1 -> S2", 3, 27),
    (f"{FIVE}delay RequestVote S1 -> S2 by 5", 3, 31),
    (f"{FIVE}loss 10ms", 3, 6),
    (f"{FIVE}loss 200%", 3, 6),
    (f"{FIVE}loss 1 on S1 <-> S2", 3, 6),
    (f"{FIVE}loss 5% on S1", 3, 14),
    (f"{FIVE}latency 5..ms", 3, 9),
    (f"{FIVE}requests 100ms", 3, 10),
    (f"{FIVE}requests every 1us", 3, 16),
    (f"{FIVE}members", 3, 8),
    (f"{FIVE}members S1 S6", 3, 12),
    (f"{FIVE}transfer", 3, 9),
    (f"{FIVE}option", 3, 7),
    (f"{FIVE}option pre_votes on", 3, 8),
    (f"{FIVE}option pre_vote", 3, 16),
    (f"{FIVE}option pre_vote yes", 3, 17),
    (f"{FIVE}option sessions", 3, 16),
    (f"{FIVE}option sessions 0", 3, 17),
    # Statements
    (f"{FIVE}run", 3, 4),
    (f"{FIVE}run 5", 3, 5),
    (f"{FIVE}step 0", 3, 6),
    (f"{FIVE}step {'9' * 30}", 3, 6),
    (f"{FIVE}at 2s\nat 1s crash S1", 4, 4),
    (f"{FIVE}at noon crash S1", 3, 4),
    (f"{FIVE}until", 3, 6),
    (f"{FIVE}until leader within", 3, 20),
    (f"{FIVE}until ledaer", 3, 7),
    (f"{FIVE}expect S1.turm == 2", 3, 8),
    (f"{FIVE}bookmark here", 3, 10),
    (f'{FIVE}bookmark "a"\nbookmark "a"', 4, 10),
    (f'{FIVE}run 1s\nbranch "b"', 4, 11),
    (f'{FIVE}bookmark "here"\nbranch "b" from "her"', 4, 17),
    (f"{FIVE}at 1s after", 3, 12),
    (f"{FIVE}at 1s after x crash S1", 3, 13),
    (f"{FIVE}at 2000000h", 3, 4),
    (f"{FIVE}at 99999999s", 3, 4),
    # Branches and bookmarks
    (f'{FIVE}branch "a"\nbranch "a" from "a" at 0', 4, 8),
    (f'{FIVE}branch "b" from "mian" at 0', 3, 17),
    (f'{FIVE}branch "b" from "b" at 0', 3, 17),
    (f'{FIVE}branch "b" from "main" at', 3, 26),
    (f'{FIVE}at 2s\nbranch "b" from "main" at 1s\nat 500ms', 5, 4),
    (f'{FIVE}bookmark "{"x" * 61}"', 3, 10),
    (f'{FIVE}bookmark "a\u202eb"', 3, 10),
    (f"{FIVE}note hello", 3, 1),
    (f"{FIVE}  note hello", 3, 3),
    (f"{FIVE}colour 3", 3, 1),
    (f'{FIVE}bookmark "a"\ncolour 3', 4, 1),
    (f'{FIVE}branch "a"\ncolour red', 4, 8),
    # Saved sessions
    (f'{FIVE}look "main"', 3, 12),
    (f'{FIVE}look "main" at 0\nlook "main" at 0', 4, 1),
    (f'{FIVE}look "mian" at 0\nend', 3, 1),
    (f'{FIVE}look "main" at 0\nrun 1s', 4, 7),
    (f'{FIVE}look "main" at 0 left', 3, 22),
    (f'{FIVE}look "main" at 0 left "main"', 3, 23),
    (f'{FIVE}look "main" at 0 right of', 3, 26),
    (f'{FIVE}look "main" at 0 right of main', 3, 27),
    (f'{FIVE}look "main" at 0 left of "main"', 3, 26),
    (f'{FIVE}look "main" at 0 beside "main"', 3, 18),
    (f'{FIVE}look "main" at 0 left of "b"\nend', 3, 1),
    (f"{FIVE}end\ncrash S1", 4, 1),
    (f"{FIVE}end of it", 3, 5),
    (f'{FIVE}branch "a"\nend\nnote x', 5, 1),
    (f"{FIVE}trace 0 events {'0' * 16}", 3, 7),
    (f"{FIVE}trace 9 {'0' * 16}", 3, 9),
    (f"{FIVE}trace 9 events {'0' * 15}g", 3, 16),
    # Text
    (f'{FIVE}crash "S1', 3, 7),
    (f"{FIVE}{'x' * (MAX_LINE + 1)}", 3, MAX_LINE),
]


def messages() -> str:
    """Return the last line of each invalid scenario, with its error message."""
    found = []
    for text, _, _ in WRONG:
        *_, last = ["", *text.splitlines()]
        error = _refusal(partial(parse_scenario, text))
        found.append(f"{last[:80]}\n    {error}\n")
    return "".join(found)


def _refusal(read: Callable[[], object]) -> ScriptError | None:
    try:
        read()
    except ScriptError as error:
        return error
    return None
