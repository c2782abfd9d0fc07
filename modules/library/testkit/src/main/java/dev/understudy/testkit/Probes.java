package dev.understudy.testkit;

import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Collection;
import static java.lang.constant.ConstantDescs.CD_Map;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassHierarchyResolver.ClassHierarchyInfo;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Rewrites a method of the application. It calls {@link ProbedClasses.Hooks} where it reads something
 * that differs between members, and where it walks a collection or hands one to the JDK.
 */
final class Probes implements CodeTransform {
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

  private static final ClassDesc HOOKS = ClassDesc.of(ProbedClasses.Hooks.class.getName());

  private final ClassEntry type;
  private final String method;
  private final List<String> tests;
  private int line;

  private Probes(ClassEntry type, String method, List<String> tests) {
    this.type = type;
    this.method =
        type.asSymbol().displayName() + "." + method.replaceFirst("^lambda\\$(\\w+)\\$.*", "$1");
    this.tests = tests;
  }

  /**
   * The class file with probes in all its methods, a factory for each of its lambdas, and fields that
   * a copy can set.
   *
   * @param loader has the files of the classes that this one uses
   * @param tests the names of the classes whose static fields are copied on first use
   */
  static byte[] insert(ClassModel file, ClassLoader loader, List<String> tests) {
    ClassEntry type = file.thisClass();
    boolean isTest = tests.contains(nameOf(type));
    boolean isRecord = file.findAttribute(Attributes.record()).isPresent();
    ClassTransform members = (copy, member) -> {
      switch (member) {
        case FieldModel field
        when field.flags().has(AccessFlag.STATIC) ? isTest : !isRecord ->
          copy.withField(field.fieldName(), field.fieldType(), variable -> {
            field.forEach(variable);
            variable.withFlags(field.flags().flagsMask() & ~ACC_FINAL);
          });
        case MethodModel method -> {
          String name = method.methodName().stringValue();
          copy.withMethod(
              isTest && name.equals(CLASS_INIT_NAME) ? INITIALIZER : name,
              method.methodTypeSymbol(),
              method.flags().flagsMask(),
              probed -> probed.transform(
                  method, MethodTransform.transformingCode(new Probes(type, name, tests))));
        }
        default -> copy.with(member);
      }
    };
    ClassTransform factories = ClassTransform.endHandler(copy -> {
      for (LambdaSite site : LambdaSite.in(file)) {
        copy.withMethodBody(
            site.factory(),
            site.types(),
            ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC,
            code -> code.transforming(new Probes(type, site.method(), tests), site::writeFactory));
      }
    });
    ClassHierarchyResolver supertypes = ClassHierarchyResolver.ofResourceParsing(loader)
        .orElse(
            _ -> ClassHierarchyInfo.ofClass(CD_Object)); // of an optional library that is absent
    return ClassFile.of(ClassHierarchyResolverOption.of(supertypes))
        .transformClass(file, members.andThen(factories));
  }

  @Override
  public void accept(CodeBuilder code, CodeElement next) {
    switch (next) {
      case LineNumber number -> line = number.line();
      case FieldInstruction field -> onField(code, field);
      case InvokeDynamicInstruction call -> onDynamicCall(code, call);
      default -> {}
    }
    if (next instanceof InvokeInstruction call) {
      onCall(code, call);
    } else {
      code.with(next);
    }
  }

  private void onField(CodeBuilder code, FieldInstruction field) {
    if ((field.opcode() == Opcode.GETSTATIC || field.opcode() == Opcode.PUTSTATIC)
        && (tests.contains(nameOf(field.owner())) || tests.contains(nameOf(type)))) {
      reportStatic(code, field.owner(), field.name().stringValue());
    }
  }

  private void onCall(CodeBuilder code, InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    String name = call.name().stringValue();
    String types = call.type().stringValue();
    if (call.opcode() == Opcode.INVOKESTATIC && tests.contains(nameOf(call.owner()))) {
      reportStatic(code, call.owner(), name + types);
    }
    reportIfOutside(code, owner, name, types);
    if (call.opcode() != Opcode.INVOKESPECIAL
        && WALK.matcher(owner + "." + name + types).matches()) {
      order(code, call.typeSymbol().parameterCount());
      ClassDesc walked = owner.matches(".*(Map|table)") ? CD_Map : CD_Collection;
      code.invokeinterface(
          owner.endsWith("Iterable") ? call.owner().asSymbol() : walked, name, call.typeSymbol());
      return;
    }
    if ((owner + "." + name + types).startsWith("java/lang/Object.toString()")) {
      order(code, 0);
    } else if (owner.startsWith("java/")) {
      orderArguments(code, call.typeSymbol(), owner.startsWith("java/lang/String"));
    }
    code.with(call);
  }

  /** A method reference or a concatenation of strings. */
  private void onDynamicCall(CodeBuilder code, InvokeDynamicInstruction call) {
    for (LoadableConstantEntry constant : call.invokedynamic().bootstrap().arguments()) {
      if (constant instanceof MethodHandleEntry handle) {
        MemberRefEntry target = handle.reference();
        reportIfOutside(
            code,
            target.owner().asInternalName(),
            target.name().stringValue(),
            target.type().stringValue());
      }
    }
    if (call.name().stringValue().startsWith("makeConcat")) {
      orderArguments(code, call.typeSymbol(), true);
    }
  }

  private void reportIfOutside(CodeBuilder code, String owner, String name, String types) {
    if (OUTSIDE.matcher(owner + "." + name + types).matches()) {
      String simple = owner.replaceFirst(".*/", "");
      code.ldc(name.equals(INIT_NAME) ? "new " + simple : simple + "." + name);
      callHook(code, "read", MethodTypeDesc.of(CD_void, CD_String));
    }
  }

  private void reportStatic(CodeBuilder code, ClassEntry owner, String member) {
    code.ldc(nameOf(owner)).ldc(member);
    callHook(code, "useStatic", MethodTypeDesc.of(CD_void, CD_String, CD_String));
  }

  /** Only the last two arguments are within reach on the stack, and the JDK has its collections there. */
  private void orderArguments(CodeBuilder code, MethodTypeDesc types, boolean makesText) {
    List<ClassDesc> arguments = types.parameterList().reversed();
    for (int depth = 0; depth < Math.min(2, arguments.size()); depth++) {
      ClassDesc argument = arguments.get(depth);
      if (TypeKind.from(argument).slotSize() == 2) {
        return; // swap cannot move it
      }
      if (COLLECTION.matcher(argument.descriptorString()).matches()
          || (makesText && argument.equals(CD_Object))) {
        order(code, depth);
      }
    }
  }

  /** Passes the value on top of the stack, or the one below it, through the hook. */
  private void order(CodeBuilder code, int depth) {
    if (depth == 1) {
      order(code.swap(), 0);
      code.swap();
    } else {
      callHook(code, "ordered", MethodTypeDesc.of(CD_Object, CD_Object));
    }
  }

  /** After the arguments of this type, each hook takes the place from which it is called. */
  private void callHook(CodeBuilder code, String name, MethodTypeDesc types) {
    code.ldc(type).ldc(method).loadConstant(line);
    code.invokestatic(
        HOOKS,
        name,
        types.insertParameterTypes(types.parameterCount(), CD_Class, CD_String, CD_int));
  }

  private static String nameOf(ClassEntry type) {
    return type.asInternalName().replace('/', '.');
  }
}
