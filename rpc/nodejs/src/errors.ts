/** The cache has not confirmed a command. */
export class CacheError extends Error {
  override name = this.constructor.name;
}

/** The cache has answered with an error that a retry would not mend. */
export class Refused extends CacheError {}

/** The command has certainly not run: no cache is configured, or none of its nodes could serve. */
export class Unavailable extends CacheError {}

/** The write may have run. Do not repeat it with SQL, or with another id. */
export class InDoubt extends CacheError {}
