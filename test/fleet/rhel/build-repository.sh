#!/bin/bash
# usage: build-repository NAME signed|unsigned
set -eu
shopt -s nullglob
# Only a real machine lacks the tools.
command -v createrepo_c >/dev/null || dnf -y install createrepo_c rpm-build rpm-sign python3-dnf-plugin-versionlock
repository=/srv/rpm/$1
cd "$repository.sources"
rpmbuild --quiet -bb --define "_topdir $PWD/build" --define "_rpmdir $repository" --define '__os_install_post %nil' ./*.spec
rm ./*.spec
export GNUPGHOME=/srv/rpm/gnupg
if [ "$2" = signed ]; then
  if mkdir -m 700 $GNUPGHOME 2>/dev/null; then
    gpg --batch --quiet --passphrase '' --quick-generate-key test rsa2048 sign never
    gpg --armor --export >/srv/rpm/key.asc
  fi
  rpmsign --define '_gpg_name test' --define '__gpg /usr/bin/gpg' --addsign "$repository"/*/*.rpm
fi
createrepo_c --quiet "$repository"
for file in *.xml *.yaml; do modifyrepo_c --mdtype "${file%.*}" "$file" "$repository/repodata"; done
if [ "$2" = signed ]; then gpg --batch --yes --armor --detach-sign "$repository/repodata/repomd.xml"; fi
gpgconf --kill all
