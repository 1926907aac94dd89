# shellcheck shell=bash disable=SC2154
# Reads the pgBackRest repository, or the copy that open_copy has selected.

repository_number=1
copy=''
copy_index=''

# The repository comes either from the site's `backups` setting, or from the role's parameter.
is_site_repository() { grep -qs '^# Repository: ' "$backup_config"; }
require_owner() { ! is_site_repository || "/usr/local/lib/rolecall/pgbackrest-${use:0:52}" check-owner; }

print_stanza() {
  if is_site_repository; then
    sed -n 's/^\[\(.*\)\]$/\1/p' "$backup_config" | tail -n 1
  else
    echo "$use"
  fi
}

backrest() { as_postgres pgbackrest --config="$backup_config" --stanza="$stanza" "$@"; }
backup_option() { sed -n "/^\[global\]/,/^\$/s/^$1=//p" "$backup_config"; }
other_repositories() { sed -nE '/^repo1-/d; s/^repo([0-9]+)-.*/\1/p' "$backup_config" | sort -nu; }

# Prints the last number with this name in pgBackRest's list of clusters and backups.
newest() { backrest --output=json info | grep -oE "\"$1\":[0-9]+" | sed -n '$s/.*://p'; }
has_stanza() { [ "$(newest system-id)" = "$(print_identity)" ]; }

# archive.program.ts does this for the site's repository, which a drill must not change.
reclaim_repository() { is_site_repository || reclaim "$(backup_option repo1-path)"/{archive,backup,rolecall}; }

# usage: field NAME TEXT    Prints a string or number from one line of JSON, or nothing.
field() {
  local pattern="\"$1\":(\"([^\"]*)\"|([0-9]+))"
  [[ ! $2 =~ $pattern ]] || echo "${BASH_REMATCH[2]}${BASH_REMATCH[3]}"
}

# usage: open_copy TAR-FILE    Unpacks only the files that describe the backups.
open_copy() {
  copy=$1
  copy_index=$(mktemp -d)
  trap 'rm -rf "$copy_index"' EXIT
  tar -xf "$copy" -C "$copy_index" --wildcards "backup/$use/backup.info" "backup/$use/*/backup.manifest" ||
    die "The backup is damaged, or is not from $use. Choose another one."
}

is_plain_copy() { [ -n "$copy" ] && grep -q '^\[backrest\]' "$copy_index/backup/$use/backup.info"; }

# usage: read_section FILE SECTION
read_section() {
  if is_plain_copy; then
    cat "$copy_index/backup/$use/$1"
  elif [ -n "$copy" ]; then
    pgbackrest --config="$backup_config" --repo1-path="$copy_index" repo-get "backup/$use/$1"
  else
    as_postgres pgbackrest --config="$backup_config" --repo="$repository_number" repo-get "backup/$stanza/$1"
  fi | sed -n "/^\[$2\]/,/^\$/{/=/p}"
}

# Prints a line LABEL=JSON for each backup, oldest first.
list_backups() { read_section backup.info backup:current; }

# usage: list_segments ARCHIVE-ID    Prints each archived WAL segment, and the time when it was archived.
list_segments() {
  if [ -n "$copy" ]; then
    tar -tvf "$copy" --full-time --utc | sed -nE "s|.* (\S+ \S+) +archive/$use/$1/.*/([0-9A-F]{24})-.*|\2 \1 UTC|p"
  else
    as_postgres pgbackrest --config="$backup_config" --repo="$repository_number" repo-ls "archive/$stanza/$1" --recurse --output=json | tr '}' '\n' |
      sed -nE 's|.*/([0-9A-F]{24})-.*"time":([0-9]+).*|\1 @\2|p'
  fi
}
