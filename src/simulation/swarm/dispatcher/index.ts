/** The dispatcher, which carries the messages between managers and the nodes' agents (ORCH-101 to 108, 124). */
export { Dispatcher, type StoredDispatcher, type StoredSession } from './dispatcher';
export * from './ports';
