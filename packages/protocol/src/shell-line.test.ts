import { shellLineWarning } from './shell-line.ts';

test.each([
  [['apt-get update'], "write ['apt-get', 'update']"],
  [['systemctl restart', 'nginx'], "write ['systemctl', 'restart', 'nginx']"],
  [['/bin/rm /tmp/x'], "write ['/bin/rm', '/tmp/x']"],
  [['echo 1 > /tmp/x'], "write ['sh', '-c', 'echo 1 > /tmp/x']"],
  [["echo 'a b'"], `write ['sh', '-c', "echo 'a b'"]`],
  [['echo', '1', '>', '/tmp/x'], "'>' needs a shell"],
  [['nginx', '-t', '&&', 'true'], "'&&' needs a shell"],
  [['dpkg', '-l', '|', 'grep', 'x'], "'|' needs a shell"],
  [['A=1', 'make'], "'A=1' needs a shell"],
])('warns about %j', (argv, advice) => {
  expect(shellLineWarning(argv)).toContain(advice);
});

test.each([
  [['sh', '-c', 'a | b', 'name', '>']],
  [['/opt/My App/run', 'a b']],
  [['cut', '-d', '|', '-f1']],
  [['grep', '-q', '>', '/etc/motd']],
  [['ssh', 'db-1', 'a', '&&', 'b']],
  [['dpkg', '--compare-versions', '2', '>>', '1']],
  [['find', '/tmp', '-exec', 'rm', '{}', ';']],
])('accepts %j', (argv) => {
  expect(shellLineWarning(argv)).toBeUndefined();
});
