package dev.understudy.sockets.internal.agent;

import static java.lang.constant.ConstantDescs.CD_CallSite;
import static java.lang.constant.ConstantDescs.CD_MethodHandle;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.ofCallsiteBootstrap;
import static java.lang.invoke.MethodHandleInfo.REF_getStatic;
import static java.lang.invoke.MethodHandleInfo.REF_invokeStatic;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ShortJumpsOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** Rewrites the calls of a method that no seed decides, so that they ask {@code Ambient}. */
final class Redirection implements CodeTransform {
  static final ClassDesc AMBIENT = ClassDesc.of("dev.understudy.sockets.Ambient");

  /**
   * Computing stack maps would need other classes while this one is loaded, so those of the compiler
   * are kept. They do not fit a jump that has to be widened.
   */
  private static final ClassFile FILES =
      ClassFile.of(StackMapsOption.DROP_STACK_MAPS, ShortJumpsOption.FAIL_ON_SHORT_JUMPS);

  private static final String WITH_ZONE = "(Ljava/time/ZoneId;)";
  private static final String CORRECTION = "(Ljava/lang/Object;)Ljava/lang/Object;";
  private static final DirectMethodHandleDesc DRAW =
      ofCallsiteBootstrap(AMBIENT, "draw", CD_CallSite);
  private static final DirectMethodHandleDesc INTERCEPT =
      ofCallsiteBootstrap(AMBIENT, "intercept", CD_CallSite, CD_String, CD_MethodHandle);

  private final String caller;
  private final boolean allowsDynamicCalls;
  private final boolean isInitializer;
  private boolean isNewObjectKept; // a compiler may leave out the copy of one that nobody uses

  private Redirection(String caller, boolean allowsDynamicCalls, boolean isInitializer) {
    this.caller = caller;
    this.allowsDynamicCalls = allowsDynamicCalls;
    this.isInitializer = isInitializer;
  }

  /** Rewrites a new method by the rules for this class. */
  static CodeTransform of(String caller) {
    return new Redirection(caller, true, false);
  }

  /** True if the class refers to a method that has a rule. */
  static boolean appliesTo(ClassModel file) {
    String caller = file.thisClass().asInternalName();
    for (PoolEntry entry : file.constantPool()) {
      if (entry instanceof MemberRefEntry member
          && !(member instanceof FieldRefEntry)
          && Rule.of(caller, member) != null) {
        return true;
      }
    }
    return VertxPatch.appliesTo(caller);
  }

  /** True if the static initializer makes a reference such as {@code System::nanoTime}. */
  static boolean storesClock(ClassModel file) {
    return file.methods().stream()
        .filter(method -> method.methodName().equalsString(CLASS_INIT_NAME))
        .flatMap(method -> method.code().stream().flatMap(CodeModel::elementStream))
        .anyMatch(next -> next instanceof InvokeDynamicInstruction call
            && targetOf(call) instanceof MethodHandleEntry target
            && target
                .reference()
                .name()
                .stringValue()
                .matches("nanoTime|currentTimeMillis|now|instant|millis")
            && Rule.of(file.thisClass().asInternalName(), target.reference()) != null);
  }

  /** The rewritten class file. One of the user also announces each use of a static field. */
  static byte[] apply(ClassModel file, boolean isOfUser) {
    return FILES.transformClass(file, ClassTransform.transformingMethods((method, part) -> {
      if (part instanceof CodeModel code) {
        method.transformCode(code, rewriting(file, code, isOfUser));
      } else {
        method.with(part);
      }
    }));
  }

  private static CodeTransform rewriting(ClassModel file, CodeModel original, boolean isOfUser) {
    MethodModel method = original.parent().orElseThrow();
    String caller = file.thisClass().asInternalName();
    boolean allowsDynamicCalls = file.majorVersion() >= ClassFile.JAVA_7_VERSION;
    boolean isInitializer = method.methodName().equalsString(CLASS_INIT_NAME);
    CodeTransform all = new Redirection(caller, allowsDynamicCalls, isInitializer);
    if (VertxPatch.appliesTo(caller)) {
      all = new VertxPatch(caller, method.methodName() + method.methodType().stringValue())
          .andThen(all);
    }
    if (isOfUser && allowsDynamicCalls && !isInitializer) {
      all = all.andThen(Redirection::watchField);
    }
    return all.andThen(CodeTransform.endHandler(code -> original
        .findAttribute(Attributes.stackMapTable())
        .ifPresent(maps -> code.with(StackMapTableAttribute.of(maps.entries())))));
  }

  @Override
  public void accept(CodeBuilder code, CodeElement next) {
    switch (next) {
      case InvokeInstruction call -> onCall(code, call);
      case InvokeDynamicInstruction call -> onDynamicCall(code, call);
      default -> code.with(next);
    }
    if (next instanceof Instruction instruction) {
      isNewObjectKept = instruction.opcode() == Opcode.DUP;
    }
  }

  private void onCall(CodeBuilder code, InvokeInstruction call) {
    Rule rule = Rule.of(caller, call.method());
    String name = call.name().stringValue();
    boolean isStatic = call.opcode() == Opcode.INVOKESTATIC;
    boolean isSuperCall = call.opcode() == Opcode.INVOKESPECIAL && !name.equals(INIT_NAME);
    boolean isNamesake = // such as a static start() of the user
        (rule == Rule.HAND_OFF || rule == Rule.SHUT_DOWN)
            && isStatic
            && !call.owner().asInternalName().startsWith("java/");
    // What a static initializer gets, the JVM keeps: a refusal would lose its class for all tests.
    if (rule == null || isSuperCall || isNamesake || (isInitializer && rule.confines())) {
      code.with(call);
    } else if (rule == Rule.REPLACE || rule == Rule.RESOLVE) {
      code.invokestatic(AMBIENT, name, withReceiver(call));
    } else if (rule == Rule.DRAW && allowsDynamicCalls && !isStatic) {
      code.invokedynamic(DynamicCallSiteDesc.of(DRAW, name, withReceiver(call)));
    } else if (List.of(Rule.EXIT, Rule.HAND_OFF, Rule.SHUT_DOWN, Rule.WAIT).contains(rule)
        && allowsDynamicCalls) {
      Kind virtual = call.isInterface() ? Kind.INTERFACE_VIRTUAL : Kind.VIRTUAL;
      Kind kind = isStatic ? Kind.valueOf(REF_invokeStatic, call.isInterface()) : virtual;
      MethodHandleDesc original =
          MethodHandleDesc.ofMethod(kind, call.owner().asSymbol(), name, call.typeSymbol());
      code.invokedynamic(
          DynamicCallSiteDesc.of(INTERCEPT, name, withReceiver(call), rule.name(), original));
    } else {
      before(code, rule, call.owner().asInternalName(), name, call.type().stringValue());
      code.with(call);
      after(code, rule, call);
    }
  }

  private static void before(CodeBuilder code, Rule rule, String owner, String name, String type) {
    switch (rule) {
      case EXCHANGE_CLOCK -> {
        String clock = type.startsWith("()") ? owner : "java/time/Clock";
        ambient(code, "exchanged", "(L" + clock + ";)L" + clock + ";");
      }
      case CORRECT_RESULT -> {
        if (type.startsWith(WITH_ZONE)) {
          code.dup();
        }
      }
      case CORRECT_OBJECT ->
        code.with(StackInstruction.of(type.equals("()V") ? Opcode.DUP : Opcode.DUP2));
      case RESOLVE_ARGUMENT ->
        ambient(code.swap(), "literal", "(Ljava/lang/String;)Ljava/lang/String;")
            .swap();
      case CHECK_URL -> ambient(code, "check", "(Ljava/net/URL;)Ljava/net/URL;");
      case HAND_OFF, WAIT, PERMIT -> { // the first two only in a class that is older than Java 7
        if (owner.startsWith("java/") && (rule != Rule.WAIT || name.matches("sleep|park.+"))) {
          code.ldc(owner.replace('/', '.') + (name.equals(INIT_NAME) ? "" : "." + name));
          ambient(code, rule == Rule.WAIT ? "await" : "permit", "(Ljava/lang/String;)V");
        }
      }
      case REFUSE -> ambient(code.ldc(owner.replace('/', '.')), "refuse", "(Ljava/lang/String;)V");
      default -> {}
    }
  }

  private void after(CodeBuilder code, Rule rule, InvokeInstruction call) {
    boolean isConstructor = call.name().equalsString(INIT_NAME);
    if (rule == Rule.CORRECT_OBJECT) {
      if (call.typeSymbol().parameterCount() > 0) {
        code.pop();
      }
      ambient(code, "corrected", CORRECTION).pop();
    } else if (rule == Rule.CORRECT_RESULT && (!isConstructor || isNewObjectKept)) {
      boolean hasZone = call.type().stringValue().startsWith(WITH_ZONE);
      ambient(
              code,
              "corrected",
              hasZone ? CORRECTION.replace("(", "(Ljava/time/ZoneId;") : CORRECTION)
          .checkcast(isConstructor ? call.owner().asSymbol() : call.typeSymbol().returnType());
    }
  }

  /** Covers method references such as {@code Instant::now}. */
  private void onDynamicCall(CodeBuilder code, InvokeDynamicInstruction call) {
    if (targetOf(call) instanceof MethodHandleEntry target
        && call.bootstrapMethod().methodName().equals("metafactory")
        && target.reference().owner().asInternalName().matches("javax?/.*") // a bridge sees these
        && Rule.of(caller, target.reference()) != null) {
      // A static method must get a captured receiver as the very type that it declares.
      MethodTypeDesc captured = call.typeSymbol().parameterCount() == 0
          ? call.typeSymbol()
          : call.typeSymbol().changeParameterType(0, target.asSymbol().owner());
      DynamicCallSiteDesc site = call.invokedynamic().asSymbol();
      ConstantDesc[] arguments = site.bootstrapArgs();
      arguments[1] = Bridge.to(target.asSymbol(), caller);
      code.invokedynamic(site.withNameAndType(site.invocationName(), captured).withArgs(arguments));
    } else {
      code.with(call);
    }
  }

  /** The constant that names the method of a lambda or a method reference; null if there is none. */
  private static PoolEntry targetOf(InvokeDynamicInstruction call) {
    List<LoadableConstantEntry> arguments = call.invokedynamic().bootstrap().arguments();
    return arguments.size() > 1 ? arguments.get(1) : null;
  }

  /** Tells {@code StaticFields} of each use. Names with a $ are those of compilers and tools. */
  private static void watchField(CodeBuilder code, CodeElement next) {
    if (next instanceof FieldInstruction field
        && (field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC)
        && !field.name().stringValue().startsWith("$")
        && !field
            .owner()
            .asInternalName()
            .matches("(javax?|io/vertx/core|io/netty|dev/understudy)/.*")) {
      code.ldc(field.owner().asInternalName().replace('/', '.') + "." + field.name());
      code.ldc(code.constantPool().methodHandleEntry(REF_getStatic, field.field()));
      ambient(code, "onStaticField", "(Ljava/lang/String;Ljava/lang/invoke/MethodHandle;)V");
    }
    code.with(next);
  }

  static CodeBuilder ambient(CodeBuilder code, String name, String type) {
    return code.invokestatic(AMBIENT, name, MethodTypeDesc.ofDescriptor(type));
  }

  /** The type of a static method that takes the same values from the stack. */
  static MethodTypeDesc withReceiver(InvokeInstruction call) {
    return call.opcode() == Opcode.INVOKESTATIC
        ? call.typeSymbol()
        : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol());
  }
}
