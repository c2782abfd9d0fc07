package dev.understudy.blueprint;

import dev.understudy.cluster.Node;
import dev.understudy.replication.Entry;
import java.util.List;

/**
 * The entries with which every log of a design begins; none unless there was a restore.
 *
 * <p>In one process, a new cluster has new clients, which number their requests from 1 again, whatever
 * their names. So only the cluster that made a backup gets the sessions of its clients back.
 *
 * @param maker names that cluster, as in {@link VaultOwner}; "" if it is unknown
 * @param inPlace the entries for that cluster
 */
record Beginning(List<Entry> entries, String maker, List<Entry> inPlace) {
  static Beginning of(List<Entry> entries) {
    return new Beginning(entries, "", entries);
  }

  static Beginning of(RestoredLog log) {
    List<Entry> entries = log.entries(RestoredLog::isUnique);
    String maker = log.link().manifest().owner();
    return maker.isEmpty() || log.clients().allMatch(RestoredLog::isUnique)
        ? of(entries)
        : new Beginning(entries, maker, log.entries(client -> true));
  }

  List<Entry> at(Node member) {
    return maker.equals(VaultOwner.inOneProcess(member).get()) ? inPlace : entries;
  }
}
