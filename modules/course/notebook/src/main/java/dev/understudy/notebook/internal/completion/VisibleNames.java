package dev.understudy.notebook.internal.completion;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ErroneousTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Scope;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Name;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/**
 * The variables, methods and types that the compiler sees at the cursor of a {@link Draft}.
 *
 * @param elements those of inner scopes first
 * @param place what precedes the cursor
 */
public record VisibleNames(List<Element> elements, Place place) {
  /** The compiler has no elements for the members of an array. */
  public enum Place {
    IN_SCOPE,
    AFTER_DOT,
    AFTER_ARRAY
  }

  private static final VisibleNames NONE = new VisibleNames(List.of(), Place.IN_SCOPE);
  private static final List<TypeKind> WITH_MEMBERS = List.of(TypeKind.DECLARED, TypeKind.TYPEVAR);

  static VisibleNames find(JavacTask task) {
    try {
      CompilationUnitTree file = task.parse().iterator().next();
      task.analyze();
      Search search = new Search(task);
      search.scan(file, null);
      return search.found;
    } catch (IOException | RuntimeException | AssertionError crash) {
      return NONE; // the compiler fails on some unfinished code; JShell may still know the name
    }
  }

  /** The texts that Tab inserts, in alphabetical order. A call has the brackets that it needs. */
  public Collection<String> continuations(boolean asCalls) {
    if (place == Place.AFTER_ARRAY) {
      return List.of("clone()", "length");
    }
    Map<String, String> byName = new TreeMap<>();
    for (Element element : elements) {
      String name = element.getSimpleName().toString();
      if (asCalls && element instanceof ExecutableElement method) {
        String call = name + (method.getParameters().isEmpty() ? "()" : "(");
        byName.merge(name + "(", call, (one, overload) -> one.equals(overload) ? one : name + "(");
      } else {
        byName.put(name, name);
      }
    }
    return byName.values();
  }

  private static final class Search extends TreePathScanner<Void, Void> {
    private final Trees trees;
    private final Elements elements;
    private final Types types;
    private VisibleNames found = NONE;

    Search(JavacTask task) {
      trees = Trees.instance(task);
      elements = task.getElements();
      types = task.getTypes();
    }

    @Override
    public Void visitIdentifier(IdentifierTree tree, Void unused) {
      if (isCursor(tree.getName())) {
        findInScope();
      }
      return null;
    }

    @Override
    public Void visitMethod(MethodTree tree, Void unused) {
      if (isCursor(tree.getName())) { // a method that is being overridden
        keep(elements.getAllMembers(enclosingClasses().get(0)), Place.IN_SCOPE);
      }
      return super.visitMethod(tree, null);
    }

    @Override
    public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
      if (isCursor(tree.getIdentifier())) {
        findMembers(tree.getExpression(), false);
      }
      return super.visitMemberSelect(tree, null);
    }

    @Override
    public Void visitMemberReference(MemberReferenceTree tree, Void unused) {
      if (isCursor(tree.getName())) {
        findMembers(tree.getQualifierExpression(), true);
      }
      return super.visitMemberReference(tree, null);
    }

    /** The last expression of a cell, such as {@code a + b}, is no statement for the compiler. */
    @Override
    public Void visitErroneous(ErroneousTree tree, Void unused) {
      return scan(tree.getErrorTrees(), null);
    }

    private void findInScope() {
      List<Element> visible = new ArrayList<>();
      Scope scope = trees.getScope(getCurrentPath());
      while (scope != null) {
        scope.getLocalElements().forEach(visible::add);
        TypeElement owner = scope.getEnclosingClass();
        scope = scope.getEnclosingScope();
        if (owner != null && (scope == null || !owner.equals(scope.getEnclosingClass()))) {
          visible.addAll(
              isOurs(owner) ? owner.getEnclosedElements() : elements.getAllMembers(owner));
        }
      }
      visible.removeIf(one -> !isOpen(one) && !has(one, Modifier.PROTECTED));
      keep(visible, Place.IN_SCOPE);
    }

    private void findMembers(Tree receiver, boolean isReference) {
      TreePath path = new TreePath(getCurrentPath(), receiver);
      TypeMirror type = trees.getTypeMirror(path);
      if (type != null && type.getKind() == TypeKind.ARRAY) {
        found = new VisibleNames(List.of(), Place.AFTER_ARRAY);
      }
      if (type == null || !WITH_MEMBERS.contains(type.getKind())) {
        return;
      }
      TypeElement owner = (TypeElement) types.asElement(types.erasure(type));
      boolean isStatic = trees.getElement(path) instanceof TypeElement;
      boolean isInside = enclosingClasses().contains(owner)
          || (receiver instanceof IdentifierTree name && name.getName().contentEquals("super"));
      keep(
          elements.getAllMembers(owner).stream()
              .filter(one -> isOpen(one) || (isInside && has(one, Modifier.PROTECTED)))
              .filter(one -> isReference || has(one, Modifier.STATIC) == isStatic)
              .toList(),
          Place.AFTER_DOT);
    }

    private List<TypeElement> enclosingClasses() {
      List<TypeElement> classes = new ArrayList<>();
      for (TreePath path = getCurrentPath(); path != null; path = path.getParentPath()) {
        if (path.getLeaf() instanceof ClassTree
            && trees.getElement(path) instanceof TypeElement type) {
          classes.add(type);
        }
      }
      return classes;
    }

    private void keep(List<? extends Element> visible, Place place) {
      List<Element> named = new ArrayList<>(visible);
      named.removeIf(one -> isOurs(one) || one.getSimpleName().toString().matches("<.*|"));
      found = new VisibleNames(named, place);
    }

    /** True if it is public, or declared in a cell. */
    private boolean isOpen(Element element) {
      return has(element, Modifier.PUBLIC) || elements.getPackageOf(element).isUnnamed();
    }

    /** True for what the draft or JShell has added to the user's code. */
    private static boolean isOurs(Element element) {
      return element.getSimpleName().toString().contains("$");
    }

    private static boolean has(Element element, Modifier modifier) {
      return element.getModifiers().contains(modifier);
    }

    private static boolean isCursor(Name name) {
      return name.contentEquals(Draft.CURSOR);
    }
  }
}
