import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { runOrThrow } from '@rolecall/lab/command';
import type { BuiltImage, ImagesRecipe } from '../recipe.ts';
import { SOURCES } from '../sources.ts';
import { takeFromConda } from './conda.ts';
import { unpackPackages } from './debian.ts';
import { goBuild } from './go.ts';
import { copyPrograms } from './image.ts';
import { type Image, imageArchive } from './image-archive.ts';
import { packPlain } from './pack.ts';
import type { Place } from './place.ts';
import { requireProgram, runClient } from './program.ts';

/** Builds each program into its own image, and writes all images to one archive. */
export async function makeImages({ images }: ImagesRecipe, { work, made }: Place): Promise<void> {
  const built: Image[] = [];
  for (const [index, image] of images.entries()) {
    const imageDir = join(work, `${index}`);
    mkdirSync(imageDir);
    built.push(await makeImage(image, imageDir));
  }
  for (const part of imageArchive(...built)) writeFileSync(made, part, { flag: 'a' });
}

async function makeImage(image: BuiltImage, work: string): Promise<Image> {
  const [root, layer] = [join(work, 'root'), join(work, 'layer.tar')];
  mkdirSync(root);
  if (image.calls !== undefined) await addHelperPrograms(image.calls, root, work);
  const program = join(root, image.program);
  mkdirSync(dirname(program), { recursive: true });
  await build(image, program, work);
  if (image.files !== undefined) await addFiles(image.source, image.files, root, work);
  for (const [path, target] of Object.entries(image.links ?? {})) symlinkSync(target, join(root, path));
  for (const folder of image.writable ?? []) mkdirSync(join(root, folder), { recursive: true });
  await runClient(['chmod', '--recursive', 'u=rwX,go=rX', root]);
  for (const folder of image.writable ?? []) chmodSync(join(root, folder), 0o1777);
  await packPlain(root, layer);
  const { name, otherNames, program: entrypoint, words } = image;
  return { name, otherNames, entrypoint, words, layer: readFileSync(layer) };
}

async function build(image: BuiltImage, program: string, work: string): Promise<void> {
  const { folder = '', source, conda } = image;
  if (conda !== undefined) {
    return takeFromConda(conda.packages, { [source]: { sha256: conda.sha256, to: program } }, work);
  }
  if (source.endsWith('.c')) {
    await requireProgram('gcc', 'gcc and libc6-dev');
    const flags = ['-O2', '-static', '-s', '-Wl,--build-id=none'];
    return runClient(['gcc', ...flags, '-o', program, join(SOURCES, folder, source)]);
  }
  await requireProgram('go', 'Go 1.27 or newer');
  for (const name of ['go.mod', 'go.sum']) copyFileSync(join(SOURCES, folder, name), join(work, name));
  return runClient(goBuild(work, program, source, image), { CGO_ENABLED: '0', GOFLAGS: '' });
}

/**
 * Adds the Debian programs that the image's program calls. Symlinks replace those that `update-alternatives` would
 * create.
 */
async function addHelperPrograms({ packages, programs }: NonNullable<BuiltImage['calls']>, root: string, work: string) {
  const unpacked = await unpackPackages(packages, work);
  copyPrograms(unpacked, root, [...new Set(Object.values(programs))]);
  mkdirSync(join(root, 'usr/bin'), { recursive: true });
  for (const [name, path] of Object.entries(programs)) {
    const link = join(root, 'usr/bin', name);
    if (!existsSync(link)) symlinkSync(path, link);
  }
}

/** Copies files from the program's Go module, which is in the module cache after the build. */
async function addFiles(source: string, files: Readonly<Record<string, string>>, root: string, work: string) {
  const format = '{{.Module.Dir}}';
  const folder = (await runOrThrow(['go', '-C', work, 'list', '-mod=readonly', '-f', format, source])).trim();
  for (const [path, file] of Object.entries(files)) cpSync(join(folder, file), join(root, path));
}
