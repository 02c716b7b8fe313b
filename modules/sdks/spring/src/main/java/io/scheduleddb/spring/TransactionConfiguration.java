package io.scheduleddb.spring;

import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.ScheduledDbClient;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.PlatformTransactionManager;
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
  @Order(Ordered.HIGHEST_PRECEDENCE)
  HandlerInterceptor scheduledDbCheckpoints(
      ScheduledDbClient client,
      ObjectProvider<TransactionManagementConfigurer> configurers,
      ObjectProvider<PlatformTransactionManager> managers) {
    // Steps use the manager that an unqualified @Transactional would use.
    TransactionManagementConfigurer configurer = configurers.getIfUnique();
    PlatformTransactionManager manager =
        configurer != null
                && configurer.annotationDrivenTransactionManager()
                    instanceof PlatformTransactionManager chosen
            ? chosen
            : managers.getIfUnique();
    return (job, next) ->
        next.handle(new TransactionalJobContext(job, client.payloadCodec(), manager));
  }
}
