import { runTitle } from './run-title.ts';

test.each([
  ['ansible-playbook', '-i hosts.yml -e key=secret.yml -v site.yml db.yaml -C', 'site.yml db.yaml --check'],
  ['ansible-playbook', '--extra-vars=key=secret site.yml -esecret.yml', 'site.yml'],
  ['ansible', 'all -m shell -a secret.yml', '-m shell'],
])('the title of %s %s omits the values', (program, args, shown) => {
  expect(runTitle(program, args.split(' '))).toBe(`${program} ${shown}`);
});
