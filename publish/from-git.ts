import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { type Manifest, ROOT, readJson } from './packages.ts';
import { binField, buildProgram, PROGRAM } from './program.ts';

/**
 * Builds the program during `npm install` from git, and rewrites package.json so that npm packs the build instead of
 * the repository.
 */
await buildProgram();
// It was built for this machine, so it needs no other platform's binaries.
const { optionalDependencies: _, ...manifest } = readJson<Manifest>(join(PROGRAM, 'package.json'));
const program = relative(ROOT, PROGRAM);
writeFileSync(
  join(ROOT, 'package.json'),
  JSON.stringify({ ...manifest, bin: binField(`${program}/bin/controller`), man: [], files: [program] }, null, 2),
);
