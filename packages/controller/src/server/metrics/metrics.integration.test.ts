import { enrolled, RawAgentConnection } from '../../testing/live-agent.ts';
import { LiveController } from '../../testing/live-controller.ts';
import { exposition } from './exposition.ts';

test('escapes special characters in label values', () => {
  const samples = [{ value: 1, labels: { site: 'a"}\n\\' } }];
  expect(exposition([{ name: 'x', help: 'X.', type: 'gauge', samples }])).toBe(
    '# HELP x X.\n# TYPE x gauge\nx{site="a\\"}\\n\\\\"} 1\n',
  );
});

test('serves metrics only with a valid token', async () => {
  const live = await LiveController.open();
  try {
    await enrolled(live, 'db-1');
    const link = await RawAgentConnection.greeted(live, await enrolled(live, 'db-2'));
    const headers = { authorization: `Bearer ${live.operator}` };
    const { status, text } = await live.ask('GET', '/metrics', { headers });
    expect(status).toBe(200);
    expect(text).toContain('rolecall_hosts{state="linked"} 1\nrolecall_hosts{state="away"} 1\n');
    for (const health of ['offline', 'unmanaged'])
      expect(text).toContain(`rolecall_hosts_by_health{health="${health}"} 1\n`);
    expect(text).toMatch(/^rolecall_agent_certificate_end_timestamp_seconds 1\d{9}$/m);
    expect((await live.ask('GET', '/metrics')).status).toBe(401);
    await link.close();
  } finally {
    await live.close();
  }
});
