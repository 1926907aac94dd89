import { hash } from 'node:crypto';
import type { Subject } from './row.ts';

const GIT = 'runuser -u dev -- git -c user.name=dev -c user.email=dev@example.test';
const checkout = (ref: string): string =>
  `sdk.git('/srv/code', { repository: '/home/dev/origin', ref: '${ref}', user: 'dev' })`;

const CHECKOUT: Subject = {
  name: 'git',
  packages: ['git'],
  prepare: `useradd -m dev; cd /home/dev; ${GIT} init origin; cd origin
    for version in v1 v2 v3; do echo $version >version; ${GIT} add .; ${GIT} commit -m $version; ${GIT} tag $version; done`,
  rows: [
    {
      advice: 'move away a directory that is not a checkout',
      provoke: 'mkdir /srv/code; echo orders >/srv/code/data',
      site: checkout('v1'),
      says: 'Move it away first',
      follow: 'mv /srv/code /srv/code.old',
      probe: 'cat /srv/code/version /srv/code.old/data',
      expected: 'v1 orders',
    },
    {
      advice: "stash the edits in another user's checkout",
      provoke: 'echo edited >/srv/code/version',
      site: checkout('v2'),
      says: 'Commit and push them',
      probe: `cd /srv/code; cat version; ${GIT} show stash:version`,
      expected: 'v2 edited',
    },
    {
      advice: 'tag a commit that was never pushed',
      provoke: `cd /srv/code; echo local >version; ${GIT} commit -am local`,
      site: checkout('v3'),
      says: 'Push that commit',
      probe: `cd /srv/code; cat version; ${GIT} show $(${GIT} tag -l 'kept-*'):version`,
      expected: 'v3 local',
    },
  ],
};

const PYTHON: Subject = {
  name: 'python',
  packages: ['python3-venv'],
  rows: [
    {
      advice: 'move away a directory that is not an environment',
      provoke: 'mkdir /srv/env; touch /srv/env/data',
      site: "sdk.pythonEnv('/srv/env')",
      says: 'Move it away first',
      follow: 'mv /srv/env /srv/env.old',
      probe: "/srv/env/bin/python -c 'import sys; print(sys.prefix)'",
      expected: '/srv/env',
    },
    {
      advice: 'move away an environment with another interpreter',
      provoke: 'python3 -m venv --without-pip --copies /srv/copied',
      site: "sdk.pythonEnv('/srv/copied')",
      says: 'or move it away',
      follow: 'mv /srv/copied /srv/copied.old',
      probe: 'test /srv/copied/bin/python -ef /usr/bin/python3 && echo same',
      expected: 'same',
    },
  ],
};

export const tool = (options: string): string =>
  `sdk.artifact('/opt/tool', { version: '1', sha256: '${hash('sha256', 'tool\n')}', url: 'http://127.0.0.1:8099/tool', format: 'file', ${options} })`;

export const ARTIFACT: Subject = {
  name: 'artifact',
  packages: ['python3', 'curl'],
  prepare: `mkdir /srv/releases; echo tool >/srv/releases/tool
    systemd-run python3 -m http.server -b 127.0.0.1 -d /srv/releases 8099
    curl -sf --retry 30 --retry-delay 1 --retry-connrefused 127.0.0.1:8099/tool`,
  rows: [
    {
      advice: 'move away a version that was installed by hand',
      provoke: 'mkdir -p /opt/tool/1; echo orders >/opt/tool/1/data',
      site: tool(''),
      says: 'Move it away',
      follow: 'mv /opt/tool/1 /opt/tool/by-hand',
      probe: 'cat /opt/tool/current/tool /opt/tool/by-hand/data',
      expected: 'tool orders',
    },
    {
      advice: 'move away a version with added files, which is not pruned afterwards',
      provoke: 'echo orders >/opt/tool/1/data',
      site: tool("as: 'renamed', keep: 1"),
      says: 'Move /opt/tool/1 away',
      follow: 'mv /opt/tool/1 /opt/tool/1.old',
      probe: 'cat /opt/tool/current/renamed /opt/tool/1.old/data',
      expected: 'tool orders',
    },
    {
      advice: 'delete an old version that has added files',
      site: tool("as: 'renamed', keep: 1"),
      says: 'save what you need, and delete /opt/tool/1.old',
      warnsIn: 'plan',
      follow: 'rm -r /opt/tool/1.old',
      probe: 'cat /opt/tool/current/renamed',
      expected: 'tool',
    },
  ],
};

export const PROGRAMS: readonly Subject[] = [CHECKOUT, PYTHON, ARTIFACT];
