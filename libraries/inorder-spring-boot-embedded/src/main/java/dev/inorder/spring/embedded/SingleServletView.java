package dev.inorder.spring.embedded;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRegistration;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletMapping;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.MappingMatch;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Hides the node's servlets from Spring Security 6. If Spring MVC has a servlet path, its plain
 * {@code requestMatchers} fail every request once the request's context lists a second servlet. The
 * node cannot do without one, because Tomcat runs no filter for a path that no servlet has.
 */
final class SingleServletView extends HttpFilter {
  private volatile @Nullable ServletContext view;

  @Override
  public void init() {
    var context = getServletContext();
    Map<String, ServletRegistration> others =
        new LinkedHashMap<>(context.getServletRegistrations());
    boolean hasNode = others.values().removeIf(SingleServletView::isNode);
    if (hasNode && others.values().stream().noneMatch(each -> each.getMappings().contains("/"))) {
      view = listing(others, context);
    }
  }

  private static boolean isNode(@Nullable ServletRegistration servlet) {
    return servlet != null && NodeServlet.class.getName().equals(servlet.getClassName());
  }

  @SuppressWarnings("ReferenceEquality")
  private static ServletContext listing(
      Map<String, ServletRegistration> servlets, ServletContext context) {
    return (ServletContext)
        Proxy.newProxyInstance(
            ServletContext.class.getClassLoader(),
            new Class<?>[] {ServletContext.class},
            (proxy, method, arguments) -> {
              try {
                return switch (method.getName()) {
                  case "getServletRegistrations" -> new LinkedHashMap<>(servlets);
                  case "equals" -> proxy == arguments[0];
                  default -> method.invoke(context, arguments);
                };
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    var context = view;
    if (context == null) {
      chain.doFilter(request, response);
    } else if (isNode(
        context.getServletRegistration(request.getHttpServletMapping().getServletName()))) {
      chain.doFilter(new NodeRequest(request, context), response);
    } else {
      chain.doFilter(new Request(request, context), response);
    }
  }

  private static class Request extends HttpServletRequestWrapper {
    private final ServletContext context;

    Request(HttpServletRequest request, ServletContext context) {
      super(request);
      this.context = context;
    }

    @Override
    public ServletContext getServletContext() {
      return context;
    }
  }

  /**
   * Looks like a request to the default servlet. The matchers would otherwise compare only what
   * follows the node's path, so that a rule which protects that path would not apply.
   */
  private static final class NodeRequest extends Request implements HttpServletMapping {
    NodeRequest(HttpServletRequest request, ServletContext context) {
      super(request, context);
    }

    @Override
    public String getServletPath() {
      return super.getServletPath() + Objects.requireNonNullElse(super.getPathInfo(), "");
    }

    @Override
    public @Nullable String getPathInfo() {
      return null;
    }

    @Override
    public HttpServletMapping getHttpServletMapping() {
      return this;
    }

    @Override
    public MappingMatch getMappingMatch() {
      return MappingMatch.DEFAULT;
    }

    @Override
    public String getMatchValue() {
      return "";
    }

    @Override
    public String getPattern() {
      return "/";
    }

    @Override
    public String getServletName() {
      return super.getHttpServletMapping().getServletName();
    }
  }
}
