package dev.understudy.distributed;

import java.util.List;

/** What the processes of members tell each other about their folders. No node sees it. */
sealed interface IdentityMessage {
  /**
   * Sent to every peer at every tick.
   *
   * @param isAdmitted whether the sender has finished its own checks
   * @param backs the member that it wants to found the cluster; "" if none
   * @param voters the deciding members, as its node knows them; empty while that catches up
   */
  record Greeting(FolderIdentity folder, boolean isAdmitted, String backs, List<String> voters)
      implements IdentityMessage {}
}
