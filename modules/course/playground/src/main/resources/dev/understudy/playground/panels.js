// Draws what surrounds the ring: the mission, the designs, the counters, the logs and the latest events.
import * as dialogs from './dialogs.js';
import { button, byId, colour, html, isNarrow, seconds, show, svg, table, update } from './draw.js';
import { isRecorded } from './recording.js';
import { status } from './ring.js';

const [LEFT, WIDTH, HEIGHT] = [100, 35, 32]; // of the cells of a log
const MOST_LETTERS = 12; // in a cell
const [SOLUTION_SLOWDOWN, REPAIR_SLOWDOWN] = [5, 2];
const HINT_BUTTONS = ['hint', 'second hint', 'last hint: the moves', 'hide the hint'];

/** The hint stays on the card, to be read while it is followed. */
function hintText({ clues, hint }, given) {
  return given > clues.length ? [html('ol', {}, hint.split(/(?<=\.) /).map(step => html('li', {}, step))),
    html('small', {}, 'Times are those of the clock below, which runs slower than yours.')]
    : clues.slice(0, given).map(clue => html('p', {}, clue));
}

/** Three sentences, on those parts of the picture that this game has. */
function guide({ actors, termWord }) {
  const views = actors.filter(actor => actor.view).map(actor => actor.view);
  const hasTerms = views.some(view => view.term >= 0);
  const hasArcs = actors.some(actor => 'election' in actor.timers);
  return [
    `A circle is a server, filled while it leads, and a box is a client or a helper${hasArcs ? '; an arc is the time left until an election' : ''}.`,
    `The dots are messages, slowed down so that you can follow them; click a node or a link to ${isRecorded ? 'look inside' : 'break it'}.`,
    views.some(view => view.commitIndex >= 0)
      ? `Each cell of a log is a write, hollow until it is ${hasTerms ? `committed; ${termWord[0]}1 marks ${termWord} 1, the time of one leader` : 'on disk'}.`
      : 'The timeline shows what has happened to each server; drag it to go back.',
  ].join(' ');
}

function missionButtons(page, outcome) {
  const { run: { mission, isTrial }, menu: { missions } } = page;
  const next = missions[missions.indexOf(mission) + 1];
  const replay = (slowdown, changes) => () => page.visit(page.run.link({ at: 0, ...changes }), slowdown);
  if (outcome === 'open' && !isTrial) {
    const solution = { moves: mission.solution, seed: mission.seed, nodes: mission.nodes };
    const given = page.hints[mission.name] ?? 0;
    const hint = () => page.hints = { ...page.hints, [mission.name]: (given + 1) % HINT_BUTTONS.length };
    return [button(HINT_BUTTONS[given], hint, { 'data-name': 'hint' }), button('show me', replay(SOLUTION_SLOWDOWN, solution))];
  }
  return [
    !isTrial && !mission.isWonByRepair && button('same moves, repaired design', replay(REPAIR_SLOWDOWN, { game: mission.repair })),
    isTrial && button('back to the flawed design', () => page.visit(page.run.link({ game: mission.game }))),
    next && button('next mission', () => page.visit(`mission=${next.name}`, 20)),
  ];
}

/** Each challenge needs another version of the file, so one that was met stays marked. */
function challenge({ name, task, isMet, remark }, wins) {
  const state = isMet ? '✓ Challenge met' : wins.includes(name) ? '✓ Challenge, done before' : 'Challenge';
  return html('li', { class: isMet ? 'met' : '' }, [html('b', {}, `${state}: `), task, remark && html('b', {}, ` This run does not count. ${remark}`)]);
}

/** What is worth saying although no promise is broken. */
export function remark({ whyNot, staleRead, verdict }) {
  if (staleRead && !verdict) return `A stale read: ${staleRead}. The cart only promises to lose no toy.`;
  return whyNot && `Not yet: ${whyNot}`;
}

/** Why another design has not passed yet. */
function trialRemark(run, scene) {
  const end = seconds(run.trialEnd);
  if (!run.harmsOriginal) return `This run proves nothing: the flawed design also withstands your moves until ${end}.`;
  return run.isTrialOver(scene) ? 'Not yet: alice has stopped, so nothing shows that this design serves her. Let her write.'
    : `Not yet: this design must withstand your moves until ${end}.`;
}

const inWords = ({ words }) => words.replace(/^(?:[A-Z]+\d+ )?(.*?) — but (.*?)\.?$/m, 'Promised: $1.\nBut $2.').replace(/:\.$/m, ':');

/** The promise that a trial has kept, and those that it has broken. */
function balance({ promise }, harms) {
  const advice = harms.every(harm => harm.isOutage) && 'To see whether it recovers, press “Heal all” and play on.';
  return [`Kept so far: ${promise}.`, ...harms.map(inWords), advice].filter(Boolean).join('\n');
}

function drawMission(page) {
  const { run, scene, menu } = page;
  const { mission, game: { label, isReplay } } = run;
  const outcome = run.outcome(scene);
  const harms = outcome === 'flawed' ? run.harms(scene) : [];
  const when = seconds((scene.verdict ?? harms[0])?.at);
  const given = mission && !run.isTrial && outcome === 'open' && page.hints[mission.name];
  const tried = run.isRepair ? 'the repair' : 'this design';
  const kind = isRecorded ? run.isRepair ? 'The same moves in the repaired design' : 'A recorded run'
    : run.isTrial ? `Your moves against ${tried}` : isReplay ? 'Replay'
    : mission ? `Mission ${menu.missions.indexOf(mission) + 1} of ${menu.missions.length}` : 'Free play';
  byId('mission').className = outcome;
  show('standing', {
    open: kind, won: `✓ Mission accomplished${scene.verdict ? ` at ${when}` : ''}`, harmed: `✓ The design is broken at ${when}`,
    held: isReplay ? '✓ All promises held' : `✓ ${run.isRepair ? 'The repair' : 'This design'} holds`,
    broken: `✗ ${run.isTrial ? `Your moves beat ${tried}${run.harmsOriginal ? ' too' : ''}` : 'A promise is broken'} at ${when}`,
    flawed: `✗ Another promise breaks at ${when}`,
    error: `✗ An exception ends the run at ${when}`,
  }[outcome]);
  show('title', mission && !run.isTrial ? mission.title : `${label.concept}: ${label.design}`);
  const found = outcome === 'flawed' ? balance(mission, harms) : scene.verdict && inWords(scene.verdict);
  const task = run.isRepair ? mission.moral : isRecorded ? 'Watch what the faults on the timeline do to this design.'
    : mission && !run.isTrial ? mission.task : label.about;
  show('verdict', isReplay && found ? `${task}\n${found}` : found ?? task);
  show('challenges', scene.challenges, () => scene.challenges.map(each => challenge(each, page.wins())));
  show('why', !isRecorded && (run.isTrial && outcome === 'open' ? trialRemark(run, scene) : remark(scene)));
  show('hint', [mission, given], () => given > 0 && hintText(mission, given));
  show('legend', guide(scene));
  show('offers', [mission, label, outcome, given], () => mission && !isRecorded ? missionButtons(page, outcome) : []);
}

export function drawEmptyCard(title) {
  byId('mission').className = '';
  ['standing', 'verdict', 'challenges', 'why', 'hint', 'offers'].forEach(id => show(id, ''));
  show('title', title);
}

/** For each choice of one part, the design that keeps most of the game's other parts. A recording has only two designs. */
function alternatives(game, designs, part) {
  const kept = ({ parts }) => parts.filter((choice, index) => choice === game.parts[index]).length;
  const nearest = [...designs].sort((one, other) => kept(other) - kept(one));
  return [...new Set(designs.map(({ parts }) => parts[part]))].map(choice => nearest.find(({ parts }) => parts[part] === choice));
}

/** Another design gets the same moves, and is shown at the same moment. */
function drawDesigns(page) {
  const { game, mission, nodes, seed } = page.run;
  const designs = page.menu.games.filter(each => each.label.concept === game.label.concept);
  const own = designs.filter(each => each.isDesign);
  const change = changes => () => page.visit(page.run.link(changes));
  const otherSize = game.sizes.find(size => size !== nodes);
  show('designs', [game, mission, nodes, seed, designs], () => [
    html('b', {}, game.label.concept),
    own.length > 1 && html('div', { class: 'switch' }, own.map(({ name, label }) =>
      button(label.design, () => page.visit(`game=${name}`), { 'aria-pressed': name === game.name }))),
    designs.some(each => each.isReplay)
      ? html('select', { 'aria-label': 'Run', 'data-name': 'run', change: event => page.visit(`game=${event.target.value}`) },
        designs.map(({ name, label }) =>
          html('option', { value: name, selected: name === game.name ? '' : undefined }, `${label.design}: ${label.about}`)))
      : designs.length > 1 && !game.isDesign && game.parts.map((_, part) => html('div', { class: 'switch' }, alternatives(game, designs, part).map(({ name, parts }) =>
        button(parts[part], change({ game: name }), { 'aria-pressed': name === game.name })))),
  ]);
  const { writer } = page.scene;
  show('acts', [game, mission, nodes, seed, writer], () => [
    html('div', { class: game.buttons.length > 1 ? 'cards' : '' }, game.buttons.map((words, index) => button(words, () => page.move('act', index)))),
    button('partition', () => dialogs.partition(page)),
    button('heal all', () => page.move('heal')),
    writer && button('send one write', () => page.move('write')),
    writer && button(writer === 'manual' ? 'let alice write' : 'stop alice', () => page.move(writer === 'manual' ? 'automatic' : 'manual')),
    !mission && otherSize && button(`use ${otherSize} nodes`, change({ nodes: otherSize, at: 0, moves: '' })),
    !mission && !game.isReplay && button('next seed', change({ seed: Number(seed) + 1, at: 0 })),
  ]);
}

export const hasWrites = ({ writes }) => Object.keys(writes?.acknowledged ?? {}).length > 0;

function writeCounters({ at, writes: { acknowledged, lost, outages } }) {
  const current = outages.find(({ to }) => to === at);
  return [
    ['acknowledged', Object.keys(acknowledged).length],
    [current && !lost.length ? 'lost so far' : 'lost', lost.length, lost.length > 0],
    ['outage now', current ? seconds(at - current.from) : 'none', Boolean(current)],
    ['longest outage', outages.length ? seconds(Math.max(...outages.map(({ from, to }) => to - from))) : 'none'],
  ];
}

function drawCounters({ run, scene }) {
  const members = scene.actors.filter(actor => actor.isMember);
  const leaders = members.filter(member => member.leads).length;
  const hasClients = scene.writes && (run.game.buttons.length > 0 || members.length < scene.actors.length);
  const counters = run.game.isReplay ? [] : hasClients ? writeCounters(scene)
    : [['members running', members.filter(member => !status(member)).length], ['claim to lead', leaders, leaders > 1]];
  update('counters', counters, () => counters.map(([name, value, isBad]) =>
    html('div', { class: isBad ? 'bad' : '' }, [html('b', {}, value), html('span', {}, name)])));
}

const writeIn = text => Number(/(?:^| )x\+= (\d+)$/.exec(text)?.[1]);

/** The number of alice's write, or else the beginning of the entry. */
function caption(text) {
  if (text === 'get x') return 'get';
  return String(writeIn(text) || (text.length > MOST_LETTERS ? `${text.slice(0, MOST_LETTERS - 1)}…` : text) || '·');
}

/** A new term is written in the corner of its first cell. */
function cell({ index, term, text }, before, width, { commitIndex, term: nodeTerm }, lost, termWord) {
  const isLost = lost.includes(writeIn(text));
  const words = text || term < 1 ? caption(text) : termWord[0] + term;
  const state = `${index <= commitIndex ? '' : 'not '}${nodeTerm > 0 ? 'committed' : 'durable'}${isLost ? ', lost' : ''}`;
  return svg('g', { role: 'img', class: `cell ${index <= commitIndex ? 'committed' : ''} ${isLost ? 'lost' : ''}`, color: colour(term) }, [
    svg('rect', { y: -12, width: width - 6, height: 24, rx: 4 }),
    svg('text', { x: width / 2 - 3, 'font-size': Math.min(15, 1.4 * (width - 6) / words.length) }, words),
    text && term > 0 && term !== before?.term && svg('text', { class: 'term', x: 2, y: -12 }, termWord[0] + term),
    isLost && svg('path', { d: `M1 11L${width - 7} -11` }),
    svg('title', {}, `index ${index}${term > 0 ? `, ${termWord} ${term}` : ''}: ${text || 'no command'}, ${state}`),
  ]);
}

/** All rows begin at the same index, so that differences line up. Long entries get fewer and wider cells. */
function logs(actors, lost, mostCells, termWord) {
  const letters = Math.max(0, ...actors.flatMap(({ view }) => view.log.map(({ text }) => caption(text).length)));
  const width = letters > 3 ? 10 * letters + 10 : WIDTH;
  const cells = Math.floor(mostCells * WIDTH / width);
  const first = Math.max(1, ...actors.map(({ view }) => (view.log.at(-1)?.index ?? 0) - cells + 1));
  return svg('svg', { viewBox: `0 -4 ${LEFT + mostCells * WIDTH} ${actors.length * HEIGHT + 4}` }, actors.map(({ name, view, faults }, row) => {
    const isWiped = faults.includes('disk');
    const shown = isWiped ? [] : view.log.filter(({ index }) => index >= first);
    const remark = isWiped ? 'disk wiped' : view.log.length ? `← ends at index ${view.log.at(-1).index}` : 'empty';
    return svg('g', { transform: `translate(0 ${(row + 0.5) * HEIGHT})` }, [
      svg('text', { class: view.status === 'DOWN' ? 'label gone' : 'label' }, name),
      shown.map((entry, column) => svg('g', { transform: `translate(${LEFT + (entry.index - first) * width})` },
        cell(entry, shown[column - 1], width, view, lost, termWord))),
      !shown.length && svg('text', { class: 'label', x: LEFT }, remark),
    ]);
  }));
}

/** A member without a log shows the game's note about it, or else its fields. */
function drawState({ run, scene: { actors, writes, termWord } }) {
  const nodes = actors.filter(actor => actor.view).sort((one, other) => other.isMember - one.isMember);
  const logged = nodes.filter(({ view }) => view.log.length > 0 || view.commitIndex >= 0);
  const rows = nodes.filter(node => node.note || run.game.name === 'yours' || (!logged.includes(node) && (node.isMember || !writes)))
    .map(node => [node.name, node.note || status(node) || Object.entries(node.view.fields)]);
  const lost = writes?.lost ?? [];
  const cells = isNarrow() ? 8 : 14;
  const hasTerms = logged.some(({ view }) => view.log.some(({ term }) => term > 0));
  const legend = (hasTerms ? `${termWord[0]}2: ${termWord} 2 · ` : '') + `filled: ${logged.some(({ view }) => view.term > 0) ? 'committed' : 'durable'}`;
  update('state', [logged.map(({ view, faults }) => [view, faults]), rows, lost, cells], () => [
    logged.length > 0 && html('small', {}, legend + (lost.length ? ' · struck: lost' : '')),
    html('h3', {}, logged.length ? 'Logs' : 'What each node holds'),
    logged.length > 0 && logs(logged, lost, cells, termWord),
    table(rows.map(([name, value]) => [name, Array.isArray(value) ? table(value) : value])),
  ]);
}

function drawLines({ scene: { lines } }) {
  update('lines', lines, () => lines.toReversed().map(({ at, text, isMove }) =>
    html('li', { class: isMove ? 'yours' : '' }, [html('time', {}, seconds(at, 3)), html('span', {}, text)])));
}

export const drawPanels = page => [drawMission, drawDesigns, drawCounters, drawState, drawLines].forEach(draw => draw(page));
