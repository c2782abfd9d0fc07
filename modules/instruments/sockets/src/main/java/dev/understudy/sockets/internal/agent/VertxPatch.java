package dev.understudy.sockets.internal.agent;

import java.util.List;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Rewrites a method of one of the few internal classes of Vert.x that the agent knows by name. */
final class VertxPatch extends MethodVisitor {
  private static final String INSTANCES = "io/vertx/core/impl/deployment/DefaultDeployment";

  /** They start instances, and close servers, clients and verticles, in the order of identity hashes. */
  private static final List<String> HASH_ORDERED = List.of(
      INSTANCES,
      "io/vertx/core/internal/CloseFuture",
      "io/vertx/core/impl/deployment/DefaultDeploymentManager$DeploymentContextImpl");

  /** It reseeds itself in blocking code every five minutes, which no test should have to allow. */
  private static final String SESSION_IDS = "io/vertx/ext/auth/prng/PRNG";

  /** It turns an exception into a status. */
  private static final String ROUTER = "io/vertx/ext/web/impl/RoutingContextImpl";

  private final String caller;
  private final String method;

  /** {@code method} is its name, followed by its descriptor. */
  VertxPatch(MethodVisitor next, String caller, String method) {
    super(Opcodes.ASM9, next);
    this.caller = caller;
    this.method = method;
  }

  static boolean appliesTo(String type) {
    return HASH_ORDERED.contains(type) || type.equals(SESSION_IDS) || type.equals(ROUTER);
  }

  @Override
  public void visitCode() {
    super.visitCode();
    if (caller.equals(ROUTER) && method.equals("fail(ILjava/lang/Throwable;)V")) {
      super.visitVarInsn(Opcodes.ILOAD, 1);
      super.visitVarInsn(Opcodes.ALOAD, 2);
      ambient("onRouteFailure", "(ILjava/lang/Throwable;)V");
    }
  }

  @Override
  public void visitMethodInsn(
      int code, String owner, String name, String type, boolean onInterface) {
    if (name.equals("isVirtualThreadAvailable") && caller.equals(INSTANCES)) {
      super.visitInsn(Opcodes.DUP);
      ambient("refuseVirtualThreads", "(Lio/vertx/core/Vertx;)V");
    }
    if (name.equals("newKeySet") && HASH_ORDERED.contains(caller)) {
      ambient("newOrderedSet", "()Ljava/util/Set;");
    } else if (name.equals("newSetFromMap") && caller.equals(INSTANCES)) {
      ambient(name, type);
    } else if (name.equals("executeBlocking") && caller.equals(SESSION_IDS)) {
      ambient("reseed", Redirection.withReceiver(owner, type));
    } else {
      super.visitMethodInsn(code, ordered(owner), name, type, onInterface);
    }
  }

  @Override
  public void visitTypeInsn(int code, String type) {
    super.visitTypeInsn(code, code == Opcodes.NEW ? ordered(type) : type);
  }

  private String ordered(String type) {
    return HASH_ORDERED.contains(caller)
        ? type.replace("java/util/Hash", "java/util/LinkedHash")
        : type;
  }

  private void ambient(String name, String type) {
    super.visitMethodInsn(Opcodes.INVOKESTATIC, Redirection.AMBIENT, name, type, false);
  }
}
