/** The managers' store, the only state that control loops share. It holds objects without interpreting them. */
export { StoreError } from './errors';
export { type Change, type Committed, type NewObject, Store, slotKey, type Transaction, type Watch } from './store';
export { appliedStatus, copyOfTask, newStatus, type Writable } from './task-copy';
