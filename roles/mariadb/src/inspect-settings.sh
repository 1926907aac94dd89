# shellcheck shell=bash disable=SC2154 # inspect.sh runs first, and sets the variables.
# Prints the facts that decide whether a setting may change.
if is_running; then echo running; fi
for name in lower_case_table_names skip_name_resolve innodb_{page_size,data_home_dir,log_group_home_dir,undo_directory} aria_log_dir_path \
  file_key_management_filename; do
  # An option without a value is switched on.
  sed -nE "/=/!s/$/=1/; s/^--(loose[-_])?${name//_/[-_]}=/configured $name /p" <<<"${options:-}" | tail -n 1
done
if [ -n "$databases" ]; then echo has-databases; fi
capitals=$(find -L "$data" -mindepth 2 -maxdepth 2 \( -name '*.frm' -o -name db.opt \) -printf '%P\n' 2>/dev/null |
  sed 's|/db.opt$||; s|\.frm$||; s|/|.|' | grep -m 5 '[[:upper:]]' | paste -sd ' ')
if [ -n "$capitals" ]; then echo "capitals $capitals"; fi
