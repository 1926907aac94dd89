import { ADMINS } from './admins.ts';
import { wire } from './plan.ts';

/** 17 hosts on three physical servers, with a call relay on each server. */
export default wire({
  name: 'wire',
  domain: 'wire.example.com',
  front: '198.51.100.10',
  sftFront: ['198.51.100.11'],
  relays: 3,
  callers: 100,
  time: ['ntp1.example.com', 'ntp2.example.com'],
  admins: ADMINS,
});
