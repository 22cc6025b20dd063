"""The situations of each topic, as moves on the whiteboard. ``situation.py`` explains their notation.

The recipes of a topic look different to the deciding server, and each rule of ``wrong_rules.py`` fails in at
least a fifth of them.
"""

from raftviz.core.sim.decisions import decision as d
from raftviz.teaching.rounds.situation import Recipe

_B_ASKS = "elect b with d; reach b -> me?"
_A_SENDS = "write a; copy a -> c; copy a -> me?"
_B_IS_LONGER = "lead d; write d; copy d -> b"
_B_HAS_WON = "lead a; elect b with c d"
_A_WINS = "elect a with b c"
_A_GUESSES_LOW = f"{_A_WINS} from the start; copy a -> me up to +0"
_ONE_OLD = f"lead me; write me; reboot me; {_A_WINS}"
_TWO_OLD = f"lead me; write me; write me; reboot me; {_A_WINS}"
_A_IS_DEPOSED = "lead a; elect b with me d; write b; copy b -> me d"
_B_IS_NEWER = "reboot me; elect a with b d; write a; copy a -> b d"
_B_IS_OLDER = "reboot b; elect a with me c; write a; copy a -> me c; elect b"
_FIGURE_8 = "elect b with me a d; write b; crash b; elect me with a c; copy me -> a c up to +0"
_OLD_ENTRY = f"lead me; write me; {_FIGURE_8}"
_OLD_ENTRIES = f"lead me; write me; write me; {_FIGURE_8}"
_ALL_APPLY = "copy a -> me b c d; copy a -> me b c d"
_P_IS_SERVED = "begin me; p asks me; copy me -> a b c d"
_I_LOSE_RESULT = "p asks me; copy me -> a c but lose result"
_A_LOSES_RESULT = f"p asks a; copy a -> me c but lose result; {_ALL_APPLY}"
_MAJORITY_RESPONDS = "copy me -> c; copy me -> a?"
_A_TELLS_COMMIT = "copy a -> me c; copy a -> me?"
_B_SERVES_Q = "elect b with a d; q asks b; copy b -> a d"
_I_TAKE_OVER = f"begin a; p asks a; {_ALL_APPLY}; q asks a; copy a -> me c; elect me with a c"
_A_SENDS_SNAPSHOT = "compact a; copy a -> me?"
_A_COMPACTS = f"write a; copy a -> b c; {_A_SENDS_SNAPSHOT}"
_A_RETURNS = "write a; copy a -> b c; compact a; reboot a; elect a with b c"
_MINE_ARE_NEWER = "lead b; write b; elect me with a b c d; write me; write me; reboot me"
_A_COMPACTS_OLD_ENTRY = (
    "elect b with a c d; write b; copy b -> c d; copy b -> a up to +1; compact a; copy b -> a"
)
_MY_RESPONSE_IS_LATE = f"copy a -> me but hold response; copy a -> b c up to +1; {_A_SENDS_SNAPSHOT}; release; copy a -> c"
_A_HAS_SNAPSHOT = "lead me; write me; copy me -> a c; copy me -> a; compact a"
_A_TAKES_OVER = (
    "write me; copy me -> a c; reboot me; elect a with b d from the start; copy a -> me?"
)
_I_SHRINK = "lead me; members me -> me a b"
_A_HAS_THREE = "begin a; write a; copy a -> me b c d; members a -> a b c; copy a -> me b c d"
_I_JOIN = "copy a -> me b c d up to +4; copy a -> me d"
_A_GROWS = f"{_A_HAS_THREE}; members a -> me a b c d; {_I_JOIN}"
_A_REPLACES = f"{_A_HAS_THREE}; members a -> me c d; {_I_JOIN}"
_I_REPLACE = "begin me; write me; copy me -> a b c d; members me -> me a b; copy me -> a b c d; members me -> b c d; copy me -> a b c d up to +4"
_B_HAS_SHRUNK = "lead b; members b -> me b c; copy b -> me a c d up to +1"
_I_CONTINUE = f"{_B_HAS_SHRUNK}; copy b -> me up to +1; elect me with a b c d; write me"

RECIPES = {
    "terms": (
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead a; elect b; {_B_ASKS}", servers=3),
        Recipe(d.ACCEPT, d.LOGS_MATCH, f"lead b; {_A_WINS}; {_A_SENDS}"),
        Recipe(d.ACCEPT, d.LOGS_MATCH, f"lead b; elect me; elect a; elect a; {_A_WINS}; {_A_SENDS}"),
        Recipe(d.ACCEPT, d.LOGS_MATCH, f"lead b; elect me; {_A_WINS}; {_A_SENDS}", servers=3),
        Recipe(d.LEAD, d.ENOUGH_VOTES, "lead b; elect me; elect me with c; reach me -> a?"),
        Recipe(d.VOTE, d.STALE_CANDIDATE, f"lead d; elect a with me c; elect me; elect me; {_B_ASKS}"),
        Recipe(d.ACCEPT, d.STALE_LEADER, f"{_A_IS_DEPOSED}; {_A_SENDS}", servers=3),
        Recipe(d.ACCEPT, d.STALE_LEADER, f"{_A_IS_DEPOSED}; write a; {_A_SENDS}"),
        Recipe(d.LEAD, d.STALE_VOTE, "lead a; elect me with a?; elect me with c; elect b; elect b with a d"),
        Recipe(d.LEAD, d.STALE_VOTE, "lead a; elect me with a?; elect me; elect me with c; elect b; elect b; elect b with a d", servers=3),
    ),
    "one-vote": (
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead a; {_B_ASKS}", servers=3),
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead a; elect me; elect b; {_B_ASKS}"),
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead a; write a; copy a -> me b; elect c with me; {_B_ASKS}"),
        Recipe(d.VOTE, d.SAME_CANDIDATE, "lead a; elect b with d; reach b -> me but lose response; reach b -> me?", servers=3),
        Recipe(d.VOTE, d.SAME_CANDIDATE, f"{_B_IS_LONGER}; elect b with d; reach b -> me but lose response; reach b -> me?"),
        Recipe(d.VOTE, d.ALREADY_VOTED, f"lead me; elect a with me c; {_B_ASKS}", servers=3),
        Recipe(d.VOTE, d.ALREADY_VOTED, f"{_B_IS_LONGER}; elect a with me c; {_B_ASKS}"),
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead a; write a; copy a -> b; elect me; elect b; {_B_ASKS}", servers=3),
        Recipe(d.VOTE, d.ALREADY_VOTED, f"{_B_IS_LONGER}; elect me with a c; {_B_ASKS}"),
        Recipe(d.VOTE, d.ALREADY_VOTED, f"lead d; elect me with a c; reboot me; {_B_ASKS}"),
    ),
    "majority": (
        Recipe(d.LEAD, d.ENOUGH_VOTES, "lead b; elect me with c; reach me -> a?"),
        Recipe(d.LEAD, d.ENOUGH_VOTES, "lead a; elect b; elect me with b c; reach me -> a?", servers=3, keeps_size=True),
        Recipe(d.LEAD, d.ENOUGH_VOTES, "lead a; elect b with d; elect me with b c d; reach me -> a?"),
        Recipe(d.LEAD, d.ENOUGH_VOTES, "lead b; write b; copy b -> me; elect me with c; reach me -> a?", servers=3, keeps_size=True),
        Recipe(d.LEAD, d.TOO_FEW_VOTES, "lead a; elect b; elect me with a?", servers=4, keeps_size=True),
        Recipe(d.LEAD, d.TOO_FEW_VOTES, f"{_B_HAS_WON}; elect me with a?; repeat"),
        Recipe(d.LEAD, d.TOO_FEW_VOTES, f"{_B_HAS_WON}; elect me with c d; reach me -> a?; repeat"),
        Recipe(d.LEAD, d.TOO_FEW_VOTES, "lead a; elect b; elect me with b; reach me -> a?", servers=4, keeps_size=True),
        Recipe(d.LEAD, d.TOO_FEW_VOTES, "lead a; elect b with a d; elect me with c d; reach me -> a?", servers=3, keeps_size=True),
        Recipe(d.LEAD, d.ENOUGH_VOTES, "lead a; elect b; elect me with b c; reach me -> a?", servers=4, keeps_size=True),
    ),
    "step-down": (
        Recipe(d.STEP_DOWN, d.HIGHER_TERM, "lead me; write me; elect a with me?; reach a -> b c", servers=3),
        Recipe(d.STEP_DOWN, d.HIGHER_TERM, "lead me; write me; elect a; elect a with me?; reach a -> b c"),
        Recipe(d.STEP_DOWN, d.HIGHER_TERM, f"lead me; {_A_WINS}; copy a -> me?"),
        Recipe(d.STEP_DOWN, d.HIGHER_TERM, f"lead me; {_A_WINS}; copy me -> b?", servers=3),
        Recipe(d.STEP_DOWN, d.HIGHER_TERM, f"lead me; elect a; {_A_WINS}; write me; copy me -> b?"),
        Recipe(d.STEP_DOWN, d.NO_HIGHER_TERM, "lead a; elect me with a c; elect b with me?", servers=3),
        Recipe(d.STEP_DOWN, d.NO_HIGHER_TERM, f"{_B_IS_LONGER}; elect me with a c; elect b with me?"),
        Recipe(d.STEP_DOWN, d.NO_HIGHER_TERM, "lead b; elect me with a c; copy b -> me?", servers=3),
        Recipe(d.STEP_DOWN, d.NO_HIGHER_TERM, "lead b; elect me with a c; write b; copy b -> me?"),
        Recipe(d.STEP_DOWN, d.NO_HIGHER_TERM, "lead a; write a; copy a -> me c; elect me with a c; copy me -> b?"),
    ),
    "consistency": (
        Recipe(d.ACCEPT, d.LOGS_MATCH, f"lead a; write a; {_A_SENDS}", servers=3),
        Recipe(d.ACCEPT, d.LOGS_MATCH, f"lead b; elect a with me c; {_A_SENDS}"),
        Recipe(d.ACCEPT, d.LOGS_MATCH, f"lead b; elect a; {_A_WINS}; {_A_SENDS}"),
        Recipe(d.ACCEPT, d.LOGS_MATCH, f"{_ONE_OLD}; write a; {_A_SENDS}", servers=3),
        Recipe(d.ACCEPT, d.LOGS_MATCH, f"{_TWO_OLD}; copy a -> me; {_A_SENDS}"),
        Recipe(d.ACCEPT, d.ENTRY_MISSING, f"lead b; write b; copy b -> a c; {_A_WINS}; {_A_SENDS}", servers=3),
        Recipe(d.ACCEPT, d.ENTRY_MISSING, f"lead b; write b; copy b -> a c; elect a with me c; write a; {_A_SENDS}"),
        Recipe(d.ACCEPT, d.ENTRY_DIFFERS, f"{_ONE_OLD}; write a; copy a -> b c; reboot a; elect a with me c; {_A_SENDS}", servers=3),
        Recipe(d.ACCEPT, d.ENTRY_DIFFERS, f"{_TWO_OLD}; copy a -> me; write a; copy a -> b c; reboot a; {_A_WINS}; {_A_SENDS}"),
        Recipe(d.ACCEPT, d.ENTRY_DIFFERS, f"lead a; write a; reboot a; elect me with b c; write me; reboot me; elect a; {_A_WINS}; {_A_SENDS}"),
    ),
    "conflicts": (
        Recipe(d.DELETE, d.CONFLICT, f"{_ONE_OLD}; {_A_SENDS}", servers=3),
        Recipe(d.DELETE, d.CONFLICT, f"{_TWO_OLD}; copy a -> me; {_A_SENDS}"),
        Recipe(d.DELETE, d.CONFLICT, f"lead d; write d; copy d -> a; write d; write d; copy d -> me; {_A_GUESSES_LOW}; {_A_SENDS}"),
        Recipe(d.DELETE, d.CONFLICT, f"lead me; write me; copy me -> a; write me; reboot me; {_A_GUESSES_LOW}; {_A_SENDS}", servers=3),
        Recipe(d.DELETE, d.CONFLICT, f"lead a; write a; reboot a; elect me with b c; write me; elect a; {_A_WINS}; copy a -> me up to +0; {_A_SENDS}"),
        Recipe(d.DELETE, d.NO_CONFLICT, f"lead a; {_A_SENDS}; write a; copy a -> me c", servers=3),
        Recipe(d.DELETE, d.NO_CONFLICT, f"lead a; write a; {_A_SENDS}; write a; copy a -> me c"),
        Recipe(d.DELETE, d.NO_CONFLICT, f"lead a; {_A_SENDS}; write a; write a; copy a -> me c"),
        Recipe(d.DELETE, d.NO_CONFLICT, f"lead b; write b; copy b -> me a; {_A_WINS}; {_A_SENDS}"),
        Recipe(d.DELETE, d.NO_CONFLICT, "lead b; write b; copy b -> a; elect a with me c; copy a -> me up to +0; copy a -> me?; write a; copy a -> me c"),
    ),
    "leader-commit": (
        Recipe(d.COMMIT, d.ENOUGH_COPIES, "lead me; write me; copy me -> c; copy me -> a?", servers=4, keeps_size=True),
        Recipe(d.COMMIT, d.ENOUGH_COPIES, "lead me; write me; copy me -> c; copy me -> a?; write me", servers=3),
        Recipe(d.COMMIT, d.ENOUGH_COPIES, "lead me; write me; write me; copy me -> c; copy me -> a?", servers=3),
        Recipe(d.COMMIT, d.ENOUGH_COPIES, "lead me; write me; copy me -> c; write me; copy me -> a?"),
        Recipe(d.COMMIT, d.ENOUGH_COPIES, "lead me; write me; write me; write me; copy me -> c; copy me -> a up to +2?"),
        Recipe(d.COMMIT, d.TOO_FEW_COPIES, "lead me; write me; copy me -> a?", servers=4, keeps_size=True),
        Recipe(d.COMMIT, d.ENOUGH_COPIES, "lead me; write me; write me; copy me -> c; write me; copy me -> a?"),
        Recipe(d.COMMIT, d.TOO_FEW_COPIES, "lead me; write me; copy me -> a; write me; copy me -> a?", servers=4, keeps_size=True),
        Recipe(d.COMMIT, d.TOO_FEW_COPIES, "lead me; write me; copy me -> b c; write me; copy me -> a?"),
        Recipe(d.COMMIT, d.TOO_FEW_COPIES, "lead me; write me; copy me -> b c; write me; copy me -> c; copy me -> a up to +1?"),
    ),
    "follower-commit": (
        Recipe(d.COMMIT, d.LEADER_COMMIT, "lead a; write a; copy a -> me c; write a; copy a -> me?"),
        Recipe(d.COMMIT, d.LEADER_COMMIT, "lead a; write a; write a; copy a -> b c; write a; copy a -> me?"),
        Recipe(d.COMMIT, d.LEADER_COMMIT, "lead a; write a; write a; copy a -> b c; copy a -> me?", servers=3),
        Recipe(d.COMMIT, d.LEADER_COMMIT, "lead a; write a; copy a -> c; write a; copy a -> me; copy a -> me?"),
        Recipe(d.COMMIT, d.LEADER_COMMIT, "lead a; write a; copy a -> me?"),
        Recipe(d.COMMIT, d.LEADER_COMMIT, "lead a; write a; copy a -> me; write a; copy a -> me?"),
        Recipe(d.COMMIT, d.LEADER_COMMIT, "lead a; write a; copy a -> me; copy a -> me?"),
        Recipe(d.COMMIT, d.LAST_CHECKED, f"{_ONE_OLD}; write a; copy a -> b c; copy a -> me up to +0?", servers=3),
        Recipe(d.COMMIT, d.LAST_CHECKED, f"lead d; write d; copy d -> a; write d; copy d -> me; {_A_WINS}; write a; copy a -> b c; copy a -> me up to +1?"),
        Recipe(d.COMMIT, d.LAST_CHECKED, f"lead d; write d; write d; copy d -> me; {_A_WINS}; write a; copy a -> b c; copy a -> me up to +0?"),
    ),
    "up-to-date": (
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead a; {_B_ASKS}", servers=3),
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead a; write a; copy a -> me b; elect me; elect b; {_B_ASKS}"),
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"{_B_IS_LONGER}; {_B_ASKS}"),
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead me; write me; write me; {_B_IS_NEWER}; {_B_ASKS}", servers=3),
        Recipe(d.VOTE, d.LOG_UP_TO_DATE, f"lead me; write me; write me; write me; {_B_IS_NEWER}; elect me; {_B_ASKS}"),
        Recipe(d.VOTE, d.LOG_OUTDATED, f"lead a; write a; copy a -> me c; {_B_ASKS}", servers=3),
        Recipe(d.VOTE, d.LOG_OUTDATED, f"lead a; write a; write a; copy a -> me c; elect b; {_B_ASKS}"),
        Recipe(d.VOTE, d.LOG_OUTDATED, f"lead b; write b; {_B_IS_OLDER}; {_B_ASKS}"),
        Recipe(d.VOTE, d.LOG_OUTDATED, f"lead b; write b; write b; {_B_IS_OLDER}; {_B_ASKS}", servers=3),
        Recipe(d.VOTE, d.LOG_OUTDATED, f"lead b; write b; write b; write b; {_B_IS_OLDER}; elect b; {_B_ASKS}"),
    ),
    "figure-8": (
        Recipe(d.COMMIT, d.OWN_TERM_ON_TOP, f"{_OLD_ENTRY}; write me; copy me -> c; copy me -> a?"),
        Recipe(d.COMMIT, d.OWN_TERM_ON_TOP, f"{_OLD_ENTRY}; copy me -> a; write me; copy me -> c; copy me -> a?", servers=3),
        Recipe(d.COMMIT, d.OWN_TERM_ON_TOP, f"{_OLD_ENTRY}; write me; copy me -> c; copy me -> a?; write me", servers=3),
        Recipe(d.COMMIT, d.OWN_TERM_ON_TOP, f"{_OLD_ENTRY}; write me; copy me -> c; write me; copy me -> a?"),
        Recipe(d.COMMIT, d.OWN_TERM_ON_TOP, f"{_OLD_ENTRIES}; write me; copy me -> c; copy me -> a?"),
        Recipe(d.COMMIT, d.EARLIER_TERM, f"{_OLD_ENTRY}; copy me -> c; copy me -> a?", servers=3),
        Recipe(d.COMMIT, d.EARLIER_TERM, f"{_OLD_ENTRY}; copy me -> c; copy me -> a?; write me"),  # Figure 8 (c)
        Recipe(d.COMMIT, d.EARLIER_TERM, f"{_OLD_ENTRY}; copy me -> c; write me; copy me -> a?"),
        Recipe(d.COMMIT, d.EARLIER_TERM, f"{_OLD_ENTRIES}; copy me -> c; copy me -> a?; write me", servers=3),
        Recipe(d.COMMIT, d.EARLIER_TERM, f"{_OLD_ENTRIES}; copy me -> c up to +1; write me; copy me -> a?"),
    ),
    "saving": (
        Recipe(d.SAVE, d.UNSAVED, f"{_B_IS_LONGER}; elect me; elect a; elect b; elect b with d; reach me -> d; reach b -> me?"),
        Recipe(d.SAVE, d.UNSAVED, "lead me; elect b with d; copy me -> d; reach b -> me?"),
        Recipe(d.SAVE, d.UNSAVED, f"lead a; {_A_SENDS}", servers=3),
        Recipe(d.SAVE, d.UNSAVED, f"{_ONE_OLD}; copy a -> me; {_A_SENDS}"),
        Recipe(d.SAVE, d.UNSAVED, f"lead a; write a; copy a -> me c; {_B_ASKS}"),
        Recipe(d.SAVE, d.UNSAVED, f"lead b; {_A_WINS}; copy a -> me?", servers=3),
        Recipe(d.SAVE, d.ALL_SAVED, f"lead d; elect a with me c; {_B_ASKS}"),
        Recipe(d.SAVE, d.ALL_SAVED, "lead a; elect b with d; reach b -> me but lose response; reach b -> me?", servers=3),
        Recipe(d.SAVE, d.ALL_SAVED, "lead a; write a; copy a -> me but lose response; copy a -> b c; copy a -> me?"),
        Recipe(d.SAVE, d.ALL_SAVED, "lead a; write a; write a; copy a -> me but lose response; copy a -> b c; copy a -> me?", servers=3),
    ),
    "clients": (
        Recipe(d.EXECUTE, d.NEW_REQUEST, f"{_P_IS_SERVED}; p asks me; {_MAJORITY_RESPONDS}", servers=3),
        Recipe(d.EXECUTE, d.NEW_REQUEST, f"begin a; p asks a; {_ALL_APPLY}; q asks a; {_A_TELLS_COMMIT}", servers=3),
        Recipe(d.EXECUTE, d.NEW_REQUEST, f"{_P_IS_SERVED}; q asks me; p asks me; copy me -> a c; q asks me; {_MAJORITY_RESPONDS}"),
        Recipe(d.EXECUTE, d.NEW_REQUEST, f"begin a; p asks a; {_ALL_APPLY}; p asks a; {_ALL_APPLY}; q asks a; {_A_TELLS_COMMIT}"),
        Recipe(d.EXECUTE, d.NEW_REQUEST, f"begin a; p asks a; {_ALL_APPLY}; p asks a; elect me with b c; p retries me; copy me -> c; copy me -> b?", servers=3),
        Recipe(d.EXECUTE, d.REPEATED_REQUEST, f"{_P_IS_SERVED}; {_I_LOSE_RESULT}; p retries me; {_MAJORITY_RESPONDS}", servers=3),
        Recipe(d.EXECUTE, d.REPEATED_REQUEST, f"begin a; {_A_LOSES_RESULT}; elect me with a c; p retries me; {_MAJORITY_RESPONDS}", servers=3),
        Recipe(d.EXECUTE, d.REPEATED_REQUEST, f"begin a; {_A_LOSES_RESULT}; q asks a; {_ALL_APPLY}; p retries a; {_A_TELLS_COMMIT}"),
        Recipe(d.EXECUTE, d.REPEATED_REQUEST, f"{_P_IS_SERVED}; {_I_LOSE_RESULT}; elect a with me c; p retries a; {_A_TELLS_COMMIT}", servers=3),
        Recipe(d.EXECUTE, d.REPEATED_REQUEST, f"begin me; {_I_LOSE_RESULT}; q asks me; copy me -> a c; compact me; p retries me; {_MAJORITY_RESPONDS}"),
    ),
    "reads": (
        Recipe(d.READ, d.READ_CONFIRMED, f"{_P_IS_SERVED}; p reads me; {_MAJORITY_RESPONDS}", servers=3),
        Recipe(d.READ, d.READ_CONFIRMED, f"{_P_IS_SERVED}; p reads me; {_MAJORITY_RESPONDS}; q asks me"),
        Recipe(d.READ, d.READ_CONFIRMED, f"{_P_IS_SERVED}; q asks me; r asks me; p reads me; copy me -> c up to +1; copy me -> a up to +1?", servers=3),
        Recipe(d.READ, d.READ_CONFIRMED, f"{_I_TAKE_OVER}; r asks me; p reads me; {_MAJORITY_RESPONDS}"),
        Recipe(d.READ, d.READ_UNCONFIRMED, f"{_P_IS_SERVED}; {_B_SERVES_Q}; q reads me; copy me -> c?"),
        Recipe(d.READ, d.READ_UNCONFIRMED, f"{_P_IS_SERVED}; {_B_SERVES_Q}; q reads me; copy me -> c; copy me -> c?"),
        Recipe(d.READ, d.READ_UNCONFIRMED, f"{_P_IS_SERVED}; copy me -> a?; {_B_SERVES_Q}; q reads me; copy me -> c", servers=3),
        Recipe(d.READ, d.READ_UNCONFIRMED, f"{_P_IS_SERVED}; r asks me; copy me -> b d; copy me -> a?; {_B_SERVES_Q}; q reads me; copy me -> c"),
        Recipe(d.READ, d.READ_BEHIND, f"{_I_TAKE_OVER}; q reads me; {_MAJORITY_RESPONDS}", servers=3),
        Recipe(d.READ, d.READ_BEHIND, f"{_I_TAKE_OVER}; r asks me; q reads me; copy me -> c up to +2; copy me -> a?"),
    ),
    "snapshots": (
        Recipe(d.KEEP, d.SNAPSHOT_MATCHES, f"lead a; write a; write a; {_MY_RESPONSE_IS_LATE}", servers=3),
        Recipe(d.KEEP, d.SNAPSHOT_MATCHES, f"lead a; write a; write a; write a; {_MY_RESPONSE_IS_LATE}"),
        Recipe(d.KEEP, d.SNAPSHOT_MATCHES, f"{_A_HAS_SNAPSHOT}; {_A_TAKES_OVER}", servers=3),
        Recipe(d.KEEP, d.SNAPSHOT_MATCHES, f"{_A_HAS_SNAPSHOT}; reboot me; elect me with a b c; {_A_TAKES_OVER}", servers=3),
        Recipe(d.KEEP, d.SNAPSHOT_MATCHES, f"{_A_HAS_SNAPSHOT}; write me; reboot me; elect me with a b c; {_A_TAKES_OVER}"),
        Recipe(d.KEEP, d.SNAPSHOT_CONFLICTS, f"{_TWO_OLD}; {_A_COMPACTS}", servers=3),
        Recipe(d.KEEP, d.SNAPSHOT_CONFLICTS, f"{_TWO_OLD}; {_A_RETURNS} me from the start; copy a -> me?"),
        Recipe(d.KEEP, d.SNAPSHOT_CONFLICTS, f"{_MINE_ARE_NEWER}; {_A_COMPACTS_OLD_ENTRY}; {_A_WINS} from the start; copy a -> me?"),
        Recipe(d.KEEP, d.SNAPSHOT_CONFLICTS, f"lead d; write d; copy d -> a; write d; write d; copy d -> me; {_A_WINS}; copy a -> me; {_A_COMPACTS}"),
        Recipe(d.KEEP, d.SNAPSHOT_CONFLICTS, f"lead me; write me; write me; write me; reboot me; elect a; {_A_WINS}; write a; {_A_RETURNS} from the start; copy a -> me?", servers=3),
    ),
    "members": (
        Recipe(d.LEAD, d.JOINT_ENOUGH_VOTES, "lead a; members a -> me a b; copy a -> me; elect me with c; reach me -> a?"),
        Recipe(d.LEAD, d.JOINT_ENOUGH_VOTES, f"{_A_GROWS}; elect me with a d; reach me -> b?"),
        Recipe(d.LEAD, d.JOINT_TOO_FEW_VOTES, f"{_A_GROWS}; elect me with d; reach me -> a?"),
        Recipe(d.LEAD, d.JOINT_TOO_FEW_VOTES, f"{_B_HAS_SHRUNK}; copy b -> c; elect me with d; reach me -> a?"),
        Recipe(d.LEAD, d.JOINT_TOO_FEW_VOTES, f"{_A_REPLACES}; elect me with d?"),
        Recipe(d.COMMIT, d.JOINT_ENOUGH_COPIES, f"{_I_SHRINK}; {_MAJORITY_RESPONDS}"),
        Recipe(d.COMMIT, d.JOINT_ENOUGH_COPIES, f"{_I_REPLACE}; copy me -> b; copy me -> c?"),
        Recipe(d.COMMIT, d.JOINT_ENOUGH_COPIES, f"{_I_CONTINUE}; copy me -> a d; copy me -> c?"),
        Recipe(d.COMMIT, d.JOINT_TOO_FEW_COPIES, f"{_I_SHRINK}; write me; copy me -> a?"),
        Recipe(d.COMMIT, d.JOINT_TOO_FEW_COPIES, f"{_I_CONTINUE}; copy me -> d; copy me -> a?"),
    ),
}  # fmt: skip
