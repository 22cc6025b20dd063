"""Mask passwords, tokens, user names and stored data in the lines of log files, because reports and recordings quote them."""

import re

MASK = b"***"

_URL_USER = re.compile(
    rb"""(:\\{0,3}/\\{0,3}/)
    (?: [^\s/:@"\[]{0,300} : (?!\d+\\*[/,]) (?:(?!://)[^\s"]){0,1000}  # a password can contain a slash
      | [^\s/"]{1,1000} )
    (?=@)""",
    re.VERBOSE,
)

_KEYS = rb"""(?: (?P<password> pass(?:word|wd|phrase) | (?<![a-z])(?:pass|pwd) ) | token | secret(?:[ _-]?id)?
    | user[ _-]?name | credentials? | authorization | cookie | signature
    | (?:api|access|secret|private|encrypt|encryption|unseal|recovery)[ _-]?key(?:\ \d+)? )"""

_SECRET_VALUE = re.compile(
    rb"""(?P<key>
      (?: (?P<flag>(?<![\w-])-[\w-]{0,60}?)? %b
          (?: [\\"']{0,8} (?: = | \ +=\ * | (?(flag)\ +|(?!))
            # Go puts an error after a colon, as in "failed to renew token: No cluster leader".
            | \ ?: (?(password)|(?!\ (?!bearer|basic)[a-z]+\ [a-z]+(?![\w=]))) \ * ) )
          \[?
        | \bbearer\ (?=\S{16}) )
      (?P<quote> ""(?=\w) | \\{0,7}["'] )?+ (?:(?:bearer|basic)\ )? )
    (?(quote) (?!(?P=quote)) .+? (?: (?<!\\)(?=(?P=quote)) | $ )
      | [^\s{] \S*? (?= [,;)}\]]{0,8} (?: \s | \\{0,7}" | $ ) ) )"""
    % _KEYS,
    re.VERBOSE | re.IGNORECASE,
)

_STORED_DATA = re.compile(
    rb"""(?<![\w-])((?:key|range_end|value):(""(?=[\w/])|\\{0,7}"))(?!\2).+?(?:(?<!\\)(?=\2)|$)"""
)
"""A client's keys and values in a request, which etcd logs as in ``put:<key:"a" value:"b" >``."""

_HOME_FOLDER = re.compile(
    rb"""((?:(?<![\w./])/home/|(?<![\w./])/Users/|:\\+Users\\+))[^\s/\\"',;]+"""
)

_HINT = re.compile(
    rb"pass|pwd|token|secret|credential|authorization|cookie|signature|key|bearer|user|/home/"
)
"""Few lines contain one of these words, and this search is much faster than that for the values."""


def masked(line: bytes) -> bytes:
    """Replace credentials in URLs, values of keys such as ``password``, stored data, and owners of home folders."""
    if b"@" in line:
        line = _URL_USER.sub(rb"\1" + MASK, line)
    if _HINT.search(line.lower()):
        line = _SECRET_VALUE.sub(rb"\g<key>" + MASK, line)
        line = _HOME_FOLDER.sub(rb"\1" + MASK, _STORED_DATA.sub(rb"\1" + MASK, line))
    return line
