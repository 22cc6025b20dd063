r"""Generate the questions of a test. In one release, the same number always gives the same questions.

Each function here changes a random cluster and then creates a question about it. Frozen tests use these
functions, too, so only their sentences can change. For another question, write another function.
To reword a question or an answer, end its string with the first wording: ``"Not at all\nwas: Never"``.

To add a question to the final test:

1. Write a function that returns a random ``GeneratedQuestion``, and add it to ``_FUNCTIONS``.
2. In ``kinds.py``, replace one of the ten names in ``_FINAL_KINDS`` with the function's name. For tests on
   chosen topics, use ``_KINDS_OF_TOPICS``.
3. Run ``raftviz lessons check final-test-30000``, which generates one final test and checks it.

Run ``tests/teaching/lessons/final_test``.
"""

from collections.abc import Generator, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import takewhile

import attrs

from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.raft.addresses import name, names
from raftviz.raft.server import Leader
from raftviz.system.word_lists import listed
from raftviz.teaching.lessons.final_test.kinds import kind_at, round_in_test
from raftviz.teaching.lessons.final_test.question import (
    MAJORITY,
    SERVERS,
    GeneratedQuestion,
    RoundQuestion,
    ScenarioBuilder,
    UnsuitableScenarioError,
    exactly,
    lesson_text,
)
from raftviz.teaching.lessons.model.final_test_numbers import (
    MOST_QUESTIONS,
    selection_of,
    title_of_test,
)
from raftviz.teaching.puzzles.kinds import LEVELS, PUZZLES
from raftviz.teaching.puzzles.puzzle import draw_puzzle
from raftviz.teaching.rounds.topics import TOPICS
from raftviz.tools.search.random.random_user import RandomSource

# Elections


def next_leader(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about which server becomes the next leader.

    Three servers are running, but only one of them can win an election.
    """
    build.write_different_logs(leaders=3)
    running = build.some(SERVERS, MAJORITY)
    build.keep_running(running)
    *others, winner = sorted(running, key=build.last_entry)
    term, index = build.last_entry(winner)
    build.require(build.last_entry(others[-1]) < (term, index))
    longest = max(build.last_entry(server)[1] for server in others)
    # In about half of the questions, require that the new leader does not have the longest log. The
    # other questions can have any logs.
    build.require(longest > index or build.random.happens(50))
    rivals = [server for server in others if build.last_entry(server)[0] == term]
    if rivals:
        reason = f"no running server has a higher last term, and it has a longer log than {names(rivals)}"
    else:
        reason = "its last entry has the highest term among the running servers"
    return GeneratedQuestion(
        lesson="who-may-lead",
        text=f"{names(build.crashed)} have crashed, and the rest don't have a leader yet.",
        question="Which server becomes the next leader?",
        answer="leader",
        expected=winner,
        until="any_leader",
        within="3 s",
        because="A candidate needs three votes, so it can't win unless all three running servers vote for it. "
        f"Only {name(winner)} can get those votes because {reason}.",
        alternatives=[[f"timeout {name(server)}"] for server in running],
    )


def votes(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about which servers vote for a candidate.

    The answer depends on their logs, terms and earlier votes.
    """
    build.write_different_logs(leaders=3)
    candidate, *others = build.some(SERVERS, build.random.between(4, 5))
    build.keep_running([candidate, *others])
    term, me = build.term(candidate) + 1, name(candidate)
    refusals = {server: _refusal(build, candidate, server) for server in sorted(others)}
    voters = [server for server in refusals if not refusals[server]]
    build.require(len(voters) < len(others))
    # The wrong answers are typical mistakes: to compare only the lengths of the logs, to vote for
    # every candidate, or to vote for no candidate.
    length = build.last_entry(candidate)[1]
    shorter = [server for server in refusals if build.last_entry(server)[1] <= length]
    guesses = [voters, shorter, [*refusals], []]
    guesses += [
        [other for other in refusals if other != server]
        for server in build.some(others, len(others))
    ]
    shown = list(dict.fromkeys(map(tuple, guesses)))[:4]
    decided = [
        server
        for server in refusals
        if build.term(server) == term and build.host(server).server.voted_for
    ]
    build.require(len(decided) <= 1)
    earlier = [f"{name(server)} has already voted in term {term}." for server in decided]
    return GeneratedQuestion(
        lesson="who-may-lead",
        text=" ".join(["There's no leader.", *build.crashes, *earlier]),
        question=f"{me} starts an election for term {term}. Which other servers vote for {me}?",
        choices={
            names(some) if some else "None": " and ".join(
                f"{'' if server in some else 'not '}voted({name(server)}, {me})"
                for server in refusals
            )
            for some in shown
        },
        expected=0,
        after=[f"timeout {me}"],
        within="60 ms",
        because=_refusals_text(refusals, candidate),
    )


def _refusal(build: ScenarioBuilder, candidate: int, voter: int) -> str:
    """Return why a server would not vote for the candidate, or an empty text if it would."""
    term = build.term(candidate) + 1
    if build.term(voter) > term:
        return "a higher current term"
    if build.term(voter) == term and build.host(voter).server.voted_for:
        return f"already voted in term {term}"
    (last_term, last_index), (own_term, own_index) = map(build.last_entry, (candidate, voter))
    if own_term > last_term:
        return "a last entry with a higher term"
    is_longer = own_term == last_term and own_index > last_index
    return "the same last term but a longer log" if is_longer else ""


def _refusals_text(refusals: Mapping[int, str], candidate: int) -> str:
    """Return sentences that say which servers do not vote for the candidate, and why."""
    sentences = []
    for reason in dict.fromkeys(filter(None, refusals.values())):
        servers = [server for server in refusals if refusals[server] == reason]
        has, it = ("has", "it") if len(servers) == 1 else ("have", "they")
        sentences.append(
            f"{names(servers)} {has} {reason}, so {it} won't vote for {name(candidate)}."
        )
    return " ".join(sentences)


def partition(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about whether a leader can be elected during a partition."""
    leader = build.start_cluster()
    others = build.others(leader)
    # The question is what happens after a crash of the leader. The leader crashes only when the
    # student has answered. Until then, the leader's side of the partition always has a majority, so
    # the window does not reveal the answer.
    elects, crashes = build.random.happens(50), build.random.happens(50)
    crashed = others[:1] if crashes and not elects else []
    connected = others[: 3 if elects or crashed else 2]
    parts = [[leader, *connected], [server for server in others if server not in connected]]
    alive = [sorted({*part} - {leader, *crashed}) for part in parts]
    build.crash(crashed)
    build.run("partition " + " | ".join(" ".join(map(name, sorted(part))) for part in parts))
    winners = [at for at, part in enumerate(alive) if len(part) >= MAJORITY]
    if winners:
        because = f"{names(alive[winners[0]])} can still reach each other, so one of them can win."
    else:
        because = "Neither side of the partition has three servers running."
    choices = {
        f"Yes, {listed(map(name, part), 'or')}": " or ".join(
            f"leader == {name(server)}" for server in part
        )
        for part in alive
    }
    start = f"The network is partitioned, and {name(leader)} is the leader."
    return GeneratedQuestion(
        lesson="partitions",
        text=" ".join([start, *build.crashes]),
        question=f"{name(leader)} crashes now. Can another server become the leader?",
        choices=choices | {"No": "not any_leader"},
        expected=winners[0] if winners else len(choices),
        after=[f"crash {name(leader)}"],
        until="any_leader",
        within="800 ms",
        because=f"To win, a candidate needs votes from three of the five servers. {because}",
        panel="cluster",
        speed="1/10",
        alternatives=[
            [f"crash {name(leader)}", f"timeout {name(server)}"]
            for part in alive
            for server in part
        ],
    )


# Changes of the log


def deleted_entries(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about which entries a follower deletes when it receives the leader's entries."""
    build.write_different_logs(leaders=2)
    follower = build.random.one_of(SERVERS)
    voters = build.some(
        (server for server in SERVERS if server != follower), build.random.between(3, 4)
    )
    leader = build.elect_one_of(voters)
    voters.remove(leader)
    build.write(leader, voters, build.random.between(1, 2))
    own, correct = build.commands(follower), build.commands(leader)
    kept = _common(own, correct)
    build.require(len(own) > 1)
    build.require(kept < len(own) or build.random.happens(20))
    me = name(follower)
    because = f"Every entry in {me}'s log is also in the leader's, so nothing conflicts."
    if kept < len(own):
        because = f"Where {me} has {own[kept]}, the leader has a different entry. So {me} deletes {own[kept]}"
        because += " and everything after it." if kept < len(own) - 1 else "."
    return GeneratedQuestion(
        lesson="repairing-a-follower",
        text=f"{name(leader)} is the leader. {me} crashed earlier and is about to restart.",
        question=f"The leader repairs {me}'s log. Which entries does {me} delete?\nwas: Which entries does "
        f"{me} delete when the leader repairs its log?",
        choices=_endings(own, f"has({me}, ", kept),
        expected=len(own) - kept,
        after=[f"restart {me}"],
        until=f"match_index({me}) >= {len(correct)}",
        because=because,
    )


def lost_entries(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about which entries can be lost if the leader crashes now."""
    leader = build.start_cluster()
    reached = build.others(leader)
    # Block the responses to the leader. Otherwise, the leader would commit the entries, and the
    # window would show which of them are safe.
    build.run(f"partition {' '.join(map(name, sorted(reached)))} -> {name(leader)}")
    for least in [2, 0, 0][: build.random.between(2, 3)]:
        count = build.random.between(least, len(reached))
        build.cut(leader, reached[count:])
        reached = reached[:count]
        build.write(leader, reached)
    facts = f"{name(leader)} is the leader, but messages from the other servers aren't reaching it."
    return _loss(build, leader, [], facts)


def entries_of_previous_terms(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about whether entries from a previous term can be lost (Figure 8)."""
    first = build.start_cluster()
    leader, third, fourth, rival = build.others(first)
    build.crash((third, fourth, rival))
    build.write(first, [leader])
    build.keep_running([leader, third, fourth, rival])
    build.elect(rival)
    build.crash((leader, third, fourth))
    build.write(rival, ())
    build.keep_running([first, leader, third, fourth])
    build.elect(leader)
    build.crash([fourth])
    build.wait_for_write(build.commands(leader)[-1], [third])
    new = build.random.between(0, 2)
    if new == 1:
        build.cut(leader, (first, third))
    if new:
        build.write(leader, [first, third] if new == 2 else [])
    return _loss(build, leader, sorted([fourth, rival]), f"{name(leader)} is the leader.")


def _loss(
    build: ScenarioBuilder, leader: int, returning: Sequence[int], facts: str
) -> GeneratedQuestion:
    """Create a question about which entries the cluster can lose if the leader crashes.

    After the crash, the servers in ``returning`` restart.
    """
    entries = build.commands(leader)
    voters = [server for server in SERVERS if server != leader]
    kept = {server: _common(entries, build.commands(server)) for server in voters}
    winners = [server for server in voters if build.has_votes(server, voters)]
    worst = min(winners, key=kept.__getitem__)
    safe = kept[worst]
    build.require(safe != build.host(leader).server.commit_index or returning)
    actions = [f"crash {name(leader)}", *(f"restart {name(server)}" for server in returning)]
    then = f", and {names(returning)} restart" if returning else ""
    return GeneratedQuestion(
        lesson="what-is-committed",
        text=facts,
        question=f"{name(leader)} crashes now{then}. Which of {name(leader)}'s entries can be lost?\nwas: "
        f"{name(leader)} crashes now{then}. Which entries of {name(leader)} can be lost?",
        choices=_endings(entries, "has(leader, ", safe),
        expected=len(entries) - safe,
        after=[*actions, *_candidacy(build, worst, voters)],
        until="any_leader",
        because=_safety_text(build, entries, safe, worst),
        alternatives=[[*actions, *_candidacy(build, server, voters)] for server in voters],
        asks_for_worst_case=True,
    )


def _candidacy(build: ScenarioBuilder, candidate: int, voters: list[int]) -> list[str]:
    """Return statements that start elections until the server has a higher term than all voters."""
    elections = max(map(build.term, voters)) - build.term(candidate) + 1
    start = f"timeout {name(candidate)}"
    return [start, *(line for _ in range(elections - 1) for line in ("run 40ms", start))]


def _safety_text(build: ScenarioBuilder, entries: list[str], safe: int, worst: int) -> str:
    """Explain why the first ``safe`` entries cannot be lost, although later entries can."""
    holders = [
        [server for server in SERVERS if entry in build.commands(server)] for entry in entries
    ]
    kept = entries[safe - 1]
    reason = f"{kept} is on {names(holders[safe - 1])}, so any new leader will have it."
    if safe == len(entries):
        return reason
    reason += f" But {name(worst)} can win an election without {entries[safe]}"
    has_majority = len(holders[safe]) >= MAJORITY
    return reason + (" because its last entry has a higher term." if has_majority else ".")


def _common(entries: list[str], others: list[str]) -> int:
    """Return how many entries are equal in two logs, counted from the beginning."""
    pairs = zip(entries, others, strict=False)
    return len([*takewhile(lambda pair: pair[0] == pair[1], pairs)])


def _endings(entries: list[str], has: str, kept: int) -> dict[str, str]:
    """Return up to four possible answers: no entry, the last entry, the last two entries, and so on."""
    first = max(0, min(kept, len(entries) - 3))
    return {
        listed(entries[at:] or ["None"]): exactly(at, [f'{has}"{entry}")' for entry in entries])
        for at in range(len(entries), first - 1, -1)
    }


# Crashes of servers

_NUMBERS = ("none", "one", "two", "three", "four")
_HOW_MANY = ("None", "One", "Two", "Three")


def remaining_crashes(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about how many followers can crash before the leader can no longer commit commands."""
    leader = build.start_cluster()
    followers = build.others(leader)
    unavailable = followers[: build.random.between(1, 2)]
    crashed = unavailable[: build.random.between(0, len(unavailable))]
    isolated = unavailable[len(crashed) :]
    victims = followers[len(unavailable) :]
    build.crash(crashed)
    if isolated:
        connected = " ".join(map(name, sorted([leader, *victims])))
        build.run(f"partition {' | '.join(map(name, isolated))} | {connected}")
    sent, after = [next(build.new_commands) for _ in victims], []
    for victim, command in zip(victims, sent, strict=True):
        after += [f"crash {name(victim)}", f"request {command} to {name(leader)}", "run 60ms"]
    commits = [f'committed("{command}")' for command in sent]
    isolation = [
        f"{name(server)} is running but can't reach any other server." for server in isolated
    ]
    left = len(victims) + 1 - MAJORITY
    return GeneratedQuestion(
        lesson="replicating-a-command",
        text=" ".join([f"{name(leader)} is the leader.", *build.crashes, *isolation]),
        question=f"How many of {names(victims)} can crash without stopping {name(leader)} from committing new "
        f"commands?\nwas: {name(leader)} must still commit new commands. How many of {names(victims)} can "
        "crash?",
        choices={_HOW_MANY[count]: exactly(count, commits) for count in range(len(victims) + 1)},
        expected=left,
        is_shuffled=False,
        after=after,
        within="1 ms",
        because=f"To commit, {name(leader)} needs three of the five servers. Counting {name(leader)} itself, "
        f"{_NUMBERS[len(victims) + 1]} are still connected, so {_NUMBERS[left]} of the others can crash.",
        panel="cluster",
    )


def restarted_server(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about what a server still knows after a restart."""
    leader = build.start_cluster(commands=build.random.between(2, 3))
    if build.random.happens(50):
        leader = build.random.one_of([server for server in SERVERS if server != leader])
        build.elect(leader)
        build.write_to_all(leader)
    server = build.random.one_of(SERVERS)
    entries, me = build.commands(server), name(server)
    last = len(entries)
    key, _, value = build.random.one_of(entries).partition("=")
    state = build.host(server).server
    durable = {
        f"Its log contains {entries[-1]}": f'has({me}, "{entries[-1]}")',
        f"It is in term {state.current_term}": f"{me}.term == {state.current_term}",
        f"Its log has {last} entries": f"{me}.last_log_index == {last}",
    }
    if state.voted_for:
        voted = f"It has voted for {name(state.voted_for)} in term {state.current_term}"
        durable[voted] = f"voted({me}, {name(state.voted_for)})"
    lost = {
        f"It knows that entry {last} is committed": f"{me}.commit_index == {last}",
        f"Its state machine contains {key}={value}": f'value({me}, "{key}") == "{value}"',
        f"It has executed {last} commands": f"{me}.last_applied == {last}",
    }
    if isinstance(state.role, Leader):
        lost["It is the leader"] = f'{me}.role == "leader"'
    asks_for_lost = build.random.happens(50)
    count, still = (3, "no longer") if asks_for_lost else (1, "still")
    shown = dict([*build.some(durable.items(), count), *build.some(lost.items(), 4 - count)])
    if asks_for_lost:
        shown = {text: f"not {condition}" for text, condition in shown.items()}
    return GeneratedQuestion(
        lesson="what-must-be-on-disk",
        text=f"{name(leader)} is the leader. {me} is about to crash and restart right away.",
        question=f"All of these statements about {me} are true now. Which one is {still} true right after the "
        f"restart?\nwas: All these statements about {me} are true now. Which one is {still} true directly "
        "after the restart?",
        choices=shown,
        expected=3 if asks_for_lost else 0,
        after=[f"crash {me}", f"restart {me}"],
        within="1 ms",
        because=f"Only the term, the vote, and the log are on disk. {me} has to relearn the commit index "
        "before it can apply its entries again.",
    )


def repeated_request(build: ScenarioBuilder) -> GeneratedQuestion:
    """Create a question about how often a command is executed if a client sends its request again."""
    leader = build.start_cluster()
    follower, *others = build.others(leader)
    has_sessions = build.random.happens(30)
    if not has_sessions:
        build.run("variant-on no_sessions")
    command = "append x A"
    build.cut(leader, others)
    reached = [follower] if build.random.happens(60) else []
    if not reached:
        build.cut(leader, [follower])
    build.run(f"request {command} to {name(leader)} from C3")
    build.wait_for_write(command, (leader, *reached))
    build.crash([leader])
    following = follower if build.random.happens(70) else others[0]
    build.elect(following)
    build.run("run 30ms")
    survives = command in build.commands(following)
    me = name(following)
    sessions = "These servers detect" if has_sessions else "These servers don't detect"
    if survives:
        copies = f"{me} already had the command in its log, so the retry adds a second copy."
    else:
        copies = f"The first request never reached {me}'s log, so {me} executes only the retry."
    if survives and has_sessions:
        copies += f" But {me} detects the duplicate and doesn't execute it again."
    return GeneratedQuestion(
        lesson="clients",
        text=f"C3 sent {name(leader)} the command *{command}*, which adds the letter A to x. So far, x is "
        f"empty. {name(leader)} crashed before it could reply, and now {me} is the leader. {sessions} "
        "duplicate requests.",
        question=f"C3 retries its request. How many times will {me} execute the command?\nwas: C3 sends its "
        f"request again. How often will {me} execute the command?",
        choices={
            "Never": f'value({me}, "x") != "A" and value({me}, "x") != "AA"',
            "Once": f'value({me}, "x") == "A"',
            "Twice": f'value({me}, "x") == "AA"',
        },
        expected=2 if survives and not has_sessions else 1,
        is_shuffled=False,
        after=["wake C3"],
        until="answered >= 2",
        because=copies,
    )


# The test

_Question = GeneratedQuestion | RoundQuestion

_FUNCTIONS = {
    function.__name__: function
    for function in (
        next_leader, votes, partition, deleted_entries, lost_entries, entries_of_previous_terms,
        remaining_crashes, restarted_server, repeated_request,
    )
}  # fmt: skip


def final_test(number: int, title: str = "") -> str:
    """Return the test with this number, in the format of a lesson file."""
    questions = [_question(number, place) for place in _places(number)]
    return lesson_text(title or title_of_test(number), questions)


def prepare_questions(number: int) -> Generator[None, None, None]:
    """Generate the questions of a test one by one, so that ``final_test`` then returns them at once.

    The window stays responsive between two questions.
    """
    for place in _places(number):
        _question(number, place)
        yield


def _lesson_of(topic: str) -> str:
    """Return the lesson that a test names for the topic of a round."""
    # The name is part of the test's edition, so it stays even though a later lesson now has this rule.
    return TOPICS["leader-commit" if topic == "follower-commit" else topic].place.lessons[0]


def _places(number: int) -> range:
    return range(selection_of(number).questions)


@lru_cache(maxsize=2 * MOST_QUESTIONS)
def _question(number: int, place: int) -> _Question:
    """Return the first draft that has exactly one correct answer."""
    return next(draft for draft in _drafts(number, place) if draft.is_clear())


def _drafts(number: int, place: int) -> Iterator[_Question]:
    """Yield random questions without an end. A round is always clear, so it needs no second draft."""
    kind, draw = kind_at(number, place)
    noun = selection_of(number).question_noun
    if kind in PUZZLES:
        is_first = all(kind_at(number, earlier)[0] != kind for earlier in range(place))
        level = LEVELS[1] if is_first else LEVELS[2]
        yield RoundQuestion(_lesson_of(PUZZLES[kind].topic), draw_puzzle(kind, draw, level), noun)
        return
    if kind not in _FUNCTIONS:
        yield RoundQuestion(_lesson_of(kind), round_in_test(number, kind, draw), noun)
        return
    random = RandomSource(KeyedRandom(number), place)
    while True:
        build = ScenarioBuilder(random)
        with suppress(UnsuitableScenarioError):
            yield attrs.evolve(_FUNCTIONS[kind](build), before=build.statements)
