// Does what ../faults.py asks. Each line of input gets a line of output.
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Cache } from 'wbcache';

function connect(url, { timeout = 5, patience = 15, strict, ca }) {
  const socket = ca ? { ca: readFileSync(ca) } : {};
  return new Cache(url, { timeoutMs: timeout * 1000, patienceMs: patience * 1000, strict, socket });
}

let cache;
for await (const line of createInterface({ input: process.stdin })) {
  const [method, args, { times = 1, ...options }] = JSON.parse(line);
  const outcome = { sql: 0 };
  options.sql &&= async () => {
    outcome.sql++;
    return 'from SQL';
  };
  try {
    if (method === 'connect') {
      cache = connect(...args, options);
    } else {
      const calls = Array.from({ length: times }, () => cache[method](...args, options));
      await Promise.allSettled(calls);
      outcome.result = (await Promise.all(calls))[0] ?? null;
    }
  } catch (error) {
    Object.assign(outcome, { error: error.name, message: error.message });
  }
  console.log(JSON.stringify(outcome));
}
