/**
 * Paxos in one page: how several acceptors choose one value, and never another one, though any minority
 * of them is silent (Lamport, "Paxos Made Simple", 2001). Raft does the same for each entry of a log,
 * and elects a proposer first so that they do not duel.
 */
package dev.understudy.coordination.paxos;
