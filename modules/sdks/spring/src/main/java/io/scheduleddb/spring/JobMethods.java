package io.scheduleddb.spring;

import io.scheduleddb.client.HandlerOptions;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.WorkHandler;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;

/**
 * The annotated methods of all beans. They are found from the beans' types, so lazy beans are
 * included without being created. Only a {@link TaskHandler} is created, to ask for its task.
 */
final class JobMethods {
  private final ConfigurableListableBeanFactory beans;
  private final ApplicationQueue queue;
  private final boolean mayCreateBeans;
  private final Map<String, HandlerOptions> options = new TreeMap<>();
  private final Map<String, WorkHandler> handlers = new TreeMap<>();
  private final Map<String, NewJob> jobs = new TreeMap<>();
  private final List<ListedTasks.Entry> scheduled = new ArrayList<>();
  private final Set<String> disabled = new TreeSet<>();

  private JobMethods(
      ConfigurableListableBeanFactory beans, ApplicationQueue queue, boolean mayCreateBeans) {
    this.mayCreateBeans = mayCreateBeans;
    this.beans = beans;
    this.queue = queue;
  }

  /** Finds and validates the methods. Throws if an annotation or a signature is invalid. */
  static JobMethods find(ConfigurableListableBeanFactory beans, ApplicationQueue queue) {
    return find(beans, queue, /* mayCreateBeans= */ true);
  }

  /** Finds the methods. While beans are being created, creating another could cause a cycle. */
  static JobMethods find(
      ConfigurableListableBeanFactory beans, ApplicationQueue queue, boolean mayCreateBeans) {
    JobMethods methods = new JobMethods(beans, queue, mayCreateBeans);
    for (String name : beans.getBeanNamesForType(Object.class, true, mayCreateBeans)) {
      // A scoped bean is found through its proxy.
      Class<?> type =
          ScopedProxyUtils.isScopedTarget(name)
              ? null
              : AutoProxyUtils.determineTargetClass(beans, name);
      if (type != null
          && AnnotationUtils.isCandidateClass(
              type, List.of(ScheduledJob.class, JobHandler.class))) {
        methods.addBean(name, ClassUtils.getUserClass(type));
      }
    }
    return methods;
  }

  /** Returns the handlers by name. That of a scheduled method is named after its job. */
  Map<String, WorkHandler> handlers() {
    return handlers;
  }

  /** Returns the options of all handlers by name. */
  Map<String, HandlerOptions> options() {
    return options;
  }

  /** Returns the jobs of the scheduled methods by ID. */
  Map<String, NewJob> jobs() {
    return jobs;
  }

  /** Returns the job IDs of the scheduled methods that are disabled. */
  Set<String> disabled() {
    return disabled;
  }

  List<ListedTasks.Entry> scheduled() {
    return scheduled;
  }

  private void addBean(String bean, Class<?> type) {
    Method ofTask =
        TaskHandler.class.isAssignableFrom(type)
            ? AopUtils.getMostSpecificMethod(TaskBeans.HANDLE, unmocked(type))
            : null;
    if (ofTask != null) {
      validating("TaskHandler", type, ofTask, () -> addTask(bean, unmocked(type), ofTask));
    }
    forEach(
        type,
        JobHandler.class,
        (method, annotation) -> {
          if (ofTask == null
              || !method.getName().equals(ofTask.getName())
              || !Arrays.equals(method.getParameterTypes(), ofTask.getParameterTypes())) {
            JobHandlerAttributes attributes = new JobHandlerAttributes(annotation, this::resolve);
            add(
                attributes.name(),
                attributes.options(),
                handler(bean, type, method, /* allowsPayload= */ true));
          }
        });
    forEach(
        type,
        ScheduledJob.class,
        (method, annotation) -> {
          ScheduledJobAttributes attributes =
              new ScheduledJobAttributes(method, annotation, this::resolve);
          String id =
              attributes.id(
                  queue.name()
                      + "."
                      + unmocked(type).getSimpleName()
                      + "."
                      + KotlinMethods.sourceName(method));
          attributes
              .job()
              .ifPresentOrElse(
                  job -> {
                    add(
                        id,
                        HandlerOptions.none(),
                        handler(bean, type, method, /* allowsPayload= */ false));
                    scheduled.add(
                        new ListedTasks.Entry(
                            id, type.getName() + "." + method.getName(), attributes));
                    jobs.put(id, job.id(id).queue(queue.name()).handler(id));
                  },
                  () -> disabled.add(id));
        });
  }

  private void addTask(String bean, Class<?> type, Method method) {
    JobHandler annotation = AnnotatedElementUtils.findMergedAnnotation(method, JobHandler.class);
    Optional<Task<?, ?>> found =
        mayCreateBeans ? TaskBeans.taskOf(beans.getBean(bean), type) : TaskBeans.constantOf(type);
    found.ifPresent(task -> {
      HandlerOptions own =
          annotation == null
              ? HandlerOptions.none()
              : new JobHandlerAttributes(annotation, this::resolve).options(task);
      add(
          task.name(),
          task.queue().map(own::withQueue).orElse(own),
          new MethodHandler(() -> beans.getBean(bean), type, method, task));
    });
  }

  /** Returns the type that a Mockito subclass stands for, so that a mock gets the same jobs. */
  private static Class<?> unmocked(Class<?> type) {
    if (!type.getName().contains("$MockitoMock$")) {
      return type;
    }
    Class<?> parent = type.getSuperclass();
    return parent == null || parent == Object.class
        ? type.getInterfaces()[0]
        : ClassUtils.getUserClass(parent);
  }

  private static <A extends Annotation> void forEach(
      Class<?> type, Class<A> annotation, BiConsumer<Method, A> action) {
    MethodIntrospector.MetadataLookup<A> lookup =
        method -> AnnotatedElementUtils.findMergedAnnotation(method, annotation);
    MethodIntrospector.selectMethods(type, lookup)
        .forEach((method, found) ->
            validating(
                "@" + annotation.getSimpleName(),
                type,
                method,
                () -> action.accept(method, found)));
  }

  private static void validating(String kind, Class<?> type, Method method, Runnable action) {
    try {
      action.run();
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new BeanInitializationException(
          "Invalid %s on %s.%s: %s"
              .formatted(kind, type.getName(), method.getName(), e.getMessage()));
    }
  }

  private WorkHandler handler(String bean, Class<?> type, Method method, boolean allowsPayload) {
    // Fails now if a proxy hides the method, for example because it is private.
    AopUtils.selectInvocableMethod(method, beans.getType(bean));
    return new MethodHandler(() -> beans.getBean(bean), type, method, allowsPayload);
  }

  private void add(String name, HandlerOptions own, WorkHandler handler) {
    options.put(name, own);
    WorkHandler other = handlers.putIfAbsent(name, handler);
    // Before the beans exist, two of one class can seem to have the same task.
    if (other != null && mayCreateBeans) {
      throw new IllegalArgumentException("the name \"" + name + "\" is also used by " + other);
    }
  }

  private String resolve(String attribute) {
    return Objects.toString(new EmbeddedValueResolver(beans).resolveStringValue(attribute), "")
        .strip();
  }
}
