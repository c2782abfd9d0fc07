/** Stories about Raft: figures of the paper, a leader that falls, and links that are broken for some. */
package dev.understudy.raft.scenario;
