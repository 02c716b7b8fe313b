package io.scheduleddb.publicapi;

import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericDeclaration;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lists what a program can rely on in a public type. Each line is one fact, so a compatible
/// release has all the lines of an earlier one. Lines are recorded, so their format must not
/// change.
final class PublicApiListing {
  private PublicApiListing() {}

  static SortedSet<String> of(Class<?> type) {
    List<String> facts = new ArrayList<>();
    facts.add(type.isInterface() ? "is an interface" : "is a class");
    supertypes(type).forEach(each -> facts.add("is a " + each.getName()));
    if (!Modifier.isFinal(type.getModifiers())
        && !type.isSealed()
        && (type.isInterface() || type.getConstructors().length > 0)) {
      // A new abstract method changes this line, because it breaks existing implementations.
      facts.add(
          "is implemented by "
              + Stream.of(type.getMethods())
                  .filter(each -> Modifier.isAbstract(each.getModifiers()))
                  .filter(each -> each.getDefaultValue() == null)
                  .map(PublicApiListing::signature)
                  .sorted()
                  .toList());
    }
    Stream.of(type.getConstructors()).forEach(each -> facts.add("new" + parameters(each)));
    Stream.of(type.getMethods())
        .filter(PublicApiListing::isOurs)
        .forEach(each -> facts.add(signature(each)));
    for (Field field : type.getFields()) {
      facts.add(modifier(field) + field.getName() + " " + field.getType().getTypeName());
    }
    facts.addAll(sourceFacts(type));
    if (type.isAnnotation()) {
      facts.addAll(annotationFacts(type));
    }
    return facts.stream()
        .map(fact ->
            (type.getName() + " " + fact).replaceAll("io\\.scheduleddb\\.|java\\.lang\\.", ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// Returns the facts that only the compiler checks: generic types and declared exceptions.
  private static List<String> sourceFacts(Class<?> type) {
    List<String> facts = new ArrayList<>();
    if (type.getTypeParameters().length > 0) {
      facts.add("has type parameters " + typeParameters(type).strip());
    }
    Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .filter(each -> each instanceof ParameterizedType)
        .forEach(each -> facts.add("is a " + each.getTypeName()));
    Stream.of(type.getConstructors()).forEach(each -> facts.add(declaration(each, "new")));
    Stream.of(type.getMethods())
        .filter(each -> isOurs(each) && !each.isBridge())
        .forEach(each ->
            facts.add(
                declaration(each, each.getName())
                    + " "
                    + each.getGenericReturnType().getTypeName()));
    for (Field field : type.getFields()) {
      facts.add(modifier(field) + field.getName() + " " + field.getGenericType().getTypeName());
    }
    return facts;
  }

  private static String declaration(Executable executable, String name) {
    Type[] exceptions = executable.getGenericExceptionTypes();
    return "declares "
        + typeParameters(executable)
        + name
        + names(executable.getGenericParameterTypes())
        + (executable.isVarArgs() ? " varargs" : "")
        + (exceptions.length == 0 ? "" : " throws" + names(exceptions));
  }

  private static String typeParameters(GenericDeclaration declaration) {
    return Stream.of(declaration.getTypeParameters())
        .map(each -> "<" + each.getName() + " extends" + names(each.getBounds()) + "> ")
        .collect(Collectors.joining());
  }

  private static List<String> annotationFacts(Class<?> type) {
    List<String> facts = new ArrayList<>();
    for (Annotation annotation : type.getAnnotations()) {
      if (annotation instanceof Target target) {
        Stream.of(target.value()).forEach(each -> facts.add("annotates " + each));
      } else if (annotation instanceof Retention retention) {
        facts.add("has retention " + retention.value());
      } else {
        facts.add("is annotated with " + annotation.annotationType().getName());
      }
    }
    for (Method element : type.getDeclaredMethods()) {
      Object value = element.getDefaultValue();
      if (value != null) {
        facts.add(element.getName() + " defaults to " + Arrays.deepToString(new Object[] {value}));
      }
    }
    return facts;
  }

  /// Excludes what comes from the JDK, which differs between its releases.
  private static boolean isOurs(Member member) {
    return member.getDeclaringClass().getName().startsWith("io.scheduleddb.");
  }

  private static Stream<Class<?>> supertypes(Class<?> type) {
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
        .filter(each -> each != Object.class)
        .flatMap(each ->
            Stream.concat(
                Stream.of(each),
                each.getName().startsWith("io.scheduleddb.") ? supertypes(each) : Stream.empty()));
  }

  private static String signature(Method method) {
    return modifier(method)
        + method.getName()
        + parameters(method)
        + " "
        + method.getReturnType().getTypeName();
  }

  private static String modifier(Member member) {
    return Modifier.isStatic(member.getModifiers()) ? "static " : "";
  }

  private static String parameters(Executable executable) {
    return names(executable.getParameterTypes());
  }

  private static String names(Type[] types) {
    return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", ", "(", ")"));
  }
}
