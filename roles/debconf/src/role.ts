import { defineRole, kindFunction, secretParam, z } from '@rolecall/roles';
import { answer } from './kinds/answer/resource.ts';

/** Declares the answer to a debconf question. A role that uses this must list `answer` in its `kinds`. */
export const debconfAnswer = kindFunction(answer, 'question');

const { type, package: owner, question } = answer.params.shape;

/** Preseeds debconf answers before the packages that need them are installed. */
export const debconf = defineRole({
  name: 'debconf',
  needs: { families: { debian: 'tested' } },
  kinds: [answer],
  params: z.object({
    answers: z
      .array(z.object({ question, package: owner, type, value: z.union([z.string(), secretParam()]) }))
      .max(500),
  }),
  resources: ({ params }) => params.answers.map(({ question: name, ...rest }) => debconfAnswer(name, rest)),
});
