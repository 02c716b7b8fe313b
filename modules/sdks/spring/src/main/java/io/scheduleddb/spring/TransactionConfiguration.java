package io.scheduleddb.spring;

import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.ScheduledDbClient;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.util.function.SingletonSupplier;

/** Ties the transactions of annotated methods to their attempts, if the application has any. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = "org.springframework.transaction.PlatformTransactionManager")
final class TransactionConfiguration {
  @Bean
  static TransactionGuard scheduledDbTransactionGuard(
      ObjectProvider<ScheduledDbProperties> properties) {
    return new TransactionGuard(
        SingletonSupplier.of(() -> properties.getObject().worker().stopTimeout()));
  }

  @Bean
  StepRunner scheduledDbStepRunner(BeanFactory beans, ScheduledDbProperties properties) {
    return new StepRunner(
        SingletonSupplier.of(() -> defaultManager(beans)),
        SingletonSupplier.of(() ->
            properties.steps().exactlyOnce()
                ? Optional.of(beans.getBean(StepRecordTable.class))
                : Optional.empty()),
        beans,
        properties.steps().transactional());
  }

  /** Returns the manager that an unqualified {@code @Transactional} would use. */
  private static Optional<PlatformTransactionManager> defaultManager(BeanFactory beans) {
    TransactionManagementConfigurer configurer =
        beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique();
    return configurer != null
            && configurer.annotationDrivenTransactionManager()
                instanceof PlatformTransactionManager chosen
        ? Optional.of(chosen)
        : Optional.ofNullable(
            beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique());
  }

  @Bean
  SmartInitializingSingleton scheduledDbStepCheck(StepRunner runner) {
    return runner::check;
  }

  @Bean
  TransactionalSteps scheduledDbTransactionalSteps(StepRunner runner) {
    return new TransactionalSteps(runner, TransactionDefinition.withDefaults());
  }

  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE)
  HandlerInterceptor scheduledDbCheckpoints(ScheduledDbClient client, StepRunner runner) {
    return (job, next) ->
        next.handle(new TransactionalJobContext(job, client.payloadCodec(), runner));
  }
}
