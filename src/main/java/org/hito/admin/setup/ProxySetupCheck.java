package org.hito.admin.setup;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Notices a proxy that is missing from {@code hito.proxies}: a request says that it came over HTTPS, but Tomcat ignored that.
 *
 * <p>Anybody can send the header, so an administrator is warned only about their own request. The first such request of anybody
 * is logged, because the mistake can keep administrators from signing in.
 */
@Component
@Order(Ordered.HIGHEST_PRECEDENCE)
class ProxySetupCheck extends OncePerRequestFilter {

    private static final Logger LOG = LoggerFactory.getLogger(ProxySetupCheck.class);

    private final AtomicBoolean logged = new AtomicBoolean();

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (isHeaderIgnored(request) && logged.compareAndSet(false, true)) {
            LOG.warn(
                    "X-Forwarded-Proto from {} is ignored. If that is your proxy, add {} to hito.proxies,"
                            + " or passkeys and sign-in providers fail",
                    request.getRemoteAddr(),
                    network(request));
        }
        chain.doFilter(request, response);
    }

    /** The warning about the current request, if there is one. */
    Optional<Warning> warning() {
        if (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                && isHeaderIgnored(current.getRequest())) {
            return Optional.of(new Warning("untrusted-proxy", Map.of("network", network(current.getRequest()))));
        }
        return Optional.empty();
    }

    /** Behind a chain of trusted proxies, Tomcat treats a request as secure only if all of them report HTTPS. */
    private static boolean isHeaderIgnored(HttpServletRequest request) {
        String protocols = request.getHeader("X-Forwarded-Proto");
        return protocols != null
                && !request.isSecure()
                && Arrays.stream(protocols.split(",", -1))
                        .allMatch(it -> it.strip().equalsIgnoreCase("https"));
    }

    /** The sender's address in CIDR notation, without an IPv6 zone. */
    private static String network(HttpServletRequest request) {
        String address = request.getRemoteAddr().replaceFirst("%.*", "");
        return address + (address.contains(":") ? "/128" : "/32");
    }
}
