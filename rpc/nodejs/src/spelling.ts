// JavaScript's values, as the text that the cache wants in a key or in a column.
import { inspect, types } from 'node:util';

/** An object is a Date, a Buffer, or is stored as JSON. */
export type Value = string | number | bigint | boolean | object;
/** How the application's ORM stores a Date in a column without a time zone. */
export type Dates = 'utc' | 'local';

/** Fill in a mapping's pattern: key('article:<id>', article). A Date means a timestamptz, not a day. */
export function key(pattern: string, values: object): string {
  return pattern.replace(/<([^<>]+)>([^<]*)/g, (part, name: string, separator: string, at: number) => {
    const value: unknown = Reflect.get(values, name);
    const text = spellKeyPart(value);
    if (text === undefined) {
      throw new TypeError(`<${name}> in ${pattern} needs an id, a text or a Date, not ${inspect(value)}`);
    }
    // In the cache, a text ends at the first separator, so this key would mean another row.
    const isLast = at + part.length === pattern.length;
    if (typeof value === 'string' && !isLast && (text + separator).indexOf(separator) < text.length) {
      throw new RangeError(`<${name}> in ${pattern} cannot contain its separator: ${inspect(text)}`);
    }
    return text + separator;
  });
}

function spellKeyPart(value: unknown): string | undefined {
  if (types.isDate(value)) return value.toISOString().replace('T', ' ').replace(/\.?0*Z$/, '+00');
  if (types.isUint8Array(value)) return Buffer.from(value).toString('hex');
  const isExact = typeof value === 'string' || typeof value === 'bigint' || Number.isSafeInteger(value);
  return isExact ? String(value) : undefined;
}

/** The date of a moment in a time zone, such as 2026-05-01. */
export function day(moment: Date, timeZone = 'UTC'): string {
  return moment.toTemporalInstant().toZonedDateTimeISO(timeZone).toPlainDate().toString();
}

/** A uuid in lower case with dashes, however it was written. */
export function uuid(text: string): string {
  const parts = /^(.{8})(.{4})(.{4})(.{4})(.{12})$/.exec(text.toLowerCase().replace(/[-{}]/g, ''));
  if (!parts || /[^0-9a-f]/.test(parts[0])) throw new RangeError(`${inspect(text)} is not a uuid`);
  return parts.slice(1).join('-');
}

// A column of the type date or timestamp ignores the offset, and ORMs differ in the one that they send.
function spellDate(field: string, date: Date, dates?: Dates): string {
  const east = -date.getTimezoneOffset();
  if (east === 0 || dates === 'utc') return date.toISOString();
  if (dates !== 'local') {
    throw new TypeError(`${field} is a Date, and this process is not in UTC. Give the Cache the option `
      + "dates: 'local' as pg and Knex store them, or 'utc' as Prisma and Drizzle do");
  }
  const offset = (east < 0 ? '-' : '+') + new Date(Math.abs(east) * 60_000).toISOString().slice(11, 19);
  return new Date(date.getTime() + east * 60_000).toISOString().replace('Z', offset);
}

export function spellValue(field: string, value: unknown, dates?: Dates): string | Buffer {
  if (typeof value === 'string' || Buffer.isBuffer(value)) return value;
  if (typeof value === 'bigint' || typeof value === 'boolean' || Number.isFinite(value)) return String(value);
  if (types.isDate(value)) return spellDate(field, value, dates);
  if (Object.prototype.toString.call(value) === '[object Object]') {
    const { toJSON } = value as { toJSON?: () => unknown };
    return toJSON ? spellValue(field, toJSON.call(value), dates) : JSON.stringify(value); // as for a Decimal
  }
  throw new TypeError(`${field} cannot be ${inspect(value)}: pass the text that PostgreSQL reads`);
}

export function parseCount(field: string, text: string): number {
  const count = Number(text);
  if (text.trim() === '' || !(Math.abs(count) <= Number.MAX_SAFE_INTEGER)) {
    throw new RangeError(`${field} is ${inspect(text)}, which no number holds exactly: read it with call()`);
  }
  return count;
}
