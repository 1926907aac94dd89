#!/bin/sh
# Moves ssh.socket to its new addresses. A socket cannot restart while its service runs. Open sessions survive.
systemctl daemon-reload && systemctl stop ssh.service && exec systemctl restart ssh.socket
