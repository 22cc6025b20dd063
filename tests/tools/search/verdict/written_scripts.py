"""Scripts for the changes whose harm needs a long story in a large cluster, other options, reads, snapshots, members or the clock.

The search on the whiteboard does not try these things. Each text has the settings, and then one move per line.
"""

from raftviz.core.scenario.parser import parse_scenario
from raftviz.raft.variants.proofs.arguments import ON_ALL_SERVERS
from raftviz.tools.search.verdict.story import StoryScript


def script_of(text: str, *, is_timed: bool = False) -> StoryScript:
    """Return the script for a text whose first line has the number of servers and further settings."""
    cluster, *moves = (line.strip() for line in text.strip().splitlines())
    no_op = "" if is_timed or "no_op" in cluster else "no_op=off"
    machine = "" if "machine" in cluster else "machine=seats"
    settings = parse_scenario(f"raft 1\ncluster {cluster} {machine} {no_op}").settings
    return StoryScript(settings, tuple(moves), is_timed)


_ANN_HAS_A_TICKET = """elect S1 with S2
    request book Ann to S1
    copy S1 -> S2"""

_BOB_BOOKS_AT_S2 = """elect S2 with S3
    request book Bob to S2
    copy S2 -> S3"""

_ON_THE_WHITEBOARD = {
    "read_unconfirmed": f"""3 reads=index
        {_ANN_HAS_A_TICKET}
        {_BOB_BOOKS_AT_S2}
        request get to S1""",
    "read_before_own_commit": f"""3 reads=index
        {_ANN_HAS_A_TICKET}
        elect S2 with S3
        request get to S2
        copy S2 -> S3""",
    "read_before_apply": f"""3 reads=index
        {_ANN_HAS_A_TICKET}
        fail-apply S2
        copy S1 -> S2
        request get to S2
        copy S1 -> S3""",
    "checks_first_entry_only": f"""3 skip_terms=off
        {_ANN_HAS_A_TICKET}
        request book Cy to S1
        {_BOB_BOOKS_AT_S2}
        elect S3 with S2
        copy S3 -> S1 but hold response
        duplicate AppendEntriesResponse S1 -> S3
        release AppendEntriesResponse S1 -> S3
        request book Dan to S3
        copy S3 -> S1
        copy S3 -> S1""",
    "no_sessions": """3
        elect S1 with S2
        copy S1 -> S2
        request book Ann to S1
        wake C1
        copy S1 -> S2""",
    "apply_error_skips": f"""3
        {_ANN_HAS_A_TICKET}
        fail-apply S2
        copy S1 -> S2
        {_BOB_BOOKS_AT_S2}""",
    "compact_uncommitted": f"""3
        {_ANN_HAS_A_TICKET}
        request book Bob to S1
        copy S1 -> S2
        compact S2
        elect S2 with S3
        request book Eve to S2
        copy S2 -> S3""",
    "count_next_index": f"""3 pipeline=4
        {_ANN_HAS_A_TICKET}
        request book Bob to S1
        elect S2 with S3
        request book Eve to S2
        copy S2 -> S1""",
    "keeps_entries_after_conflict": """5
        elect S1 with S2 S3
        request book Ann to S1
        request book Bob to S1
        copy S1 -> S2
        elect S3 with S4 S5
        request book Eve to S3
        copy S3 -> S4
        copy S3 -> S1
        elect S2
        elect S2 with S1 S5
        request book Dan to S2
        copy S2 -> S3""",
    "one_copy_of_own_term": """5
        elect S1 with S2 S3
        request book Ann to S1
        elect S3 with S1 S4 S5
        request book Bob to S3
        elect S1 with S2 S3 S4
        request book Eve to S1
        copy S1 -> S2
        copy S1 -> S4 up to 1
        elect S3 with S4 S5
        copy S3 -> S1""",
    "saves_only_for_new_term": """3
        elect S1 with S2 S3
        request book Ann to S1
        copy S1 -> S2 S3
        crash S2
        restart S2
        crash S3
        restart S3
        elect S2 with S3
        request book Bob to S2
        copy S2 -> S1""",
    "caller_supplies_term": f"""3 no_op=on
        elect S1 with S2
        request book Ann to S1
        {_BOB_BOOKS_AT_S2}
        elect S3 with S2
        copy S3 -> S2
        copy S3 -> S1""",
    "vote_saved_before_term": """5
        elect S5 with S4
        elect S1 with S2 S3
        elect S2 with S1 S4
        copy S2 -> S3 but hold write
        crash S3
        restart S3
        reach S5 -> S3""",
    "snapshot_clears_log": """3
        elect S1 with S2 S3
        request book Ann to S1
        request book Bob to S1
        copy S1 -> S2 but hold response
        copy S1 -> S3 up to 1
        compact S1
        copy S1 -> S2 but lose response
        release AppendEntriesResponse S2 -> S1
        elect S3 with S2
        request book Eve to S3
        copy S3 -> S2""",
    "conflict_deletes_uncommitted": f"""3
        {_ANN_HAS_A_TICKET}
        elect S2 with S1
        request book Cy to S2
        elect S1 with S3
        request book Dan to S1
        copy S1 -> S2 but lose response
        elect S3 with S2
        request book Bob to S3
        copy S3 -> S2""",
    "snapshot_keeps_conflict": """5
        elect S1 with S2 S3
        request book Ann to S1
        copy S1 -> S2
        request book Cy to S1
        elect S3 with S4 S5
        request book Bob to S3
        copy S3 -> S4 S5
        compact S3
        copy S3 -> S1
        elect S4 with S1 S5
        request book Eve to S4
        copy S4 -> S1
        elect S1 with S2 S5
        copy S1 -> S2""",
    "snapshot_merged": """3 machine=map
        elect S1 with S2
        request x=1 to S1
        copy S1 -> S2
        copy S1 -> S3
        request del x to S1
        copy S1 -> S2
        compact S1
        copy S1 -> S3
        elect S3 with S2
        request get x to S3
        copy S3 -> S2""",
    "old_snapshot_installed": f"""3
        {_ANN_HAS_A_TICKET}
        compact S1
        copy S1 -> S3 but hold request
        request book Bob to S1
        copy S1 -> S3
        copy S1 -> S3
        compact S3
        release InstallSnapshot S1 -> S3
        elect S2 with S3
        request book Eve to S2
        copy S2 -> S3""",
    "result_matched_by_index": """3
        elect S1 with S2
        request book Ann to S1
        elect S2 with S3
        request book Bob to S2
        copy S2 -> S3
        copy S2 -> S1""",
    "late_response_lowers_term": """3
        elect S1 with S2
        elect S2 with S3
        copy S1 -> S3 but hold response
        elect S3 with S1
        request book Ann to S3
        copy S3 -> S1
        release AppendEntriesResponse S3 -> S1
        request book Bob to S2
        copy S2 -> S1""",
    "follower_reports_own_end": """3
        elect S1 with S2
        request book Ann to S1
        elect S2 with S3
        copy S2 -> S1 but hold response
        request book Bob to S2
        release AppendEntriesResponse S1 -> S2
        crash S2
        elect S1 with S3
        request book Eve to S1
        copy S1 -> S3""",
    "commit_index_decreases": """3 snapshot_every=1
        elect S1 with S2
        request book Ann to S1
        copy S1 -> S3 but hold request
        copy S1 -> S2
        copy S1 -> S3 but hold request
        request book Bob to S1
        copy S1 -> S3
        copy S1 -> S3
        release AppendEntries S1 -> S3
        release InstallSnapshot S1 -> S3
        elect S2 with S3
        request book Eve to S2
        copy S2 -> S3""",
    "direct_switch": f"""5 members=3
        {_ANN_HAS_A_TICKET}
        members S1 S4 S5
        copy S1 -> S2
        copy S1 -> S4 S5
        elect S4 with S5
        elect S3
        elect S2 with S3""",
    "several_changes_at_once": f"""3
        {_ANN_HAS_A_TICKET}
        members S1 S2
        members S1
        elect S2 with S3
        crash S1
        restart S1
        elect S1""",
    "change_without_own_entry": """4
        elect S1 with S2 S3
        request book Ann to S1
        copy S1 -> S2 S3 S4
        members S1 S3 S4
        elect S2 with S3 S4
        members S2 S3 S4 to S2
        request book Bob to S2
        copy S2 -> S3
        copy S1 -> S4
        elect S1 with S4
        request book Eve to S1
        copy S1 -> S4""",
    "even_majority": f"""4 members=3
        {_ANN_HAS_A_TICKET}
        members S1 S2 S3 S4
        copy S1 -> S2
        copy S1 -> S4
        {_BOB_BOOKS_AT_S2}""",
    ON_ALL_SERVERS: """3
        elect S1 with S2
        request book Ann to S1
        copy S1 -> S2 S3
        request book Bob to S1
        members S1 S2
        elect S3 with S1 S2
        request book Eve to S3
        elect S1 with S2
        copy S1 -> S2
        copy S3 -> S2
        elect S3 with S2
        request book Dan to S3
        copy S3 -> S2""",
}

_WITH_THE_CLOCK = {
    "deposed_forgets_vote": """3 check_quorum=on disk=0ms no_op=off
        election-timeout 2s for S3
        timeout S3
        hold RequestVote S3 -> S1
        partition S3
        timeout S1
        run 40ms
        crash S2
        run 340ms
        heal
        release RequestVote S3 -> S1
        run 40ms""",
    "term_not_saved_alone": """3 reads=lease latency=2ms no_op=off
        partition S3
        timeout S1
        run 20ms
        partition S2
        run 145ms
        partition S1
        crash S3
        restart S3
        timeout S2
        run 15ms
        request book Ann to S2
        run 18ms
        request get to S1
        run 10ms""",
    "lease_never_ends": """3 reads=lease
        timeout S1
        run 120ms
        partition S1
        run 400ms
        request book Ann to S2
        run 120ms
        request get to S1
        run 40ms""",
    "vote_despite_leader": """3 reads=lease latency=2ms
        timeout S1
        run 120ms
        partition S1
        timeout S2
        run 20ms
        request book Ann to S2
        run 20ms
        request get to S1
        run 20ms""",
    "session_per_client": """3 sessions=1 latency=10ms no_op=off
        timeout S1
        run 60ms
        request book Ann to S1
        duplicate ClientRequest C1 -> S1
        delay ClientRequest C1 -> S1 by 200ms
        run 50ms
        duplicate 2nd ClientRequest C1 -> S1
        delay 2nd ClientRequest C1 -> S1 by 200ms
        run 300ms
        request book Bob to S1
        run 120ms""",
}

_STUCK = {
    "term_not_saved_alone": """5
        elect S1 with S2 S3 S4 S5
        request book Ann to S1
        copy S1 -> S2
        elect S5 with S2 S3 S4
        request book Bob to S5
        elect S2 with S3 S4
        copy S2 -> S1
        crash S1
        restart S1
        copy S5 -> S1
        crash S4
        crash S5""",
    "rejection_counted_twice": f"""3
        {_ANN_HAS_A_TICKET}
        elect S2 with S3
        copy S2 -> S3 but hold response
        copy S2 -> S3 but hold response
        release AppendEntriesResponse S3 -> S2
        release AppendEntriesResponse S3 -> S2""",
    "single_node_no_win": """1
        elect S1""",
    "boundary_term_lost": """3
        elect S1 with S2
        request book Ann to S1
        copy S1 -> S2 S3
        compact S1
        request book Bob to S1
        copy S1 -> S2 but lose response""",
    "conflict_term_of_leader": f"""3
        elect S1 with S2
        request book Ann to S1
        {_BOB_BOOKS_AT_S2}
        elect S3 with S2
        copy S3 -> S1""",
    "removed_too_early": f"""2
        {_ANN_HAS_A_TICKET}
        members S2
        crash S1
        restart S1
        elect S2 with S1
        elect S1 with S2""",
}

_STUCK_WITH_THE_CLOCK = {
    "pre_vote_needs_same_term": """3 pre_vote=on
        crash S3
        timeout S1
        run 120ms
        crash S1
        run 20ms
        restart S3
        run 400ms""",
    "votes_one_by_one": """3
        crash S1
        timeout S2
        run 100ms
        timeout S3
        run 100ms""",
    "heartbeats_one_by_one": """3 pre_vote=on
        crash S1
        timeout S2
        run 120ms
        partition S3
        request book Ann to S2
        run 40ms
        heal
        run 200ms""",
    "term_of_response_ignored": """3 pre_vote=on no_op=off
        timeout S1
        run 120ms
        partition S1
        run 500ms
        crash S2
        request book Ann to S1
        run 20ms
        heal
        run 100ms""",
    "one_follower_is_enough": """5 pre_vote=on check_quorum=on
        timeout S1
        run 120ms
        crash S5
        cut S1 <-> S3
        cut S1 <-> S4
        run 350ms
        request book Ann to S1""",
    "rejection_keeps_timer": """3 skip_terms=off latency=60ms..65ms heartbeat=100ms election_timeout=150ms..200ms
        crash S3
        timeout S1
        run 140ms
        request book Ann to S1
        request book Bob to S1
        request book Eve to S1
        run 400ms
        crash S1
        run 70ms
        restart S3
        timeout S2
        run 600ms""",
}


def written_scripts(change: str) -> list[StoryScript]:
    """Return the scripts for a change: first those that end in harm, then those in which it is stuck."""
    return [
        script_of(texts[change], is_timed=texts in (_WITH_THE_CLOCK, _STUCK_WITH_THE_CLOCK))
        for texts in (_ON_THE_WHITEBOARD, _WITH_THE_CLOCK, _STUCK, _STUCK_WITH_THE_CLOCK)
        if change in texts
    ]
