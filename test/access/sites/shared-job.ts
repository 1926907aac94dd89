import { act, ask, check, defineRole, defineSite, file, job, z } from '@rolecall/roles';

const params = z.object({ text: z.string().default('1'), schema: z.string().default('1') });

const shop = defineRole({
  name: 'shop',
  params,
  repairsDrift: true,
  resources: ({ params }) => [file('/etc/shop', { content: params.text })],
  jobs: ({ params }) => [
    job('migrate', { key: params.schema, run: [act.command(['migrate'])] }),
    check('index', { done: ask.command(['has-index']), run: [act.command(['create-index'])] }),
  ],
});

export default defineSite({
  name: 'shared-job',
  parameters: params,
  hosts: { 'staging-1': {}, 'prod-1': {} },
  use: ({ parameters }) => void shop.on(['staging-1', 'prod-1'], parameters),
});
