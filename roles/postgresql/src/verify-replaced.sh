#!/bin/bash
# Part of postgresql.sh and patroni.sh, which set the variables.
# shellcheck disable=SC2154

# A resumed recipe skips its finished steps, even if the previous data was put back by hand.
verify_replaced() {
  [ -e "$replaced" ] || return 0
  [ "$(head -n 1 "$replaced")" != "$(stat -c %i "$data")" ] ||
    fail "Nothing was restored: $data is the previous data again. Release the locks of this restore (controller locks), and start a new one."
  rm "$replaced"
}
