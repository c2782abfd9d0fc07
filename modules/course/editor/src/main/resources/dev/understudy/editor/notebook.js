// Replaces the cells of a notebook's page with cells that can be edited, run and saved.
import { CodeCell, Displayed, button, element } from '/notebook-cell.js';
import { Java } from '/notebook-java.js';

const MAX_SPOKEN = 400; // characters of one cell's output
const PROMPT = /^(Predict|Try it|Question)\b/;

const main = document.querySelector('main[data-notebook]');
const status = element('span', { className: 'status', role: 'status' });
const problem = element('div', { className: 'problem', role: 'alert' });
const news = element('div', { className: 'news', role: 'log' }); // heard, not seen
const java = new Java(() => `ws://${location.host}${address('cells')}`, onJavaEnded, onUpdate);
const actions = { run, runUpTo, addBelow, focusAfter, inspect, changed };
const displayed = new Map(); // by id

let notebook; // the JSON of the file
let version; // of the file, when this page last read or wrote it
let cells = [];
let watched = null; // the cell that the reader has just started, until the reader does something else
let changes = 0;
let savedChanges = 0;
let requests = Promise.resolve(); // to Java, one after the other
let saves = Promise.resolve();

const codeCells = () => cells.filter((cell) => cell instanceof CodeCell);

function address(route, parameters = {}) {
  const token = localStorage.getItem('token') ?? '';
  return `/api/${route}?${new URLSearchParams({ token, notebook: main.dataset.notebook, ...parameters })}`;
}

async function call(target, options) {
  const response = await fetch(target, options).catch(() => {
    throw new Error('The server does not answer. Is ./lab still running?');
  });
  const answer = await response.json();
  if (!response.ok) throw new Error(answer.refused);
  return answer;
}

function refresh() {
  codeCells().forEach((cell, index) => { cell.label.textContent = `[${index + 1}] ${cell.state || 'not run yet'}`; });
  const running = codeCells().findIndex((cell) => cell.state === 'running');
  const saved = changes === savedChanges ? 'Saved' : 'Not saved';
  const text = running < 0 ? saved : `Running [${running + 1}]`;
  if (status.textContent !== text) status.textContent = text; // or a screen reader repeats it at each key
  hideExplanations();
}

/** The prose below a hidden answer explains it, up to the next heading or prompt. */
function hideExplanations() {
  let isHidden = false;
  cells.forEach((cell, index) => {
    if (cell instanceof CodeCell) {
      isHidden = cell.isAnswerHidden ?? (isHidden && cells[index - 1] instanceof CodeCell);
      return;
    }
    for (const block of cell.element.children) {
      isHidden &&= !block.matches('h1, h2, h3, h4, h5, h6') && ![...block.querySelectorAll('strong')].some((bold) => PROMPT.test(bold.textContent));
      block.classList.toggle('untold', isHidden);
    }
  });
}

/** Tells a screen reader. Of a long text it hears the beginning. */
function announce(text) {
  news.append(element('p', {}, text.length > MAX_SPOKEN ? `${text.slice(0, MAX_SPOKEN)}… The rest is below the cell.` : text));
}

/** The keyboard can scroll only what it can focus. */
function focusScrollers() {
  for (const block of main.querySelectorAll('pre, table, .output')) {
    if (block.scrollWidth > block.clientWidth || block.scrollHeight > block.clientHeight) block.tabIndex = 0;
  }
}

function changed() {
  changes++;
  refresh();
}

/** Of a cell that is taller than the window, the outputs matter most, and of those the last picture. */
function showWatched() {
  if (!watched) return;
  const picture = [...watched.outputs.querySelectorAll('img')].at(-1);
  for (const part of [watched.element, watched.outputs, picture]) part?.scrollIntoView({ block: 'nearest' });
}

function watch(cell) {
  watched = cell;
  showWatched();
}

function run(some, toWatch = some.at(-1)) {
  problem.replaceChildren();
  news.replaceChildren();
  for (const cell of some.filter(({ state }) => state !== 'running')) {
    cell.state = 'waiting';
    requests = requests.then(() => cell.state === 'waiting' && execute(cell));
  }
  refresh();
  watch(toWatch);
}

function runUpTo(cell) {
  run(codeCells().slice(0, codeCells().indexOf(cell) + 1));
}

async function execute(cell) {
  const number = codeCells().indexOf(cell) + 1;
  cell.state = 'running';
  for (const [id, value] of displayed) {
    if (value.origin === cell && displayed.delete(id)) value.remove();
  }
  cell.clearOutputs(number);
  changed();
  const request = { run: cell.source, number, cells: codeCells().map(({ source }) => source) };
  const done = await java.ask(request, (answer) => {
    cell.addOutput(answer);
    if (answer.id) displayed.set(answer.id, new Displayed(cell));
    changed();
  });
  if (!done) return;
  const hasFailed = cell.json.outputs.some((output) => output.output_type === 'error');
  cell.state = hasFailed ? 'failed' : 'done';
  if (hasFailed && !cell.json.metadata.tags?.includes('raises-exception')) {
    cancelWaiting();
    watched = null;
    cell.outputs.scrollIntoView({ block: 'nearest' });
    if (codeCells().slice(0, number).some(({ state, source }) => !state && source)) {
      cell.outputs.prepend(element('p', { className: 'problem' }, 'Earlier cells have not run yet: use "Run to here".'));
    }
  } else {
    cell.revealAnswer();
  }
  const pictures = [...cell.outputs.querySelectorAll('img')].map(({ alt }) => `Picture: ${alt}. `);
  announce(`Cell ${number} ${cell.state}. ${pictures.join('')}${cell.outputs.innerText}`);
  refresh();
}

/** A value that changes during a later cell moves to that cell, so the reader sees what the cell does to it. */
function onUpdate(answer) {
  const value = displayed.get(answer.replaces);
  const running = codeCells().find((cell) => cell.state === 'running');
  value?.replace(answer);
  if (value && running) { // otherwise a page with a moving picture could never say "Saved"
    value.moveTo(running);
    changed();
    showWatched();
  }
}

function cancelWaiting() {
  codeCells().filter((cell) => cell.state === 'waiting').forEach((cell) => { cell.state = ''; });
}

function interrupt() {
  cancelWaiting();
  java.interrupt();
  refresh();
}

function restart() {
  java.end();
  codeCells().forEach((cell) => { cell.state = ''; });
  refresh();
}

function onJavaEnded() {
  restart();
  problem.textContent = 'Java has ended, and its variables are gone. If ./lab is still running, run the cells again.';
}

function inspect(cell, cursor) {
  requests = requests.then(async () => {
    const answer = await java.ask({ inspect: cell.source, cursor });
    cell.javadoc.textContent = answer?.javadoc || 'Nothing is known about this name. Has the cell that declares it run?';
    announce(cell.javadoc.textContent);
  });
}

function addBelow(above) {
  const id = notebook.nbformat_minor >= 5 ? crypto.randomUUID().slice(0, 8) : undefined;
  const cell = new CodeCell({ cell_type: 'code', execution_count: null, id, metadata: {}, outputs: [], source: [] }, '', actions);
  const place = cells.indexOf(above) + 1;
  main.insertBefore(cell.element, cells[place]?.element ?? null);
  cells.splice(place, 0, cell);
  focus(cell);
  refresh();
}

function focus(cell) {
  cell.focus();
  cell.label.scrollIntoView({ block: 'nearest' });
}

function focusAfter(cell) {
  codeCells()[codeCells().indexOf(cell) + 1]?.focus();
}

function save() {
  saves = saves.then(async () => {
    const upTo = changes;
    const body = JSON.stringify({ ...notebook, cells: cells.filter((cell) => cell.source !== '').map((cell) => cell.json) });
    try {
      ({ version } = await call(address('file', { version }), { method: 'PUT', body }));
      savedChanges = upTo;
      problem.replaceChildren();
    } catch (refusal) {
      const copy = { href: URL.createObjectURL(new Blob([body])), download: main.dataset.notebook };
      problem.replaceChildren(`Not saved. ${refusal.message} `, element('a', copy, 'Download'));
    }
    refresh();
  });
}

async function open() {
  const file = await call(address('file'));
  notebook = JSON.parse(file.text);
  version = file.version;
  cells = notebook.cells.map((json, index) => (json.cell_type === 'code'
    ? new CodeCell(json, file.html[index], actions)
    : { json, element: element('div', { className: 'cell', innerHTML: file.html[index] }) }));
  main.replaceChildren(...cells.map((cell) => cell.element));
  main.before(element('div', { className: 'toolbar' },
    button('Run all', () => run(codeCells(), null)), button('Interrupt', interrupt),
    button('Restart', () => { restart(); announce('Java has restarted.'); }, 'Forget all variables and classes'),
    button('Save', save, 'Ctrl+S'), status, problem, news));
  main.addEventListener('toggle', hideExplanations, { capture: true });
  new ResizeObserver(() => { focusScrollers(); showWatched(); }).observe(main);
  for (const type of ['keydown', 'pointerdown', 'wheel']) addEventListener(type, () => { watched = null; }, { capture: true });
  if (codeCells().length === 0) addBelow(cells.at(-1));
  addEventListener('beforeunload', (event) => changes !== savedChanges && event.preventDefault());
  addEventListener('keydown', (event) => {
    if (event.key === 's' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      save();
    }
  });
  refresh();
}

function keepToken() {
  const token = new URLSearchParams(location.search).get('token');
  if (token) {
    localStorage.setItem('token', token);
    history.replaceState(null, '', location.pathname + location.hash); // a class should not read it from the projector
  }
}

keepToken();
if (main) open().catch((refusal) => main.before(element('p', { className: 'problem' }, refusal.message)));
