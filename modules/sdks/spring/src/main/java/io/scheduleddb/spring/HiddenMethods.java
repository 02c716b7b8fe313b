package io.scheduleddb.spring;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.MethodMetadata;
import org.springframework.util.ReflectionUtils;

/**
 * Deals with annotated methods that a lazy bean's declared type doesn't show, as when a
 * {@code @Bean} method returns an interface. Such beans of the application are exempt from {@code
 * spring.main.lazy-initialization}. One that is still created after the startup is reported.
 */
final class HiddenMethods implements LazyInitializationExcludeFilter, BeanPostProcessor {
  private static final Log LOG = LogFactory.getLog(HiddenMethods.class);

  private final Set<String> uninspected = ConcurrentHashMap.newKeySet();
  private final List<String> problems = new CopyOnWriteArrayList<>();

  @Override
  public boolean isExcluded(String name, BeanDefinition definition, Class<?> type) {
    MethodMetadata factory =
        definition instanceof AnnotatedBeanDefinition annotated
            ? annotated.getFactoryMethodMetadata()
            : null;
    return factory != null
        && !factory.getDeclaringClassName().startsWith("org.springframework.")
        && (Modifier.isAbstract(type.getModifiers()) || type == Object.class);
  }

  /** Watches the beans that don't exist yet, and whose declared types have no annotated method. */
  void watch(ConfigurableListableBeanFactory beans) {
    for (String name : beans.getBeanNamesForType(Object.class)) {
      if (!beans.containsSingleton(name)) {
        Class<?> type = beans.getType(name);
        if (type == null || !hasAnnotatedMethod(type)) {
          uninspected.add(name);
        }
      }
    }
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (name != null && uninspected.remove(name) && hasAnnotatedMethod(bean.getClass())) {
      String problem =
          "bean %s: its annotated methods don't run, because its class was unknown at startup; declare %s as the return type of its @Bean method"
              .formatted(name, bean.getClass().getName());
      problems.add(problem);
      LOG.error(problem);
    }
    return bean;
  }

  List<String> problems() {
    return problems;
  }

  private static boolean hasAnnotatedMethod(Class<?> type) {
    return TaskHandler.class.isAssignableFrom(type)
        || Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
            .anyMatch(method ->
                AnnotatedElementUtils.hasAnnotation(method, JobHandler.class)
                    || AnnotatedElementUtils.hasAnnotation(method, ScheduledJob.class));
  }
}
