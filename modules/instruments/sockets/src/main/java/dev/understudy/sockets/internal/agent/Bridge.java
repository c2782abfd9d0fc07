package dev.understudy.sockets.internal.agent;

import java.lang.invoke.MethodHandles;
import java.util.concurrent.atomic.AtomicLong;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A method reference such as {@code LocalDate::now} has no call that could be rewritten, and a loaded
 * class cannot get a new method. So the reference is pointed at a new class, which makes the call.
 */
final class Bridge {
  private static final AtomicLong COUNT = new AtomicLong(); // for unique names

  private Bridge() {}

  /** Defines a static method that calls the target as a rewritten method of the caller would. */
  static Handle to(Handle target, String caller) {
    String owner = target.getOwner();
    int code = switch (target.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
      default -> target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
    };
    String type = switch (code) {
      case Opcodes.INVOKESTATIC -> target.getDesc();
      case Opcodes.INVOKESPECIAL -> target.getDesc().replace(")V", ")L" + owner + ";");
      default -> Redirection.withReceiver(owner, target.getDesc());
    };
    String name = Type.getInternalName(Bridge.class) + "$" + COUNT.incrementAndGet();
    ClassWriter file = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    file.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
    MethodVisitor body = Redirection.of(
        file.visitMethod(Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "call", type, null, null),
        caller);
    if (code == Opcodes.INVOKESPECIAL) {
      body.visitTypeInsn(Opcodes.NEW, owner);
      body.visitInsn(Opcodes.DUP);
    }
    int slot = 0;
    for (Type argument : Type.getArgumentTypes(type)) {
      body.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
      slot += argument.getSize();
    }
    body.visitMethodInsn(code, owner, target.getName(), target.getDesc(), target.isInterface());
    body.visitInsn(Type.getReturnType(type).getOpcode(Opcodes.IRETURN));
    body.visitMaxs(0, 0);
    try {
      MethodHandles.lookup().defineClass(file.toByteArray());
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException("a class may define another in its package", impossible);
    }
    return new Handle(Opcodes.H_INVOKESTATIC, name, "call", type, false);
  }
}
