/**
 * Each project has different requirements. test/runner/tiers.ts decides which files a test command runs.
 * - `unit`: neither root nor network. Includes `*.integration.test.ts`.
 * - `browser`: Chromium.
 * - `fleet` and `long`: root, to boot systemd hosts (test/lab).
 * - `publish`: the npm registry.
 *
 * There is no transform, so Jest only strips the types.
 */
const common = {
  roots: ['packages', 'roles', 'test', 'bench', 'publish'].map((folder) => `<rootDir>/${folder}`),
  transform: {},
  testEnvironment: '<rootDir>/test/runner/environment.ts',
  extensionsToTreatAsEsm: ['.ts'],
  modulePathIgnorePatterns: ['<rootDir>/.*/dist/', '<rootDir>/.cache/'],
  cacheDirectory: '<rootDir>/.cache/jest',
};

const onHosts = { ...common, testEnvironment: '<rootDir>/test/runner/host-environment.ts' };

export default {
  watchman: false,
  maxWorkers: 2,
  // A worker keeps the memory of every file that it has run, but restarting one takes about a second.
  workerIdleMemoryLimit: '1.5GB',
  // Only a guard against tests that hang. It must be far above what any test takes on a busy machine.
  testTimeout: 300_000,
  projects: [
    {
      ...common,
      displayName: 'unit',
      testMatch: ['**/*.test.ts'],
      testPathIgnorePatterns: ['/node_modules/', '\\.(browser|fleet|long|publish)\\.test\\.ts$'],
    },
    { ...common, displayName: 'browser', testMatch: ['**/*.browser.test.ts'] },
    { ...onHosts, displayName: 'fleet', testMatch: ['**/*.fleet.test.ts'] },
    { ...onHosts, displayName: 'long', testMatch: ['**/*.long.test.ts'] },
    { ...common, displayName: 'publish', testMatch: ['**/*.publish.test.ts'] },
  ],
};
