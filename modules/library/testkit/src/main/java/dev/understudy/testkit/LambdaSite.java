package dev.understudy.testkit;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;

/**
 * A place where a class makes a lambda or a method reference. A lambda has no class file, so its copy
 * comes from a factory method that repeats this instruction.
 *
 * @param factory the name of that method in the rewritten class
 */
record LambdaSite(String factory, String method, int line, DynamicCallSiteDesc call) {
  static List<LambdaSite> in(ClassModel file) {
    List<LambdaSite> sites = new ArrayList<>();
    for (MethodModel method : file.methods()) {
      int line = 0;
      for (CodeElement next : method.code().map(CodeModel::elementList).orElse(List.of())) {
        if (next instanceof LineNumber number) {
          line = number.line();
        } else if (next instanceof InvokeDynamicInstruction call
            && call.bootstrapMethod().owner().displayName().equals("LambdaMetafactory")) {
          String name = method.methodName().stringValue();
          sites.add(new LambdaSite(
              "factory$" + sites.size(), name, line, call.invokedynamic().asSymbol()));
        }
      }
    }
    return sites;
  }

  /** The values that the lambda captures, and its interface. */
  MethodTypeDesc types() {
    return call.invocationType();
  }

  /** The method that the lambda calls. */
  ConstantDesc body() {
    return call.bootstrapArgs()[1];
  }

  /** What the lambda takes and returns, with the type arguments that this place gives it. */
  MethodTypeDesc signature() {
    return (MethodTypeDesc) call.bootstrapArgs()[2];
  }

  void writeFactory(CodeBuilder code) {
    code.lineNumber(line);
    for (int index = 0; index < types().parameterCount(); index++) {
      code.loadLocal(TypeKind.from(types().parameterType(index)), code.parameterSlot(index));
    }
    code.invokedynamic(call).areturn();
  }
}
