package dev.understudy.sockets;

import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites the calls of a method that no seed decides, so that they ask {@link Ambient}. */
final class Redirection extends MethodVisitor {
  private static final String AMBIENT = Type.getInternalName(Ambient.class);
  private static final int METHOD_REFERENCE = 10; // the tag in a constant pool (JVMS §4.4)

  /** They close servers, clients and child verticles in the order of identity hashes. */
  private static final List<String> HASH_ORDERED = List.of(
      "io/vertx/core/internal/CloseFuture",
      "io/vertx/core/impl/deployment/DefaultDeploymentManager$DeploymentContextImpl");

  /** It reseeds itself in blocking code every five minutes, which no test should have to allow. */
  private static final String SESSION_IDS = "io/vertx/ext/auth/prng/PRNG";

  private static final Handle DRAW = new Handle(
      Opcodes.H_INVOKESTATIC,
      AMBIENT,
      "draw",
      "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;)"
          + "Ljava/lang/invoke/CallSite;",
      false);

  /** The ways to rewrite a call, each with the calls that it applies to. */
  private enum Rule {
    /** {@link Ambient} has a method of this name, which takes the receiver first. */
    REPLACE(
        "java/lang/System.(nanoTime|currentTimeMillis)\\(.*",
        "java/time/Instant.now\\(\\).*",
        "java/time/Clock.system(UTC|DefaultZone)?\\(.*",
        "java/lang/Math.random\\(.*",
        "java/util/UUID.randomUUID\\(.*",
        "java/lang/ref/Cleaner.register\\(.*",
        "io/netty/util/concurrent/Ticker.systemTicker\\(.*",
        "io/vertx/core/DeploymentOptions.getThreadingModel\\(.*"),
    DRAW("java/(util/Random|util/concurrent/ThreadLocalRandom|security/SecureRandom)"
        + ".(next[A-Z]\\w+|ints|longs|doubles)\\([^L)]*\\).*"),
    ADD_CLOCK("java/time/(Local|Zoned|Offset)\\w+.now\\(\\).*"),
    ZONE_TO_CLOCK("java/time/(Local|Zoned|Offset)\\w+.now\\(Ljava/time/ZoneId;\\).*"),
    ADD_SEED("java/util/(Random|SplittableRandom).<init>\\(\\)V"),
    ADD_TIME("java/util/Date.<init>\\(\\)V"),
    /** Like {@link #REPLACE}, for calls that would ask the machine's resolver. */
    RESOLVE(
        "java/net/InetAddress.get(ByName|AllByName|LocalHost|HostName|CanonicalHostName)\\(.*",
        "java/net/InetSocketAddress.getHostName\\(.*"),
    RESOLVE_ARGUMENT("java/net/InetSocketAddress.<init>\\(Ljava/lang/String;I\\)V"),
    CHECK_URL("java/net/URL.open(Connection|Stream)\\(\\).*"),
    REFUSE(
        "java/net/(Server|Datagram|Multicast)?Socket.<init>.*",
        "java/nio/channels/\\w*(Socket|Datagram)Channel.open\\(.*",
        "java/nio/channels/spi/SelectorProvider.open\\w+Channel\\(.*",
        "javax/net/(ssl/)?\\w*SocketFactory.create\\w*Socket\\(.*",
        "java/net/http/HttpClient.send.*"),
    /** A hand-off to a thread, or a change of a file. Vert.x's own are confined in other ways. */
    PERMIT(
        "java/lang/Thread.start\\(.*",
        "java/util/concurrent/CompletableFuture.(run|supply)Async\\([^;]*;\\).*",
        "java/util/concurrent/\\w*(ExecutorService|Pool\\w*).(execute|submit|invoke|schedule).*",
        "java/util/Timer.schedule.*",
        "java/nio/file/Files.(write|create|delete|move|newOutputStream|newBufferedWriter).*",
        "java/io/File(OutputStream|Writer).<init>\\(Ljava/(lang/String|io/File);.*");

    private final Pattern calls;

    Rule(String... calls) {
      this.calls = Pattern.compile(String.join("|", calls));
    }

    /** The rule for a call from a class, or null. */
    static Rule of(String caller, String owner, String name, String type) {
      if (!owner.startsWith("java") && !owner.endsWith("Ticker") && !owner.endsWith("Options")) {
        return null;
      }
      // Netty's pools and leak detector draw by the state of the whole JVM, and not of one world.
      boolean keepsChance =
          caller.startsWith("io/netty/") && !caller.startsWith("io/netty/handler/");
      String call = owner + "." + name + type;
      for (Rule rule : keepsChance ? EnumSet.range(RESOLVE, REFUSE) : EnumSet.allOf(Rule.class)) {
        if (rule.calls.matcher(call).matches()) {
          return rule == PERMIT && caller.matches("io/(vertx|netty)/.*") ? null : rule;
        }
      }
      return null;
    }
  }

  private final String caller;
  private final boolean allowsDynamicCalls;

  private Redirection(MethodVisitor next, String caller, boolean allowsDynamicCalls) {
    super(Opcodes.ASM9, next);
    this.caller = caller;
    this.allowsDynamicCalls = allowsDynamicCalls;
  }

  /** True if the class refers to a method that has a rule. */
  static boolean appliesTo(ClassReader file) {
    String caller = file.getClassName();
    char[] buffer = new char[file.getMaxStringLength()];
    for (int i = 1; i < file.getItemCount(); i++) {
      int item = file.getItem(i);
      if (item > 0
          && (file.readByte(item - 1) & ~1) == METHOD_REFERENCE) { // or 11, of an interface
        int signature = file.getItem(file.readUnsignedShort(item + 2));
        String name = file.readUTF8(signature, buffer);
        String type = file.readUTF8(signature + 2, buffer);
        if (Rule.of(caller, file.readClass(item, buffer), name, type) != null) {
          return true;
        }
      }
    }
    return HASH_ORDERED.contains(caller);
  }

  /** The rewritten class file. */
  static byte[] apply(ClassReader file) {
    ClassWriter writer = new ClassWriter(file, 0);
    boolean allowsDynamicCalls = file.readUnsignedShort(6) >= Opcodes.V1_7;
    file.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, name, type, signature, thrown);
            // A static initializer runs in the first world only, so it must not draw from its seed.
            return name.equals("<clinit>")
                ? next
                : new Redirection(next, file.getClassName(), allowsDynamicCalls);
          }
        },
        0);
    return writer.toByteArray();
  }

  @Override
  public void visitMethodInsn(
      int code, String owner, String name, String type, boolean onInterface) {
    Rule rule = Rule.of(caller, owner, name, type);
    boolean isSuperCall = code == Opcodes.INVOKESPECIAL && !name.equals("<init>");
    if (name.equals("newKeySet") && HASH_ORDERED.contains(caller)) {
      ambient("newOrderedSet", "()Ljava/util/Set;");
    } else if (name.equals("executeBlocking") && caller.equals(SESSION_IDS)) {
      ambient("reseed", withReceiver(owner, type));
    } else if (rule == null || isSuperCall || (rule == Rule.DRAW && !allowsDynamicCalls)) {
      super.visitMethodInsn(code, ordered(owner), name, type, onInterface);
    } else if (rule == Rule.REPLACE || rule == Rule.RESOLVE) {
      ambient(name, code == Opcodes.INVOKESTATIC ? type : withReceiver(owner, type));
    } else if (rule == Rule.DRAW) {
      super.visitInvokeDynamicInsn(name, withReceiver(owner, type), DRAW);
    } else {
      super.visitMethodInsn(code, owner, name, prepare(rule, owner, name, type), onInterface);
    }
  }

  /** Adds what precedes the call, and returns the type of the method to call then. */
  private String prepare(Rule rule, String owner, String name, String type) {
    switch (rule) {
      case ADD_CLOCK -> {
        ambient("systemDefaultZone", "()Ljava/time/Clock;");
        return withReceiver("java/time/Clock", type);
      }
      case ZONE_TO_CLOCK -> {
        ambient("system", "(Ljava/time/ZoneId;)Ljava/time/Clock;");
        return type.replace("ZoneId;)", "Clock;)");
      }
      case ADD_SEED, ADD_TIME -> {
        ambient(rule == Rule.ADD_SEED ? "seed" : "currentTimeMillis", "()J");
        return "(J)V";
      }
      case RESOLVE_ARGUMENT -> {
        super.visitInsn(Opcodes.SWAP);
        ambient("literal", "(Ljava/lang/String;)Ljava/lang/String;");
        super.visitInsn(Opcodes.SWAP);
      }
      case CHECK_URL -> ambient("check", "(Ljava/net/URL;)Ljava/net/URL;");
      case PERMIT -> {
        super.visitLdcInsn(owner.replace('/', '.') + (name.equals("<init>") ? "" : "." + name));
        ambient("permit", "(Ljava/lang/String;)V");
      }
      default -> {
        super.visitLdcInsn(owner.replace('/', '.'));
        ambient("refuse", "(Ljava/lang/String;)V");
      }
    }
    return type;
  }

  /** Covers method references such as {@code Instant::now}. */
  @Override
  public void visitInvokeDynamicInsn(String name, String type, Handle linker, Object... arguments) {
    Object[] changed = arguments.clone();
    if (linker.getName().equals("metafactory")
        && arguments[1] instanceof Handle target
        && target.getTag() == Opcodes.H_INVOKESTATIC
        && Rule.of(caller, target.getOwner(), target.getName(), target.getDesc()) == Rule.REPLACE) {
      changed[1] = new Handle(target.getTag(), AMBIENT, target.getName(), target.getDesc(), false);
    }
    super.visitInvokeDynamicInsn(name, type, linker, changed);
  }

  @Override
  public void visitTypeInsn(int code, String type) {
    super.visitTypeInsn(code, code == Opcodes.NEW ? ordered(type) : type);
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    super.visitMaxs(stack + 2, locals); // room for the long that a rule may push
  }

  private String ordered(String type) {
    return HASH_ORDERED.contains(caller)
        ? type.replace("java/util/Hash", "java/util/LinkedHash")
        : type;
  }

  private void ambient(String name, String type) {
    super.visitMethodInsn(Opcodes.INVOKESTATIC, AMBIENT, name, type, false);
  }

  private static String withReceiver(String owner, String type) {
    return "(L" + owner + ";" + type.substring(1);
  }
}
