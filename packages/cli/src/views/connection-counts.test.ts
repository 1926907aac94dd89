import type { Diagnostic } from '@rolecall/protocol/diagnostic-list';
import { diagnosticLines } from './diagnostic-text.ts';
import { PLAIN } from './style.ts';

const warning = (host: string, message: string, code = 'connections_closed'): Diagnostic => ({
  severity: 'warning',
  code,
  subject: 'service db',
  message,
  hint: 'wait',
  hosts: [host],
});

test('gives the range of the connections that a restart closes, and names every host', () => {
  const warnings = [
    warning('db-1', 'restarting it closes 1 connection from 1 host and 2 from this host'),
    warning('db-2', 'restarting it closes 12 connections from 1 host and 2 from this host'),
    warning('db-3', 'stopping it closes 3 connections from 2 hosts and 2 from this host'),
  ];
  expect(diagnosticLines(warnings, PLAIN)).toEqual([
    'warning: service db: restarting it closes 1 to 12 connections from 1 host and 2 from this host (db-[1-2]) [connections_closed]',
    'warning: service db: stopping it closes 3 connections from 2 hosts and 2 from this host (db-3) [connections_closed]',
    '  wait',
  ]);
});

test('keeps other warnings apart if only a number differs', () => {
  const warnings = [80, 443].map((port, i) => warning(`db-${i}`, `closes port ${port}`, 'firewall_blocks_traffic'));
  expect(diagnosticLines(warnings, PLAIN).join('\n')).toMatch(/port 80 \(db-0\).*\n.*port 443 \(db-1\)/);
});
