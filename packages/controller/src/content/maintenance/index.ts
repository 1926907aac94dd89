// For commands that work on a data directory directly, without a running controller.
export { lockData } from '../../store/disk/data-lock.ts';
export { syncDirectory } from '../../store/disk/write-file.ts';
export { openStore } from '../../store/open-store.ts';
export { storeSize, vacuum } from '../../store/retention/pruning.ts';
export { checkDisk, DEFAULT_QUOTA } from '../artifacts/storage-limits.ts';
