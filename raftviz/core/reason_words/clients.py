"""The words for clients and their requests (§8)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim.clients import client as clients
from raftviz.raft import reasons as why

ROWS: Rows = {
    why.SEND_TO_LEADER: ReasonWords(
        "{me} rejected the request of a <client>, <because> it was not the <leader>. {known_leader}.",
        cases={
            "move": "{me} did not answer the read, but sent {client} to the <leader> {leader}.",
            "move_without_leader": "{me} did not answer the read, and knew no <leader> to send {client} to.",
        },
    ),
    clients.SESSION_LOST: "{me} lost the session, and cannot find out whether the last command was executed. The "
    "<servers> store only a limited number of sessions.",
    clients.REGISTERED_CLIENT: "{me} has a session now, and sent {the_request}. The <servers> create a session for "
    "each client before it can send commands.",
    clients.DONE: ReasonWords(
        "{me} learned <that> {the_request} is <committed> and executed.",
        fact="{me} received a response to {the_request}.",
    ),
    clients.ASK: "{me} sent {the_request} to {other}.",
    clients.FOLLOW_HINT: "{me} was told <that> {other} is the <leader>, and sent {the_request} to {other}.",
    clients.WAIT_FOR_LEADER: ReasonWords(
        "{me} does not know of a <leader> yet. {me} waits for a short time and then sends the "
        "request to another server.",
        exception="{me} does not know of a <leader>. {me} asks again when you say so.",
    ),
    clients.IGNORE_HINT: ReasonWords(
        "The response names {leader} as the <leader>, but {me} has already tried {leader} without success. {me} "
        "waits for a short time and then tries the next server.",
        exception="The response names {leader} as the <leader>, but {me} has already tried {leader} without "
        "success. {me} asks again when you say so.",
    ),
    clients.LEADER_LEARNED: "{me} was told <that> {leader} is the <leader>.",
    clients.COPY_ARRIVED: ReasonWords(
        "{other} received another copy of {the_request} from {me}. All copies have the same serial number, so the "
        "<servers> execute the command only once.",
        plain="{other} received another copy of {the_request} from {me}.",
    ),
    clients.RETRY: ReasonWords(
        "{me} still had no result, and sent {the_request} again, to {other}. {effect_of_repetition}.",
        plain="{me} still had no result, and sent {the_request} again, to {other}.",
    ),
    clients.OLD_ANSWER: "{me} ignored a response, <because> another response to the same request had already arrived.",
    clients.SKIP: "{me} sent no new request, <because> the response to the last request has not arrived yet.",
}
