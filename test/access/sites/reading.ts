import { ask, defineRole, defineSite, file, z } from '@rolecall/roles';

const reader = defineRole({
  name: 'reader',
  params: z.object({}),
  observe: { text: () => ask.file('/etc/settings', { parse: ({ content }) => content }) },
  decide: ({ answers }) => ({ text: JSON.stringify(answers.text) }),
  resources: () => [file('/etc/reader', { content: 'read' })],
});

/** Reads a file while it is planned, and shows the contents in the run's events. */
export default defineSite({
  name: 'reading',
  hosts: { 'staging-1': {} },
  use: () => void reader.on(['staging-1']),
});
