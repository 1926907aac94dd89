#!/bin/sh
# shellcheck disable=SC2154 # npm sets the npm_config_* variables.
# npm runs this after every install in a checkout, and when it builds a package from a git URL.
set -e

node=node-$(node -p 'process.platform + "-" + process.arch')/bin/node
# The project's scripts need its own Node, but npm 10 does not link a binary that two platform-specific packages provide.
if [ -e "node_modules/$node" ]; then
  mkdir -p node_modules/.bin
  ln -sf "../$node" node_modules/.bin/node
fi

case $PWD in
  */_cacache/tmp/git-clone*) ;;
  *) exit 0 ;;
esac
# For a git URL it runs twice: when the build dependencies are installed, and again before packing. Skip the first.
[ -z "${_PACOTE_NO_PREPARE_:-}" ] || exit 0

# With --global, the first install only put a link to this temporary directory where the package will go, and installed
# nothing here.
if [ "${npm_config_global:-}" = true ]; then
  modules=$npm_config_global_prefix/lib/node_modules
  programs=$npm_config_global_prefix/bin
  if [ -L "$modules/rolecall" ]; then
    rm "$modules/rolecall"
    mkdir "$modules/rolecall"
  fi
  npm ci --global=false --prefix "$PWD" --ignore-scripts --loglevel=error
else
  modules=$npm_config_local_prefix/node_modules
  programs=$modules/.bin
fi

"node_modules/$node" publish/from-git.ts

# npm read package.json before it was rewritten, so it will not link the binary. It does remove these links on uninstall.
mkdir -p "$programs"
for name in controller rolecall; do
  ln -sfn "$modules/rolecall/dist/program/bin/controller" "$programs/$name"
done
