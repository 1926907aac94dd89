#!/bin/sh
echo 'This relay cannot be drained until it has been taken over. Apply once without --restart.' >&2
exit 1
