#!/bin/sh
# usage: ledger serve|count|backup|restore    A tiny service that keeps one entry on each line of a file.
set -eu
journal=/var/lib/ledger/journal
backups=/var/backups/ledger

case $1 in
  serve)
    touch "$journal"
    exec sleep infinity
    ;;
  count) awk 'END { print "entries", NR }' "$journal" ;;
  backup)
    cd "$backups"
    name=ledger-$(date -u +%Y%m%dT%H%M%SZ).dump
    rolecall-data-ledger capture ".manifests/$name" cp "$journal" .part
    mv .part "$name"
    rolecall-data-ledger rotate . 2 'ledger-*.dump'
    ;;
  restore)
    cd "$backups"
    name=$(printf '%s\n' ledger-*.dump | tail -n 1)
    systemctl stop ledger
    cp --backup=numbered "$name" "$journal"
    systemctl start ledger
    rolecall-data-ledger verify ".manifests/$name"
    ;;
esac
