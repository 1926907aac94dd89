import { ADMINS } from './admins.ts';
import { wire } from './plan.ts';

/** The 16 hosts listed in Wire's implementation plan, with two call relays. */
export default wire({
  name: 'wire',
  domain: 'wire.example.com',
  front: '198.51.100.10',
  sftFront: ['198.51.100.11'],
  relays: 2,
  callers: 100,
  time: ['ntp1.example.com', 'ntp2.example.com'],
  admins: ADMINS,
});
