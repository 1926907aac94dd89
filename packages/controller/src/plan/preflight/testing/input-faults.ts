import { certificateOf, type PlantedFault, secretOf } from './plant.ts';

/** Faults in what the operator supplies: certificates, secrets and the mode. */
export const inputFaults: readonly PlantedFault[] = [
  {
    fault: 'a certificate that ends in twelve days',
    code: 'certificate_ends',
    host: null,
    what: 'certificate front',
    plant: (measured) => {
      certificateOf(measured).end = measured.at + 12 * 86_400_000;
    },
  },
  {
    fault: 'a certificate without one of the names',
    code: 'certificate_name',
    host: null,
    what: 'certificate front',
    plant: (measured) => {
      certificateOf(measured).names = ['nginz-https.wire.example.com', 'webapp.wire.example.com'];
    },
  },
  {
    fault: 'the key of another certificate',
    code: 'certificate_key',
    host: null,
    what: 'certificate front',
    plant: (measured) => {
      certificateOf(measured).keyFits = false;
    },
  },
  {
    fault: 'a certificate without the one above it',
    code: 'certificate_chain',
    host: null,
    what: 'certificate front',
    plant: (measured) => {
      certificateOf(measured).chained = false;
    },
  },
  {
    fault: 'a secret that nobody has set',
    code: 'secret_missing',
    host: null,
    what: 'secret s3/secret-key',
    plant: (measured) => {
      secretOf(measured, 's3/secret-key').length = null;
    },
  },
  {
    fault: 'a secret from the example files',
    code: 'secret_sample',
    host: null,
    what: 'secret minio/secret-key',
    plant: (measured) => {
      secretOf(measured, 'minio/secret-key').sample = true;
    },
  },
  {
    fault: 'a secret that is too short',
    code: 'secret_short',
    host: null,
    what: 'secret turn/secret',
    plant: (measured) => {
      secretOf(measured, 'turn/secret').length = 12;
    },
  },
  {
    fault: 'a secret that the site says in clear',
    code: 'secret_in_clear',
    host: null,
    what: 'secret minio/access-key',
    plant: (measured) => {
      secretOf(measured, 'minio/access-key').inClear = 'the name of the site';
    },
  },
  {
    fault: 'a demonstration that is to become production',
    code: 'mode_switched',
    host: null,
    what: 'mode',
    plant: (measured) => {
      measured.applied.mode = 'demo';
    },
  },
];
