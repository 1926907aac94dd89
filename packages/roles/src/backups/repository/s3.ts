import { repositoryLocation } from '@rolecall/protocol/backups/settings';
import { ProgramError } from '../../program/errors.ts';
import { type S3Repository, s3Request, xmlValues } from './s3-request.ts';
import { MAX_LISTED, type Storage } from './storage.ts';

const MAX_PAGES = 1_000;

async function list(repository: S3Repository, prefix: string): Promise<readonly string[]> {
  const keys: string[] = [];
  let page = {};
  for (let count = 0; count < MAX_PAGES && keys.length <= MAX_LISTED; count++) {
    const query = { 'list-type': '2', delimiter: '/', prefix, ...page };
    const body = (await s3Request(repository, { method: 'GET', key: '', query }))?.body ?? Buffer.alloc(0);
    keys.push(...xmlValues(body, 'Key'), ...xmlValues(body, 'Prefix'));
    if (xmlValues(body, 'IsTruncated')[0] === 'false')
      return keys.map((key) => key.slice(prefix.length).replace(/\/$/, '')).filter((name) => name !== '');
    const [token] = xmlValues(body, 'NextContinuationToken');
    if (token === undefined) break;
    page = { 'continuation-token': token };
  }
  throw new ProgramError(
    `the repository ${repositoryLocation(repository)} did not list all of ${prefix}: check that \`endpoint\` is the S3 API`,
  );
}

export function s3Storage(repository: S3Repository): Storage {
  const keyOf = (path: string): string => `${repository.prefix}/${path}`;
  return {
    location: repositoryLocation(repository),
    read: async (path) => (await s3Request(repository, { method: 'GET', key: keyOf(path) }))?.body.toString(),
    write: async (path, body) => void (await s3Request(repository, { method: 'PUT', key: keyOf(path), body })),
    remove: async (path) => void (await s3Request(repository, { method: 'DELETE', key: keyOf(path) })),
    list: (directory) => list(repository, keyOf(directory && `${directory}/`)),
  };
}
