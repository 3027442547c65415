package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/**
 * However a lazy handler is declared, it is found or the start fails. A found one shows by clashing
 * with {@link Rival}.
 */
class HandlerDiscoveryIT {
  private static final String CLASH = "handles a.b of subscription s, but so does";

  interface Stock {
    void reserve();
  }

  static class Base {}

  static class Hidden extends Base implements Stock {
    @Override
    @InorderHandler(subscription = "s", kinds = "a.b")
    public void reserve() {}
  }

  static class Rival {
    @InorderHandler(subscription = "s", kinds = "a.b")
    void handle() {}
  }

  static class CatchAll {
    @InorderHandler(subscription = "s")
    void handle() {}
  }

  static class ByInterface {
    @Bean
    Stock stock() {
      return new Hidden();
    }
  }

  static class BySuperclass {
    @Bean
    Base stock() {
      return new Hidden();
    }
  }

  static class Prototype {
    @Bean
    @Scope("prototype")
    Object stock() {
      return new Hidden();
    }
  }

  static class ScopedProxy {
    @Bean
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
    Stock stock() {
      return new Hidden();
    }
  }

  @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
  static class ScopedComponent extends Hidden {}

  @EnableTransactionManagement
  static class JdkProxy {
    @Transactional
    static class Proxied extends Hidden {
      @Override
      public void reserve() {}
    }

    @Bean
    Stock stock() {
      return new Proxied();
    }
  }

  static class Product implements FactoryBean<Stock> {
    @Override
    public Stock getObject() {
      return new Hidden();
    }

    @Override
    public Class<?> getObjectType() {
      return Stock.class;
    }
  }

  static class Factory extends Hidden implements FactoryBean<String> {
    @Override
    public String getObject() {
      return "product";
    }

    @Override
    public Class<?> getObjectType() {
      return String.class;
    }
  }

  static class Wrapper implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof Stock
          ? Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Stock.class},
              (proxy, method, arguments) -> method.invoke(bean, arguments))
          : bean;
    }
  }

  static class Broken {
    @Bean
    Stock stock() {
      throw new IllegalStateException("not configured");
    }
  }

  static class WithArgument {
    @Bean
    @Scope("prototype")
    Stock stock(Integer unused) {
      return new Hidden();
    }
  }

  static class OnDemand {
    final List<String> created = new ArrayList<>();

    @Bean
    @Lazy
    Base client() {
      created.add("client");
      return new Base();
    }

    @Bean
    @Scope("prototype")
    Base builder() {
      created.add("builder");
      return new Base();
    }

    @Bean
    @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
    Base user() {
      return new Base();
    }
  }

  @Test
  void beansOnDemandAreCreatedOnlyBesideAHandlerAndNeedNoWebScope() {
    try (var context = start(OnDemand.class, Base.class)) {
      assertThat(context.getBean(OnDemand.class).created).isEmpty();
    }
    try (var context = start(OnDemand.class, CatchAll.class)) {
      assertThat(context.getBean(OnDemand.class).created).contains("client", "builder");
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Hidden.class,
        ByInterface.class,
        BySuperclass.class,
        Prototype.class,
        ScopedProxy.class,
        ScopedComponent.class,
        JdkProxy.class,
        Product.class,
        Factory.class
      })
  void handlerIsFoundOnce(Class<?> declaration) {
    start(declaration, CatchAll.class).close();
    assertThatThrownBy(() -> start(declaration, Rival.class).close()).hasMessageContaining(CLASH);
  }

  @Test
  void handlerOfASupplierOrAParentContextIsFound() {
    assertThatThrownBy(
            () -> start(context -> context.registerBean(Stock.class, Hidden::new), Rival.class))
        .hasMessageContaining(CLASH);
    try (var parent = new AnnotationConfigApplicationContext(ByInterface.class)) {
      assertThatThrownBy(() -> start(context -> context.setParent(parent), Rival.class))
          .hasMessageContaining(CLASH);
    }
  }

  @Test
  void handlerBehindAnOpaqueWrapperFailsTheStart() {
    assertThatThrownBy(() -> start(Wrapper.class, ByInterface.class).close())
        .hasMessageContainingAll("Bean stock", "would never be called");
  }

  @Test
  void beanThatCannotBeSearchedFailsTheStartOnlyIfAWildcardCouldGetItsEvents() {
    start(Broken.class, Rival.class).close();
    assertThatThrownBy(() -> start(Broken.class, CatchAll.class).close())
        .hasMessageContaining("Cannot create bean stock");
  }

  @Test
  void handlerThatAppearsAfterTheStartIsRefused() {
    try (var context = start(WithArgument.class, CatchAll.class)) {
      assertThatThrownBy(() -> context.getBean("stock", 1))
          .hasMessageContaining("would never be called");
    }
  }

  @Test
  void lazyBeanOfAKnownClassStaysLazy() {
    try (var context = start(own -> own.registerBean("base", Base.class), Rival.class)) {
      assertThat(context.getBeanFactory().containsSingleton("base")).isFalse();
    }
  }

  private static AnnotationConfigApplicationContext start(Class<?> first, Class<?> second) {
    return start(context -> context.register(first), second);
  }

  private static AnnotationConfigApplicationContext start(
      Consumer<AnnotationConfigApplicationContext> setUp, Class<?> bean) {
    var context = new AnnotationConfigApplicationContext();
    context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
    context.registerBean(
        JdbcTransactionManager.class,
        () -> new JdbcTransactionManager(new DriverManagerDataSource()));
    setUp.accept(context);
    context.register(InorderAutoConfiguration.class, bean);
    context.refresh();
    return context;
  }
}
