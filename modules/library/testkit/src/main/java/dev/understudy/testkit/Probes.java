package dev.understudy.testkit;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.PUTSTATIC;
import static org.objectweb.asm.Opcodes.SWAP;

import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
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

  /** The new name of a test's static initializer, which the JVM then does not run. */
  static final String INITIALIZER = "initializer$";

  private final Type type;
  private final String method;
  private final List<String> tests;
  private int line;

  private Probes(MethodVisitor next, Type type, String method, List<String> tests) {
    super(ASM9, next);
    this.type = type;
    this.method = type.getClassName().replaceFirst(".*\\.", "") + "."
        + method.replaceFirst("^lambda\\$(\\w+)\\$.*", "$1");
    this.tests = tests;
  }

  /**
   * The class file with probes in all its methods, a factory for each of its lambdas, and fields that
   * a copy can set.
   *
   * @param tests the internal names of the classes whose static fields are copied on first use
   */
  static byte[] insert(byte[] classFile, List<String> tests) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    Type type = Type.getObjectType(reader.getClassName());
    boolean isTest = tests.contains(reader.getClassName());
    boolean isRecord = "java/lang/Record".equals(reader.getSuperName());
    ClassVisitor members = new ClassVisitor(ASM9, writer) {
      @Override
      public FieldVisitor visitField(
          int access, String name, String types, String generic, Object value) {
        boolean isCopied = (access & ACC_STATIC) == 0 ? !isRecord : isTest;
        return super.visitField(
            isCopied ? access & ~ACC_FINAL : access, name, types, generic, value);
      }

      @Override
      public MethodVisitor visitMethod(
          int access, String name, String types, String generic, String[] thrown) {
        String newName = isTest && name.equals("<clinit>") ? INITIALIZER : name;
        MethodVisitor code = super.visitMethod(access, newName, types, generic, thrown);
        return new Probes(code, type, name, tests);
      }
    };
    reader.accept(members, 0);
    for (LambdaSite site : LambdaSite.in(classFile)) {
      MethodVisitor code = writer.visitMethod(
          ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC, site.factory(), site.types(), null, null);
      site.writeFactory(new Probes(code, type, site.method(), tests));
    }
    return writer.toByteArray();
  }

  @Override
  public void visitLineNumber(int number, Label start) {
    line = number;
    super.visitLineNumber(number, start);
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String types) {
    if ((opcode == GETSTATIC || opcode == PUTSTATIC)
        && (tests.contains(owner) || tests.contains(type.getInternalName()))) {
      reportStatic(owner, name);
    }
    super.visitFieldInsn(opcode, owner, name, types);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String types, boolean isInterface) {
    if (opcode == INVOKESTATIC && tests.contains(owner)) {
      reportStatic(owner, name + types);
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

  private void reportStatic(String owner, String member) {
    super.visitLdcInsn(Type.getObjectType(owner).getClassName());
    super.visitLdcInsn(member);
    callHook(
        "useStatic", "(Ljava/lang/String;Ljava/lang/String;Ljava/lang/Class;Ljava/lang/String;I)V");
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
