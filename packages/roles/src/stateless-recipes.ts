import type { Host } from './context.ts';
import type { Declared } from './declared.ts';
import { RoleError } from './error.ts';
import type { Cannot, Recipe, RecipeContext, Recipes } from './recipe.ts';
import { type Step, step } from './step.ts';

interface Service<Params> {
  /** Noun for one member, including the article, e.g. `a relay`. */
  readonly what: string;
  /** Commands that wait for a member's clients to finish, as in the role's `drain`. */
  readonly drain: (params: Params) => readonly Declared<'command'>[];
  /** Manual follow-up outside the site, as a sentence without a full stop. */
  readonly tell: string;
}

type About<Params> = {
  readonly recipes: Pick<Recipes<Params, object>, 'move' | 'replace' | 'decommission'>;
  readonly cannot: Cannot;
};

/**
 * Returns recipes for a stateless service with long-lived connections, such as a call relay. The new member is brought
 * up first, and the old one is removed once it has drained.
 */
export function statelessRecipes<Params>({ what, drain, tell }: Service<Params>): About<Params> {
  const bringUp = (host: Host): Step => step.apply(`bring up ${what} on ${host.name}`, host);
  const remove = (host: Host): Step => step.remove(`remove ${what} from ${host.name}`, host);
  const retire = ({ params }: RecipeContext<Params, object>, host: Host): readonly Step[] => [
    step.run('drain', `drain connections from ${host.name}`, { on: host, run: drain(params) }),
    remove(host),
  ];
  const withNote = (...steps: readonly Step[]): Recipe => ({ steps, notes: [tell] });
  return {
    recipes: {
      // Callers written for 0.2.0 pass only `coming`.
      move: (context) => withNote(bringUp(context.coming), ...retire(context, context.leaving)),
      replace: ({ leaving, coming: joining }) =>
        withNote(bringUp(joining), ...(joining.name === leaving.name ? [] : [remove(leaving)])),
      decommission: (context) => {
        const { leaving, staying, use } = context;
        if (staying.length > 0) return withNote(...retire(context, leaving));
        throw new RoleError(
          'bad_params',
          `${leaving.name} is the only host of ${use}: move it, or remove ${use} from the site and apply`,
        );
      },
    },
    cannot: {
      backup: `${what} stores no data: its entire configuration comes from the site`,
      restore: `${what} stores no data: apply the site to recreate it`,
      drill: `${what} stores no data to restore`,
      upgrade: 'set the new image in the site and apply, then apply with --restart, which drains connections first',
    },
  };
}
