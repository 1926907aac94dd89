import { call, params, peers } from './site.ts';

/** The fields of a recipe step that the tests inspect. */
export interface Step {
  readonly does: string;
  readonly name?: string;
  readonly on?: readonly string[];
  readonly hosts?: readonly string[];
  readonly noReturn?: string | null;
  readonly params?: object;
  readonly keeps?: string | null;
  readonly fetches?: readonly string[];
  readonly run?: readonly { readonly key: string }[];
}

/** The fields of a recipe request that vary between tests. */
export interface RecipeRequest {
  readonly recipe: string;
  readonly host?: string;
  readonly to?: string;
  readonly given?: Readonly<Record<string, string>>;
  readonly former?: string;
}

const context = (names: readonly string[], request: RecipeRequest) => ({
  use: 'cassandra',
  params: params(),
  peers: peers(names),
  record: { founder: 'db-1', formed: true },
  decided: { founder: null, members: names.filter((name) => name !== request.to), down: [], alive: true },
  wish: { use: 'cassandra', host: null, to: null, given: {}, ticket: 'a-ticket', former: 'none', ...request },
});

/** Evaluates a recipe for the given members, as the controller would. */
export const recipe = (names: readonly string[], request: RecipeRequest, decided: object = {}, more: object = {}) => {
  const input = { ...context(names, request), params: params(more) };
  return call({ call: 'recipe', ...input, decided: { ...input.decided, ...decided } } as never) as unknown as {
    readonly steps: readonly Step[];
    readonly locks: readonly { readonly lock: string }[];
    readonly notes: readonly string[];
  };
};

/** Returns a one-line summary of each step. */
export const stepSummaries = ({ steps }: { readonly steps: readonly Step[] }) =>
  steps.map(({ does, name, hosts: on }) => [does, name ?? on?.join() ?? ''].join(' ').trim());

/** Evaluates a step's check against the output of a successful command. */
export const judge = (names: readonly string[], request: RecipeRequest, step: string, stdout: string) =>
  call({
    call: 'judgeStep',
    ...context(names, request),
    step,
    answer: { is: 'value', value: { exitCode: 0, stdout, stderr: '' } },
  } as never);

/** Returns the drill's parameter overrides for the given hosts. */
export const drillParams = (names: readonly string[], more: object) =>
  call({
    call: 'drillParams',
    use: 'cassandra',
    params: params(more),
    peers: peers(names),
    record: null,
    decided: {},
  } as never) as object;
