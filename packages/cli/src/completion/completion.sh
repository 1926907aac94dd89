# shellcheck shell=bash
# Completes commands, options, and fact paths in expressions. The generated word lists are prepended to this file.
: "${_controller_commands:=}" "${_controller_facts:=}"

_controller() {
  local word=$2 command='' one last candidates
  for one in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    case " $_controller_commands " in *" $one "*) command=$one && break ;; esac
  done
  case "$command $word" in
    ' '*) candidates=$_controller_commands ;;
    *' -'*) candidates=$(_controller_options "$command") ;;
    'query '* | 'run '* | 'hosts '* | 'facts '*) candidates=$_controller_facts ;;
    *) return ;;
  esac
  # In a quoted expression or a comma-separated list, complete only the last part.
  last=${word##*[ (,]}
  # The bash 3.2 of macOS has no mapfile. At the end of its input, read fails.
  IFS=$'\n' read -r -d '' -a COMPREPLY <<<"$(compgen -W "$candidates" -P "${word%"$last"}" -- "$last")" || true
}
# Fall back to file names, for example for site files.
complete -o default -F _controller controller rolecall
