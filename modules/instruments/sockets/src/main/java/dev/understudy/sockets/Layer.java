package dev.understudy.sockets;

import dev.understudy.sim.Disturbance;
import dev.understudy.sim.HttpDiagram;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.SocketLayer;
import dev.understudy.sim.World;
import dev.understudy.sim.internal.Processes;
import dev.understudy.sockets.internal.process.ReadOnlyFiles;
import dev.understudy.sockets.internal.process.SimulatedJvm;
import dev.understudy.sockets.internal.search.SearchedWorld;
import dev.understudy.sockets.internal.tcp.Hosts;
import dev.understudy.sockets.internal.tcp.ListeningChannel;
import dev.understudy.sockets.internal.tcp.Names;
import dev.understudy.sockets.internal.tcp.StreamChannel;
import dev.understudy.sockets.internal.tcp.TcpHost;
import dev.understudy.sockets.internal.traffic.Drawing;
import dev.understudy.sockets.internal.traffic.Event;
import dev.understudy.sockets.internal.traffic.HttpLog;
import dev.understudy.sockets.internal.traffic.Warnings;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import java.io.File;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Puts the sockets, names, files and processes of one world together. */
final class Layer implements SocketLayer, Processes.Observer, SimulatedJvm.Holder, SearchedWorld {
  final Platform platform;
  final SimulatedJvm jvm;
  private final Processes processes;
  private final HttpLog log;
  private final Warnings warnings;
  private final Hosts hosts;
  private final Names names;
  private final Map<String, String> earlyExits = new LinkedHashMap<>(); // how, by node
  private BiConsumer<String, String> supervisor = earlyExits::put;

  Layer(Platform platform) {
    this.platform = platform;
    processes = (Processes) platform;
    log = new HttpLog(platform);
    warnings = new Warnings(log);
    hosts = new Hosts(platform, log, warnings);
    names = new Names(hosts);
    jvm = new SimulatedJvm(platform, log, warnings);
  }

  /** A world shows its layer only through its diagram. */
  static Layer of(World world) {
    return (Layer) ((Drawing) world.http()).layer;
  }

  /** The host of the running task. */
  TcpHost caller() {
    return hosts.of(platform.caller());
  }

  boolean isNode(String name) {
    return hosts.named(name).isPresent();
  }

  @Override
  public SimulatedJvm jvm() {
    return jvm;
  }

  @Override
  public HttpLog log() {
    return log;
  }

  @Override
  public Warnings warnings() {
    return warnings;
  }

  @Override
  public void warnOfStaticFields(String node) {
    jvm.warnOfStaticFields(node);
  }

  @Override
  public void supervise(BiConsumer<String, String> onExit) {
    supervisor = onExit;
    earlyExits.forEach(onExit);
  }

  @Override
  public void afterTask(Runnable action) {
    processes.afterTask(action);
  }

  @Override
  public void later(long millis, Runnable action) {
    platform.later(millis * 1_000_000, () -> afterTask(action));
  }

  @Override
  public Channel newChannel() {
    return new StreamChannel(hosts);
  }

  @Override
  public ServerChannel newServerChannel() {
    return new ListeningChannel(hosts);
  }

  @Override
  public void onNewClient() {
    Ambient.expectClient();
  }

  @Override
  public List<InetAddress> resolve(EventLoop asker, String name) throws UnknownHostException {
    return names.resolve(hosts.of(asker), name);
  }

  @Override
  public void dns(String name, Duration timeToLive, List<String> nodes) {
    names.point(name, timeToLive, nodes);
  }

  @Override
  public File resolveFile(String name) {
    return SimulatedJvm.outsideTheWorld(() -> ReadOnlyFiles.resolve(name));
  }

  @Override
  public void execute(Runnable work, boolean isInternal) {
    jvm.execute(work, isInternal);
  }

  @Override
  public void warn(String warning) {
    warnings.warn(warning);
  }

  @Override
  public void onExit(String node, String how, boolean needsRestart) {
    log.onExit(node, how);
    if (needsRestart) {
      supervisor.accept(node, how);
    }
  }

  @Override
  public void onSend(String node, String address) {
    log.sentOnBus(node, address);
  }

  @Override
  public void onRemark(String node, String remark) {
    log.note(node, new Event.Remark(remark));
  }

  @Override
  public void on(SimulatedNode node, NodeEvent event) {
    TcpHost host = hosts.named(node.name()).orElseThrow();
    log.on(node.name(), event);
    switch (event) {
      case KILLED -> {
        warnOfStaticFields(node.name());
        host.closeAll();
      }
      case CRASHED -> {
        warnOfStaticFields(node.name());
        host.powerOff();
      }
      case RESTARTED -> {
        host.powerOn();
        names.forgetAnswers(host);
      }
      default -> {}
    }
  }

  @Override
  public void on(Disturbance disturbance, List<List<String>> groups, boolean isInForce) {
    log.on(disturbance, groups, isInForce);
  }

  @Override
  public long fingerprint() {
    return log.fingerprint();
  }

  @Override
  public HttpDiagram diagram() {
    return new Drawing(this, log);
  }
}
