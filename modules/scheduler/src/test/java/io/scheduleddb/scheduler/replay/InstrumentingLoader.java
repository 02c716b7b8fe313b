package io.scheduleddb.scheduler.replay;

import io.scheduleddb.api.log.LogFeature;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Loads a second copy of the project's classes, which reports gates and the state machine's
/// branches to [Probes]. The product needs no test hooks for this.
final class InstrumentingLoader extends ClassLoader {
  private static final ClassDesc PROBES = ClassDesc.of(Probes.class.getName());
  private static final ClassDesc FEATURE = ClassDesc.of(LogFeature.class.getName());

  private final ClassFile classFile =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofResourceParsing(getSystemClassLoader()).cached()));
  private final Set<String> sites = new TreeSet<>();
  private final boolean probesBranches;
  private int branches;

  InstrumentingLoader(boolean probesBranches) {
    this.probesBranches = probesBranches;
  }

  /// Returns the uses of a [LogFeature] in the loaded classes, as `FEATURE in Class.method`.
  Set<String> sites() {
    return sites;
  }

  /// Creates an instance of this loader's copy of `type`. `T` must be a type of the JDK.
  @SuppressWarnings("unchecked")
  <T> T create(Class<? extends T> type) throws ReflectiveOperationException {
    return (T) loadClass(type.getName()).getConstructor().newInstance();
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith("io.scheduleddb.")) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    try (InputStream in = getSystemResourceAsStream(name.replace('.', '/') + ".class")) {
      byte[] bytes = instrument(classFile.parse(Objects.requireNonNull(in, name).readAllBytes()));
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private byte[] instrument(ClassModel model) {
    ClassDesc type = model.thisClass().asSymbol();
    return classFile.transformClass(
        model,
        (builder, element) -> {
          if (element instanceof MethodModel method) {
            // The number of a lambda changes with unrelated edits.
            String name = method.methodName().stringValue().replaceAll("^lambda\\$|\\$\\d+$", "");
            builder.transformMethod(
                method,
                MethodTransform.transformingCode(
                    (code, next) -> instrument(type, name, code, next)));
          } else {
            builder.with(element);
          }
        });
  }

  private void instrument(ClassDesc type, String method, CodeBuilder code, CodeElement element) {
    if (type.equals(FEATURE)) {
      if (method.equals("isIn") && element instanceof ReturnInstruction) {
        call(code, "gateResult", "(Z)Z");
      }
    } else if (element instanceof FieldInstruction field
        && field.owner().asSymbol().equals(FEATURE)) {
      String site =
          addSite(field.name().stringValue() + " in " + type.displayName() + "." + method);
      call(code.loadConstant(site), "atSite", "(Ljava/lang/String;)V");
    }
    code.with(element);
    boolean startsBranch =
        element instanceof LabelTarget
            || (element instanceof BranchInstruction jump && jump.opcode() != Opcode.GOTO);
    if (probesBranches && startsBranch && type.packageName().contains(".statemachine")) {
      call(code.loadConstant(++branches), "atBranch", "(I)V");
    }
  }

  private String addSite(String name) {
    String site = name;
    for (int number = 2; !sites.add(site); number++) {
      site = name + " #" + number;
    }
    return site;
  }

  private static void call(CodeBuilder code, String method, String descriptor) {
    code.invokestatic(PROBES, method, MethodTypeDesc.ofDescriptor(descriptor));
  }
}
