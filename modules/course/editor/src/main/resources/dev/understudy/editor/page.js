import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { Annotation, EditorState, Transaction } from '@codemirror/state';
import { EditorView, keymap, placeholder } from '@codemirror/view';

const MOST_CHARACTERS = 50_000; // a message with all of them fits into the server's limit
const nonce = document.querySelector('script[nonce]').nonce;
const byId = (id) => document.getElementById(id);
const ofOthers = Annotation.define();
const QUIET = 1000; // milliseconds without news, after which a screen reader is told
const news = new Set();
let quiet;

/** Waits for a pause in the typing, and then says each sentence once. */
function announce(sentence) {
  news.add(sentence);
  clearTimeout(quiet);
  quiet = setTimeout(() => {
    byId('news').replaceChildren([...news].join(' '));
    news.clear();
  }, QUIET);
}

function open(path) {
  const socket = new WebSocket(`ws://${location.host}/${path}`);
  socket.onclose = () => {
    document.body.className = 'ended';
    byId('network').textContent = 'The connection is lost. Check that ./lab text is running, then reload this page.';
    byId('switch').disabled = true;
    byId('replicas').inert = true;
  };
  return socket;
}

/** Refuses what the server would refuse. */
function limits(state) {
  return EditorState.changeFilter.of((edit) => {
    if (edit.annotation(ofOthers)) return true;
    if (edit.newDoc.length > Math.max(MOST_CHARACTERS, edit.startState.doc.length)) {
      state.textContent = `Not inserted: the limit is ${MOST_CHARACTERS.toLocaleString('en')} characters`;
      announce(`${state.textContent}.`);
      return false;
    }
    return edit.newDoc.toString().isWellFormed();
  });
}

/** Sends each edit at once. Applies an offer of the server only if it includes all edits made here. */
function addReplica(name) {
  const replica = byId('replica').content.cloneNode(true).firstElementChild;
  replica.id = name;
  replica.querySelector('h2').textContent = name;
  byId('replicas').append(replica);

  const socket = open(`text/${name}`);
  let edits = 0;
  const sendEdit = (update) => {
    if (!update.docChanged || update.transactions.some((each) => each.annotation(ofOthers))) return;
    const changes = [];
    update.changes.iterChanges((from, to, newFrom, newTo, insert) => changes.push({ from, to, insert: insert.toString() }));
    edits++;
    socket.send(JSON.stringify({ Edit: { changes } }));
  };
  socket.onopen = () => {
    const view = new EditorView({
      parent: replica.querySelector('.text'),
      extensions: [
        EditorView.cspNonce.of(nonce),
        EditorView.contentAttributes.of({ 'aria-label': `The text at ${name}` }),
        EditorView.lineWrapping,
        EditorView.updateListener.of(sendEdit),
        history(),
        keymap.of([...defaultKeymap, ...historyKeymap]),
        limits(replica.querySelector('.state')),
        placeholder('Type here'),
      ],
    });
    socket.onmessage = ({ data }) => {
      const offer = JSON.parse(data);
      if (offer.edits !== edits) return;
      view.dispatch({ changes: offer.changes, annotations: [ofOthers.of(true), Transaction.addToHistory.of(false)] });
      if (offer.changes.length > 0) announce(`Changes have arrived at ${name}.`);
      socket.send(JSON.stringify({ Applied: {} }));
    };
  };
}

const network = open('network');
network.onmessage = ({ data }) => {
  const { cut, waiting } = JSON.parse(data);
  document.body.className = cut ? 'cut' : '';
  const words = cut
    ? 'The network is cut. Keep typing: the texts merge when you heal it.'
    : 'The network works. What you type in one editor appears in the others.';
  if (byId('network').textContent !== words) byId('network').textContent = words; // or it is announced at each key
  byId('switch').textContent = cut ? 'Heal the network' : 'Cut the network';
  byId('switch').disabled = false;
  byId('switch').onclick = () => network.send(JSON.stringify({ cut: !cut }));
  for (const [name, edits] of Object.entries(waiting)) {
    if (!byId(name)) addReplica(name);
    byId(name).querySelector('.state').textContent = cut ? `Cut off, ${count(edits)} waiting` : 'Connected';
  }
};

function count(edits) {
  return edits === 0 ? 'no changes' : edits === 1 ? '1 change' : `${edits} changes`;
}
