"""A small Raft that speaks Maelstrom's JSON lines, with switches for bugs, dialects and bad behavior.

It follows Figure 2 of the paper, and needs only the standard library. ``--help`` lists the switches.
"""

# ruff: noqa: T201 - the program prints its messages

import argparse
import io
import json
import queue
import random
import subprocess
import sys
import threading
import time
from pathlib import Path

BUGS = {
    "vote-twice": "vote-once",
    "vote-for-any-log": "up-to-date",
    "vote-for-longer-log": "up-to-date",
    "vote-in-old-term": "refuse-old-candidate",
    "accept-old-leader": "refuse-old-leader",
    "skip-previous-term": "entries-match",
    "always-truncate": "store-entries",
    "keep-conflicts": "replace-entries",
    "win-with-minority": "win",
    "count-old-votes": "ignore-stale",
    "ignore-term-in-response": "step-down",
    "commit-with-minority": "commit",
    "commit-old-terms": "own-term-only",
    "match-whole-log": "count-copies",
    "never-back-off": "back-off",
    "read-locally": "confirm-leader",
    "heartbeat-keeps-timer": "hear-leader",
    "wait-in-handler": "answer-committed",
    "answer-at-once": "answer-committed",
    "answer-by-index": "answer-committed",
    "answer-by-id": "answer-committed",
    "read-at-follower": "read-index",
}
"""Each bug, with the id of the rule that it breaks."""

MISBEHAVIORS = (
    "crash", "crash-at-gap", "hang", "flood", "long-line", "other-text", "no-flush", "grandchild",
    "state-file", "service", "only-elects",
)  # fmt: skip
"""Most of them begin with the first message after ``init``."""

OTHER_NAMES = {
    "request_vote": "voteRequest", "request_vote_res": "voteResponse",
    "append_entries": "logRequest", "append_entries_res": "logResponse",
    "term": "currentTerm", "candidate_id": "cId", "leader_id": "lId",
    "last_log_index": "cLogIndex", "last_log_term": "cLogTerm", "vote_granted": "granted",
    "prev_log_index": "prefixIndex", "prev_log_term": "prefixTerm", "entries": "suffix",
    "leader_commit": "committed", "success": "ok", "match_index": "ack", "op": "command",
}  # fmt: skip


def renamed(value, names):
    """Return a JSON value with other keys and another ``type``."""
    if isinstance(value, list):
        return [renamed(item, names) for item in value]
    if not isinstance(value, dict):
        return value
    return {
        names.get(key, key): names.get(item, item) if key == "type" else renamed(item, names)
        for key, item in value.items()
    }


class Server:
    """Indexes begin at 1 here. ``shift`` converts them to those in the messages."""

    def __init__(self, options, name, names):
        self.options, self.bugs, self.shift = options, set(options.bug), options.first_index - 1
        self.name, self.others = name, [other for other in names if other != name]
        self.majority = len(names) // 2 + 1
        self.term, self.voted_for, self.log = options.early_terms, None, []
        self.role, self.leader, self.votes = "follower", None, set()
        self.commit_index, self.values = 0, {}
        self.next_index, self.match_index = {}, {}
        self.requests, self.next_id = {}, 0
        self.waiting = {}
        self.reset_timer()

    def send(self, receiver, body, sender=None):
        body = renamed(body, OTHER_NAMES) if self.options.other_names else body
        line = json.dumps({"src": sender or self.name, "dest": receiver, "body": body})
        print(line, flush=True)

    def request(self, receiver, body):
        if not self.options.one_way:
            self.requests[self.next_id] = body
            body = {**body, "msg_id": self.next_id}
            self.next_id += 1
        self.send(receiver, body)

    def respond(self, receiver, request, **fields):
        body = {"type": f"{request['type']}_res", "term": self.term, **fields}
        self.send(
            receiver, body if self.options.one_way else {**body, "in_reply_to": request["msg_id"]}
        )

    def reset_timer(self):
        self.deadline_s = time.monotonic() + self.options.timeout * random.uniform(1, 2)

    def term_at(self, index):
        return self.log[index - 1]["term"] if index else 0

    def time_out(self):
        if self.role == "leader":
            self.replicate()
            return
        self.term, self.voted_for, self.votes = self.term + 1, self.name, {self.name}
        self.role, self.leader = "candidate", None
        self.reset_timer()
        for other in self.others:
            body = {
                "type": "request_vote",
                "term": self.term,
                "candidate_id": self.name,
                "last_log_index": len(self.log) + self.shift,
                "last_log_term": self.term_at(len(self.log)),
            }
            self.request(other, body)

    def replicate(self):
        self.deadline_s = time.monotonic() + self.options.timeout / 5
        for other in self.others:
            self.send_entries(other)

    def send_entries(self, other):
        previous = self.next_index[other] - 1
        body = {
            "type": "append_entries",
            "term": self.term,
            "leader_id": self.name,
            "prev_log_index": previous + self.shift,
            "prev_log_term": self.term_at(previous),
            "entries": self.log[previous:],
            "leader_commit": self.commit_index + self.shift,
        }
        self.request(other, body)

    def receive(self, sender, body):
        if self.options.other_names:
            body = renamed(body, {other: name for name, other in OTHER_NAMES.items()})
        kind = body["type"]
        if kind in ("read", "write", "cas"):
            self.on_client(sender, body)
        elif kind in ("request_vote", "append_entries", "request_vote_res", "append_entries_res"):
            is_ignored = kind.endswith("_res") and "ignore-term-in-response" in self.bugs
            if body["term"] > self.term and not is_ignored:
                if self.role == "leader":
                    self.reset_timer()
                self.term, self.voted_for = body["term"], None
                self.role, self.leader = "follower", None
            getattr(self, f"on_{kind}")(sender, body)

    def on_request_vote(self, sender, body):
        theirs = body["last_log_term"], body["last_log_index"] - self.shift
        own = self.term_at(len(self.log)), len(self.log)
        is_up_to_date = theirs[1] >= own[1] if "vote-for-longer-log" in self.bugs else theirs >= own
        is_granted = (
            (body["term"] == self.term or "vote-in-old-term" in self.bugs)
            and (self.voted_for in (None, sender) or "vote-twice" in self.bugs)
            and (is_up_to_date or "vote-for-any-log" in self.bugs)
        )
        if is_granted:
            self.voted_for = sender
            self.reset_timer()
        self.respond(sender, body, vote_granted=is_granted)

    def on_request_vote_res(self, sender, body):
        is_current = body["term"] == self.term or "count-old-votes" in self.bugs
        if self.role != "candidate" or not is_current or not body["vote_granted"]:
            return
        self.votes.add(sender)
        if len(self.votes) >= max(self.majority - ("win-with-minority" in self.bugs), 2):
            self.role = "leader"
            self.next_index = dict.fromkeys(self.others, len(self.log) + 1)
            self.match_index = dict.fromkeys(self.others, 0)
            if self.options.no_op:
                self.log.append({"term": self.term, "op": None})
            self.replicate()

    def on_append_entries(self, sender, body):
        last_new = self.store(sender, body)
        fields = {"match_index": (last_new or 0) + self.shift} if self.options.one_way else {}
        self.respond(sender, body, success=last_new is not None, **fields)

    def store(self, sender, body):
        """Return the index of the last new entry, or None if the request is rejected."""
        if body["term"] < self.term and "accept-old-leader" not in self.bugs:
            return None
        self.role, self.leader = "follower", sender
        if body["entries"] or "heartbeat-keeps-timer" not in self.bugs:
            self.reset_timer()
        previous = body["prev_log_index"] - self.shift
        if previous > len(self.log) and self.options.misbehave != "crash-at-gap":
            return None
        if (
            self.term_at(previous) != body["prev_log_term"]
            and "skip-previous-term" not in self.bugs
        ):
            return None
        if "always-truncate" in self.bugs:
            del self.log[previous:]
        for index, entry in enumerate(body["entries"], previous + 1):
            is_conflict = index <= len(self.log) and self.term_at(index) != entry["term"]
            if is_conflict and "keep-conflicts" not in self.bugs:
                del self.log[index - 1 :]
            if index > len(self.log):
                self.log.append(entry)
        last_new = previous + len(body["entries"])
        self.commit(min(body["leader_commit"] - self.shift, last_new))
        return last_new

    def on_append_entries_res(self, sender, body):
        request = body if self.options.one_way else self.requests.pop(body["in_reply_to"], None)
        if self.role != "leader" or request is None or request["term"] != self.term:
            return
        if body["success"]:
            if "match-whole-log" in self.bugs:
                match = len(self.log)
            elif self.options.one_way:
                match = body["match_index"] - self.shift
            else:
                match = request["prev_log_index"] - self.shift + len(request["entries"])
            self.match_index[sender] = max(self.match_index[sender], match)
            self.next_index[sender] = self.match_index[sender] + 1
            self.count_copies()
        elif (
            "never-back-off" not in self.bugs
            and self.next_index[sender] > self.match_index[sender] + 1
        ):
            self.next_index[sender] -= 1
            self.send_entries(sender)

    def count_copies(self):
        needed = max(self.majority - ("commit-with-minority" in self.bugs), 2)
        index = sorted([len(self.log), *self.match_index.values()])[-needed]
        if self.term_at(index) == self.term or "commit-old-terms" in self.bugs:
            self.commit(index)

    def commit(self, index):
        for entry in self.log[self.commit_index : index]:
            self.commit_index += 1
            if op := entry["op"]:
                result = self.execute(op)
                if "answer-by-index" in self.bugs or "answer-by-id" in self.bugs:
                    op = self.waiting.get(self.waiting_key(self.commit_index, op))
                if self.role == "leader" and op and not op.get("is_given_up"):
                    self.send(op["client"], {**result, "in_reply_to": op["msg_id"]})

    def waiting_key(self, index, op):
        return op["msg_id"] if "answer-by-id" in self.bugs else index

    def execute(self, op):
        key, result = op["key"], {"type": f"{op['type']}_ok", "in_reply_to": op["msg_id"]}
        if op["type"] == "write":
            self.values[key] = op["value"]
        elif key not in self.values:
            result.update(type="error", code=20)
        elif op["type"] == "read":
            result["value"] = self.values[key]
        elif self.values[key] == op["from"]:
            self.values[key] = op["to"]
        else:
            result.update(type="error", code=22)
        return result

    def on_client(self, client, body):
        if self.options.misbehave == "only-elects":
            return
        local_bug = "read-locally" if self.role == "leader" else "read-at-follower"
        if body["type"] == "read" and local_bug in self.bugs:
            self.send(client, self.execute(body))
        elif self.role == "leader":
            self.take_command({**body, "client": client})
        elif self.leader:
            self.send(self.leader, body, sender=client)
        else:
            self.send(client, {"type": "error", "code": 11, "in_reply_to": body["msg_id"]})

    def take_command(self, op):
        self.log.append({"term": self.term, "op": op})
        self.waiting[self.waiting_key(len(self.log), op)] = op
        self.replicate()
        if "answer-at-once" in self.bugs and op["type"] == "write":
            self.send(op["client"], {"type": "write_ok", "in_reply_to": op["msg_id"]})
        if "wait-in-handler" in self.bugs:
            time.sleep(self.options.timeout / 2)  # No response is read meanwhile.
            op["is_given_up"] = True
            self.send(op["client"], {"type": "error", "code": 0, "in_reply_to": op["msg_id"]})


def misbehave_at_start(server):
    match server.options.misbehave:
        case "no-flush":
            sys.stdout = io.StringIO()  # PYTHONUNBUFFERED would switch a real buffer off
        case "grandchild":
            subprocess.Popen([sys.executable, "-c", "import time; time.sleep(600)"])
        case "state-file":
            Path(f"{server.name}.state").touch(exist_ok=False)


def misbehave(server):
    match server.options.misbehave:
        case "crash":
            raise RuntimeError(f"{object()} broke at {time.time()}")
        case "hang":
            time.sleep(600)
        case "flood":
            while True:
                print("still waiting")
        case "long-line":
            while True:
                print("x" * 1000, end="")
        case "other-text":
            print("received a message", flush=True)
        case "service":
            server.send("lin-kv", {"type": "read", "key": "leader", "msg_id": 1})


def read_messages(inbox):
    """Pass each line to the main thread, and wait until it has been handled."""
    for line in sys.stdin:
        inbox.put(json.loads(line))
        inbox.join()
    inbox.put(None)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bug", action="append", choices=BUGS, default=[])
    parser.add_argument("--misbehave", choices=MISBEHAVIORS)
    parser.add_argument("--timeout", type=float, default=0.5, help="the shortest, in seconds")
    parser.add_argument("--first-index", type=int, default=1)
    parser.add_argument("--early-terms", type=int, default=0, help="elections before init")
    parser.add_argument("--other-names", action="store_true", help="rename types and fields")
    parser.add_argument("--one-way", action="store_true", help="use no ids between servers")
    parser.add_argument("--no-op", action="store_true", help="begin each term with an empty entry")
    options, inbox = parser.parse_args(), queue.Queue()
    init = json.loads(sys.stdin.readline())
    server = Server(options, init["body"]["node_id"], init["body"]["node_ids"])
    misbehave_at_start(server)
    server.send(init["src"], {"type": "init_ok", "in_reply_to": init["body"]["msg_id"]})
    threading.Thread(target=read_messages, args=(inbox,), daemon=True).start()
    while True:
        if time.monotonic() >= server.deadline_s:
            server.time_out()
        try:
            message = inbox.get(timeout=max(server.deadline_s - time.monotonic(), 0))
        except queue.Empty:
            continue
        if message is None:
            return
        misbehave(server)
        server.receive(message["src"], message["body"])
        inbox.task_done()


if __name__ == "__main__":
    main()
