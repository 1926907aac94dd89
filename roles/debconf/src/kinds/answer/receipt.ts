import { randomBytes, scryptSync } from 'node:crypto';

// Packages erase a password once they have used it. A second question keeps its hash, so that a used password can be
// told from a new one. It is a password too, so only root can read it.

export const RECEIPT_OWNER = 'rolecall';

export const receiptQuestion = (question: string): string => `${RECEIPT_OWNER}/${question}`;

export const receiptFor = (password: string, salt = randomBytes(16).toString('hex')): string =>
  `${salt}:${scryptSync(password, salt, 32).toString('hex')}`;

export const isReceiptFor = (password: string, receipt: string | undefined): boolean =>
  receipt !== undefined && receiptFor(password, receipt.split(':')[0]) === receipt;
