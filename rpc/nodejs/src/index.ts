// Counters and events through wbcache. The manual is docs/reference/packages.md.
export { Cache, type Counts, type Options, type WriteOptions } from './cache';
export { CacheError, InDoubt, Refused, Unavailable } from './errors';
export { day, key, uuid, type Value } from './spelling';
export { DevServer } from './testing';
