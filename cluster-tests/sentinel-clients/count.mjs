// Count with the lines of frameworks.md: see README.md.
import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';

const [client, pauseMs, ...pages] = process.argv.slice(2);
const { countView } = await import(`./with_${client.replace('-', '_')}.mjs`);

async function countOnce(id, page) {
  for (;;) {
    try {
      return await countView(id, page);
    } catch (error) {
      console.error(String(error));
      await setTimeout(100);
    }
  }
}

async function count(page) {
  for (;;) {
    console.log(`${page} ${await countOnce(randomUUID(), page)}`);
    await setTimeout(Number(pauseMs));
  }
}

await Promise.all(pages.map(count));
