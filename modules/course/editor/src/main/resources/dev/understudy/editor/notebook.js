// Replaces the cells of a notebook's page with cells that can be edited, run and saved.
import { CodeCell, Displayed, button, element } from '/notebook-cell.js';
import { Dock } from '/notebook-dock.js';
import { draft, dropDraft, leaveDraft, pageOfOtherDraft, watchServer } from '/notebook-draft.js';
import { Java } from '/notebook-java.js';
import { address, call } from '/notebook-server.js';

const MAX_SPOKEN = 400; // characters of one cell's output
const PROMPT = /^(Predict|Try it|Question)\b/;

const main = document.querySelector('main[data-notebook]');
const status = element('span', { className: 'status', role: 'status' });
const problem = element('div', { className: 'problem', role: 'alert' });
const restored = element('div', { className: 'restored', role: 'status' });
const news = element('div', { className: 'news', role: 'log' }); // heard, not seen
const dock = new Dock();
const java = new Java(() => `ws://${location.host}${address('cells')}`, onJavaEnded, onUpdate);
const actions = { run, runUpTo, addBelow, focusAfter, inspect, changed };
const displayed = new Map(); // by id

let notebook; // the JSON of the file
let version; // of the file, when this page last read or wrote it
let cells = [];
let watched = []; // the cells that the reader has just started, until the reader does something else
let changes = 0;
let savedChanges = 0;
let requests = Promise.resolve(); // to Java, one after the other
let saves = Promise.resolve();

const codeCells = () => cells.filter((cell) => cell instanceof CodeCell);

function refresh() {
  codeCells().forEach((cell, index) => { cell.label.textContent = `[${index + 1}] ${cell.state || 'not run yet'}`; });
  const running = codeCells().findIndex((cell) => cell.state === 'running');
  const saved = changes === savedChanges ? 'Saved' : 'Not saved';
  const text = running < 0 ? saved : `Running [${running + 1}]`;
  if (status.textContent !== text) status.textContent = text; // or a screen reader repeats it at each key
  hideExplanations();
}

/** The one text cell below a hidden answer explains it, up to the next heading or prompt. */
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
    isHidden = false;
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
  const cell = watched.find(({ state }) => state === 'waiting' || state === 'running') ?? watched.at(-1);
  if (!cell) return;
  const picture = [...cell.outputs.querySelectorAll('img')].at(-1);
  for (const part of [cell.element, cell.outputs, picture]) part?.scrollIntoView({ block: 'nearest' });
}

function run(some, toWatch = some) {
  problem.replaceChildren();
  news.replaceChildren();
  requests = requests.then(() => some.some(({ state }) => state === 'waiting') && java.start()); // before any output is cleared
  for (const cell of some.filter(({ state }) => state !== 'running')) {
    cell.state = 'waiting';
    requests = requests.then(() => cell.state === 'waiting' && execute(cell));
  }
  refresh();
  watched = toWatch;
  showWatched();
}

function runUpTo(cell) {
  run(codeCells().slice(0, codeCells().indexOf(cell) + 1), [cell]);
}

async function execute(cell) {
  const number = codeCells().indexOf(cell) + 1;
  cell.state = 'running';
  for (const [id, value] of displayed) {
    if (value.cell === cell) displayed.delete(id);
  }
  dock.clear();
  cell.clearOutputs(number);
  changed();
  showWatched();
  const request = { run: cell.source, number, cells: codeCells().map(({ source }) => source) };
  const done = await java.ask(request, (answer) => {
    cell.addOutput(answer);
    if (answer.id) displayed.set(answer.id, new Displayed(cell));
    changed();
  });
  if (!done) {
    cell.onRunCutOff();
    changed();
    return;
  }
  cell.onRunEnded();
  const hasFailed = cell.json.outputs.some((output) => output.output_type === 'error');
  cell.state = hasFailed ? 'failed' : 'done';
  if (hasFailed && !cell.json.metadata.tags?.includes('raises-exception')) {
    cancelWaiting();
    cell.outputs.scrollIntoView({ block: 'nearest' });
  } else {
    cell.revealAnswer();
  }
  const pictures = [...cell.outputs.querySelectorAll('img')].map(({ alt }) => `Picture: ${alt}. `);
  announce(`Cell ${number} ${cell.state}. ${pictures.join('')}${cell.outputs.innerText}`);
  changed();
}

function onUpdate(answer) {
  const value = displayed.get(answer.replaces);
  if (!value) return;
  value.replace(answer);
  const newest = [...displayed.values()].findLast(({ isMoving, image }) => isMoving && image);
  if (newest && newest.cell.state !== 'running') dock.show(newest.image);
  else dock.clear();
  if (codeCells().some(({ state }) => state === 'running')) { // otherwise a page with a moving picture could never say "Saved"
    changed();
    showWatched();
  }
}

function cancelWaiting() {
  watched = [];
  codeCells().filter((cell) => cell.state === 'waiting').forEach((cell) => { cell.state = ''; });
}

function interrupt() {
  cancelWaiting();
  java.interrupt();
  refresh();
}

function restart() {
  java.end();
  dock.clear();
  watched = [];
  codeCells().forEach((cell) => { cell.state = ''; });
  refresh();
}

/** A socket does not say why it has closed, but the server does. */
async function onJavaEnded() {
  restart();
  problem.textContent = await call(address('file')).then(
    () => 'Java has ended, and its variables are gone. Run the cells again.', (refusal) => refusal.message);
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
  const metadata = { tags: ['no-answer'] }; // to a prediction above it
  const cell = new CodeCell({ cell_type: 'code', execution_count: null, id, metadata, outputs: [], source: [] }, '', actions);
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

/** Outside a cell, Shift+Enter runs the first cell that has not run yet. */
function onKey(event) {
  if (event.key.toLowerCase() === 's' && (event.ctrlKey || event.metaKey) && !event.shiftKey) {
    event.preventDefault();
    save();
  }
  const next = codeCells().find(({ state }) => !state);
  if (event.key === 'Enter' && event.shiftKey && !event.defaultPrevented && next) {
    event.preventDefault();
    run([next]);
    focusAfter(next);
  }
}

const keptCells = () => cells.filter((cell) => cell.source !== '');
const fileText = () => JSON.stringify({ ...notebook, cells: keptCells().map((cell) => (cell.saved ?? cell).json) });

function save() {
  saves = saves.then(async () => {
    const upTo = changes;
    try {
      ({ version } = await call(address('file', { version }), { method: 'PUT', body: fileText() }));
      savedChanges = upTo;
      dropDraft();
      watchServer();
      restored.replaceChildren();
      problem.replaceChildren();
    } catch (refusal) {
      problem.replaceChildren(`Not saved. ${refusal.message} `, downloadLink());
    }
    refresh();
  });
}

/** Makes the file when the link is used, because the reader may type on until then. */
function downloadLink() {
  const link = element('a', { href: '', download: main.dataset.notebook }, 'Download');
  link.onclick = link.onauxclick = link.oncontextmenu = () => { link.href = URL.createObjectURL(new Blob([fileText()])); };
  return link;
}

function onLeave(event) {
  if (!navigator.userActivation.hasBeenActive) return; // the browser would not ask, so an earlier draft stays
  if (changes === savedChanges) return;
  event.preventDefault();
  leaveDraft({ text: fileText(), version, html: keptCells().map((cell) => cell.saved?.html ?? cell.element.innerHTML) });
}

function announceDraft(isFileNewer) {
  const drop = () => {
    removeEventListener('beforeunload', onLeave);
    dropDraft();
    location.reload();
  };
  restored.append('This is not the saved file, but your unsaved work from before ./lab ended. ');
  if (isFileNewer) restored.append('The file has changed since, so you cannot save over it. ', downloadLink(), ' ');
  restored.append(button('Drop the draft', drop, 'Show the saved file'));
  changed();
}

async function open() {
  const stored = await call(address('file'));
  const unsaved = draft();
  const file = unsaved ?? stored;
  watchServer();
  notebook = JSON.parse(file.text);
  version = file.version;
  cells = notebook.cells.map((json, index) => (json.cell_type === 'code'
    ? new CodeCell(json, file.html[index], actions)
    : { json, element: element('div', { className: 'cell', innerHTML: file.html[index] }) }));
  main.replaceChildren(...cells.map((cell) => cell.element));
  main.before(element('div', { className: 'toolbar' },
    button('Run all', () => run(codeCells())), button('Interrupt', interrupt),
    button('Restart', () => { restart(); announce('Java has restarted.'); }, 'Forget all variables and classes'),
    button('Save', save, 'Ctrl+S'), status, restored, problem, news, dock.element));
  main.addEventListener('toggle', hideExplanations, { capture: true });
  new ResizeObserver(() => { focusScrollers(); showWatched(); }).observe(main);
  for (const type of ['keydown', 'pointerdown', 'wheel']) addEventListener(type, () => { watched = []; }, { capture: true });
  if (codeCells().length === 0) addBelow(cells.at(-1));
  addEventListener('beforeunload', onLeave);
  addEventListener('keydown', onKey);
  if (unsaved) announceDraft(unsaved.version !== stored.version);
  refresh();
  document.getElementById(decodeURIComponent(location.hash.slice(1)))?.scrollIntoView(); // the heading is a new element
}

const elsewhere = await pageOfOtherDraft();
if (elsewhere) location.replace(elsewhere);
else if (main) open().catch((refusal) => main.before(element('p', { className: 'problem' }, refusal.message)));
