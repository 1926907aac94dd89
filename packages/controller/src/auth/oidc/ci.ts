import { readFile } from 'node:fs/promises';
import { type Grant, matchesGlob } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { JWTPayload, JWTVerifyGetKey } from 'jose';
import { z } from 'zod';
import type { CiRule } from '../../contract/integrations.ts';
import { checkGrant, checkMethodPattern } from '../operators/check-grant.ts';
import type { GroupGrants } from '../operators/groups.ts';
import { fetchWith } from './fetch-with.ts';

const TIMEOUT_MS = 30_000;

/** Other GitHub events, such as comments, name the default branch although outsiders can trigger them. */
const BRANCH_EVENTS: readonly unknown[] = ['push', 'workflow_dispatch', 'schedule'];
/** Other GitLab sources, such as a merge request's child pipeline, can name the branch of a fork. */
const BRANCH_SOURCES: readonly unknown[] = ['push', 'web', 'schedule'];

interface Job {
  readonly repository: unknown;
  readonly isPullRequest: boolean;
  readonly branch: string | undefined;
}

function jobOf({ provider, claims: required }: CiRule, claims: JWTPayload): Job {
  const ref = typeof claims.ref === 'string' ? claims.ref : '';
  if (provider === 'github') {
    const branch = BRANCH_EVENTS.includes(claims.event_name) ? /^refs\/heads\/(.+)$/.exec(ref)?.[1] : undefined;
    return { repository: claims.repository, isPullRequest: claims.event_name === 'pull_request', branch };
  }
  const isPullRequest = /^(merge|external_pull)_request_event$/.test(String(claims.pipeline_source));
  const isTrusted = BRANCH_SOURCES.includes(claims.pipeline_source) || required.pipeline_source !== undefined;
  const isBranch = isTrusted && !isPullRequest && claims.ref_path === `refs/heads/${ref}`;
  return { repository: claims.project_path, isPullRequest, branch: isBranch ? ref : undefined };
}

export function matchesRule(rule: CiRule, claims: JWTPayload): boolean {
  const { repository, isPullRequest, branch } = jobOf(rule, claims);
  return (
    claims.iss === rule.issuer &&
    [claims.aud].flat().includes(rule.audience) &&
    repository === rule.repository &&
    (rule.branch === undefined ? isPullRequest : branch !== undefined && matchesGlob(rule.branch, branch)) &&
    Object.entries(rule.claims).every(([name, value]) => claims[name] === value)
  );
}

/** The code of a pull request has not been reviewed, so its job may only plan. */
function grantsOf({ grants, pullRequests }: CiRule): readonly Grant[] {
  if (pullRequests === undefined) return grants;
  return grants.map((grant) => ({
    ...grant,
    approval: true,
    verbs: ['status', 'site.preload', 'site.validate', 'runs.start', 'runs.events'],
  }));
}

const operatorOf = ({ name, issuer }: CiRule): string => `ci:${name}@${new URL(issuer).hostname}`;

/** Authenticates CI jobs by their OpenID Connect tokens. */
export class CiRules {
  readonly #rules: readonly CiRule[];
  readonly #keys = new Map<CiRule, JWTVerifyGetKey>();

  constructor(rules: readonly CiRule[]) {
    for (const { name, grants, pullRequests } of rules) {
      for (const grant of grants) {
        checkGrant(grant);
        grant.verbs?.forEach(checkMethodPattern);
        if (pullRequests && (grant.approve || grant.verbs || grant.runbooks))
          throw new ControllerError(
            'bad_integrations',
            `the CI rule ${name} is for pull requests, which may only plan. Remove approve, verbs and runbooks from its grants.`,
          );
      }
    }
    this.#rules = rules;
  }

  /** Returns the grants for the session of a CI job, or undefined for any other operator. */
  groupsOf(operator: string): GroupGrants | undefined {
    const rule = this.#rules.find((candidate) => operatorOf(candidate) === operator);
    return rule && new Map([[operator, grantsOf(rule)]]);
  }

  /**
   * Returns the operator of the first rule that matches a token, and the token's subject.
   * @throws ControllerError `no_operator`
   */
  async identify(token: string): Promise<{ readonly name: string; readonly subject: string }> {
    const { decodeJwt, jwtVerify } = await import('jose');
    try {
      const claims = decodeJwt(token);
      const rule = this.#rules.find((candidate) => matchesRule(candidate, claims));
      if (rule === undefined) throw new Error('no rule matches its issuer, audience, repository and branch');
      await jwtVerify(token, await this.#keysOf(rule), {
        algorithms: ['RS256', 'ES256'],
        requiredClaims: ['exp', 'sub'],
        clockTolerance: 60,
      });
      return { name: operatorOf(rule), subject: String(claims.sub) };
    } catch (cause) {
      throw new ControllerError('no_operator', `the CI token was refused: ${(cause as Error).message}`, {
        hint: `check "ci" in the controller's --integrations file`,
        cause,
      });
    }
  }

  async #keysOf(rule: CiRule): Promise<JWTVerifyGetKey> {
    const known = this.#keys.get(rule);
    if (known !== undefined) return known;
    const send = fetchWith(rule.caFile && (await readFile(rule.caFile, 'utf8')));
    const get = (url: string) =>
      send(url, {
        method: 'GET',
        headers: {},
        body: undefined,
        redirect: 'manual',
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
    const response = await get(`${rule.issuer.replace(/\/$/, '')}/.well-known/openid-configuration`);
    if (!response.ok) throw new Error(`${rule.issuer} returned HTTP ${response.status}`);
    const metadata = z.object({ issuer: z.literal(rule.issuer), jwks_uri: z.url() }).parse(await response.json());
    const { createRemoteJWKSet, customFetch } = await import('jose');
    const keys = createRemoteJWKSet(new URL(metadata.jwks_uri), { [customFetch]: get });
    this.#keys.set(rule, keys);
    return keys;
  }
}
