import { approvalOf, askApproval, listApprovals, settleApproval } from '../../access/approvals.ts';
import { recordAuditEntry } from '../../access/audit.ts';
import {
  addOperator,
  listOperators,
  operatorNamed,
  operatorOf,
  recordOperatorUse,
  revokeOperator,
  setGrants,
} from '../../access/operators.ts';
import {
  addVersion,
  ciphertextOf,
  currentSecrets,
  dropValues,
  lastVersion,
  makeWriteOnly,
  writeOnlySince,
} from '../../access/secrets.ts';
import {
  addSession,
  dropSession,
  dropSessionsBefore,
  listSessions,
  sessionOf,
  touchSession,
} from '../../access/sessions.ts';
import {
  addToken,
  findToken,
  openTokens,
  recordEnrollResponse,
  revokeToken,
  spendToken,
  storedEnrollResponse,
} from '../../access/tokens.ts';
import { Audit } from '../../audit-log/audit.ts';
import { dropEnrollTokens } from '../../retention/pruning.ts';
import { runsInUse } from '../../retention/references.ts';
import { database, events, h1, h2, NEVER, ODD_TEXT, r1, r2, site, textOf, write } from './fixture.ts';

export function accessContract(): void {
  test('spends, revokes and prunes enrollment tokens', async () => {
    const token = { id: 't', host: null, labels: { x: ODD_TEXT }, expires: 10, usesLeft: 1 };
    await write(addToken(h1, token), recordEnrollResponse('t', h2, ODD_TEXT));
    expect(await openTokens(database, 9.5)).toMatchObject([token]);
    expect(await write(spendToken('t'), spendToken('t'), revokeToken('t'), revokeToken('t'))).toEqual([
      true,
      false,
      true,
      false,
    ]);
    expect(await findToken(database, h1)).toMatchObject({ usesLeft: 0, revoked: true });
    expect(await storedEnrollResponse(database, 't', h2)).toEqual(ODD_TEXT);
    expect(await write(dropEnrollTokens(10, 9), dropEnrollTokens(10.5, 9))).toEqual([0, 1]);
  });

  test('stores operators and sessions', async () => {
    const operator = { name: 'ann', access: 'view', grants: [], created: 1, expires: null } as const;
    await write(
      addOperator(h1, operator),
      addOperator(h2, { ...operator, name: 'bob' }),
      setGrants('bob', 'admin', [{ access: 'admin' }]),
    );
    expect(
      await write(revokeOperator('ann'), recordOperatorUse('bob', 9e12), recordOperatorUse('bob', 9e12 + 1)),
    ).toEqual([true, 1, 0]);
    expect(await listOperators(database)).toMatchObject([{ name: 'bob', lastUsed: 9e12 }, operator]);
    expect(await operatorOf(database, h1)).toMatchObject(operator);
    expect(await operatorNamed(database, 'bob')).toMatchObject({ grants: [{ access: 'admin' }] });
    const session = { operator: ODD_TEXT, groups: ['ops'], address: null };
    await write(addSession(h1, session, 1), addSession(h2, { ...session, groups: null }, 2), touchSession(h1, 9e12));
    expect(await sessionOf(database, h1)).toMatchObject(session);
    expect(await listSessions(database)).toMatchObject([{ used: 9e12 }, { groups: null }]);
    expect(await write(dropSessionsBefore(2.5, 0), dropSession(h1.slice(0, 16)), dropSession('x'))).toEqual([
      1,
      true,
      false,
    ]);
  });

  test('versions secrets', async () => {
    await write(...[1, 2].map((version) => addVersion({ name: 's', version, ciphertext: Buffer.from(ODD_TEXT) })));
    expect(await currentSecrets(database)).toMatchObject([{ name: 's', version: 2 }]);
    expect(textOf(await ciphertextOf(database, 's', 1))).toEqual(ODD_TEXT);
    expect(await write(dropValues('s'), makeWriteOnly(), makeWriteOnly())).toEqual([2, 1, 0]);
    expect([await currentSecrets(database), await lastVersion(database, 's'), await writeOnlySince(database)]).toEqual([
      [],
      2,
      expect.any(Number),
    ]);
  });

  test('chains and searches audit entries', async () => {
    await write(
      recordAuditEntry({ operator: 'ann', verb: 'runs.start', subject: ODD_TEXT }),
      recordAuditEntry({ operator: 'bob', verb: 'runs', subject: `x${'😀'.repeat(3_000)}` }),
    );
    const audit = new Audit(database);
    expect(await audit.verify()).toMatchObject({ rows: 2, broken: null });
    for (const filter of [{ verb: 'runs.' }, { subject: 'ÜNï \0' }, { operator: 'ann', since: 0.5, until: NEVER }])
      expect(await audit.find(9, filter)).toMatchObject([{ subject: ODD_TEXT }]);
    expect(await audit.find(9, { subject: 'ü' })).toEqual([]);
  });

  test('settles an approval once', async () => {
    const request = askApproval({
      plan: r1,
      digest: h1,
      site,
      hosts: 1,
      operator: 'ann',
      why: ODD_TEXT,
      asked: 1,
      ends: 9e12,
    });
    const approval = settleApproval(r1, { state: 'approved', settledBy: 'bob', run: r2 });
    await write(request);
    expect(await listApprovals(database, { site, open: true, limit: 9 })).toMatchObject([
      { state: 'open', why: ODD_TEXT },
    ]);
    await write(
      approval,
      events(r2, { event: 'finished', outcome: 'failed', fault: { code: 'moved', message: ODD_TEXT } }),
    );
    await expect(write(request)).rejects.toThrow('already been requested');
    await expect(write(approval)).rejects.toThrow('bob has approved it');
    expect(await approvalOf(database, r1)).toMatchObject({ state: 'moved', reason: ODD_TEXT });
    expect([await runsInUse(database, 0.5), await runsInUse(database, NEVER)]).toEqual([[r1, r2], []]);
  });
}
