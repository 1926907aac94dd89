#!/bin/bash
# Prints a base64 tar archive for /etc/apparmor.d with profiles from Debian unstable. It loads none of them.
set -eu -o pipefail
cd "$(mktemp -d)"
mkdir -p lists/partial
mirror=$(apt-get indextargets --format "\$(REPO_URI)" 'Label: Debian' | sed -n 1p)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror sid main" >sid.list
apt=(apt-get -o "Dir::Etc::SourceList=$PWD/sid.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$PWD/lists"
  -o "Dir::Cache=$PWD" -o Acquire::Languages=none)
"${apt[@]}" update --error-on=any >&2
"${apt[@]}" download apparmor mariadb-server >&2
for package in ./*.deb; do dpkg --extract "$package" root; done
cd root/etc/apparmor.d
files=(dig mariadbd wg wg-quick abstractions/nameservice-strict)
for file in "${files[@]}"; do
  # Debian ships some of them in complain mode.
  sed -Ei 's/ flags=\(complain\)//; s/\(complain,/(/' "$file"
  # Debian 12's parser does not know the newer syntax.
  sed -Ei "s|abi/[0-9.]+|abi/3.0|; s|@\{exec_path\}|/usr/bin/$file|; s/priority=[0-9]+ //; s/network \([a-z,]+\)/network/" "$file"
done
tar -cz "${files[@]}" | base64
