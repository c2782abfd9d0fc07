package dev.understudy.sockets.internal.agent;

import static dev.understudy.sockets.internal.agent.Redirection.AMBIENT;
import static dev.understudy.sockets.internal.agent.Redirection.ambient;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.util.List;

/** Rewrites a method of one of the few internal classes of Vert.x that the agent knows by name. */
final class VertxPatch implements CodeTransform {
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
  VertxPatch(String caller, String method) {
    this.caller = caller;
    this.method = method;
  }

  static boolean appliesTo(String type) {
    return HASH_ORDERED.contains(type) || type.equals(SESSION_IDS) || type.equals(ROUTER);
  }

  @Override
  public void atStart(CodeBuilder code) {
    if (caller.equals(ROUTER) && method.equals("fail(ILjava/lang/Throwable;)V")) {
      ambient(code.iload(1).aload(2), "onRouteFailure", "(ILjava/lang/Throwable;)V");
    }
  }

  @Override
  public void accept(CodeBuilder code, CodeElement next) {
    switch (next) {
      case InvokeInstruction call -> onCall(code, call);
      case NewObjectInstruction creation -> code.new_(ordered(creation.className()));
      default -> code.with(next);
    }
  }

  private void onCall(CodeBuilder code, InvokeInstruction call) {
    String name = call.name().stringValue();
    if (name.equals("isVirtualThreadAvailable") && caller.equals(INSTANCES)) {
      ambient(code.dup(), "refuseVirtualThreads", "(Lio/vertx/core/Vertx;)V");
    }
    if (name.equals("newKeySet") && HASH_ORDERED.contains(caller)) {
      ambient(code, "newOrderedSet", "()Ljava/util/Set;");
    } else if (name.equals("newSetFromMap") && caller.equals(INSTANCES)) {
      code.invokestatic(AMBIENT, name, call.typeSymbol());
    } else if (name.equals("executeBlocking") && caller.equals(SESSION_IDS)) {
      code.invokestatic(AMBIENT, "reseed", Redirection.withReceiver(call));
    } else {
      code.invoke(
          call.opcode(), ordered(call.owner()), name, call.typeSymbol(), call.isInterface());
    }
  }

  private ClassDesc ordered(ClassEntry type) {
    return HASH_ORDERED.contains(caller)
        ? ClassDesc.ofDescriptor(
            type.asSymbol().descriptorString().replace("java/util/Hash", "java/util/LinkedHash"))
        : type.asSymbol();
  }
}
