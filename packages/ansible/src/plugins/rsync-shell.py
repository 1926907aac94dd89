#!/usr/bin/env python3
"""Stands in for ssh, so that `synchronize` reaches a task's host through its agent. Other calls go to the real ssh."""
import base64
import getopt
import json
import os
import select
import socket
import sys
import uuid

SSH_OPTIONS = "46AaCfGgKkMNnqsTtVvXxYyB:b:c:D:E:e:F:I:i:J:L:l:m:O:o:P:p:Q:R:S:W:w:"
CHUNK_BYTES = 128 * 1024
MAX_POLL_SECONDS = 0.1
TIMEOUT_SECONDS = 300


def rsync_server(target):
    """Returns the process to start, or None unless rsync is calling the target."""
    try:
        options, (host, *command) = getopt.getopt(sys.argv[1:], SSH_OPTIONS)
    except (getopt.GetoptError, ValueError):
        return None
    ports = {value.removeprefix("Port=") for name, value in options if name == "-p" or value.startswith("Port=")}
    if "--server" not in command or host != target["address"] or ports - {str(target["port"] or 22)}:
        return None
    return {"command": " ".join(command), "user": dict(options).get("-l", "root"), "tty": False}


def relay(stream, target, start):
    """Copies in both directions. A request cannot be interrupted by new input, so this polls."""
    position = {"process": uuid.uuid4().hex, "stdoutAt": 0, "stderrAt": 0}
    request, input_at, sources, delay = {"start": start}, 0, [0], 0
    while True:
        stream.write(json.dumps({"type": "exchange", "target": target, "request": position | request}).encode() + b"\n")
        stream.flush()
        response = json.loads(stream.readline())
        if "error" in response:
            print(response["error"], file=sys.stderr)
            return 255
        for name, descriptor in (("stdout", 1), ("stderr", 2)):
            with open(descriptor, "wb", closefd=False) as output:
                position[f"{name}At"] += output.write(base64.b64decode(response[name]))
        if response["exitCode"] is not None:
            return response["exitCode"]
        if response["inputAt"] < input_at:
            continue
        delay = 0 if request or response["stdout"] else min(2 * delay + 0.001, MAX_POLL_SECONDS)
        request = {}
        if select.select(sources, [], [], delay)[0]:
            data = os.read(0, CHUNK_BYTES)
            request = {"input": {"at": input_at, "bytes": base64.b64encode(data).decode(), "last": not data}}
            input_at += len(data)
            sources = sources if data else []


def main():
    target = json.loads(os.environ["ROLECALL_ANSIBLE_TARGET"])
    start = rsync_server(target)
    if start is None:
        os.environ["PATH"] = os.pathsep.join(path for path in os.get_exec_path() if path != os.path.dirname(__file__))
        os.execvp("ssh", ["ssh", *sys.argv[1:]])
    os.set_blocking(1, True)
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(TIMEOUT_SECONDS)
        connection.connect(os.environ["ROLECALL_ANSIBLE_SOCKET"])
        return relay(connection.makefile("rwb"), target, start)


sys.exit(main())
