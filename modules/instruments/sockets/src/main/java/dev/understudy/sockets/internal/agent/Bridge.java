package dev.understudy.sockets.internal.agent;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A method reference such as {@code LocalDate::now} has no call that could be rewritten, and a loaded
 * class cannot get a new method. So the reference is pointed at a new class, which makes the call.
 */
final class Bridge {
  private static final AtomicLong COUNT = new AtomicLong(); // for unique names

  private Bridge() {}

  /** Defines a static method that calls the target as a rewritten method of the caller would. */
  static DirectMethodHandleDesc to(DirectMethodHandleDesc target, String caller) {
    ClassDesc name = ClassDesc.of(Bridge.class.getName() + "$Call" + COUNT.incrementAndGet());
    MethodTypeDesc type = target.invocationType();
    byte[] file = ClassFile.of()
        .build(
            name,
            bridge -> bridge.withMethodBody(
                "call",
                type,
                ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                code -> code.transforming(Redirection.of(caller), body -> call(body, target))));
    try {
      MethodHandles.lookup().defineClass(file);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException("a class may define another in its package", impossible);
    }
    return MethodHandleDesc.ofMethod(Kind.STATIC, name, "call", type);
  }

  private static void call(CodeBuilder code, DirectMethodHandleDesc target) {
    Opcode opcode = switch (target.kind()) {
      case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
      case CONSTRUCTOR -> Opcode.INVOKESPECIAL;
      default -> target.isOwnerInterface() ? Opcode.INVOKEINTERFACE : Opcode.INVOKEVIRTUAL;
    };
    if (target.kind() == Kind.CONSTRUCTOR) {
      code.new_(target.owner()).dup();
    }
    MethodTypeDesc type = target.invocationType();
    for (int index = 0; index < type.parameterCount(); index++) {
      code.loadLocal(TypeKind.from(type.parameterType(index)), code.parameterSlot(index));
    }
    MethodTypeDesc declared = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
    code.invoke(opcode, target.owner(), target.methodName(), declared, target.isOwnerInterface());
    code.return_(TypeKind.from(type.returnType()));
  }
}
