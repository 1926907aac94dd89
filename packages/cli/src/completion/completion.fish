# Completes commands, their options, and facts in expressions.
function __controller_begins -a command
    set -l words (commandline -opc)
    test "$words[-1]" = $command
end

# Complete only the last part of a quoted expression or a comma-separated list.
function __controller_expression
    set -l before (commandline -ct | string trim -l -c "'\"" | string replace -r '[^ (,]*$' '')
    printf '%s\n' "$before"$__controller_facts
end

complete -c controller -n '__fish_seen_subcommand_from query run hosts facts' -f -a '(__controller_expression)'
complete -c rolecall --wraps controller
