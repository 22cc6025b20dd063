"""Compare each sentence about a consequence with the run that it describes.

The checks read the finished text, as a student does, and share no code with the functions that write it.
A sentence without a check counts as false, so a new sentence needs a check here.
"""

import re
import sys
from itertools import zip_longest

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed, Delivered
from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft.messages import (
    AppendEntriesResponse,
    ClientRequest,
    ClientResponse,
    RequestVoteResponse,
)
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import command_words
from raftviz.tools.consequences import consequence, result_text
from raftviz.tools.consequences.future import Future, play_scene

FIELDS = {
    "server": (r"S\d", lambda text: int(text[1])),
    "servers": (r"S\d(?:(?:, | and )S\d)*", lambda text: {*map(int, re.findall(r"\d", text))}),
    "number": (r"\d+", int),
    "words": (r".+?", str),
}

CHECKS = []


def says(template):
    """Register a function that returns whether a sentence of this form is true."""
    readers = [FIELDS[field][1] for field in re.findall(r"<(\w+)>", template)]
    pattern = re.compile(re.sub(r"<(\w+)>", lambda field: f"({FIELDS[field[1]][0]})", template))

    def register(check):
        CHECKS.append((pattern, readers, check))
        return check

    return register


class Evidence:
    """The events of a world from the number ``first`` on, and the cluster after them."""

    def __init__(self, world, first, decision):
        self.decision, self.me, self.world = decision, decision.server.id, world
        self.records = [*world.branch.records(first)]
        self.servers = {number: host.server for number, host in world.hosts.items()}
        self.majority = len(self.servers) // 2 + 1

    def changes(self, server, *, ever=False):
        records = self.world.branch.records(0) if ever else self.records
        return [
            (record.before.server, record.after.server)
            for record in records
            if record.part == server and isinstance(record.before, Host)
        ]

    def at_first(self, server):
        changes = self.changes(server)
        return changes[0][0] if changes else self.servers[server]

    def sent(self, kind, *, ever=False):
        records = self.world.branch.records(0) if ever else self.records
        flights = (flight for record in records for flight in record.flights)
        return [flight for flight in flights if isinstance(flight.message, kind)]

    def voters(self, candidate, term):
        votes = self.sent(RequestVoteResponse, ever=True)
        granted = RequestVoteResponse(term, vote_granted=True)
        sent = {
            vote.source for vote in votes if (vote.target, vote.message) == (candidate, granted)
        }
        stored = {
            server.id
            for server in self.servers.values()
            if (server.current_term, server.voted_for) == (term, candidate)
        }
        return sent | stored | {candidate}

    def deleted(self, server):
        return [
            entry
            for old, new in self.changes(server)
            for entry in old.log
            if entry not in entries_of(new)
        ]

    def committed(self, server, *, ever=False):
        return [
            entry
            for old, new in self.changes(server, ever=ever)
            for entry in entries_of(new, old.commit_index + 1, new.commit_index)
        ]

    def confirmers(self, words, index=0):
        """Return the servers that have sent “ok” for a command, in the order of their responses."""
        requests = {
            (entry.command.client, entry.command.serial)
            for server in self.servers
            for entry in self.committed(server, ever=True)
            if entry.command and names(words, [entry]) and index in (0, entry.index)
        }
        responses = self.sent(ClientResponse, ever=True)
        return [ok.source for ok in responses if (ok.target, ok.message.serial) in requests]


def entries_of(server, first=1, last=sys.maxsize):
    return server.log.slice_with_compacted(first, last)


def names(words, entries):
    """Return whether a phrase such as “x=1 and y=2” names only entries of a list."""
    if count := re.fullmatch(r"(\d+) entries", words):
        return int(count[1]) <= len({*entries})
    if span := re.fullmatch(r"entries (\d+)–(\d+)", words):
        return {*range(int(span[1]), int(span[2]) + 1)} <= {entry.index for entry in entries}
    known = set()
    for entry in entries:
        what = command_words(entry.text) if entry.command else "the no-op"
        passenger = what.removesuffix("'s booking")
        known |= {what, f"“{what}”", f"{what} from term {entry.term}"}
        known.add(f"{what} (#{entry.index})")
        known |= {passenger, f"{passenger}'s booking"}
        if entry.configuration:
            known |= {f"the membership change (#{entry.index})", "a membership change"}
    return {*re.split(", | and ", words.removeprefix("the bookings for "))} <= known


def leads(server, term):
    return isinstance(server.role, Leader) and server.current_term == term


def has_won(run, server, term):
    return any(leads(new, term) for _, new in run.changes(server, ever=True))


def has_committed(run, server, words, index):
    entries = run.committed(server, ever=True)
    return names(words, [entry for entry in entries if entry.index == index])


# Actions


@says("<server> crash(?:es)?")
def crashes(run, server):
    return run.records[0].before.status is not CRASHED is run.world.hosts[server].status


@says("<server> forgets? (?:its|your) term")
def forgets_term(run, server):
    old, new = run.changes(server)[0]
    return new.current_term < old.current_term


@says("<server> forgets? (?:its|your) vote for <server>")
def forgets_vote(run, server, candidate):
    old, new = run.changes(server)[0]
    is_kept = (new.current_term, new.voted_for) == (old.current_term, candidate)
    return old.voted_for == candidate and not is_kept


@says("<server> restarts?")
def restarts(run, server):
    return run.records[0].part == server and run.records[0].before.status is CRASHED


@says("<server> times? out")
def times_out(run, server):
    act = run.records[0].event.act
    return run.records[0].part == server and isinstance(act, acts.Timeout | acts.Elect)


@says("<server> (?:doesn't|don't) start an election")
def starts_no_election(run, server):
    old, new = run.changes(server)[0]
    return old.current_term == new.current_term


@says("A client sends <words> to <server>")
@says("<words> asks <server> for a seat")
def client_sends(run, words, server):
    act = run.records[0].event.act
    return command_words(act.command) in (words, f"{words}'s booking") and act.target == server


@says("<server> follows the same rule")
def shares_rule(run, server):
    return bool(run.world.network.variants_of(server))


@says("The network heals")
def is_healed(run):
    return not (run.world.network.groups or run.world.network.cuts)


@says("The network cuts <servers> off from all the other servers")
def is_cut_off(run, group):
    others = run.servers.keys() - group
    return all(run.world.network.is_cut(inside, other) for inside in group for other in others)


@says("The clock runs for .*")
def has_clock(run):
    return not run.world.network.is_whiteboard


@says("The clock runs for .*, and you make the same decision <words>")
def decides_again(run, times):
    answers = [record.event for record in run.records if isinstance(record.event, ActionPerformed)]
    count = sum(isinstance(event.act, acts.Decide) and not event.note for event in answers)
    return times == "again" and count >= 1


@says("<servers> starts? (?:an election|elections)")
def start_elections(run, servers):
    return all(
        any(
            new.voted_for == at and new.current_term > old.current_term
            for old, new in run.changes(at)
        )
        for at in servers
    )


@says("No candidate wins")
def has_no_winner(run):
    changes = (change for server in run.servers for change in run.changes(server))
    return not any(type(old.role) is not Leader is type(new.role) for old, new in changes)


@says("From here on, a message only arrives if it's mentioned")
def is_on_whiteboard(run):
    return run.world.network.is_whiteboard


@says("<server> sends? .* to <servers>")
@says("<server> asks? <servers>(?: again)?")
@says("<server>'s delayed .* reaches <servers>")
@says("The delayed .* from <server> reaches <servers>")
def reaches(run, sender, receivers):
    arrived = (record.event.flight for record in run.records if isinstance(record.event, Delivered))
    return receivers <= {flight.target for flight in arrived if flight.source == sender}


@says(".* from <server> is lost on the way to <servers>")
def are_lost(run, sender, receivers):
    events = (record.event for record in run.records if isinstance(record.event, ActionPerformed))
    lost = (
        event.act.choice for event in events if isinstance(event.act, acts.Drop) and not event.note
    )
    return receivers <= {choice.target for choice in lost if choice.source == sender}


# Elections


@says("<server> wins? term <number> with (?:a vote|votes) from <servers>")
def wins(run, server, term, voters):
    has_begun = any(leads(new, term) and not leads(old, term) for old, new in run.changes(server))
    return has_begun and voters <= run.voters(server, term)


@says("<servers> (?:also )?votes? for <server>")
def vote(run, voters, candidate):
    return all(any(new.voted_for == candidate for _, new in run.changes(at)) for at in voters)


@says("<servers> refuses?")
def refuse(run, servers):
    votes = (flight for flight in run.sent(RequestVoteResponse) if not flight.message.vote_granted)
    return have_responded(run, servers, votes)


@says("<servers> rejects? the request")
def reject(run, servers):
    copies = (flight for flight in run.sent(AppendEntriesResponse) if not flight.message.success)
    return have_responded(run, servers, copies)


def have_responded(run, servers, responses):
    waiting = {server for server in servers if run.world.hosts[server].disk.writes}
    return servers <= {flight.source for flight in responses} | waiting


@says("<server> steps? down")
def steps_down(run, server):
    roles = [(type(old.role), type(new.role)) for old, new in run.changes(server)]
    return any(old is Leader is not new for old, new in roles)


# Logs


@says("<servers> (?:deletes?|lose) <words> despite (?:(?:his|her|the) ticket|their tickets)")
def delete_sold(run, servers, words):
    return delete(run, servers, words) and all(map(run.confirmers, re.split(", | and ", words)))


@says("<servers> (?:deletes?|loses?) (?!.* despite )<words>")
def delete(run, servers, words):
    return all(names(words, run.deleted(server)) for server in servers)


@says("<server> cop(?:y|ies) <words> to <servers>")
def copies(run, leader, words, followers):
    def new_entries(server):
        return [e for old, new in run.changes(server) for e in entries_of(new) if e not in old.log]

    return reaches(run, leader, followers) and all(names(words, new_entries(f)) for f in followers)


@says("<server> commits?")
def commits_something(run, server):
    return bool(run.committed(server))


@says("<servers> commits? <words>")
@says("<servers> marks? <words> as committed")
@says("<servers> learns? that <words> (?:is|are) committed")
def commit(run, servers, words):
    return all(names(words, run.committed(server)) for server in servers)


@says("<server> changes? the membership to <servers>")
def sets_members(run, server, voters):
    return {*run.servers[server].log.configuration.voters} == voters


@says("<server> (?:takes?|installs?) a snapshot")
def has_snapshot(run, server):
    return any(old.log.snapshot_index < new.log.snapshot_index for old, new in run.changes(server))


@says("<server> answers? “<words>”")
def responds(run, server, result):
    arrived = (record.event.flight for record in run.records if isinstance(record.event, Delivered))
    own = (flight.message for flight in arrived if flight.source == server)
    return any(isinstance(it, ClientResponse) and result in ("ok", it.result) for it in own)


@says("<server> gives? <words> (?:(?:his|her|the) ticket|their tickets)")
def gives_tickets(run, server, passengers):
    return all(server in run.confirmers(one) for one in re.split(", | and ", passengers))


# Links


def arrivals(run):
    return [record.event.flight for record in run.records if isinstance(record.event, Delivered)]


def received(run, server, index):
    messages = (flight.message for flight in arrivals(run) if flight.target == server)
    return [it for sent in messages for it in getattr(sent, "entries", ()) if it.index == index]


@says("<servers> acknowledges? <words> but keeps? <words> because both have index <number> and term <number>")  # fmt: skip
def keep_rival(run, servers, sent, kept, index, term):
    return all(
        names(sent, [entry for entry in received(run, server, index) if entry.term == term])
        and names(kept, entries_of(run.servers[server], index, index))
        and run.servers[server].log.term_at(index) == term
        for server in servers
    )


@says(
    "<servers> skips? <words> at index <number> without checking because the request starts inside .*"
)
def trust_snapshot(run, servers, sent, index):
    return all(
        names(sent, received(run, at, index)) and index <= run.servers[at].log.snapshot_index
        for at in servers
    )


@says("After each rejection, <server> sends? earlier entries")
def goes_back(run, leader):
    responses = run.sent(AppendEntriesResponse)
    return any(flight.target == leader and not flight.message.success for flight in responses)


@says("<server> starts? leading without <words>")
def leads_without(run, server, words):
    committed = {entry for at in run.servers for entry in run.committed(at, ever=True)}
    return names(words, committed - {*entries_of(run.servers[server])})


@says("Your response still reaches <server>")
def outlives_crash(run, server):
    return reaches(run, run.me, {server}) and not run.world.hosts[run.me].is_up


@says("<words> (?:retries the booking|retry their bookings)(?: and get.*)?")
def ask_again(run, passengers):
    sent = [flight.message.command.text for flight in run.sent(ClientRequest, ever=True)]
    return all(sent.count(f"book {name}") > 1 for name in re.split(", | and ", passengers))


# Endings


@says("<words>(?: retries the booking and)? gets seat <number>")
def gets_seat(run, passenger, seat):
    owners = {server.replica.values.get(f"seat {seat}") for server in run.servers.values()}
    return passenger in owners and bool(run.confirmers(passenger))


@says("<words>(?: retry their bookings and)? get their tickets")
def get_tickets(run, passengers):
    return all(map(run.confirmers, re.split(", | and ", passengers)))


@says("<words> (?:doesn't have a ticket|don't have tickets)(?: yet)?")
def lack_tickets(run, passengers):
    each = re.split(", | and ", passengers)
    return all(client_waits(run, name) or not run.confirmers(name) for name in each)


@says(
    "<words> (?:doesn't have a ticket|don't have tickets) because <server> (?:isn't|aren't) the leader"
)
def asked_no_leader(run, passengers, server):
    host = run.world.hosts[server]
    is_leader = host.is_up and isinstance(host.server.role, Leader)
    return lack_tickets(run, passengers) and not is_leader


@says("Entry <number> didn't conflict, so deleting it is risky")
def had_no_conflict(run, index):
    log, sent = run.decision.server.log, run.decision.flight.message.entries
    return all(log.term_at(it.index) in (None, it.term) for it in sent if it.index <= index)


@says("Term <number> has(?: had)? two leaders: <servers>")
def has_two_leaders(run, term, leaders):
    return len(leaders) == 2 and all(has_won(run, leader, term) for leader in leaders)


@says("<words> and <words> both get seat <number>")
def share_a_seat(run, first, second, seat):
    is_confirmed = run.confirmers(first) and run.confirmers(second)
    owners = {server.replica.values.get(f"seat {seat}") for server in run.servers.values()}
    return bool(is_confirmed) and first != second and {first, second} <= owners


@says("No seat is sold twice")
def sells_each_seat_once(run):
    sales = {(ok.message.result, ok.target) for ok in run.sent(ClientResponse, ever=True)}
    seats = [result for result, _ in sales if result.startswith("seat")]
    return len(seats) == len({*seats})


@says("You didn't become a <words> until later")
def has_later_role(run, role):
    return type(run.world.hosts[run.me].server.role).__name__.lower() == role.replace("-", "")


@says("Term <number> has at most one leader")
def has_one_leader(run, term):
    return sum(has_won(run, server, term) for server in run.servers) <= 1


@says("At index <number>, <server> applied <words>, but <server> later applied <words>")
def disagree(run, index, first, old, second, new):
    both = has_committed(run, first, old, index) and has_committed(run, second, new, index)
    return both and old != new


@says("The confirmed command <words> is lost")
@says("<words> loses (?:his|her|the) seat")
def is_gone(run, words):
    leaders = (server for server in run.servers.values() if isinstance(server.role, Leader))
    newest = max(leaders, key=lambda leader: leader.current_term)
    return bool(run.confirmers(words)) and not names(words, entries_of(newest))


@says("No client got “ok” for <words>, so no promise is broken")
@says("<words> never got a ticket, so no promise is broken")
def is_unconfirmed(run, words):
    return not run.confirmers(words)


@says("The confirmed command <words> survives")
@says("<words> keeps (?:his|her|the) seat")
def is_kept(run, words):
    return agree(run) and bool(run.confirmers(words))


@says("No two servers apply different entries at the same index")
def agree(run):
    entries = {entry for server in run.servers for entry in run.committed(server, ever=True)}
    return len(entries) == len({entry.index for entry in entries})


def rightly_executed(run):
    """Return the state machine that executes each request once, up to the deciding server's last applied entry."""
    me, machine = run.servers[run.me], run.world.cluster.options.blank.machine
    entries = {it.index: it for at in run.servers for it in run.committed(at, ever=True)}
    commands = (entries[index].command for index in range(1, me.last_applied + 1))
    for command in dict.fromkeys(filter(None, commands)):
        machine, _ = machine.execute(command.text)
    return machine


@says("The request takes effect exactly once")
def has_one_effect(run):
    return run.servers[run.me].replica.machine == rightly_executed(run)


@says("On your server, the request <words> (?=has |takes )<words>")
def has_wrong_effect(run, words, effect):
    command, (old, new) = run.decision.execution.command, run.changes(run.me)[0]
    machine = old.replica.machine
    for entry in entries_of(new, old.last_applied + 1, run.decision.execution.index - 1):
        machine = machine.execute(entry.text)[0]
    expected = {"has no effect": machine, "takes effect twice": machine.execute(command.text)[0]}
    return command_words(command.text) == words and new.replica.machine == expected[effect]


def read_results(run):
    read = run.decision.read.pending.command
    responses = (it.message for it in run.sent(ClientResponse) if it.target == read.client)
    return {response.result for response in responses if response.serial == read.serial}


@says("The read misses a command that was committed before the read began")
def is_stale(run):
    newest = max(run.servers.values(), key=lambda server: server.last_applied)
    _, result = newest.replica.machine.execute(run.decision.read.pending.command.text)
    return bool(read_results(run) - {result})


@says("No client reads a stale value")
def is_not_stale(run):
    return not is_stale(run)


@says(
    "Keeping entry <number> violates Log Matching, because the snapshot replaced the entry before it"
)
def follows_other_entries(run, index):
    old, new = run.decision.server.log, run.servers[run.me].log
    return new[index] == old[index] and new.term_at(index - 1) != old.term_at(index - 1)


@says("Nothing in your log conflicts with the snapshot")
def fits_snapshot(run):
    return not {*run.servers[run.me].log} & {*run.decision.server.log}


COST = " after (?:(?:another )?[0-9.,]+ (?:ms|seconds)|[0-9]+ more messages?|an unnecessary disk write)"
IN_TIME = " (?:after .*|soon after you decide|right away)"


@says(f"The cluster has a leader{IN_TIME}")
@says(f"The cluster only has a leader{COST}")
def has_leader(run):
    term, is_cut = run.servers[run.me].current_term, run.world.network.is_cut
    hosts = (host for host in run.world.hosts.values() if not is_cut(host.id, run.me))
    return any(
        host.is_up and isinstance(host.server.role, Leader) and host.server.current_term >= term
        for host in hosts
    )


@says("The cluster only has a leader after (?:another )?<words>, when <server> wins? a new election in term <number>")  # fmt: skip
def has_new_leader(run, wait, server, term):
    """A server that wins a term that the student's server has already left doesn't end the wait."""
    start_us, own_term = run.records[0].time_us, run.at_first(run.me).current_term
    for record in run.records:
        if isinstance(getattr(record.event, "act", None), acts.Whiteboard):
            start_us = record.time_us
        if not isinstance(record.before, Host):
            continue
        old, new = record.before.server, record.after.server
        own_term = new.current_term if new.id == run.me else own_term
        if type(old.role) is not Leader is type(new.role) and new.current_term >= own_term:
            number, unit = wait.split()
            unit_us, error_us = (1000, 1000) if unit == "ms" else (1_000_000, 50_000)
            is_on_time = abs(float(number) * unit_us - (record.time_us - start_us)) <= error_us
            is_new = all(run.at_first(other).current_term < term for other in run.servers)
            return is_on_time and is_new and (new.id, new.current_term) == (server, term)
    return False


@says("In the end, the cluster has no leader")
@says("The cluster still has no leader")
def has_no_leader(run):
    return not has_leader(run)


@says("The client still doesn't get a response to <words>")
@says("<words> (?:is still waiting for|still doesn't get) (?:his|her|the) ticket")
def client_waits(run, words):
    operations = (client.operation for client in run.world.clients.values() if client.operation)
    return any(command_words(it.command.text) in (words, f"{words}'s booking") for it in operations)


@says(f"The client gets a response to <words>{IN_TIME}")
@says(f"<words> gets (?:his|her|the) ticket{IN_TIME}")
@says(f"The client only gets a response to <words>{COST}")
@says(f"<words> only gets (?:his|her|the) ticket{COST}")
def client_is_answered(run, words):
    return bool(run.confirmers(words))


@says(f"The client gets the result of its read{IN_TIME}")
@says(f"The client only gets the result of its read{COST}")
def read_is_answered(run):
    return bool(read_results(run))


@says("The client still doesn't get the result of its read")
def read_waits(run):
    return not read_results(run)


@says(f"You store entry <number>{IN_TIME}")
@says(f"You only store entry <number>{COST}")
def you_store(run, index):
    me, sent = run.servers[run.me], run.decision.flight.message.entries[-1]
    return index <= me.log.snapshot_index or sent in entries_of(me, index, index)


@says("You still don't have entry <number>")
def you_lack(run, index):
    return not you_store(run, index)


@says(f"You apply entry <number>{IN_TIME}")
@says(f"You only apply entry <number>{COST}")
def you_have_executed(run, index):
    return run.servers[run.me].last_applied >= index


@says("You still can't apply entry <number>")
def you_have_not_executed(run, index):
    return not you_have_executed(run, index)


@says(f"<server> gets your response{IN_TIME}")
@says(f"<server> only gets your response{COST}")
def has_your_response(run, server):
    changed = (record for record in run.records if record.part == server and record.ended)
    arrived = (record.event for record in changed if isinstance(record.event, Delivered))
    return any(event.flight.source == run.me for event in arrived)


@says("<server> still doesn't get your response")
def waits_for_you(run, server):
    writes = run.world.hosts[run.me].disk.writes
    moving = [flight.target for flight in run.world.flights.values() if flight.source == run.me]
    return server in (*moving, *(to for write in writes for to, _ in write.messages))


@says("<words> are still waiting for tickets")
def clients_wait(run, passengers):
    return all(client_waits(run, passenger) for passenger in re.split(", | and ", passengers))


@says("The cluster has committed that entry anyway, so you fall behind")
def is_behind(run):
    committed = (entry for server in run.servers for entry in run.committed(server, ever=True))
    return any(entry.index > run.servers[run.me].commit_index for entry in committed)


def have_confirmed(run, holders, index, leader):
    responses = run.sent(AppendEntriesResponse, ever=True)
    confirmed = {
        flight.source
        for flight in responses
        if flight.target == leader and flight.message.match_index >= index
    }
    has_snapshots = any(server.log.snapshot_index for server in run.servers.values())
    return len(holders) >= run.majority and (has_snapshots or holders <= confirmed | {leader})


@says("Half the servers have entry <number>, and every majority includes one of them")
def half_store(run, index):
    term = run.decision.server.log.term_at(index)
    return 2 * sum(it.log.term_at(index) == term for it in run.servers.values()) >= len(run.servers)


@says("Every server has acknowledged entry <number>, so every future leader will have it .*")
def all_have_confirmed(run, index):
    return have_confirmed(run, {*run.servers}, index, run.me)


@says("A majority has acknowledged entry <number>, and there's no term between that entry's term [(]<number>[)] and yours [(]<number>[)]")  # fmt: skip
def is_from_previous_term(run, index, term, own_term):
    copies = sum(server.log.term_at(index) == term for server in run.servers.values())
    return copies >= run.majority and term + 1 == own_term == run.decision.server.current_term


@says(
    "Your last entry is from the leader's term [(]<number>[)], so the leader has all your entries .*"
)
def ends_in_leaders_term(run, term):
    return run.changes(run.me)[0][1].log.last_term == term == run.decision.flight.message.term


@says("It has already committed entry <number>")
def sender_has_committed(run, index):
    return run.decision.flight.message.leader_commit >= index


@says("Nothing breaks, since the response doesn't promise a vote or a new entry")
@says("If a crash erases only the term, it's as if the request had been lost")
def changes_only_the_term(run):
    old, new = run.changes(run.me)[0]
    return new.current_term > old.current_term and new.log == old.log and not new.voted_for


@says("That means a server without this entry can't win an election")
@says("Raft waits anyway to keep its rule simple|This is what Raft does")
@says("That only protects the entry as long as the membership doesn't change")
@says("In another run, a commit could depend on your copy")
@says("Entries like these can only differ if a rule is broken")
@says("After that, the cluster recovers")
def names_nothing(run):
    return True


def statements_of(text):
    """Split a text into its sentences, and a sentence with several predicates into one for each."""
    for sentence in filter(None, re.split(r"\.(?: |$)", text)):
        first, *predicates = re.split(rf"(?:,? and|,) (?=(?:{VERBS})s?\b)", sentence)
        first = re.sub(r"^Bad luck: (.)", lambda found: found[1].upper(), first)
        yield first
        if predicates:
            subject = re.match(r"(?:You|S\d)(?:(?:, | and )S\d)*", first)[0]
            yield from (f"{subject} {predicate}" for predicate in predicates)


VERBS = "acknowledge|also vote|answer|ask|change|commit|copie|copy|delete|doesn't|don't|forget|give|install|learn|lose|mark|refuse|reject|send|start|step|take|vote|win"

FIXED = {*statements_of(f"{result_text.NO_HARM_FOUND} {consequence.NO_DELAY_FOUND}")}
"""The sentences that are the same for every run."""


def is_true(sentence, run):
    me = f"S{run.me}"
    if me in sentence:
        return False  # The student's server is always “you”.
    named = re.sub(r"\b[Yy]ou(?:rself)?\b", me, sentence).replace("Your delayed", f"{me}'s delayed")
    results = [
        check(run, *(read(field) for read, field in zip(readers, found.groups(), strict=True)))
        for pattern, readers, check in CHECKS
        if (found := pattern.fullmatch(sentence) or pattern.fullmatch(named))
    ]
    return all(results) if results else sentence in FIXED


def judged_sentences(checker, start, decision, found):
    """Yield each sentence about a consequence, and whether it is true."""
    deed = f"You {decision.deed(found.yours.scenes[0].act.answer)}"

    def judged(text, world, first):
        run = Evidence(world, first, decision)
        for sentence in statements_of(text):
            yield (
                sentence,
                sentence.removesuffix(" and keep deciding the same way") == deed
                or is_true(sentence, run),
            )

    for continuation in (found.yours, found.rafts):
        world = Future.at(checker, continuation.origin(start)).world
        if continuation.past:
            continuation.past.replay(world)
        decided = len(world.branch)
        for scene, text in zip_longest(continuation.scenes, continuation.texts, fillvalue=""):
            first = len(world.branch)
            play_scene(world, scene)
            yield from judged(text, world, first)
        yield from judged(continuation.ending, world, decided)
