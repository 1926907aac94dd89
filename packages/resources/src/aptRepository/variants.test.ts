import { FakeHost } from '../fake-host.ts';
import { textOf } from '../host/regular-file.ts';
import { apply } from '../testing/provider-steps.ts';

const PATH = '/etc/apt/sources.list.d/app.sources';
const URI = 'https://ppa.launchpadcontent.net/team/app/ubuntu';
const PPA = { name: 'app', uris: [URI], suites: ['resolute'], components: ['main'], keyFile: '/etc/key' };
const EXISTING = `# Written by Rolecall.\nTypes: deb\nURIs: ${URI}\nSuites: resolute\nComponents: main\nSigned-By: /etc/key\n`;

test.each([
  ['amd64v3', [], 'amd64 i386'],
  ['amd64v3', ['amd64v3'], 'amd64v3'],
  ['', [], undefined],
])(
  'with the variant "%s", a PPA that declares %j gets the architectures %s',
  async (stdout, architectures, expected) => {
    const host = new FakeHost({
      files: { [PATH]: EXISTING, '/etc/key': '' },
      commands: [
        { argv: ['apt-get', '…'] },
        { argv: ['apt-config', '…'], stdout },
        { argv: ['dpkg', '--print-architecture'], stdout: 'amd64\n' },
        { argv: ['dpkg', '--print-foreign-architectures'], stdout: 'i386\n' },
      ],
    });
    expect(await apply(host, 'aptRepository', { ...PPA, architectures })).toMatchObject({ is: 'settled' });
    expect((await textOf(host, PATH))?.match(/^Architectures: (.*)/m)?.[1]).toBe(expected);
  },
);
