package dev.understudy.testkit;

import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.SWAP;

import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Rewrites a method of the application. It calls {@link ProbedClasses.Hooks} where it reads something
 * that differs between members, and where it walks a collection or hands one to the JDK.
 */
final class Probes extends MethodVisitor {
  /** A call is looked at as {@code owner.name(types)}. */
  private static final Pattern OUTSIDE = Pattern.compile("java/(time/[\\w/]+\\.(now|dateNow)"
      + "|time/(Clock|InstantSource)\\.(instant|millis)|time/ZoneId\\.systemDefault"
      + "|lang/System\\.(currentTimeMillis|nanoTime|getenv|getPropert\\w+|identityHashCode)"
      + "|lang/(Integer\\.getInteger|Long\\.getLong|Boolean\\.getBoolean|(Strict)?Math\\.random)"
      + "|util/(Calendar\\.getInstance|(Locale|TimeZone)\\.getDefault|UUID\\.randomUUID)"
      + "|util/(concurrent/ThreadLocalRandom|random/RandomGenerator)\\.(current|getDefault|of)"
      + "|security/SecureRandom\\.[\\w<>]+|net/InetAddress\\.getLocalHost)\\(.*"
      + "|java/util/(Date|GregorianCalendar|Random|SplittableRandom)\\.<init>\\(\\)V"
      + "|java/util/Collections\\.shuffle\\(Ljava/util/List;\\)V");

  private static final Pattern WALK = Pattern.compile("java/(lang/Iterable|util/[\\w/$]*"
      + "(Collection|Set|SetView|Map|table))\\.((iterator|stream|parallelStream|spliterator|toArray"
      + "|forEach|removeIf|values|entrySet)\\(.*|keySet\\(\\)Ljava/util/Set;)");
  private static final Pattern COLLECTION =
      Pattern.compile("Ljava/(lang/Iterable|util/(Collection|Set|Map));");

  /**
   * An inner class begins with this check of its enclosing instance, even if it does not keep that
   * instance. A copy may then get none, so the check is left out.
   */
  private static final String NULL_CHECK =
      "java/util/Objects.requireNonNull(Ljava/lang/Object;)Ljava/lang/Object;";

  private final Type type;
  private final String method;
  private int line;
  private boolean isStartOfConstructor; // until its first call

  private Probes(MethodVisitor next, Type type, String method) {
    super(ASM9, next);
    this.type = type;
    this.method = type.getClassName().replaceFirst(".*\\.", "") + "."
        + method.replaceFirst("^lambda\\$(\\w+)\\$.*", "$1");
    isStartOfConstructor = method.equals("<init>");
  }

  /** The class file with probes in all its methods. */
  static byte[] insert(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    Type type = Type.getObjectType(reader.getClassName());
    ClassVisitor methods = new ClassVisitor(ASM9, writer) {
      @Override
      public MethodVisitor visitMethod(
          int access, String name, String types, String generic, String[] thrown) {
        return new Probes(super.visitMethod(access, name, types, generic, thrown), type, name);
      }
    };
    reader.accept(methods, 0);
    return writer.toByteArray();
  }

  @Override
  public void visitLineNumber(int number, Label start) {
    line = number;
    super.visitLineNumber(number, start);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String types, boolean isInterface) {
    boolean checksEnclosing = isStartOfConstructor && NULL_CHECK.equals(owner + "." + name + types);
    isStartOfConstructor = false;
    if (checksEnclosing) {
      return;
    }
    reportIfOutside(owner, name, types);
    if (opcode != INVOKESPECIAL && WALK.matcher(owner + "." + name + types).matches()) {
      order(Type.getArgumentTypes(types).length);
      String walked = owner.matches(".*(Map|table)") ? "java/util/Map" : "java/util/Collection";
      super.visitMethodInsn(
          INVOKEINTERFACE, owner.endsWith("Iterable") ? owner : walked, name, types, true);
      return;
    }
    if ((owner + "." + name + types).startsWith("java/lang/Object.toString()")) {
      order(0);
    } else if (owner.startsWith("java/")) {
      orderArguments(types, owner.startsWith("java/lang/String"));
    }
    super.visitMethodInsn(opcode, owner, name, types, isInterface);
  }

  /** A method reference or a concatenation of strings. */
  @Override
  public void visitInvokeDynamicInsn(String name, String types, Handle maker, Object... constants) {
    for (Object constant : constants) {
      if (constant instanceof Handle target) {
        reportIfOutside(target.getOwner(), target.getName(), target.getDesc());
      }
    }
    if (name.startsWith("makeConcat")) {
      orderArguments(types, true);
    }
    super.visitInvokeDynamicInsn(name, types, maker, constants);
  }

  private void reportIfOutside(String owner, String name, String types) {
    if (OUTSIDE.matcher(owner + "." + name + types).matches()) {
      String simple = owner.replaceFirst(".*/", "");
      super.visitLdcInsn(name.equals("<init>") ? "new " + simple : simple + "." + name);
      callHook("read", "(Ljava/lang/String;Ljava/lang/Class;Ljava/lang/String;I)V");
    }
  }

  /** Only the last two arguments are within reach on the stack, and the JDK has its collections there. */
  private void orderArguments(String types, boolean makesText) {
    Type[] arguments = Type.getArgumentTypes(types);
    for (int depth = 0; depth < Math.min(2, arguments.length); depth++) {
      String argument = arguments[arguments.length - 1 - depth].getDescriptor();
      if (argument.equals("J") || argument.equals("D")) {
        return; // two slots wide, which SWAP cannot move
      }
      if (COLLECTION.matcher(argument).matches()
          || (makesText && argument.equals("Ljava/lang/Object;"))) {
        order(depth);
      }
    }
  }

  /** Passes the value on top of the stack, or the one below it, through the hook. */
  private void order(int depth) {
    if (depth == 1) {
      super.visitInsn(SWAP);
      order(0);
      super.visitInsn(SWAP);
    } else {
      callHook(
          "ordered", "(Ljava/lang/Object;Ljava/lang/Class;Ljava/lang/String;I)Ljava/lang/Object;");
    }
  }

  private void callHook(String name, String types) {
    super.visitLdcInsn(type);
    super.visitLdcInsn(method);
    super.visitLdcInsn(line);
    super.visitMethodInsn(
        INVOKESTATIC, Type.getInternalName(ProbedClasses.Hooks.class), name, types, false);
  }
}
