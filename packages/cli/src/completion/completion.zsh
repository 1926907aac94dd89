# Completes commands, their options, and facts in expressions. The candidates are defined above.
_controller() {
  local word name='' command=''
  for word in ${words[2,CURRENT-1]}; do
    for name in ${_controller_commands%%:*}; do
      [[ $word == $name ]] && command=$word && break 2
    done
  done
  if [[ -z $command ]]; then
    _describe 'command' _controller_commands
    return
  fi
  _controller_words $command
  if [[ $PREFIX == -* ]]; then
    _describe 'option' _controller_options
    return
  fi
  if (( $#_controller_inner )) && [[ ${words[CURRENT-1]} == $command ]]; then
    _describe 'command' _controller_inner
  fi
  case $command in
    # Complete only the last part of a quoted expression or a comma-separated list.
    query|run|hosts|facts) compset -P '*[ (,]'; compadd -a _controller_facts ;;
    *) _files ;;
  esac
}
# Register the function if this file is sourced. If it is autoloaded from $fpath, call the function.
if [[ ${funcstack[1]} == _controller ]]; then _controller "$@"; else compdef _controller controller rolecall; fi
