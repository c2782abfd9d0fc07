package dev.understudy.sockets.internal.agent;

import static java.util.regex.Matcher.quoteReplacement;

import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites the calls of a method that no seed decides, so that they ask {@code Ambient}. */
final class Redirection extends MethodVisitor {
  static final String AMBIENT = "dev/understudy/sockets/Ambient";
  private static final int METHOD_REFERENCE = 10; // the tag in a constant pool (JVMS §4.4)

  private static final String WITH_ZONE = "(Ljava/time/ZoneId;)";
  private static final String CORRECTION = "(Ljava/lang/Object;)Ljava/lang/Object;";

  private static final String LINKER =
      "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;)"
          + "Ljava/lang/invoke/CallSite;";
  private static final String TEXT_AND_METHOD = "Ljava/lang/String;Ljava/lang/invoke/MethodHandle;";

  private final String caller;
  private final boolean allowsDynamicCalls;
  private final boolean isInitializer;
  private boolean isNewObjectKept; // a compiler may leave out the copy of one that nobody uses

  private Redirection(
      MethodVisitor next, String caller, boolean allowsDynamicCalls, boolean isInitializer) {
    super(Opcodes.ASM9, next);
    this.caller = caller;
    this.allowsDynamicCalls = allowsDynamicCalls;
    this.isInitializer = isInitializer;
  }

  /** Rewrites a new method by the rules for this class. */
  static MethodVisitor of(MethodVisitor next, String caller) {
    return new Redirection(next, caller, true, false);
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
    return VertxPatch.appliesTo(caller);
  }

  /** True if the static initializer makes a reference such as {@code System::nanoTime}. */
  static boolean storesClock(ClassReader file) {
    boolean[] isFound = {false};
    MethodVisitor search = new MethodVisitor(Opcodes.ASM9) {
      @Override
      public void visitInvokeDynamicInsn(String name, String type, Handle linker, Object... parts) {
        isFound[0] |= parts.length > 1
            && parts[1] instanceof Handle target
            && target.getName().matches("nanoTime|currentTimeMillis|now|instant|millis")
            && Rule.of(file.getClassName(), target.getOwner(), target.getName(), target.getDesc())
                != null;
      }
    };
    file.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            return name.equals("<clinit>") ? search : null;
          }
        },
        0);
    return isFound[0];
  }

  /** The rewritten class file. One of the user also announces each use of a static field. */
  static byte[] apply(ClassReader file, boolean isOfUser) {
    ClassWriter writer = new ClassWriter(file, 0);
    boolean allowsDynamicCalls = file.readUnsignedShort(6) >= Opcodes.V1_7;
    file.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            MethodVisitor next = super.visitMethod(access, name, type, signature, thrown);
            String caller = file.getClassName();
            boolean isInitializer = name.equals("<clinit>");
            next = isOfUser && allowsDynamicCalls && !isInitializer ? new FieldWatch(next) : next;
            next = new Redirection(next, caller, allowsDynamicCalls, isInitializer);
            return VertxPatch.appliesTo(caller) ? new VertxPatch(next, caller, name + type) : next;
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
    boolean isNamesake = // such as a static start() of the user
        (rule == Rule.HAND_OFF || rule == Rule.SHUT_DOWN)
            && code == Opcodes.INVOKESTATIC
            && !owner.startsWith("java/");
    // What a static initializer gets, the JVM keeps: a refusal would lose its class for all tests.
    if (rule == null || isSuperCall || isNamesake || (isInitializer && rule.confines())) {
      super.visitMethodInsn(code, owner, name, type, onInterface);
    } else if (rule == Rule.REPLACE || rule == Rule.RESOLVE) {
      ambient(name, code == Opcodes.INVOKESTATIC ? type : withReceiver(owner, type));
    } else if (rule == Rule.DRAW && allowsDynamicCalls && code != Opcodes.INVOKESTATIC) {
      super.visitInvokeDynamicInsn(
          name,
          withReceiver(owner, type),
          new Handle(Opcodes.H_INVOKESTATIC, AMBIENT, "draw", LINKER, false));
    } else if (List.of(Rule.EXIT, Rule.HAND_OFF, Rule.SHUT_DOWN, Rule.WAIT).contains(rule)
        && allowsDynamicCalls) {
      boolean isStatic = code == Opcodes.INVOKESTATIC;
      int tag = onInterface ? Opcodes.H_INVOKEINTERFACE : Opcodes.H_INVOKEVIRTUAL;
      String linker = LINKER.replace(")", TEXT_AND_METHOD + ")");
      super.visitInvokeDynamicInsn(
          name,
          isStatic ? type : withReceiver(owner, type),
          new Handle(Opcodes.H_INVOKESTATIC, AMBIENT, "intercept", linker, false),
          rule.name(),
          new Handle(isStatic ? Opcodes.H_INVOKESTATIC : tag, owner, name, type, onInterface));
    } else {
      before(rule, owner, name, type);
      super.visitMethodInsn(code, owner, name, type, onInterface);
      after(rule, owner, name, type);
    }
  }

  private void before(Rule rule, String owner, String name, String type) {
    switch (rule) {
      case EXCHANGE_CLOCK -> {
        String clock = type.startsWith("()") ? owner : "java/time/Clock";
        ambient("exchanged", "(L" + clock + ";)L" + clock + ";");
      }
      case CORRECT_RESULT -> {
        if (type.startsWith(WITH_ZONE)) {
          super.visitInsn(Opcodes.DUP);
        }
      }
      case CORRECT_OBJECT -> super.visitInsn(type.equals("()V") ? Opcodes.DUP : Opcodes.DUP2);
      case RESOLVE_ARGUMENT -> {
        super.visitInsn(Opcodes.SWAP);
        ambient("literal", "(Ljava/lang/String;)Ljava/lang/String;");
        super.visitInsn(Opcodes.SWAP);
      }
      case CHECK_URL -> ambient("check", "(Ljava/net/URL;)Ljava/net/URL;");
      case HAND_OFF, WAIT, PERMIT -> { // the first two only in a class that is older than Java 7
        if (owner.startsWith("java/") && (rule != Rule.WAIT || name.matches("sleep|park.+"))) {
          super.visitLdcInsn(owner.replace('/', '.') + (name.equals("<init>") ? "" : "." + name));
          ambient(rule == Rule.WAIT ? "await" : "permit", "(Ljava/lang/String;)V");
        }
      }
      case REFUSE -> {
        super.visitLdcInsn(owner.replace('/', '.'));
        ambient("refuse", "(Ljava/lang/String;)V");
      }
      default -> {}
    }
  }

  private void after(Rule rule, String owner, String name, String type) {
    boolean isConstructor = name.equals("<init>");
    if (rule == Rule.CORRECT_OBJECT) {
      if (!type.equals("()V")) {
        super.visitInsn(Opcodes.POP);
      }
      ambient("corrected", CORRECTION);
      super.visitInsn(Opcodes.POP);
    } else if (rule == Rule.CORRECT_RESULT && (!isConstructor || isNewObjectKept)) {
      boolean hasZone = type.startsWith(WITH_ZONE);
      ambient("corrected", hasZone ? withReceiver("java/time/ZoneId", CORRECTION) : CORRECTION);
      super.visitTypeInsn(
          Opcodes.CHECKCAST, isConstructor ? owner : Type.getReturnType(type).getInternalName());
    }
  }

  /** Covers method references such as {@code Instant::now}. */
  @Override
  public void visitInvokeDynamicInsn(String name, String type, Handle linker, Object... arguments) {
    if (linker.getName().equals("metafactory")
        && arguments[1] instanceof Handle target
        && target.getOwner().matches("javax?/.*") // a bridge sees these
        && Rule.of(caller, target.getOwner(), target.getName(), target.getDesc()) != null) {
      // A static method must get a captured receiver as the very type that it declares.
      String capture =
          type.replaceFirst("^\\(L[^;]*;", quoteReplacement("(L" + target.getOwner() + ";"));
      super.visitInvokeDynamicInsn(
          name, capture, linker, arguments[0], Bridge.to(target, caller), arguments[2]);
    } else {
      super.visitInvokeDynamicInsn(name, type, linker, arguments);
    }
  }

  @Override
  public void visitTypeInsn(int code, String type) {
    isNewObjectKept = false;
    super.visitTypeInsn(code, type);
  }

  @Override
  public void visitInsn(int code) {
    isNewObjectKept = code == Opcodes.DUP;
    super.visitInsn(code);
  }

  @Override
  public void visitMaxs(int stack, int locals) {
    super.visitMaxs(stack + 2, locals); // room for what a rule pushes
  }

  private void ambient(String name, String type) {
    super.visitMethodInsn(Opcodes.INVOKESTATIC, AMBIENT, name, type, false);
  }

  static String withReceiver(String owner, String type) {
    return "(L" + owner + ";" + type.substring(1);
  }

  /** Tells {@code StaticFields} of each use. Names with a $ are those of compilers and tools. */
  private static final class FieldWatch extends MethodVisitor {
    FieldWatch(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitFieldInsn(int code, String owner, String name, String type) {
      if ((code == Opcodes.GETSTATIC || code == Opcodes.PUTSTATIC)
          && !name.startsWith("$")
          && !owner.matches("(javax?|io/vertx/core|io/netty|dev/understudy)/.*")) {
        super.visitLdcInsn(owner.replace('/', '.') + "." + name);
        super.visitLdcInsn(new Handle(Opcodes.H_GETSTATIC, owner, name, type, false));
        super.visitMethodInsn(
            Opcodes.INVOKESTATIC, AMBIENT, "onStaticField", "(" + TEXT_AND_METHOD + ")V", false);
      }
      super.visitFieldInsn(code, owner, name, type);
    }
  }
}
