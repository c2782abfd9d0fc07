package dev.understudy.sim;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.InternetProtocolFamily;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.eventbus.impl.HandlerHolder;
import io.vertx.core.eventbus.impl.MessageConsumerImpl;
import io.vertx.core.eventbus.impl.MessageImpl;
import io.vertx.core.impl.VertxImpl;
import io.vertx.core.impl.VertxThread;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.resolver.NameResolver;
import io.vertx.core.metrics.MetricsOptions;
import io.vertx.core.net.TcpClientConfig;
import io.vertx.core.spi.VertxMetricsFactory;
import io.vertx.core.spi.VertxServiceProvider;
import io.vertx.core.spi.VertxThreadFactory;
import io.vertx.core.spi.VertxTracerFactory;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.file.FileResolver;
import io.vertx.core.spi.metrics.EventBusMetrics;
import io.vertx.core.spi.metrics.TransportMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;
import io.vertx.core.transport.Transport;
import java.io.File;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.ServiceLoader;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The only class that uses internals of Vert.x. {@code VertxInternalsTest} fails when a new version
 * of Vert.x changes any of them.
 */
final class VertxInternals {
  private static final VarHandle SENT_BODY = of(MessageImpl.class, "sentBody", Object.class);
  private static final VarHandle HEADERS = of(MessageImpl.class, "headers", MultiMap.class);

  private static final Class<?> TIMER =
      classOf("io.vertx.core.impl.VertxImpl$InternalTimerHandler");
  private static final VarHandle TIMER_HANDLER = of(TIMER, "handler", Handler.class);

  private static final List<ServiceLoader.Provider<VertxServiceProvider>> EXTENSIONS =
      loadExtensions();

  private VertxInternals() {}

  private static Class<?> classOf(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException changed) {
      throw Refusal.unfitVertx(changed);
    }
  }

  private static VarHandle of(Class<?> owner, String field, Class<?> type) {
    try {
      return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
          .findVarHandle(owner, field, type);
    } catch (ReflectiveOperationException changed) {
      throw Refusal.unfitVertx(changed);
    }
  }

  /**
   * Copies body and headers as Vert.x does on delivery. In virtual time the delivery is later, and
   * the sender may have changed both by then.
   */
  @SuppressWarnings("unchecked")
  static void keepAsSent(Message<?> message) {
    MessageImpl<Object, Object> sent = (MessageImpl<Object, Object>) message;
    Object body = SENT_BODY.get(sent);
    if (body != null) {
      SENT_BODY.set(sent, sent.codec().transform(body));
    }
    MultiMap headers = (MultiMap) HEADERS.get(sent);
    if (headers != null && !headers.isEmpty()) {
      HEADERS.set(sent, MultiMap.caseInsensitiveMultiMap().addAll(headers));
    }
  }

  /**
   * Moves the running interceptor to the end of the chain, and runs the one that takes its place.
   * Returns false if it is the last already. The bus has the same array, so the new order stays.
   */
  @SuppressWarnings("unchecked")
  static boolean yieldsToLater(Handler<?> running, DeliveryContext<Object> delivery) {
    Handler<?>[] chain = (Handler<?>[]) Interceptors.CHAIN.get(delivery);
    if (chain[chain.length - 1] == running) {
      return false;
    }
    List<Handler<?>> all = Arrays.asList(chain);
    int place = all.indexOf(running);
    Collections.rotate(all.subList(place, chain.length), -1);
    ((Handler<DeliveryContext<Object>>) chain[place]).handle(delivery);
    return true;
  }

  /** The loop that sent a message which other interceptors have had first; otherwise null. */
  static TurnedLoop interceptedSender(DeliveryContext<?> delivery) {
    return ((Handler<?>[]) Interceptors.CHAIN.get(delivery)).length > 1
            && ((ContextInternal) Interceptors.SENDER.get(delivery)).nettyEventLoop()
                instanceof TurnedLoop loop
        ? loop
        : null;
  }

  /** Runs an action whose messages pass no outbound interceptor but this one. */
  static void sendOnlyThrough(Handler<?> interceptor, EventBus bus, Runnable sending) {
    Handler<?>[] all =
        (Handler<?>[]) Interceptors.OUTBOUND.getAndSet(bus, new Handler<?>[] {interceptor});
    try {
      sending.run();
    } finally {
      Interceptors.OUTBOUND.setVolatile(bus, all);
    }
  }

  /**
   * Creates a Vertx that runs in this world, and reports who listens where and who gets a message.
   */
  static Vertx vertxOn(World world, AddressBook addresses) {
    Sockets sockets = world.sockets;
    VertxOptions options = new VertxOptions()
        .setEventLoopPoolSize(1)
        .setWorkerPoolSize(1)
        .setInternalBlockingPoolSize(1)
        .setMetricsOptions(new MetricsOptions().setEnabled(true));
    options.getFileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);
    Consumers consumers = new Consumers();
    Vertx vertx = Vertx.builder()
        .with(withoutDns(options))
        .withTransport(new VirtualTransport(world.loops(), sockets))
        .withMetrics(new Hooks(addresses, consumers, world.gate, sockets))
        .build();
    consumers.bus = vertx.eventBus();
    replace(VertxImpl.class, "sharedData", vertx, new SharedMaps(world).guard(vertx.sharedData()));
    return confine(vertx, world);
  }

  /**
   * Creates the Vertx of one process.
   *
   * @param threads takes the work for which that Vertx would start a thread
   */
  static Vertx vertxOn(
      TurnedLoop loop,
      VertxOptions given,
      VertxMetricsFactory metrics,
      VertxTracerFactory tracer,
      Executor threads) {
    Sockets sockets = loop.world.sockets;
    // A copy would lose the subclass of the metrics options.
    VertxOptions options = new VertxOptions(given).setMetricsOptions(given.getMetricsOptions());
    TurnedLoops loops = new TurnedLoops(List.of(loop), () -> {
      sockets.onNewClient(); // each client asks for a loop, and the metrics are not ours here
      return loop;
    });
    Vertx vertx = VertxBootstrap.create()
        .options(withoutDns(options))
        .metricsFactory(metrics)
        .tracerFactory(tracer)
        .serviceProviders(EXTENSIONS.stream().map(ServiceLoader.Provider::get).toList())
        .transport(new VirtualTransport(loops, sockets))
        .executorServiceFactory((factory, size, most) -> new Pool(sockets, size == 1))
        .fileResolver(new Files(sockets))
        .threadFactory(new Threads(threads))
        .init()
        .vertx();
    Consumers consumers = new Consumers();
    consumers.bus = vertx.eventBus().addInboundInterceptor(delivery -> {
      consumers.watch(delivery.message().address());
      delivery.next();
    });
    return confine(vertx, loop.world);
  }

  /** A library may need its extension loaded before the first Vertx, as gRPC's context locals do. */
  private static List<ServiceLoader.Provider<VertxServiceProvider>> loadExtensions() {
    var all = ServiceLoader.load(VertxServiceProvider.class).stream()
        .filter(found -> !ClusterManager.class.isAssignableFrom(found.type()))
        .toList();
    all.forEach(ServiceLoader.Provider::get); // initializes its class
    return all;
  }

  /** Metrics may have static state, which a real kill would end. */
  static void closeMetrics(Vertx vertx) {
    VertxInternal internal = (VertxInternal) vertx;
    if (internal.metrics() != null && !internal.closeFuture().isClosed()) {
      internal.metrics().close();
    }
  }

  /** Keeps a new Vertx from the machine's threads, files and names. Its exceptions fail the run. */
  private static Vertx confine(Vertx vertx, World world) {
    VertxInternal internal = (VertxInternal) vertx;
    // It would keep a real timer thread for each Vertx, and watch loops that only run when the
    // world runs them.
    internal.blockedThreadChecker().close();
    ((Pool) internal.internalWorkerPool().executor()).isInternal = true;
    replace(VertxImpl.class, "fileSystem", vertx, world.sockets.guard(vertx.fileSystem()));
    replace(
        NameResolver.class, "resolverGroup", internal.nameResolver(), new NodeNames(world.sockets));
    return vertx.exceptionHandler(world::fail);
  }

  /** True for the Vertx of a world or of one of its processes. */
  static boolean isSimulated(Vertx vertx) {
    return vertx instanceof VertxInternal internal
        && internal.transport() instanceof VirtualTransport;
  }

  private static void replace(Class<?> type, String name, Object owner, Object value) {
    try {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      field.set(owner, value);
    } catch (ReflectiveOperationException changed) {
      throw Refusal.unfitVertx(changed);
    }
  }

  /** Vert.x creates a resolver, which a world replaces. With these options it reads no files. */
  private static VertxOptions withoutDns(VertxOptions options) {
    return options.setAddressResolverOptions(
        new AddressResolverOptions().addServer("127.0.0.1").setHostsValue(Buffer.buffer()));
  }

  /**
   * Removes every address and timer of a crashed loop from Vert.x. None of its code runs, not even
   * {@code stop()}. Vert.x itself lists a verticle only when it has started, which a crash cannot
   * wait for.
   */
  static void silence(TurnedLoop dead) {
    dead.contexts.forEach(context -> ((ContextInternal) context).closeFuture().close());
    dead.contexts.clear();
  }

  /** What a timer calls; null if it is not one of Vert.x's own. */
  static Object handlerOf(Runnable timer) {
    return TIMER.isInstance(timer) ? TIMER_HANDLER.get(timer) : null;
  }

  /** Options with which a message's body is sent again exactly as it was. */
  static DeliveryOptions optionsOf(Message<?> message) {
    DeliveryOptions options = new DeliveryOptions().setHeaders(message.headers());
    MessageCodec<?, ?> codec = ((MessageImpl<?, ?>) message).codec();
    return codec.systemCodecID() == -1 ? options.setCodecName(codec.name()) : options;
  }

  /**
   * The public builder reaches the bootstrap through its metrics factory, and metrics are told of
   * every registered address, of every handler that is about to get a message, and of new clients.
   */
  private record Hooks(AddressBook addresses, Consumers consumers, Gate gate, Sockets sockets)
      implements VertxMetricsFactory {
    @Override
    public void init(VertxBootstrap bootstrap) {
      bootstrap.executorServiceFactory((threads, size, most) -> new Pool(sockets, false));
      bootstrap.fileResolver(new Files(sockets));
      // Otherwise every world would create the cluster managers on the class path.
      bootstrap.serviceProviders(List.of());
      VertxMetricsFactory.super.init(bootstrap);
    }

    @Override
    public VertxMetrics metrics(VertxOptions options) {
      return new VertxMetrics() {
        @Override
        public TransportMetrics<?> createTcpClientMetrics(TcpClientConfig config, String protocol) {
          sockets.onNewClient();
          return null;
        }

        @Override
        public EventBusMetrics<?> createEventBusMetrics() {
          return new EventBusMetrics<AddressBook.Listener>() {
            @Override
            public AddressBook.Listener handlerRegistered(String address) {
              consumers.watch(address);
              AddressBook.Listener listener = addresses.registered(address);
              ContextInternal context = ContextInternal.current();
              TurnedLoop loop = listener.loop();
              if (context != null && context.isDeployment() && context.nettyEventLoop() == loop) {
                loop.contexts.add(context.unwrap());
              }
              return listener;
            }

            @Override
            public void scheduleMessage(AddressBook.Listener listener, boolean local) {
              gate.announce(listener);
            }

            @Override
            public void handlerUnregistered(AddressBook.Listener listener) {
              addresses.unregistered(listener);
            }
          };
        }
      };
    }
  }

  /** Loaded only by a world: real members just ask {@link #isSimulated}. */
  private static final class Interceptors {
    static final VarHandle OUTBOUND =
        of(EventBusImpl.class, "outboundInterceptors", Handler[].class);
    static final Class<?> DELIVERY = classOf("io.vertx.core.eventbus.impl.DeliveryContextImpl");
    static final VarHandle CHAIN = of(DELIVERY, "interceptors", Handler[].class);
    static final VarHandle SENDER = of(DELIVERY, "context", ContextInternal.class);
  }

  /** Vert.x 5.2 discards what the handler of a consumer throws. This reports it, as 5.1 does. */
  private static final class Consumers {
    private static final VarHandle BY_ADDRESS =
        of(EventBusImpl.class, "handlerMap", ConcurrentMap.class);
    private static final Optional<Field> PROCESSOR =
        fieldOf(MessageConsumerImpl.class, "processor");

    EventBus bus;

    void watch(String address) {
      if (PROCESSOR.isPresent()
          && ((Map<?, ?>) BY_ADDRESS.get(bus)).get(address) instanceof Iterable<?> holders) {
        for (Object holder : holders) {
          if (((HandlerHolder<?>) holder).getHandler() instanceof MessageConsumerImpl<?> consumer) {
            watch(consumer);
          }
        }
      }
    }

    /** A processor of the user's own may fail its message by throwing, so it has no adapter. */
    @SuppressWarnings("unchecked")
    private static void watch(MessageConsumerImpl<?> consumer) {
      try {
        Object adapter = PROCESSOR.get().get(consumer);
        if (adapter != null && adapter.getClass().getNestHost() == MessageConsumerImpl.class) {
          Field handler = fieldOf(adapter.getClass(), "h").orElseThrow(NoSuchFieldException::new);
          if (!(handler.get(adapter) instanceof Reporting)) {
            handler.set(adapter, new Reporting((Handler<Object>) handler.get(adapter)));
          }
        }
      } catch (ReflectiveOperationException changed) {
        throw Refusal.unfitVertx(changed);
      }
    }

    private static Optional<Field> fieldOf(Class<?> type, String name) {
      return Arrays.stream(type.getDeclaredFields())
          .filter(field -> field.getName().equals(name) && field.trySetAccessible())
          .findFirst();
    }

    private record Reporting(Handler<Object> handler) implements Handler<Object> {
      @Override
      public void handle(Object message) {
        ContextInternal.current().dispatch(message, handler);
      }
    }
  }

  private record Files(Sockets sockets) implements FileResolver {
    @Override
    public File resolve(String fileName) {
      return sockets.layer(() -> Refusal.files(fileName)).resolveFile(fileName);
    }

    @Override
    public void close() {}
  }

  private record Threads(Executor inPlaceOfAThread) implements VertxThreadFactory {
    @Override
    public VertxThread newVertxThread(
        Runnable work, String name, boolean isWorker, long most, TimeUnit unit) {
      return new VertxThread(work, name, isWorker, most, unit) {
        @Override
        public synchronized void start() {
          inPlaceOfAThread.execute(work);
        }
      };
    }
  }

  /** A worker pool without threads. */
  private static final class Pool extends AbstractExecutorService {
    private final Sockets sockets;
    private final boolean keepsOrder;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean isInternal;

    Pool(Sockets sockets, boolean keepsOrder) {
      this.sockets = sockets;
      this.keepsOrder = keepsOrder;
    }

    @Override
    public void execute(Runnable work) {
      boolean isQueued = keepsOrder && sockets.allowsBlockingCode() && waiting.add(work);
      sockets
          .layer(Refusal::blocking)
          .execute(isQueued ? () -> waiting.remove().run() : work, isInternal);
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public boolean isTerminated() {
      return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return true;
    }
  }

  /** A transport that hands out our loops, and the channels of the socket layer. */
  private record VirtualTransport(EventLoopGroup loops, Sockets sockets)
      implements Transport, io.vertx.core.spi.transport.Transport {
    @Override
    public String name() {
      return "virtual-time";
    }

    @Override
    public boolean available() {
      return true;
    }

    @Override
    public boolean isAvailable() {
      return true;
    }

    @Override
    public Throwable unavailabilityCause() {
      return null;
    }

    @Override
    public io.vertx.core.spi.transport.Transport implementation() {
      return this;
    }

    @Override
    public EventLoopGroup eventLoopGroup(
        int type, int threads, ThreadFactory threadFactory, int ioRatio) {
      return loops;
    }

    @Override
    public IoHandlerFactory ioHandlerFactory() {
      throw Refusal.channel("real sockets");
    }

    @Deprecated
    @Override
    public DatagramChannel datagramChannel(InternetProtocolFamily family) {
      throw Refusal.channel("UDP sockets");
    }

    @Override
    public ChannelFactory<? extends DatagramChannel> datagramChannelFactory() {
      return () -> { // Vert.x asks for the factory at its start
        throw Refusal.channel("UDP sockets");
      };
    }

    @Override
    public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
      return tcp(domainSocket)::newChannel;
    }

    @Override
    public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
      return tcp(domainSocket)::newServerChannel;
    }

    @Override
    public boolean supportFileRegion() {
      return false;
    }

    private SocketLayer tcp(boolean domainSocket) {
      if (domainSocket) {
        throw Refusal.channel("domain sockets");
      }
      return sockets.enabled();
    }
  }
}
