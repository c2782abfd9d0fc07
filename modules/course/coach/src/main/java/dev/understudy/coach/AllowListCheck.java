package dev.understudy.coach;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AnyPatternTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.understudy.cluster.RecordCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;
import javax.tools.JavaCompiler.CompilationTask;

/**
 * Finds what a learner's file uses outside the {@link AllowList}: each call, constructor, method
 * reference and field that the compiler resolves, and each type in a declaration or a class literal.
 * It is no sandbox, because it trusts what is listed.
 */
final class AllowListCheck extends TreePathScanner<Void, Void> implements TaskListener {
  private static final String ADVICE =
      "\nA submission may use only what is on a list: collections, text, time, mathematics, the test"
          + " libraries and the simulation, and System.out or printStackTrace to debug. Files,"
          + " sockets, processes, threads, reflection, properties and the environment are not on it."
          + " See \"What your file may use\" in exercises/README.md";

  /** JUnit calls any static method that these annotations name, as {@code "a.B#c"}. */
  private static final Pattern FOREIGN_SOURCE = Pattern.compile(
      "@org\\.junit\\.[\\w.]+\\.(?:Method|Field)Source\\(.*?([^\"]*\\.[^\"]*#\\w*)");

  private final JavacTask task;
  private final Trees trees;
  private final String trialName;
  private final String packageName; // of the learner's classes
  private final Map<Element, Boolean> listed = new HashMap<>();
  private final Map<Element, JavaSource.Role> roles = new HashMap<>(); // of top-level classes
  private final Set<TypeElement> created = new HashSet<>();
  private final Map<String, String> placeByName = new LinkedHashMap<>();

  private AllowListCheck(JavacTask task, Exercise exercise) {
    this.task = task;
    this.trees = Trees.instance(task);
    this.trialName = exercise.fullTrialName();
    this.packageName = exercise.packageName();
  }

  /** Watches a compilation that has not started yet. */
  static AllowListCheck in(CompilationTask task, Exercise exercise) {
    AllowListCheck check = new AllowListCheck((JavacTask) task, exercise);
    check.task.addTaskListener(check);
    return check;
  }

  /** A sentence for each thing that is refused, at its first use. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    placeByName.forEach((name, place) -> problems.add(
        place + ": " + name + " is not allowed." + (problems.isEmpty() ? ADVICE : "")));
    return problems;
  }

  @Override
  public void finished(TaskEvent event) {
    if (event.getKind() == TaskEvent.Kind.ENTER) {
      JavaSource.Role role = JavaSource.roleOf(event.getSourceFile());
      CompilationUnitTree file = event.getCompilationUnit();
      file.getTypeDecls()
          .forEach(type -> roles.put(trees.getElement(TreePath.getPath(file, type)), role));
    } else if (event.getKind() == TaskEvent.Kind.ANALYZE
        && JavaSource.isOfLearner(event.getSourceFile())) {
      CompilationUnitTree file = event.getCompilationUnit();
      TreePath analyzed = trees.getPath(event.getTypeElement());
      // In another package, its classes would be loaded in place of the suite's.
      if (file.getPackage() != null && !file.getPackageName().toString().equals(packageName)) {
        refuse("package " + file.getPackageName(), TreePath.getPath(file, file.getPackage()));
      } else if (analyzed != null) {
        scan(analyzed, null);
      }
    }
  }

  @Override
  public Void scan(Tree tree, Void unused) {
    if (tree instanceof ExpressionTree && !(tree instanceof MethodInvocationTree)) {
      TreePath path = new TreePath(getCurrentPath(), tree);
      Element used = trees.getElement(path);
      if (used != null && used.getSimpleName().contentEquals("class")) {
        checkType(trees.getTypeMirror(path), path);
      } else if (used instanceof ExecutableElement
          || (used != null && used.getKind().isField())) {
        checkMember(used, path);
        checkLastArgument(used, path);
      }
    }
    return super.scan(tree, null);
  }

  @Override
  public Void visitClass(ClassTree tree, Void unused) {
    if (trees.getElement(getCurrentPath()) instanceof TypeElement type) {
      checkType(type.getSuperclass(), getCurrentPath());
      type.getInterfaces().forEach(one -> checkType(one, getCurrentPath()));
      checkInherited(type);
      checkSources(type);
      if (type.getKind() == ElementKind.RECORD) {
        checkCreated(type.asType());
      }
    }
    return super.visitClass(tree, null);
  }

  @Override
  public Void visitMethod(MethodTree tree, Void unused) {
    if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
      checkType(method.asType(), getCurrentPath());
      checkSources(method);
      if (method.getAnnotationMirrors().stream()
          .anyMatch(annotation -> !annotation.toString().startsWith("@java."))) {
        checkCreated(method.asType()); // JUnit supplies its parameters
      }
    }
    return super.visitMethod(tree, null);
  }

  @Override
  public Void visitVariable(VariableTree tree, Void unused) {
    super.visitVariable(tree, null);
    Element variable = trees.getElement(getCurrentPath());
    if (variable != null && variable.getKind().isField()) {
      checkType(variable.asType(), getCurrentPath());
    }
    return null;
  }

  /** A record pattern calls the accessor of each component that it does not skip with {@code _}. */
  @Override
  public Void visitDeconstructionPattern(DeconstructionPatternTree tree, Void unused) {
    if (trees.getTypeMirror(getCurrentPath()) instanceof DeclaredType record) {
      var components = ((TypeElement) record.asElement()).getRecordComponents();
      for (int i = 0; i < Math.min(components.size(), tree.getNestedPatterns().size()); i++) {
        if (!(tree.getNestedPatterns().get(i) instanceof AnyPatternTree)) {
          checkMember(components.get(i).getAccessor(), getCurrentPath());
        }
      }
    }
    return super.visitDeconstructionPattern(tree, null);
  }

  @Override
  public Void visitAnnotation(AnnotationTree tree, Void unused) {
    TreePath name = new TreePath(getCurrentPath(), tree.getAnnotationType());
    checkType(trees.getTypeMirror(name), name);
    return super.visitAnnotation(tree, null);
  }

  private void checkMember(Element member, TreePath path) {
    if (member.getEnclosingElement() instanceof TypeElement owner
        && !isOwn(owner)
        && (!listed.computeIfAbsent(member, AllowList::hasMember)
            || unlisted(member.asType()).isPresent())) {
      refuse(
          member.getKind() == ElementKind.CONSTRUCTOR
              ? "new " + owner + member.toString().replaceFirst("[^(]*", "")
              : owner + "." + member.toString().replaceFirst("^<.*?>(?=\\w)", ""),
          path);
    }
  }

  private void checkType(TypeMirror type, TreePath path) {
    unlisted(type).ifPresent(found -> refuse(found.toString(), path));
  }

  /** Two calls are harmless only if their last argument is. */
  private void checkLastArgument(Element used, TreePath path) {
    String name = used.getEnclosingElement() + "." + used.getSimpleName();
    if (name.startsWith("java.util.stream.StreamSupport.")
        && !(lastArgument(path) instanceof LiteralTree parallel
            && Objects.equals(parallel.getValue(), false))) {
      refuse(name + " without the argument false", path);
    } else if (name.equals(RecordCodec.class.getName() + ".decode")) {
      if (lastArgument(path) instanceof MemberSelectTree literal
          && literal.getIdentifier().contentEquals("class")) {
        checkCreated(trees.getTypeMirror(new TreePath(path.getParentPath(), literal)));
      } else {
        refuse(name + " without a class literal", path);
      }
    }
  }

  /** For a method reference, which has no arguments, it is the reference itself. */
  private static Tree lastArgument(TreePath method) {
    return method.getParentPath().getLeaf() instanceof MethodInvocationTree call
            && call.getMethodSelect().equals(method.getLeaf())
        ? call.getArguments().get(call.getArguments().size() - 1)
        : method.getLeaf();
  }

  /** An inherited method that implements an interface of the learner is called through that. */
  private void checkInherited(TypeElement type) {
    for (ExecutableElement declared : methodsOfOwnSupertypes(type).toList()) {
      ElementFilter.methodsIn(task.getElements().getAllMembers(type)).stream()
          .filter(inherited -> task.getElements().overrides(inherited, declared, type))
          .forEach(inherited -> checkMember(inherited, getCurrentPath()));
    }
  }

  private Stream<ExecutableElement> methodsOfOwnSupertypes(TypeElement type) {
    return task.getTypes().directSupertypes(type.asType()).stream()
        .flatMap(supertype -> classesIn(supertype).limit(1))
        .filter(this::isOwn)
        .flatMap(own -> Stream.concat(
            ElementFilter.methodsIn(own.getEnclosedElements()).stream(),
            methodsOfOwnSupertypes(own)));
  }

  private void checkSources(Element annotated) {
    annotated.getAnnotationMirrors().stream()
        .flatMap(annotation -> FOREIGN_SOURCE.matcher(annotation.toString()).results())
        .forEach(source -> refuse(source.group(1), getCurrentPath()));
  }

  /**
   * Checks a type that JUnit or the codec of records creates from text. They call a constructor that
   * takes a String, which for some types opens a file, and the codec also fills their parts.
   */
  private void checkCreated(TypeMirror type) {
    for (TypeElement one : classesIn(type).filter(created::add).toList()) {
      ElementFilter.constructorsIn(one.getEnclosedElements()).stream()
          .filter(constructor -> constructor.toString().endsWith("(java.lang.String)"))
          .forEach(constructor -> checkMember(constructor, getCurrentPath()));
      if (isOwn(one)) {
        one.getEnclosedElements().stream()
            .filter(
                part -> one.getKind() != ElementKind.RECORD || part.getKind().isField())
            .forEach(part -> checkCreated(part.asType()));
        one.getPermittedSubclasses().forEach(this::checkCreated);
        task.getTypes().directSupertypes(one.asType()).forEach(this::checkCreated);
      }
    }
  }

  private Optional<TypeElement> unlisted(TypeMirror type) {
    return classesIn(type)
        .filter(one -> !isOwn(one) && !listed.computeIfAbsent(one, any -> AllowList.hasType(one)))
        .findFirst();
  }

  /** The classes that a type or a signature names. */
  private Stream<TypeElement> classesIn(TypeMirror type) {
    return switch (type) {
      case DeclaredType declared ->
        Stream.concat(
            Stream.of((TypeElement) declared.asElement()),
            declared.getTypeArguments().stream().flatMap(this::classesIn));
      case ExecutableType signature ->
        Stream.concat(signature.getParameterTypes().stream(), Stream.of(signature.getReturnType()))
            .flatMap(this::classesIn);
      case ArrayType array -> classesIn(array.getComponentType());
      case WildcardType wildcard ->
        Stream.concat(classesIn(wildcard.getExtendsBound()), classesIn(wildcard.getSuperBound()));
      case TypeVariable _ -> classesIn(task.getTypes().erasure(type));
      case null, default -> Stream.empty();
    };
  }

  /** True for the learner's classes, those that the exercise hands out, and the class of arrays. */
  private boolean isOwn(TypeElement type) {
    Element outermost = type;
    while (outermost.getEnclosingElement() != null
        && outermost.getEnclosingElement().getKind() != ElementKind.PACKAGE) {
      outermost = outermost.getEnclosingElement();
    }
    JavaSource.Role role = roles.get(outermost);
    String home = task.getElements().getPackageOf(type).getQualifiedName().toString();
    return role == JavaSource.Role.GIVEN
        || (role != JavaSource.Role.SUITE
            && (home.isEmpty() || (role != null && home.equals(packageName)))
            && !type.getQualifiedName().contentEquals(trialName));
  }

  private void refuse(String name, TreePath path) {
    CompilationUnitTree file = path.getCompilationUnit();
    long position = trees.getSourcePositions().getStartPosition(file, path.getLeaf());
    placeByName.putIfAbsent(
        name, file.getSourceFile().getName() + ":" + file.getLineMap().getLineNumber(position));
  }
}
