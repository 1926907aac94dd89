import type { Approval, PlanPage, RunId, Sha256 } from '@rolecall/protocol';
import { mayApprove } from '@rolecall/protocol/grant-rights';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { usePerson } from '../../link/person.ts';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { type Act, useApiAction } from '../../parts/use-api-action.ts';
import { hostsOf, needsTypedConfirmation, settledText } from './labels.ts';

/** Shows a plan's approval status, with the buttons to request, approve or reject it. */
export function Decision({
  page: { plan, digest, hosts, run },
  refresh,
  apply,
  children,
}: {
  readonly page: PlanPage;
  readonly refresh: () => void;
  readonly apply: ComponentChildren;
  readonly children: ComponentChildren;
}) {
  const approvals = useApiQuery('approvals.list', { plan: plan.run, open: false, limit: 1 }, 2_000);
  const moved = useApiQuery('plans.moved', { plan: plan.run }, 5_000).data?.moved ?? null;
  const act = useApiAction();
  const [approval] = approvals.data ?? [];
  const done = (): void => {
    approvals.again();
    refresh();
  };
  const isOpen = approval === undefined || approval.state === 'open';
  const applyRun = approval?.run ?? run;
  return (
    <div class="decision">
      {children}
      {isOpen && run === null && moved !== null && (
        <p class="moved" role="alert">
          <b>This plan is out of date</b>: {moved}. Plan again.
        </p>
      )}
      {approval !== undefined && !isOpen && <p role="status">{settledText(approval)}</p>}
      {applyRun !== null && (
        <p>
          {approval?.state === 'moved' ? 'Comparison run' : 'Apply run'}: <a href={`/runs/${applyRun}`}>{applyRun}</a>
        </p>
      )}
      {applyRun === null && moved === null && approval === undefined && plan.outcome !== 'failed' && apply}
      {act.fault && <ErrorBox fault={act.fault} />}
      {applyRun === null &&
        (hosts.count > 0 || approval !== undefined) &&
        plan.outcome !== 'failed' &&
        approvals.data !== undefined &&
        digest !== null && (
          <Buttons {...{ plan: plan.run, digest, approval, act, done }} hosts={hosts.count} isMoved={moved !== null} />
        )}
    </div>
  );
}

interface Props {
  readonly plan: RunId;
  readonly digest: Sha256;
  readonly hosts: number;
  readonly isMoved: boolean;
  readonly approval: Approval | undefined;
  readonly act: Act;
  readonly done: () => void;
}

function Buttons(props: Props) {
  const { name, access, grants = [{ access }] } = usePerson();
  const { approval } = props;
  if (approval === undefined) return access === 'view' ? null : <RequestApproval {...props} />;
  if (approval.state !== 'open') return null;
  return (
    <>
      <p>
        <b>{approval.operator === name ? 'You requested' : `${approval.operator} requested`} approval</b>
        {approval.why !== null && `: ${approval.why}`}{' '}
        <span class="quiet">
          <Ago at={approval.asked} />, expires <Ago at={approval.ends} />
        </span>
      </p>
      {approval.operator === name ? <Withdraw {...props} /> : grants.some(mayApprove) && <ReviewForm {...props} />}
    </>
  );
}

function RequestApproval({ plan, isMoved, act, done }: Props) {
  const [why, setWhy] = useState('');
  const ask = async (event: Event): Promise<void> => {
    event.preventDefault();
    const given = why.trim() === '' ? {} : { why };
    if (await act.call('approvals.ask', { plan, ...given })) done();
  };
  return (
    <form class="fields" onSubmit={ask}>
      <input
        aria-label="Reason for the change"
        placeholder="Reason for the change"
        maxLength={500}
        value={why}
        onInput={({ currentTarget }) => setWhy(currentTarget.value)}
      />
      <button type="submit" disabled={act.isBusy || isMoved}>
        Request approval
      </button>
    </form>
  );
}

function Withdraw({ plan, act, done }: Props) {
  const withdraw = async (): Promise<void> => {
    if (await act.call('approvals.withdraw', { plan })) done();
  };
  return (
    <p class="fields">
      Another operator must approve this plan.
      <button type="button" disabled={act.isBusy} onClick={withdraw}>
        Withdraw
      </button>
    </p>
  );
}

function ReviewForm({ plan, digest, hosts, isMoved, act, done }: Props) {
  const [typed, setTyped] = useState('');
  const [why, setWhy] = useState('');
  const isConfirmed = !needsTypedConfirmation(hosts) || typed.trim() === String(hosts);
  const approve = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (await act.call('approvals.approve', { plan, digest })) done();
  };
  const refuse = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (await act.call('approvals.refuse', { plan, why })) done();
  };
  return (
    <div class="answers">
      <form class="fields" onSubmit={approve}>
        {needsTypedConfirmation(hosts) && (
          <label>
            Type {hosts} to approve:{' '}
            <input
              inputMode="numeric"
              size={6}
              autocomplete="off"
              value={typed}
              onInput={({ currentTarget }) => setTyped(currentTarget.value)}
            />
          </label>
        )}
        <button type="submit" class="primary" disabled={act.isBusy || isMoved || !isConfirmed}>
          Approve and apply to {hostsOf(hosts)}
        </button>
      </form>
      <form class="fields" onSubmit={refuse}>
        <input
          aria-label="Reason for rejecting"
          placeholder="Reason for rejecting"
          required
          maxLength={500}
          value={why}
          onInput={({ currentTarget }) => setWhy(currentTarget.value)}
        />
        <button type="submit" disabled={act.isBusy}>
          Reject
        </button>
      </form>
    </div>
  );
}
