package dev.understudy.testkit;

import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ILOAD;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * A place where a class makes a lambda or a method reference. A lambda has no class file, so its copy
 * comes from a factory method that repeats this instruction.
 *
 * @param factory the name of that method in the rewritten class
 * @param types the values that the lambda captures, and its interface
 */
record LambdaSite(
    String factory,
    String method,
    int line,
    String name,
    String types,
    Handle maker,
    List<Object> constants) {

  static List<LambdaSite> in(byte[] classFile) {
    List<LambdaSite> sites = new ArrayList<>();
    ClassVisitor methods = new ClassVisitor(ASM9) {
      @Override
      public MethodVisitor visitMethod(
          int access, String method, String signature, String generic, String[] thrown) {
        return new MethodVisitor(ASM9) {
          private int line;

          @Override
          public void visitLineNumber(int number, Label start) {
            line = number;
          }

          @Override
          public void visitInvokeDynamicInsn(
              String name, String types, Handle maker, Object... constants) {
            if (maker.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
              String factory = "factory$" + sites.size();
              sites.add(
                  new LambdaSite(factory, method, line, name, types, maker, List.of(constants)));
            }
          }
        };
      }
    };
    new ClassReader(classFile).accept(methods, 0);
    return sites;
  }

  /** The method that the lambda calls. */
  Handle body() {
    return (Handle) constants.get(1);
  }

  /** What the lambda takes and returns, with the type arguments that this place gives it. */
  Type signature() {
    return (Type) constants.get(2);
  }

  void writeFactory(MethodVisitor code) {
    code.visitCode();
    Label start = new Label();
    code.visitLabel(start);
    code.visitLineNumber(line, start);
    int slot = 0;
    for (Type captured : Type.getArgumentTypes(types)) {
      code.visitVarInsn(captured.getOpcode(ILOAD), slot);
      slot += captured.getSize();
    }
    code.visitInvokeDynamicInsn(name, types, maker, constants.toArray());
    code.visitInsn(ARETURN);
    code.visitMaxs(0, 0);
    code.visitEnd();
  }
}
