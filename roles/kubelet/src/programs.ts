import { programText } from '@rolecall/roles';

/** What a host does to become a node and to stay as it is declared. */
export const NODE_PROGRAM = programText(new URL('./node.sh', import.meta.url));
/** Gives the pods of a node addresses, and routes to those of the other nodes. */
export const POD_NETWORK_PROGRAM = programText(new URL('./pod-network.sh', import.meta.url));
/** Asked of a host before anything is changed there. */
export const MAY_BECOME_PROGRAM = programText(new URL('./may-become.sh', import.meta.url));
/** Cordons, drains and uncordons a node. */
export const DRAIN_PROGRAM = programText(new URL('./drain.sh', import.meta.url));
/** Proves that a node can start a pod. */
export const TEST_POD_PROGRAM = programText(new URL('./test-pod.sh', import.meta.url));
