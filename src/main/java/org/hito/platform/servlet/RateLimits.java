package org.hito.platform.servlet;

import static io.github.bucket4j.TimeMeter.SYSTEM_NANOTIME;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.download.ExpensiveExport;
import org.hito.platform.download.ListExport;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.multipart.MultipartRequest;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.util.WebUtils;

/** Applies the rate limits: to public pages per network address, and to uploads and expensive exports per person. */
@Component
@EnableConfigurationProperties(LimitSettings.class)
class RateLimits implements HandlerInterceptor, WebMvcConfigurer {

    private static final int IPV6_GROUPS = 8;
    private static final int IPV6_NETWORK_GROUPS = 4;

    private final CurrentUser currentUser;
    private final RateLimit publicPages;
    private final RateLimit uploads;
    private final RateLimit exports;
    private final RateLimit tables;

    RateLimits(LimitSettings settings, CurrentUser currentUser) {
        this.currentUser = currentUser;
        publicPages = new RateLimit(
                settings.publicPerMinute(), Duration.ofMinutes(1), "problem.too-many-requests", SYSTEM_NANOTIME);
        uploads = new RateLimit(
                settings.uploadsPerHour(), Duration.ofHours(1), "problem.too-many-uploads", SYSTEM_NANOTIME);
        exports = new RateLimit(
                settings.exportsPerHour(), Duration.ofHours(1), "problem.too-many-exports", SYSTEM_NANOTIME);
        tables = new RateLimit(
                settings.tablesPerHour(), Duration.ofHours(1), "problem.too-many-tables", SYSTEM_NANOTIME);
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (!(handler instanceof HandlerMethod method) || request.getDispatcherType() != DispatcherType.REQUEST) {
            return true;
        }
        UUID person = currentUser.get().person();
        ExpensiveExport export = method.getMethodAnnotation(ExpensiveExport.class);
        if (person == null) {
            publicPages.consume(network(request.getRemoteAddr()));
        } else if (export != null && export.value() == ExpensiveExport.Allowance.LIVE_TABLES) {
            tables.consume(person.toString());
        } else if (export != null || ListExport.isRequested(request)) {
            exports.consume(person.toString());
        } else if (hasFile(request)) {
            uploads.consume(person.toString());
        }
        return true;
    }

    /** A form with a file field is sent as multipart even when no file was chosen. */
    private static boolean hasFile(HttpServletRequest request) {
        MultipartRequest multipart = WebUtils.getNativeRequest(request, MultipartRequest.class);
        return multipart != null
                && multipart.getMultiFileMap().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(it -> !it.isEmpty());
    }

    /** An IPv4 address, or the /64 network of an IPv6 address, because one IPv6 client can use any address in it. */
    static String network(String address) {
        if (address.contains(".") || !address.contains(":")) {
            return address;
        }
        String[] halves = address.split("::", -1);
        String full = address;
        if (halves.length == 2) {
            String before = halves[0].isEmpty() ? "0" : halves[0];
            String after = halves[1].isEmpty() ? "0" : halves[1];
            int omitted = IPV6_GROUPS - (before + ":" + after).split(":", -1).length;
            full = before + ":0".repeat(Math.max(0, omitted)) + ":" + after;
        }
        List<String> groups = List.of(full.split(":", -1));
        return String.join(":", groups.subList(0, Math.min(IPV6_NETWORK_GROUPS, groups.size())));
    }
}
