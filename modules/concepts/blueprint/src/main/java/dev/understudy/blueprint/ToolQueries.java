package dev.understudy.blueprint;

import dev.understudy.blueprint.internal.WriteProgress;
import dev.understudy.cluster.internal.MachineHost;

/** What our tools ask an {@link ElectedReplica}. The takeover needs none of it. */
interface ToolQueries extends MachineHost, WriteProgress {}
