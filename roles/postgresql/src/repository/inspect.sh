#!/bin/bash
# Prints FILE:repo1-path=PATH for each repository that a `backups` parameter has set up. It runs before a role's inspect.sh.
grep -Ls '^# Repository: ' /etc/pgbackrest/rolecall-*.conf | xargs -r grep -Hs '^repo1-path='
