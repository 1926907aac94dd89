import { Variables } from '../variables.ts';
import { ansibleEngine } from './index.ts';

function warningsOf(template: string): readonly string[] {
  const warnings = new Set<string>();
  const variables = new Variables({ ...ansibleEngine(), warn: (warning) => warnings.add(warning) });
  variables.add({ ports: { https: 443, http: 80 }, pairs: '{{ ports | dictsort }}' }, 'inventory');
  variables.render(template);
  return [...warnings];
}

test.each([
  ['{{ 2 ** 63 - 1 }}', '2^53'],
  ["{{ '18446744073709551615' | int }}", '2^53'],
  [`{{ '{"id": [9007199254740993]}' | from_json | to_json }}`, '2^53'],
  ["{{ ports | dict2items | items2dict('value', 'key') }}", 'items2dict made'],
  ['{{ dict(ports.values() | zip(ports)) }}', 'dict made'],
  ["{% for port in {443: 'a', 80: 'b'} %}{{ port }}{% endfor %}", 'numeric keys'],
  ['{{ (1, 2) }}', 'tuple'],
  ["{{ '%s' | format(pairs[0]) }}", 'tuple'],
  ["{{ '{a}'.format(a=pairs) }}", 'tuple'],
  ['{{ pairs }}', 'tuple'],
  ["{{ 'a' ~ ports.items() | first }}", 'tuple'],
  ["{{ pairs | join(',') }}", 'tuple'],
  ["{{ 'a.b' | splitext | string }}", 'tuple'],
  ["{{ '%s' % (pairs,) }}", 'tuple'],
])('%s warns that Ansible may differ', (template, warning) => {
  expect(warningsOf(template)).toEqual([expect.stringContaining(warning)]);
});

test.each([
  '{{ 2 ** 52 }} {{ 2.0 ** 70 }} {{ [1, 2] }} {{ (1, 2) | list }}',
  "{{ {12: 'bookworm', 11: 'bullseye'}[12] }} {{ ports | combine({'ssh': 22}) }}",
  "{% for name, port in pairs %}{{ '%s=%d' % (name, port) }}{% endfor %}",
  "{{ pairs | map('join', '=') | join(',') }} {{ pairs[0] | join('=') }} {{ pairs | to_json }}",
])('%s has no warning', (template) => {
  expect(warningsOf(template)).toEqual([]);
});
