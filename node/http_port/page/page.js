// Asks for overview.json every second, and draws it. Strings only ever become text nodes.
'use strict';

const POLL_MS = 1000, STALE_MS = 4000;
const SMALL_NODES_MAX = 9, SMALL_GROUPS_MAX = 16, TROUBLED_MAX = 6; // as in wbclient's brief.c
const SVG = 'http://www.w3.org/2000/svg';
const byId = id => document.getElementById(id);

// ---- Numbers ----

const number = n => Math.round(n).toLocaleString('en-US');
const count = (n, word) => `${number(n)} ${word}${n === 1 ? '' : 's'}`;
const sum = (items, field) => items.reduce((total, item) => total + item[field], 0);
const most = (items, field) => Math.max(0, ...items.map(item => item[field]));
const percent = part => `${Math.floor(part * 100)}%`;

function duration(ms) {
  if (ms < 1000) return `${+ms.toFixed(ms < 10 ? 2 : 0)} ms`;
  if (ms < 120e3) return `${+(ms / 1000).toFixed(ms < 10e3 ? 1 : 0)} s`;
  if (ms < 7200e3) return `${Math.round(ms / 60e3)} min`;
  return ms < 172800e3 ? `${Math.round(ms / 3600e3)} h` : `${Math.round(ms / 86400e3)} days`;
}

function budgetUsed(view, g) {
  const keys = (g.dirty_entries + g.quarantined) / view.dirty_entries_max;
  return Math.min(1, Math.max(keys, g.dirty_bytes / view.dirty_bytes_max));
}

// ---- Elements ----

// el('p.a.b', child...) is <p class="a b">. Children that are false, undefined or '' are left out.
function el(name, ...children) {
  const [tag, ...classes] = name.split('.');
  const element = document.createElement(tag);
  element.className = classes.join(' ');
  element.append(...children.flat().filter(child => child || child === 0));
  return element;
}

function shape(tag, attributes, ...children) {
  const element = document.createElementNS(SVG, tag);
  for (const name in attributes) element.setAttribute(name, attributes[name]);
  element.append(...children);
  return element;
}

// Replace only what has changed, so that a selected key or command stays selected.
function patch(parent, children) {
  children.forEach((child, i) => {
    const old = parent.childNodes[i];
    if (!old) parent.append(child);
    else if (old.cloneNode().isEqualNode(child.cloneNode())) patch(old, [...child.childNodes]);
    else old.replaceWith(child);
  });
  while (parent.childNodes.length > children.length) parent.lastChild.remove();
}

const pill = (tone, text) => el(`span.pill.${tone}`, text);
const bar = (tone, part) => shape('svg', { class: `bar ${tone}`, 'aria-hidden': true },
  shape('rect', { width: `${(part * 100).toFixed(1)}%`, height: '100%' }));

function size(bytes) {
  const unit = Math.min(4, Math.floor(Math.log2(bytes || 1) / 10)), n = bytes / 1024 ** unit;
  return `${+n.toFixed(n < 10 ? 1 : 0)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][unit]}`;
}

// Characters that are invisible, or turn the text around, would let one key look like another.
const visible = text => text.replace(/[\p{Cc}\p{Cf}]/gu, encodeAsBytes);
const encodeAsBytes = c => encodeURIComponent(c).toLowerCase().replaceAll('%', '\\x');

// ---- Parts of the page ----

const SIGNS = {
  good: 'M7 12.5l3.5 3.5 6.5-7', warn: 'M12 7v6m0 4v0', bad: 'M8 8l8 8m0-8l-8 8', note: 'M12 7v0m0 4v6',
};

const TONES = { critical: 'bad', warning: 'warn', note: 'note' };

// The node has judged the cluster, and put the worst first. Backquotes mark commands.
function adviceOf(view) {
  const advice = view.problems.map(p => ({
    ...p, tone: TONES[p.severity], title: p.title[0].toUpperCase() + p.title.slice(1),
  }));
  return advice.length ? advice : [{
    tone: 'good', title: 'All is well',
    text: `All ${view.nodes.length} nodes are connected, every group has a leader, and PostgreSQL keeps up.`,
  }];
}

const withCode = text => text.split('`').map((part, i) => i % 2 ? el('code', part) : part);

function adviceCard({ tone, title, text, quote, todo }) {
  return el(`div.card.advice.${tone}`,
    shape('svg', { viewBox: '0 0 24 24', 'aria-hidden': true }, shape('path', { d: SIGNS[tone] })),
    el('div', el('h3', title), text && el('p', withCode(text)), quote && el('samp', visible(quote)),
      todo && el('p', el('b', 'What to do'), withCode(todo))));
}

function roundUp(n) {
  const step = 10 ** Math.floor(Math.log10(n));
  return step * [1, 1.5, 2, 3, 4, 6, 8, 10].find(factor => factor * step >= n);
}

let pointedAt = null; // where the pointer is on a chart, from 0 to 1

function chartCards(view) {
  const newest = view.history.at(-1);
  const span = Math.min(300e3, Math.max(30e3, view.history[0][0] - newest[0]));
  const x = sample => 100 - (sample[0] - newest[0]) / span * 100;
  const samples = view.history.filter(sample => x(sample) >= 0);
  const chosen = pointedAt === null ? newest : samples.find(sample => x(sample) >= pointedAt * 100) ?? newest;
  const chart = (tone, title, column, least, formatKnown, detail) => {
    const format = value => value === null ? '–' : formatKnown(value);
    const runs = []; // with gaps where the node did not run, or there was nothing to measure
    samples.forEach((sample, i) => {
      if (sample[column] === null) return;
      const before = samples[i - 1];
      if (!before || before[column] === null || before[0] - sample[0] > STALE_MS) runs.push([]);
      runs.at(-1).push(sample);
    });
    const top = roundUp(Math.max(least, most(samples, column)));
    const point = sample => `${x(sample).toFixed(2)} ${(100 - sample[column] / top * 100).toFixed(2)}`;
    const line = run => `M${run.map(point).join('L')}`;
    return el(`div.card.chart.${tone}`, el('h3', title), el('strong', format(chosen[column])),
      el('small', chosen === newest ? detail : `${duration(chosen[0])} ago`), el('small.scale', format(top)),
      shape('svg', { viewBox: '0 0 100 100', preserveAspectRatio: 'none', 'aria-hidden': true },
        shape('path', { class: 'grid', d: 'M0 0H100M0 50H100M0 100H100' }),
        shape('path', { class: 'area', d: runs.map(run => `${line(run)}V100H${x(run[0])}Z`).join('') }),
        shape('path', { class: 'line', d: runs.map(line).join('') }),
        shape('path', { class: 'point', d: chosen[column] === null ? '' : `M${point(chosen)}h.001` })),
      el('div.row', el('small', `${duration(span)} ago`), el('small', 'now')));
  };
  const latency = us => duration(us / 1000), aside = sum(view.groups, 'set_aside');
  return [
    chart('writes', 'Writes a second', 1, 10, number, `peak ${number(most(samples, 1))}`),
    chart('reads', 'Reads a second', 2, 10, number, `peak ${number(most(samples, 2))}`),
    chart('behind', 'PostgreSQL is behind by', 4, 1000, duration,
      [count(sum(view.groups, 'dirty_entries'), 'dirty key'), aside && `${number(aside)} set aside`,
        `${count(newest[3], 'row')} flushed/s`].filter(Boolean).join(' · ')),
    chart('writes', '99% are answered within', 8, 1000, latency,
      newest[7] === null ? 'no requests' : `half within ${latency(newest[7])}`),
    chart('reads', 'Hit rate', 6, 1000, hits => `${hits / 10}%`,
      newest[6] === null ? 'no reads' : 'of the reads are answered from memory'),
    chart('warn', 'Refusals a second', 5, 10, number,
      view.refusals.map(([cause, rate]) => `${cause} ${number(rate)}`).join(' · ') || 'none now'),
  ];
}

const ledBy = (view, n) => view.groups.filter(g => g.leader_id === n.id).length;

function nodeCard(view, n) {
  const head = (tone, state) => el('div.row', el('h3', `Node ${n.id}`), pill(tone, state));
  const worst = view.problems.find(p => p.severity !== 'note' && p.nodes.includes(n.id));
  const trouble = worst?.problem.replaceAll('-', ' ');
  if (n.state === 'silent') {
    return el('div.card.node.bad', head('bad', trouble ?? 'no answer'), el('small', n.address),
      el('p', n.silent_ms ? `Last heard ${duration(n.silent_ms)} ago.`
        : `Not heard since node ${view.self} started.`));
  }
  const figure = (name, value) => el('div', el('dt', name), el('dd', value));
  return el('div.card.node',
    worst ? head(TONES[worst.severity], trouble)
      : n.transit ? head('warn', n.transit) : head('good', n.standby ? 'standby' : 'up'),
    el('small', `${n.address} · v${n.version} · up ${duration(n.uptime_ms)}`,
      n.folder_in_memory ? ' · folder in memory' : ''),
    el('dl',
      figure('Leads', view.placed ? `${ledBy(view, n)} of ${n.n_groups}` : count(ledBy(view, n), 'group')),
      figure('Writes/s', number(n.writes)), figure('Reads/s', number(n.reads))),
    el('div.row', el('small', `Cache ${size(n.cache_bytes)} of ${size(n.memory_max_bytes)}`),
      el('small', `process ${size(n.memory_bytes)}`)),
    bar('note', n.cache_bytes / n.memory_max_bytes));
}

function groupRow(view, g) {
  const used = budgetUsed(view, g);
  const tone = { active: 'good', resting: 'good', halted: 'bad', off: 'unknown' }[g.flush_state] ?? 'warn';
  return el('tr', el('td', g.group), el('td', g.leader_id ? `Node ${g.leader_id}` : pill('bad', 'none')),
    el('td', pill(tone, g.flush_state === 'off' ? 'unknown' : g.flush_state)),
    el('td.number', duration(g.oldest_dirty_ms)), el('td.number', number(g.dirty_entries)),
    el('td.number.wide', duration(g.age_ms)),
    el('td.number.wide', g.writes_per_100_rows ? (g.writes_per_100_rows / 100).toFixed(1) : '–'),
    el('td.number.wide', number(g.set_aside)),
    el('td.wide.budget', el('div', bar(used >= 0.8 ? 'bad' : 'behind', used), el('small', percent(used)))),
    el('td.number.wide', duration(g.retention_covers_ms)),
    el('td.number.wide', number(g.entries)), el('td.number.wide', g.term));
}

// ---- Tables, keys and clients ----

const rate = n => n > 0 && n < 9.95 ? n.toFixed(1) : number(n);

function tableRow(t) {
  const work = t.per_second, warned = (warns, text) => warns ? pill('warn', text) : text;
  return el('tr',
    el('td.name', el('b', visible(t.table)), ' ', el('small', visible(t.pattern ?? 'all other keys')), ' ',
      t.locked && pill('warn', 'locked')),
    el('td.number', rate(work.writes)), el('td.number.wide', rate(work.rows_written)),
    el('td.number', work.writes_per_row ? rate(work.writes_per_row) : '–'),
    el('td.number.wide', rate(work.hits)), el('td.number.wide', rate(work.loads)),
    el('td.number.wide', number(t.dirty_keys)), el('td.number', duration(t.oldest_dirty_ms)),
    el('td.number.wide', warned(work.flush_ms >= 800, `${(work.flush_ms / 10).toFixed(1)}%`)),
    el('td.number.wide', warned(t.quarantined, number(t.quarantined))),
    el('td.number.wide', number(t.dropped)));
}

function hotCards(view) {
  const card = (title, all) => el('div.card', el('h3', title),
    all.length ? all.map(hot => el('div.row', el('code', hot.name), el('small', `${rate(hot.per_second)}/s`)))
      : el('small', 'None stands out.'));
  if (!view.hot_keys) return []; // the user may not see them
  return [card('Hottest keys', view.hot_keys), card('Busiest clients', view.hot_clients)];
}

// ---- A large cluster: only nodes and groups with a problem are listed ----

// Divide the items into those with the worst problems, and the rest. `named` gives the ids in a problem.
function divide(view, items, idOf, named) {
  const troubled = view.problems.filter(p => p.severity !== 'note').flatMap(named);
  const chosen = [...new Set(troubled)].slice(0, TROUBLED_MAX);
  const isChosen = item => chosen.includes(idOf(item));
  return [items.filter(isChosen), items.filter(item => !isChosen(item))];
}

function spread(numbers) {
  const least = Math.min(...numbers), highest = Math.max(...numbers);
  return least === highest ? `${least}` : `${least} to ${highest}`;
}

function nodesInSum(view, nodes) {
  const up = nodes.filter(n => n.state === 'up'), load = n => n.writes + n.reads;
  const [busiest] = [...up].sort((a, b) => load(b) - load(a));
  return [count(nodes.length, nodes.length < view.nodes.length ? 'other node' : 'node'),
    up.length < nodes.length && `${nodes.length - up.length} without an answer`,
    busiest && `each holds ${spread(up.map(n => n.n_groups))} of the groups and leads ${
      spread(up.map(n => ledBy(view, n)))}`,
    busiest && `cache up to ${percent(Math.max(...up.map(n => n.cache_bytes / n.memory_max_bytes)))}`,
    busiest && load(busiest) && `node ${busiest.id} is the busiest: ${number(load(busiest))} requests/s`];
}

function groupsInSum(view, groups) {
  const unled = groups.filter(g => !g.leader_id).length;
  return [count(groups.length, groups.length < view.groups.length ? 'other group' : 'group'),
    unled && `${unled} without a leader`, count(sum(groups, 'entries'), 'cached key'),
    count(sum(groups, 'dirty_entries'), 'dirty key'),
    `PostgreSQL is up to ${duration(most(groups, 'oldest_dirty_ms'))} behind`];
}

function drawMembers(view) {
  const large = view.placed && (view.nodes.length > SMALL_NODES_MAX || view.groups.length > SMALL_GROUPS_MAX);
  const brief = large && !byId('all').checked;
  const [nodes, otherNodes] = brief ? divide(view, view.nodes, n => n.id, p => p.nodes) : [view.nodes, []];
  const [groups, otherGroups] =
    brief ? divide(view, view.groups, g => g.group, p => p.groups) : [view.groups, []];
  const sumCard = parts => [el('div.card.sum', parts.filter(Boolean).join(' · '))];
  byId('choice').hidden = !large;
  byId('table').hidden = !groups.length;
  patch(byId('nodes'), nodes.map(n => nodeCard(view, n)));
  patch(byId('other-nodes'), otherNodes.length ? sumCard(nodesInSum(view, otherNodes)) : []);
  patch(byId('groups'), groups.map(g => groupRow(view, g)));
  patch(byId('other-groups'), otherGroups.length ? sumCard(groupsInSum(view, otherGroups)) : []);
}

// ---- Dropped writes, and the quarantine ----

function droppedParts(view) {
  const most = field => Math.max(0, ...view.nodes.map(n => n[field] ?? 0));
  if (!most('dropped') && !most('in_doubt')) return [];
  return [el('h2', 'Dropped writes'),
    el('div.card', `${number(most('dropped'))} recorded in PostgreSQL so far; ` +
      `${number(most('in_doubt'))} in doubt now.`)];
}

function quarantineParts(view) {
  const rows = view.quarantine, total = sum(view.groups, 'quarantined');
  if (!total) return [];
  const since = q =>
    new Date(q.dirty_stamp_ms).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' });
  const row = q => el('div.refused',
    el('div.row', el('code', visible(q.key)),
      el('small', `group ${q.group} · ${count(q.attempts, 'attempt')} · since ${since(q)}`)),
    el('samp', `${q.sqlstate}: ${visible(q.message ?? 'your rights do not include the message')}`));
  return [
    el('h2', 'Quarantine', rows.length < total &&
      el('small', `${rows.length} of ${number(total)}; wbclient quarantine list has all`)),
    el('div.card.warn', rows.length ? rows.map(row)
      : view.placed ? 'This node holds no such key that your rights include.'
        : 'No key was found here that your rights include.'),
  ];
}

// ---- Asking and drawing ----

let shown = null, answeredAt = Date.now(), failure = '';

function drawTab({ tone, title }) {
  const colour = getComputedStyle(document.body).getPropertyValue(tone === 'note' ? '--blue' : `--${tone}`);
  const icon = `data:image/svg+xml,${encodeURIComponent(
    `<svg xmlns="${SVG}" viewBox="-8 -8 16 16"><circle r="7" fill="${colour}"/></svg>`)}`;
  if (byId('icon').href !== icon) byId('icon').href = icon;
  document.title = `${title} · ${shown?.cluster ?? 'wbcache'}`;
}

function draw() {
  const age = Date.now() - answeredAt;
  const stale = age > STALE_MS && failure && {
    tone: 'bad', title: shown ? `These figures are ${duration(age)} old` : 'No figures yet',
    text: `${failure} The cluster may be well.`,
    todo: 'Open this page on another node. This one keeps trying.',
  };
  patch(byId('stale'), stale ? [adviceCard(stale)] : []);
  if (!shown) return;
  const advice = adviceOf(shown);
  Object.assign(document.querySelector('main'), { hidden: false, className: stale ? 'stale' : '' });
  drawTab(stale || advice[0]);
  patch(byId('cluster'), shown.cluster === 'wbcache' ? [] : [el('span', shown.cluster)]);
  patch(byId('source'), [el('span.wide', 'as seen by '), el('span', `node ${shown.self}`),
    stale ? pill('bad', 'stale') : pill('good', 'live')]);
  patch(byId('advice'), advice.map(adviceCard));
  patch(byId('charts'), chartCards(shown));
  patch(byId('tables'), shown.tables.map(tableRow));
  byId('old-nodes').hidden = !shown.tables_lack_old_nodes;
  patch(byId('hot'), hotCards(shown));
  patch(byId('quarantine'), quarantineParts(shown));
  patch(byId('dropped'), droppedParts(shown));
  drawMembers(shown);
}

async function poll() {
  let pause = POLL_MS;
  try {
    // Not a relative address: fetch refuses one when the page's own has a password in it.
    const address = new URL('overview.json', location.origin + location.pathname);
    const answer = await fetch(address, { signal: AbortSignal.timeout(STALE_MS) });
    failure = answer.ok ? ''
      : `The node answers ${answer.status}: ${(await answer.text()).slice(0, 200).trim()}.`;
    if (answer.status === 401) pause = 60e3; // an outdated password would count as guessing
    if (answer.ok) {
      shown = await answer.json();
      answeredAt = Date.now();
    }
  } catch {
    failure = 'The node that serves this page does not answer.';
  }
  setTimeout(poll, pause);
  draw();
}

function onPointer(event) {
  const box = event.target.closest('svg')?.getBoundingClientRect();
  pointedAt = box ? (event.clientX - box.left) / box.width : null;
  patch(byId('charts'), chartCards(shown));
}

byId('charts').addEventListener('pointermove', onPointer);
byId('charts').addEventListener('pointerleave', onPointer);
byId('all').addEventListener('change', draw);
setInterval(() => failure && draw(), POLL_MS);
poll();
