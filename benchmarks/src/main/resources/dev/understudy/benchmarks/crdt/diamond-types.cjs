// Replays a trace with diamond-types once for each line of standard input, and prints the processor time.
const { Doc } = require('diamond-types-node')
const { readFileSync } = require('fs')
const { gunzipSync } = require('zlib')

const trace = JSON.parse(gunzipSync(readFileSync(process.argv[1])))
const edits = trace.txns.flatMap(transaction => transaction.patches)

function edit(doc, [position, deleted, inserted]) {
  if (deleted) doc.del(position, deleted)
  if (inserted) doc.ins(position, inserted)
}

function patches() {
  const doc = new Doc('writer')
  return edits.map(one => {
    const version = doc.getLocalVersion()
    edit(doc, one)
    return doc.getPatchSince(version)
  })
}

function time(work) {
  const doc = new Doc('writer')
  const begun = process.cpuUsage()
  work(doc)
  const used = process.cpuUsage(begun)
  const millis = (used.user + used.system) / 1000
  if (doc.get() !== trace.endContent) throw new Error('another text came out')
  const bytes = doc.toBytes().length
  doc.free()
  return { millis, bytes }
}

const messages = patches()
require('readline').createInterface({ input: process.stdin }).on('line', () => {
  const local = time(doc => edits.forEach(one => edit(doc, one)))
  const remote = time(doc => messages.forEach(message => doc.mergeBytes(message)))
  console.log(JSON.stringify({
    localMillis: local.millis, remoteMillis: remote.millis, savedBytes: local.bytes
  }))
})
